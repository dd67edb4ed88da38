using GossipLab.Analysis.Challenges.Workloads;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>Finds the cause of a failure in its messages, and tests it by a run without the fault.</summary>
/// <param name="failed">The run that failed.</param>
/// <param name="failure">What is wrong in it.</param>
internal sealed class FailureExplainer(ChallengeRun failed, RunFailure failure)
{
    private const int MaxTestedFaults = 3;
    private const int MaxEvents = 100_000;
    private const int MaxShrunkRequests = 10;
    private const string Status = """{"type":"status"}""";
    private static readonly TimeSpan AskEvery = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan AskAfter = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Microsecond = TimeSpan.FromMicroseconds(1);

    private readonly List<string> _sentences = [];
    private Instant? _turningPoint;
    private MessageSequence? _sequence;
    private Scenario? _observed;

    /// <summary>The answer so far.</summary>
    public FailureExplanation Result => new(
        failure.Missing is var (value, node) ? $"Why does {node} not have {value}?" : "How does it happen?",
        [.. _sentences],
        new Instant(Math.Max(0, ((_turningPoint ?? failure.Crash?.At ?? FirstCause) - Microsecond).Microseconds)))
    {
        Sequence = _sequence,
        Observed = _observed,
    };

    private Instant FirstCause => failure.Kind switch
    {
        FailureKind.FalseDeath => failure.Operations[0].Start,
        FailureKind.MissedJoin => AfterJoins,
        FailureKind.MissedCrash or FailureKind.MissedLeave => FindFirst(IsStop),
        _ => FindFirst(timed => FailureShrinker.IsRequest(timed) || IsStop(timed)),
    };

    // Before that, the stage would lack the nodes that the failure is about.
    private Instant AfterJoins => failed.Scenario.Commands.Where(timed => timed.Command is AddNode)
        .Select(timed => timed.At + 2 * Microsecond).LastOrDefault(at => at <= failure.Operations[0].Start);

    /// <summary>Repeats the record of the run, and reads the cause from its messages.</summary>
    public void ReadMessages()
    {
        var scenario = failed.Scenario;
        var followed = failure.Missing?.Value > Workload.FirstValue ? failure.Missing?.Value : null;
        var all = new Trace(MaxEvents, new TraceFilter { KeepsReport = static _ => false });
        var ofValue = new Trace(MaxEvents, new TraceFilter
        {
            KeepsReport = static _ => false,
            KeepsMessage = (_, message) =>
                followed is { } value && message.Body is UserNodeMessage sent && sent.Line.Contains(value),
        });
        new ChallengeRun(failed.Challenge, scenario, RecordedCode.Of(failed.Turns), all, ofValue)
            .Continue(static () => true);
        if (followed is { } number && FindUntraced(ofValue.Entries, number) is { } holder)
        {
            _sentences.Add($"{holder} has {number} without a message that contains this number. So the nodes send "
                + "values in another form, and the way of this one cannot be followed.");
        }
        else if (followed is not null && failure.Missing is var (lost, node))
        {
            Follow([.. ofValue.Entries], lost, node);
        }

        if (all.DroppedCount == 0)
        {
            _sequence = new SequenceBuilder(failed, failure, followed).Build(all.Entries);
            NameOldRead(all.Entries);
        }
    }

    /// <summary>Returns runs that each lack one possible cause. Their results become sentences.</summary>
    public RunBatch TestCauses(BatchMaker batchOf)
    {
        var scenario = failed.Scenario;
        var faults = failure.Kind is FailureKind.MissedCrash or FailureKind.MissedLeave
            ? [] : InjectedFault.Of(scenario.Commands);
        var trials = faults.Take(MaxTestedFaults).Select(fault => (
            Change: $"without the {fault.Noun} at {fault.At}",
            Run: scenario with { Commands = [.. scenario.Commands.Except(fault.Commands)] })).ToList();
        if (failure.Missing is var (value, _) && failed.Challenge.Workload.MakeTraceable(scenario) is { } larger)
        {
            trials.Add(($"with a larger number in place of {value}", larger));
        }

        var changes = new Queue<string>(trials.Select(trial => trial.Change));
        return batchOf(trials.Select(trial => trial.Run), run =>
        {
            var change = changes.Dequeue();
            if (!run.IsInDoubt && run.Failure?.Kind is not (FailureKind.Undecided or FailureKind.NothingTested))
            {
                _sentences.Add($"Checked: in the same run {change}, {Outcome(run)}");
            }

            return true;
        });
    }

