using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>
/// Plays one scenario of a challenge with a user node, and judges it. It stands between the simulator and the code,
/// where it sees all that clients ask and are told.
/// </summary>
public sealed class ChallengeRun : IUserCode, IMessageObserver
{
    private const int MaxMessageTypes = 20;
    private static readonly TimeSpan Microsecond = TimeSpan.FromMicroseconds(1);

    private readonly IUserCode _code;
    private readonly UserNodeOptions _setup;
    private readonly Dictionary<string, long> _sent = [];
    private readonly SimulatedCluster _cluster;
    private readonly TraceHash _hash = new();
    private readonly List<UserNodeTurn> _turns = [];
    private readonly List<ClientOperation> _operations = [];
    private readonly Dictionary<(string Client, long Id), int> _open = [];
    private readonly Instant _lastCommand;
    private (NodeId Node, Instant At)? _stopped;
    private bool _isJudged;

    /// <summary>Starts a run at time zero.</summary>
    /// <param name="challenge">The challenge that judges the run.</param>
    /// <param name="scenario">A run of this challenge; see <see cref="Challenge.Draw(ulong)"/>.</param>
    /// <param name="code">The code of the nodes.</param>
    /// <param name="observers">Further observers of the run.</param>
    /// <exception cref="ArgumentException">The scenario is invalid, or its nodes run no user code.</exception>
    public ChallengeRun(
        Challenge challenge, Scenario scenario, IUserCode code, params IClusterObserver[] observers)
    {
        Challenge = challenge;
        _code = code;
        Scenario = scenario;
        _setup = scenario.UserCode ?? throw new ArgumentException("the nodes run no user code", nameof(scenario));
        _lastCommand = scenario.Commands is [.., var last] ? last.At : Instant.Zero;
        _cluster = new SimulatedCluster(UserNodeProtocol.Attach(scenario, _setup, this), [this, _hash, .. observers]);
    }

    /// <summary>The challenge that judges the run.</summary>
    public Challenge Challenge { get; }

    /// <summary>The scenario that is played.</summary>
    public Scenario Scenario { get; }

    /// <summary>What is wrong; null if the run is right. Final when <see cref="Continue"/> returned true.</summary>
    public RunFailure? Failure { get; private set; }

    /// <summary>What was measured; empty until the run has reached its end, and if its figures do not count.</summary>
    public IReadOnlyList<RunFigure> Figures { get; private set; } = [];

    /// <summary>Messages per operation by their <c>type</c>, the most frequent first; at most 21 entries.</summary>
    public IReadOnlyList<RunFigure> MessagesByType =>
    [
        .. _sent.OrderByDescending(type => type.Value).ThenBy(type => type.Key, StringComparer.Ordinal)
            .Select(type => new RunFigure(type.Key, (double)type.Value / Math.Max(1, _operations.Count))),
    ];

    /// <summary>How well the machine kept up with a run in real time; null in virtual time.</summary>
    public RealTimeConditions? RealTime { get; set; }

    /// <summary>The requests that have reached a user node, in order.</summary>
    public IReadOnlyList<ClientOperation> Operations => _operations;

    /// <summary>The turns of all nodes, in order.</summary>
    public IReadOnlyList<UserNodeTurn> Turns => _turns;

    /// <summary>The trace hash so far. It covers all messages and replies with their times.</summary>
    public string Hash => _hash.ToString();

    /// <summary>The simulated time that the run has reached.</summary>
    public Instant Now => _cluster.Now;

    /// <summary>Whether the machine has disturbed the run so much that its verdict may be wrong.</summary>
    public bool IsInDoubt => RealTime is { IsDisturbed: true } && (Failure?.DependsOnSpeed ?? HasGoalForTime);

    private bool HasGoalForTime =>
        Figures.Any(figure => figure.IsTime && Challenge.Goals.Any(goal => goal.Name == figure.Name));

    /// <summary>Returns the number of requests up to now that have not reached a node.</summary>
    public int CountUnsent() => Math.Max(
        0, Scenario.Commands.Count(timed => timed.Command is SendRequest && timed.At <= Now) - _operations.Count);

    /// <summary>Returns why the verdict is in doubt, as sentences; null if it is not.</summary>
    public string? DescribeDisturbance() => !IsInDoubt ? null : FormattableString.Invariant(
        $"The machine did not keep up: the clock of the run slipped by {RealTime?.Slip.TotalSeconds:0.0} s. ")
        + "Other programs may have kept the processors busy, or the nodes themselves, for example with a loop that "
        + "does not wait. Try again on an idle machine, with a lower rate, or in virtual time.";

