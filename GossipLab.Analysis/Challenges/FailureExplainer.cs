using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>Finds the cause of a failure in its messages, and tests it by a run without the fault.</summary>
/// <param name="failed">The run that failed.</param>
/// <param name="failure">What is wrong in it.</param>
/// <param name="start">Creates another run of the node; null if it is not repeatable.</param>
internal sealed class FailureExplainer(ChallengeRun failed, RunFailure failure, Func<Scenario, ChallengeRun>? start)
{
    private const int MaxTestedFaults = 3;
    private const int MaxEvents = 100_000;
    private static readonly TimeSpan Microsecond = TimeSpan.FromMicroseconds(1);

    private readonly List<string> _sentences = [];
    private Instant? _turningPoint;

    /// <summary>The answer so far.</summary>
    public FailureExplanation Result => new(
        failure.Missing is var (value, node) ? $"Why does {node} not have {value}?" : "Which faults does it take?",
        _sentences,
        new Instant(Math.Max(0, ((_turningPoint ?? failure.Crash?.At ?? FirstCause) - Microsecond).Microseconds)));

    private Instant FirstCause => failure.Kind is FailureKind.FalseDeath ? failure.Operations[0].Start
        : failed.Scenario.Commands.FirstOrDefault(timed =>
            FailureShrinker.IsRequest(timed) || timed.Command is KillNode)
            ?.At ?? Instant.Zero;

    /// <summary>Returns the runs to play, each of which must be judged before the next one is taken.</summary>
    public IEnumerable<ChallengeRun> Explain()
    {
        var scenario = failed.Scenario;
        var faults = InjectedFault.Of(scenario.Commands);
        if (failure.Missing is var (value, node))
        {
            var trace = new Trace(MaxEvents, new TraceFilter
            {
                KeepsReport = static _ => false,
                KeepsMessage = (_, message) => message.Body is UserNodeMessage sent && sent.Line.Contains(value),
            });
            yield return new ChallengeRun(failed.Challenge, scenario, RecordedCode.Of(failed.Turns), trace);
            Follow([.. trace.Entries], value, node);
        }

        if (faults.Count == 0 && failure.Crash is null && failed.Challenge.Faults != ChallengeFaults.None)
        {
            _sentences.Add("This happens without any fault.");
        }

        if (start is null || failure.Kind == FailureKind.MissedCrash)
        {
            yield break;
        }

        foreach (var fault in faults.Take(MaxTestedFaults))
        {
            var run = start(scenario with { Commands = [.. scenario.Commands.Except(fault.Commands)] });
            yield return run;
            var without = $"Checked: in the same run without the {fault.Noun} at {fault.At}";
            _sentences.Add(run.Failure switch
            {
                { } same when same.Kind == failure.Kind => $"{without}, it still fails.",
                { CanShrink: true } other => $"{without}, something else goes wrong. {other.Text}",
                _ when failure.Missing is null => $"{without}, all replies are right.",
                _ => $"{without}, every node gets the value.",
            });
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
            _sentences.Add(arrival is null ? $"{node} got {value} from the client at {at}."
                : $"{node} got {value} from {arrival.Flight.From} at {at}, in {Quote(arrival)}.");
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
public sealed record FailureExplanation(string Question, IReadOnlyList<string> Answer, Instant PauseAt);