    /// <summary>Returns a run with the requests for the status that shrinking has removed, if it has.</summary>
    public IEnumerable<RunBatch> Observe(BatchMaker batchOf)
    {
        var scenario = failed.Scenario;
        if (!failed.Challenge.Workload.AsksAllTheTime || failed.RealTime is not null
            || failed.Operations.Count > MaxShrunkRequests || failure.Operations is not [{ IsOk: true } wrong, ..])
        {
            yield break;
        }

        var history = new MemberHistory(scenario.Nodes, scenario.Commands);
        var commands = scenario.Commands.ToList();
        for (var at = Challenge.Begin + AskEvery; at <= wrong.Start + AskAfter; at += AskEvery)
        {
            var running = history.NodesAt(at).Where(node => history.FindLast(node, at)?.State == MemberHistory.Alive);
            commands.AddRange(running.Select(node => new TimedCommand(at, new SendRequest(node, Status))));
        }

        yield return batchOf([scenario with { Commands = [.. commands.OrderBy(timed => timed.At)] }], run =>
        {
            // A request can change what a node does. Then this is another run.
            if (run.Operations.Any(one => one.IsOk && (one.Node, one.End) == (wrong.Node, wrong.End)
                && MessageStep.Describe(one.Reply.GetRawText()) == MessageStep.Describe(wrong.Reply.GetRawText())))
            {
                _observed = run.Scenario;
            }

            return true;
        });
    }

    private static bool IsStop(TimedCommand timed) => timed.Command is KillNode or LeaveNode;

    private Instant FindFirst(Func<TimedCommand, bool> isCause) =>
        failed.Scenario.Commands.FirstOrDefault(isCause)?.At ?? Instant.Zero;

    // Returns a node that has the value at the end, although no message with it has arrived there.
    private NodeId? FindUntraced(IEnumerable<TraceEntry> events, long value)
    {
        var reached = events.Where(entry => entry.Kind == TraceKind.Arrived).Select(entry => entry.Flight.To)
            .Append(failure.Operations[0].Node).ToHashSet();
        return failed.Operations.FirstOrDefault(one => one is { IsFinal: true, IsOk: true }
            && !reached.Contains(one.Node) && new NodeLine("", "", one.Reply.GetRawText()).Contains(value))?.Node;
    }

    private string Outcome(ChallengeRun run) => run.Failure switch
    {
        { } same when same.Kind == failure.Kind => "it still fails.",
        { CanShrink: true } other => $"something else goes wrong. {other.Text}",
        _ when failure.Missing is null => "all replies are right.",
        _ => "every node gets the value.",
    };

    // Only an old answer that a node got while it worked on a request that shows the failure.
    private void NameOldRead(IEnumerable<TraceEntry> events)
    {
        var old = events.LastOrDefault(entry =>
            entry is { Kind: TraceKind.Arrived, Message.Body: UserNodeMessage { NewestAnswer: not null } }
            && failure.Operations.Any(
                one => one.Node == entry.Flight.To && one.Start <= entry.Stamp.At && entry.Stamp.At <= one.End));
        if (old?.Message.Body is UserNodeMessage { NewestAnswer: { } newest, Line.Source: "seq-kv" } answer)
        {
            _sentences.Add($"At {old.Flight.SentAt}, {answer.Line.Source} answered {old.Flight.To} from an old state "
                + $"with {MessageStep.Summarize(answer.Line.Body)}. The newest state gives "
                + $"{MessageStep.Summarize(newest)}.");
            _sentences.Add($"{answer.Line.Source} may do that with every request that changes nothing, also with a cas "
                + "to the same value. Only a write that changes something shows a node the newest state.");
        }
    }