    /// <summary>Plays on, and judges the run at its end.</summary>
    /// <param name="goesOn">Called before each event; the method returns when it returns false.</param>
    /// <returns>Whether the run is judged.</returns>
    public bool Continue(Func<bool> goesOn)
    {
        while (!_isJudged && Failure is null && _stopped is null && !IsOver(_cluster.NextDue))
        {
            if (!goesOn())
            {
                return false;
            }

            _cluster.Step();
        }

        if (!_isJudged)
        {
            _isJudged = true;
            Failure ??= FindCrash() ?? FindUnfair() ?? ExplainUnsent(Judge());
        }

        return true;
    }

    /// <inheritdoc/>
    public UserNodeTurn Next(UserNodeTurn? previous, TurnInput input)
    {
        var turn = _code.Next(previous, input);
        _turns.Add(turn);
        if (input.Line is { Command: > 0 and var command, Source: var client, Id: { } id } line
            && _open.TryAdd((client, id), _operations.Count))
        {
            _operations.Add(new ClientOperation((int)command, input.Node, input.At, JsonElement.Parse(line.Body))
            {
                Client = client,
                IsFinal = Scenario.Commands[(int)command - 1].Command is SendRequest { IsFinal: true },
            });
        }

        foreach (var reply in turn.Output.Where(one => one.IsForClient && one.Destination != UserNode.Starter))
        {
            Take(input, reply);
        }

        return turn;
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Rule == UserNodeProtocol.Stopped.Id)
        {
            _stopped ??= (stamp.Node, stamp.At);
        }
    }

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
        var type = (message.Body as UserNodeMessage)?.Line.Type is [_, ..] name ? NodeLine.Shorten(name) : "(no type)";
        if (_sent.Count >= MaxMessageTypes && !_sent.ContainsKey(type))
        {
            type = "(other types)";
        }

        _sent[type] = _sent.GetValueOrDefault(type) + 1;
    }

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message)
    {
    }

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt)
    {
    }

    // Returns whether the run ends before an event at a time.
    private bool IsOver(Instant next)
    {
        if (next <= _lastCommand)
        {
            return false;
        }

        // A node that has not answered init has read no request yet. It stops after 10 s.
        if (_operations.Count == 0)
        {
            return next > _lastCommand + TimeSpan.FromSeconds(11);
        }

        return _open.Values.All(place => next > _operations[place].Start + _setup.ClientTimeout + Microsecond)
            && !Enumerable.Range(0, _setup.Nodes)
                .Any(node => UserNode.Of(_cluster.Node(new NodeId(node)))?.RepeatsFrom(next) is true);
    }

    private void Take(TurnInput input, NodeLine line)
    {
        if (line.InReplyTo is not { } id)
        {
            Failure ??= new RunFailure(FailureKind.InvalidReply, $"{input.Node} writes {NodeLine.Shorten(line.Body)} "
                + "to a client. A reply needs the msg_id of its request, a whole number, as in_reply_to.");
        }
        else if (_open.Remove((line.Destination, id), out var place)
            && input.At - _operations[place].Start <= _setup.ClientTimeout)
        {
            var body = JsonElement.Parse(line.Body);
            var done = _operations[place] with
            {
                End = input.At,
                Reply = body,
                ErrorCode = line.Type == "error" ? body.Field("code").AsWhole() ?? 0 : null,
            };
            _operations[place] = done;
            Failure ??= Challenge.Workload.CheckForm(done);
        }
    }

    private RunFailure? FindCrash()
    {
        if (_stopped is not var (node, at) || UserNode.Of(_cluster.Node(node))?.Error is not { } error)
        {
            return null;
        }

        var failure = error.IsAssertion
            ? new RunFailure(FailureKind.BrokenAssertion, $"At {at}, {node} reports: {error.Message}")
            : new RunFailure(FailureKind.UserCodeError, $"{node} stops at {at}. {error}");
        return failure with { Crash = (error, node, at) };
    }

    // A visitor can add commands in a lab. A user node cannot be blamed for what it had no time to repair.
    private RunFailure? FindUnfair()
    {
        var quiet = Scenario.Commands.FirstOrDefault(timed => timed.Command is SendRequest { IsFinal: true })?.At
            - Challenge.QuietTime;
        var isUnfair = Challenge.Workload.FinalRead is not null && (quiet is null
            || Scenario.Commands.Any(timed => timed.At > quiet && timed.Command is not SendRequest { IsFinal: true })
            || InjectedFault.Of(Scenario.Commands).Any(fault => fault.Lasts));
        return !isUnfair ? null : new RunFailure(FailureKind.Undecided, "The final reads need 10 s without requests "
            + $"and faults before them. End every fault, and send the last request, before {quiet ?? Instant.Zero}.");
    }

    // Output that a node has written but not sent can be the cause of any missing reply or value.
    private RunFailure? ExplainUnsent(RunFailure? failure)
    {
        if (failure is not { DependsOnSpeed: true })
        {
            return failure;
        }

        var holder = Enumerable.Reverse(_turns).DistinctBy(turn => turn.Input.Node)
            .Where(turn => turn.Unsent is not null).MinBy(turn => turn.Input.Node.Index);
        return holder is null ? failure
            : failure with { Text = $"{failure.Text} {holder.Input.Node} holds output back. {holder.Unsent}" };
    }

    private RunFailure? Judge()
    {
        var workload = Challenge.Workload;
        if (_setup.IsMeasured && _operations.Count > 0)
        {
            var messages = new RunFigure(RunFigure.Messages, (double)_cluster.Counters.Sent / _operations.Count);
            Figures = [messages, .. workload.Measure(_operations, Scenario)];
        }

        return FindRefused() ?? workload.Check(_operations, Scenario) ?? FindUntested() ?? FindUnavailable()
            ?? FindMissedGoal();
    }

    private RunFailure? FindRefused()
    {
        var mustSucceed = _setup.Availability.Value >= 1;
        if (_operations.Find(one => !one.IsOk && (mustSucceed || one.IsFinal)) is { } refused)
        {
            return new RunFailure(FailureKind.NotAnswered, $"{refused} {refused.Outcome}.", refused)
            {
                Maelstrom = "Without --availability total, Maelstrom lets single requests fail.",
            };
        }

        var sent = _operations.Where(one => one.IsFinal).Select(one => one.Number).ToHashSet();
        foreach (var (place, timed) in Scenario.Commands.Index())
        {
            if (timed.Command is SendRequest { IsFinal: true } unsent && !sent.Contains(place + 1))
            {
                return new RunFailure(FailureKind.NotAnswered, $"{unsent.Node} did not get its final request at "
                    + $"{timed.At}, because its clients still waited for earlier replies.");
            }
        }

        return null;
    }

    private RunFailure? FindUnavailable()
    {
        var share = (double)_operations.Count(one => one.IsOk) / _operations.Count;
        return share >= _setup.Availability.Value ? null : new RunFailure(FailureKind.MissedGoal,
            FormattableString.Invariant($"No reply is wrong, but only {100 * share:0.#} % of the requests succeeded. ")
            + $"The goal is {_setup.Availability}.");
    }

    private RunFailure? FindUntested()
    {
        // A run that was shrunk may have no request of some type.
        var workload = Challenge.Workload;
        if (workload.MustSucceed.FirstOrDefault(type => _operations.Count == 0
            || (_operations.FindAll(one => one.Type == type) is [_, ..] all && !all.Exists(workload.IsServed)))
            is not { } untested)
        {
            return null;
        }

        var example = _operations.Find(one => one.Type == untested) is { } first ? $" {first} {first.Outcome}." : "";
        return new RunFailure(FailureKind.NothingTested,
            $"No {untested} succeeded, so the run shows nothing.{example}");
    }

    private RunFailure? FindMissedGoal() => (
        from goal in Challenge.Goals
        join figure in Figures on goal.Name equals figure.Name
        where figure.Value >= goal.Below
        select new RunFailure(FailureKind.MissedGoal, FormattableString.Invariant(
            $"All replies are right. {goal.Name}: {figure.Value:0.#}, and the goal is less than {goal.Below}."))
        {
            Maelstrom = "Maelstrom prints its figures, and does not judge them.",
            Figure = figure,
        }).FirstOrDefault();
}

/// <summary>How well the machine kept up with a run in real time.</summary>
/// <param name="Slip">Time for which the clock of the run stood still, because the checker had fallen behind.</param>
/// <param name="WasCrowded">Whether the processors were fully used while other runs were played beside it.</param>
public sealed record RealTimeConditions(TimeSpan Slip, bool WasCrowded)
{
    private static readonly TimeSpan MaxSlip = TimeSpan.FromMilliseconds(500);

    /// <summary>Whether a late or missing reply, or a latency, may be the fault of the machine.</summary>
    public bool IsDisturbed => WasCrowded || Slip > MaxSlip;
}
