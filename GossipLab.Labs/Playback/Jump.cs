using GossipLab.Core.Primitives;
using GossipLab.Simulation.Checkpoints;

namespace GossipLab.Labs.Playback;

/// <summary>
/// The way of a run to a known destination, in two parts. The first replays from checkpoints, and passes moments in an
/// order that no stage should show. The second simulates moments beyond the end of the branch, in their order.
/// </summary>
internal sealed class Jump
{
    private readonly RunHistory _history;
    private readonly Queue<Action> _replays;
    private readonly Func<Instant, bool>? _isAhead;

    private Jump(RunHistory history, Instant at, IEnumerable<Action> replays, Func<Instant, bool>? isAhead = null)
    {
        _history = history;
        At = at;
        _replays = new Queue<Action>(replays);
        _isAhead = isAhead;
        BeginNextReplay();
    }

    /// <summary>The time of the destination.</summary>
    public Instant At { get; }

    /// <summary>Whether the jump leaves no trace in the history, so that another one may take its place.</summary>
    public bool IsReplaceable { get; private init; }

    /// <summary>Whether the destination is the end of the current branch.</summary>
    public bool IsToEdge { get; private init; }

    /// <summary>Begins a jump to a moment of the current branch; a later one than its end stands for the end.</summary>
    public static Jump Within(RunHistory history, Instant at)
    {
        var edge = history.Branch.Edge;
        var isToEdge = at >= edge.At;
        var to = isToEdge ? Destination.To(edge) : Destination.To(at);
        return new Jump(history, to.At, [() => history.BeginJump(history.Branch, to)])
        {
            IsReplaceable = true,
            IsToEdge = isToEdge,
        };
    }

    /// <summary>Begins a jump to a moment that the current branch has not reached yet.</summary>
    /// <param name="history">The run.</param>
    /// <param name="at">The moment.</param>
    /// <param name="lastEvent">The number of the last event of that moment to handle; null for all.</param>
    public static Jump Beyond(RunHistory history, Instant at, long? lastEvent = null)
    {
        var edge = Destination.To(history.Branch.Edge);
        Action[] replays = history.IsAtEdge && !history.IsJumping
            ? [] : [() => history.BeginJump(history.Branch, edge)];
        return new Jump(history, at, replays, IsAhead) { IsToEdge = true };

        bool IsAhead(Instant next) => next < at || (next == at && !(history.Cluster.EventCount >= lastEvent));
    }

    /// <summary>Begins a jump that consists of several replays.</summary>
    /// <param name="history">The run.</param>
    /// <param name="at">The time of the last destination.</param>
    /// <param name="replays">Each begins a replay in the history. It is called when the one before has arrived.</param>
    public static Jump Through(RunHistory history, Instant at, params IEnumerable<Action> replays) =>
        new(history, at, replays);

    /// <summary>Continues the first part, and returns whether it is complete.</summary>
    public bool Replay(WorkBudget budget)
    {
        while (_history.IsJumping && _history.ContinueJump(budget.TryTake))
        {
            BeginNextReplay();
        }

        return !_history.IsJumping;
    }

    /// <summary>Continues the second part, and returns whether the run has arrived.</summary>
    public bool Extend(WorkBudget budget)
    {
        if (_isAhead is null)
        {
            return true;
        }

        while (_isAhead(_history.Cluster.NextDue))
        {
            if (!budget.TryTake())
            {
                return false;
            }

            _history.Step();
        }

        if (_history.Cluster.NextDue > At)
        {
            _history.RunUntil(At);
        }

        return true;
    }

    private void BeginNextReplay()
    {
        while (_replays.TryDequeue(out var begin))
        {
            begin();
            if (_history.IsJumping)
            {
                return;
            }
        }
    }
}