    private static string Quote(TraceEntry entry) => NodeLine.Shorten(entry.Message.Body?.Text ?? "");

    private static string FateOf(TraceEntry lost) => lost.Reason switch
    {
        LossReason.Partition => "The partition stopped it.",
        LossReason.Cut => "The cut link stopped it.",
        LossReason.ReceiverDown => $"{lost.Flight.To} was not running when it arrived.",
        LossReason.Dropped => "It was dropped.",
        _ => "It was lost.",
    };

    private void Follow(List<TraceEntry> events, long value, NodeId node)
    {
        var write = failure.Operations[0];
        var arrival = events.FindLast(entry => entry.Kind == TraceKind.Arrived && entry.Flight.To == node);
        var lost = events.FindAll(entry => entry.Kind == TraceKind.Lost && entry.Flight.To == node);
        if (arrival is not null || write.Node == node)
        {
            var at = arrival?.Stamp.At ?? write.Start;
            var kill = events.Find(entry => entry.Command == new KillNode(node) && entry.Stamp.At >= at);
            _turningPoint = kill?.Stamp.At ?? arrival?.Flight.SentAt ?? at;
            var count = events.Count(entry => entry.Kind == TraceKind.Arrived && entry.Flight.To == node);
            var times = count > 1 ? FormattableString.Invariant($" {count} times, last") : "";
            _sentences.Add(arrival is null ? $"{node} got {value} from the client at {at}."
                : $"{node} got {value}{times} from {arrival.Flight.From} at {at}, in {Quote(arrival)}.");
            _sentences.Add(kill is null ? "So the value arrived, but it is not in the reply to read."
                : $"{node} was killed at {kill.Stamp.At} and lost its memory. After that, the value never reached it.");
        }
        else if (lost is [.., var last])
        {
            _turningPoint = lost.Min(entry => entry.Flight.SentAt);
            _sentences.Add($"{last.Flight.From} sent {Quote(last)} to {node} at {last.Flight.SentAt}. {FateOf(last)}");
            _sentences.Add((lost.Count > 1 ? $"That was the last of {lost.Count} attempts, all lost. " : "")
                + $"No node sent {value} to {node} again.");
        }
        else
        {
            FollowUnsent(events, value, node);
        }
    }

    private void FollowUnsent(List<TraceEntry> events, long value, NodeId node)
    {
        var holders = events.Where(entry => entry.Kind == TraceKind.Arrived).Select(entry => entry.Flight.To)
            .Append(failure.Operations[0].Node).Distinct().Order().ToList();
        _sentences.Add($"No node ever sent {node} a message with the number {value}. It reached only "
            + $"{(holders.Count <= 6 ? string.Join(", ", holders) : $"{holders.Count} nodes")}.");
        if (events.FindLast(entry => entry.Kind == TraceKind.Lost && !holders.Contains(entry.Flight.To)) is { } lost)
        {
            _turningPoint = lost.Flight.SentAt;
            _sentences.Add($"{lost.Flight.From} sent {Quote(lost)} to {lost.Flight.To} at {lost.Flight.SentAt}. "
                + $"{FateOf(lost)} So {lost.Flight.To} could not pass it on.");
        }
    }
}

/// <summary>Why a run fails, as far as its messages and further runs show it.</summary>
/// <param name="Question">The question that is answered.</param>
/// <param name="Answer">The answer, in sentences; may be empty.</param>
/// <param name="PauseAt">The last moment before the run goes wrong.</param>
public sealed record FailureExplanation(string Question, IReadOnlyList<string> Answer, Instant PauseAt)
{
    /// <summary>The few messages that lead to the failure; null if the run is too large for that.</summary>
    public MessageSequence? Sequence { get; init; }

    /// <summary>
    /// The run with the same wrong status, in which all nodes are asked for theirs; null if there is none. The stage
    /// needs it, because it knows the beliefs of a node only from its replies.
    /// </summary>
    public Scenario? Observed { get; init; }
}
