using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols;

/// <summary>
/// A node with a member table, for failure detectors to inherit. It reports every change of the table, which the stage,
/// the matrix and the measurements rely on.
/// </summary>
public abstract class FailureDetectorNode : INode, IFailureDetector
{
    private readonly Incarnation _kept;
    private DenseTable _table;
    private Instant[] _heardAt = [];

    /// <summary>Creates a node that has not started.</summary>
    /// <param name="context">What the node is given.</param>
    /// <exception cref="ArgumentOutOfRangeException">A setting or the number of the node is out of range.</exception>
    protected FailureDetectorNode(NodeContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        context.Options.Membership.Validate();
        Self = context.Self;
        _kept = context.Disk.Incarnation;
        _table = new DenseTable(context.Options.Membership.MaxMembers);
        ArgumentOutOfRangeException.ThrowIfEqual(_table.IsInRange(Self), false, nameof(context));
    }

    /// <inheritdoc/>
    public IRoster Roster => _table;

    /// <inheritdoc/>
    public Incarnation Incarnation { get; private set; }

    /// <inheritdoc/>
    public virtual object? Stored => null;

    /// <summary>What the node takes itself for, in up to 24 characters for the stage. Default empty.</summary>
    public virtual string Role => "";

    /// <summary>The number of this node.</summary>
    protected NodeId Self { get; }

    /// <summary>The member table, for reading. <see cref="Meet"/> and <see cref="Believe"/> change it.</summary>
    protected MemberTable Members => _table;

    /// <summary>Time of the next round, for the inspector; see <see cref="ScheduleRound"/>.</summary>
    protected Instant NextRound { get; private set; }

    /// <inheritdoc/>
    public MemberState? StateOf(NodeId id) => _table.StateOf(id);

    /// <inheritdoc/>
    public bool TryFind(NodeId id, out Member member) => _table.TryFind(id, out member);

    /// <inheritdoc/>
    public virtual Instant? SuspicionDeadline(NodeId id) => null;

    /// <inheritdoc/>
    public virtual MembershipView View() => new()
    {
        Incarnation = Incarnation,
        Members = Array.ConvertAll(_table.AllMembers(), static member => new MemberView(member, null)),
        Live = _table.CountOf(MemberState.Alive),
        Suspects = _table.CountOf(MemberState.Suspect),
        Dead = _table.CountOf(MemberState.Dead),
        Left = _table.CountOf(MemberState.Left),
        NextProbe = NextRound,
    };

    /// <inheritdoc/>
    public virtual IReadOnlyList<NodeFact> Inspect() => [];

    /// <summary>Returns the gauge that decides next about a member; null for none. It changes nothing.</summary>
    /// <param name="member">A known member; the node itself for a gauge that is about no single member.</param>
    /// <param name="now">The current time.</param>
    public virtual GaugeReading? ReadGauge(NodeId member, Instant now) => null;

    /// <summary>Lists the node itself and the known members as alive. An override calls it first.</summary>
    /// <inheritdoc/>
    public virtual void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        Incarnation = _kept.Next;
        Enter(MemberTable.Founder(Self, turn.Now) with { Incarnation = Incarnation });
        foreach (var id in known)
        {
            if (!_table.Contains(id))
            {
                Enter(MemberTable.Founder(id, turn.Now));
            }
        }
    }

    /// <inheritdoc/>
    public abstract void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message);

    /// <inheritdoc/>
    public abstract void Fire(in Turn<DriverEffects> turn, in Timer timer);

    /// <summary>Ignores the request: the node neither asks to join nor announces a leave.</summary>
    /// <inheritdoc/>
    public virtual void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
    }

    /// <summary>Writes or reads the table. An override calls it, and adds its own fields.</summary>
    /// <inheritdoc/>
    public virtual void SyncState(StateSerializer state)
    {
        _table = state.Sync(_table, static table => table.Copy()) ?? _table;
        _heardAt = state.SyncArray(_heardAt);
        Incarnation = new Incarnation(state.Sync(Incarnation.Number));
        NextRound = state.Sync(NextRound);
    }

    /// <summary>Requests the timer of the next round, and shows its time in the inspector.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="delay">Time until the round.</param>
    /// <param name="timer">The timer of rounds.</param>
    protected void ScheduleRound(in Turn<DriverEffects> turn, TimeSpan delay, TimerType timer)
    {
        NextRound = turn.Now + delay;
        turn.After(delay, timer.Create());
    }

    /// <summary>Adds an unknown member as alive and reports <see cref="Rule.AliveJoined"/>.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="id">The member.</param>
    /// <param name="incarnation">The incarnation that the member announced; 0 if it is unknown.</param>
    /// <returns>False if the member is known or its number is out of range; then nothing changed.</returns>
    protected bool Meet(in Turn<DriverEffects> turn, NodeId id, Incarnation incarnation = default)
    {
        if (!_table.IsInRange(id) || _table.Contains(id))
        {
            return false;
        }

        var member = MemberTable.Founder(id, turn.Now) with { Incarnation = incarnation };
        Enter(member);
        turn.Report(NodeEvent.OfBelief(Rule.AliveJoined, member.ToUpdate(Self)));
        return true;
    }

    /// <summary>Changes the state of a known member and reports it. Does nothing if it has this state.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="id">The member.</param>
    /// <param name="state">The new state.</param>
    /// <param name="rule">The rule that allows the change.</param>
    /// <param name="from">The node that makes the claim.</param>
    /// <returns>Whether the state changed.</returns>
    protected bool Believe(in Turn<DriverEffects> turn, NodeId id, MemberState state, Rule rule, NodeId from)
    {
        if (!_table.TryFind(id, out var member) || member.State == state)
        {
            return false;
        }

        _table.Set(member with { State = state, Since = turn.Now });
        turn.Report(new NodeEvent(NodeEventKind.BeliefChanged, rule, id, from, state, member.Incarnation.Number, 0));
        return true;
    }

    /// <summary>Restarts the count of <see cref="SilenceOf"/>.</summary>
    /// <param name="id">A known member.</param>
    /// <param name="now">The current time.</param>
    protected void ResetSilence(NodeId id, Instant now) => _heardAt[id.Index] = now;

    /// <summary>Returns the time since a member was added or <see cref="ResetSilence"/> was called for it.</summary>
    /// <param name="id">A known member.</param>
    /// <param name="now">The current time.</param>
    protected TimeSpan SilenceOf(NodeId id, Instant now) => now - _heardAt[id.Index];

    private void Enter(in Member member)
    {
        _table.Add(member);
        if (member.Id.Index >= _heardAt.Length)
        {
            Array.Resize(ref _heardAt, Math.Max(member.Id.Index + 1, 2 * _heardAt.Length));
        }

        _heardAt[member.Id.Index] = member.Since;
    }
}
