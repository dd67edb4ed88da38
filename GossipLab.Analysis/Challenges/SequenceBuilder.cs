using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>Chooses the few messages of a failing run that a person should read.</summary>
/// <param name="run">The run.</param>
/// <param name="failure">What is wrong in it.</param>
/// <param name="followed">The lost value if it can be traced in messages; otherwise null.</param>
internal sealed class SequenceBuilder(ChallengeRun run, RunFailure failure, long? followed)
{
    private const int MaxRequests = 10;
    private const int ManyRequests = 6;
    private const int MaxMessages = 20;
    private const int MaxNearMessages = 6;
    private const int MaxParties = 8;
    private const int MaxFaults = 4;
    private const string WrongReply = "wrong reply";
    private const string Conflict = "part of the conflict";

    // A message that is sent this soon after a request is probably caused by it.
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(1);

    // The arrival of a message that takes this long is named.
    private static readonly TimeSpan Late = TimeSpan.FromMilliseconds(10);

    // The status of a node that is wrong about others. It rests on the messages to that node.
    private ClientOperation? WrongStatus =>
        run.Challenge.Workload.AsksAllTheTime && failure.Operations is [var status, ..] ? status : null;

    /// <summary>Returns the diagram; null if it would have no message.</summary>
    /// <param name="events">All sends and losses of the run.</param>
    public MessageSequence? Build(IReadOnlyCollection<TraceEntry> events)
    {
        var operations = ChooseOperations();
        var losses = events.Where(entry => entry.Kind == TraceKind.Lost).ToLookup(entry => entry.Flight.Id);
        var all = events.Where(entry => entry is { Kind: TraceKind.Sent, Message.Body: UserNodeMessage })
            .Select(entry => new SentMessage(entry, losses[entry.Flight.Id].FirstOrDefault()?.Reason)).ToList();
        MarkOvertaken(all);
        var parties = operations.Select(one => one.Node.ToString()).Append(MessageSequence.Client).ToHashSet();
        var end = failure.Crash?.At ?? operations.Select(one => one.End).DefaultIfEmpty(Instant.Max).Max();
        var finalReads = run.Operations.FirstOrDefault(one => one.IsFinal)?.Start ?? Instant.Max;

        // What the final reads of other nodes cause would stand there without its request.
        bool IsWanted(SentMessage one) =>
            one.At <= end && (WrongStatus is null || one.Entry.Flight.To == WrongStatus.Node)
            && (one.At < finalReads || DistanceOf(one, operations) <= TimeSpan.Zero);
        var shown = ChooseMessages(all.FindAll(IsWanted), operations, parties);
        List<MessageStep> steps =
        [
            .. FaultSteps(),
            .. operations.Where(one => one.Start < one.End).SelectMany(ReplyOf),
            .. operations.Select(RequestOf),
            .. shown.OrderBy(same => same[0].Entry.Flight.Id).Select(StepOf),
            .. operations.Where(one => one.Start == one.End).SelectMany(ReplyOf),
        ];
        return parties.Count == 1 ? null : new MessageSequence(
            [.. parties.OrderBy(RankOf).ThenBy(name => name.Length).ThenBy(name => name, StringComparer.Ordinal)],
            [.. steps.OrderBy(step => step.At)],
            all.Count - shown.Sum(same => same.Count));
    }

    private static int RankOf(string party) => party switch
    {
        MessageSequence.Client => 0,
        ['n', ..] => 1,
        _ => 2,
    };

    // The rows are in the order of sending, so a reader would take that for the order of arrival.
    private static void MarkOvertaken(List<SentMessage> all)
    {
        var firstArrival = new Dictionary<(NodeId From, NodeId To), Instant>();
        foreach (var sent in all.Where(one => one.Loss is null).Reverse())
        {
            var (_, from, to, _, due) = sent.Entry.Flight;
            sent.IsOvertaken = firstArrival.TryGetValue((from, to), out var first) && first < due;
            if (!sent.IsOvertaken)
            {
                firstArrival[(from, to)] = due;
            }
        }
    }

    private MessageStep StepOf(List<SentMessage> same)
    {
        var first = same[0];
        var due = first.Entry.Flight.DueAt;
        var (mark, note) = first switch
        {
            { Loss: LossReason.Partition or LossReason.Cut } when BeginsFault(first.At, due) =>
                (StepMark.Lost, $"lost in the partition; it would have arrived at {due}"),
            { Loss: LossReason.Partition or LossReason.Cut } => (StepMark.Lost, "lost in the partition"),
            { Loss: LossReason.ReceiverDown } => (StepMark.Lost, $"lost: {first.To} is down"),
            { Loss: not null } => (StepMark.Lost, "lost"),
            { Message.NewestAnswer: { } newest } =>
                (StepMark.OldState, $"old state; the newest gives {MessageStep.Summarize(newest)}"),
            { IsOvertaken: true } => (StepMark.None, $"overtaken by a later one; arrives at {due}"),
            _ when due - first.At >= Late => (StepMark.None, $"arrives at {due}"),
            _ => (StepMark.None, (string?)null),
        };
        if (same.Count > 1)
        {
            var again = FormattableString.Invariant($"{same.Count} times, until {same[^1].At}");
            note = note is null ? again : $"{note}; {again}";
        }

        var text = MessageStep.Summarize(first.Message.Line.Body);
        return new MessageStep(first.At, first.From, first.To, text) { Mark = mark, Note = note };
    }

    private bool BeginsFault(Instant after, Instant until) =>
        InjectedFault.Of(run.Scenario.Commands).Any(fault => after < fault.At && fault.At <= until);

    // All requests of a small run; of a larger one, those that show the failure.
    private List<ClientOperation> ChooseOperations()
    {
        // Of a poll that was repeated with the same result, the last one is enough.
        var requests = run.Operations.Where(one => !one.IsFinal)
            .GroupBy(one => (one.Number, one.Request.Field("offsets").Canonical(), one.Reply.Field("msgs").Canonical()))
            .Select(same => same.Last()).ToList();
        var lastAtCrash = run.Operations.Where(one => one.Node == failure.Crash?.Node).TakeLast(1);
        return
        [
            .. run.Operations.Where(IsEvidence).Take(MaxRequests).Union(lastAtCrash)
                .Union(requests.Count <= MaxRequests ? requests : []).OrderBy(one => one.Start),
        ];
    }

    private bool IsEvidence(ClientOperation one) => (one.IsFinal && one.Node == failure.Missing?.Node)
        || failure.Operations.Any(named => IsSame(named, one));

    private static bool IsSame(ClientOperation one, ClientOperation other) =>
        one.Number == other.Number && one.Start == other.Start;

    // Returns groups of equal messages, and adds their parties.
    private List<List<SentMessage>> ChooseMessages(
        List<SentMessage> all, List<ClientOperation> operations, HashSet<string> parties)
    {
        var isFew = all.Count <= MaxMessages;
        var groups = all.Where(one => isFew || DistanceOf(one, operations) < Soon)
            .GroupBy(one => isFew || one.Message.IsService ? $"{one.Entry.Flight.Id}" : one.Key)
            .Select(same => same.ToList()).OrderBy(same => same.Min(one => DistanceOf(one, operations)));
        var shown = new List<List<SentMessage>>();
        foreach (var same in groups)
        {
            var isOnlyNear = !isFew && same.TrueForAll(one => DistanceOf(one, operations) > TimeSpan.Zero);
            if (shown.Count >= (isOnlyNear || operations.Count > ManyRequests ? MaxNearMessages : MaxMessages))
            {
                break;
            }

            string[] ends = [same[0].From, same[0].To];
            if (parties.Union(ends).Count() <= MaxParties)
            {
                parties.UnionWith(ends);
                shown.Add(same);
            }
        }

        return shown;
    }

    // The smaller, the more a message has to do with the failure.
    private TimeSpan DistanceOf(SentMessage sent, List<ClientOperation> operations)
    {
        var (_, from, to, at, _) = sent.Entry.Flight;
        if (followed is { } value && sent.Message.Line.Contains(value))
        {
            return to == failure.Missing?.Node ? -2 * Soon : -Soon;
        }

        var open = operations.FindAll(one => (one.Node == from || one.Node == to) && one.Start <= at && at < one.End);
        if (open.Count > 0)
        {
            return open.Exists(IsEvidence) ? -Soon : TimeSpan.Zero;
        }

        if (failure.Crash is var (_, node, end) && to == node && at <= end)
        {
            return end - at;
        }

        if (WrongStatus is { } status && at <= status.Start)
        {
            return status.Start - at;
        }

        var request = operations.FindLast(one => !one.IsFinal && one.Node == from && one.Start <= at);
        return at - request?.Start ?? TimeSpan.MaxValue;
    }

    private MessageStep RequestOf(ClientOperation one)
    {
        var text = MessageStep.Summarize(one.Request.GetRawText());
        var step = new MessageStep(one.Start, MessageSequence.Client, one.Node.ToString(), text);
        var mark = BlameOf(one) is null ? StepMark.None : StepMark.Evidence;
        return one.End < Instant.Max ? step : step with { Note = "no reply", Mark = mark };
    }

    private IEnumerable<MessageStep> ReplyOf(ClientOperation one)
    {
        if (one.End < Instant.Max)
        {
            var text = MessageStep.Summarize(one.Reply.GetRawText());
            var step = new MessageStep(one.End, $"{one.Node}", MessageSequence.Client, text);
            yield return BlameOf(one) is { } note ? step with { Mark = StepMark.Evidence, Note = note } : step;
        }
    }

    // Null for a right reply, also if the failure needs it. In a conflict, no single reply is to blame.
    private string? BlameOf(ClientOperation one) => failure.Kind switch
    {
        _ when !IsEvidence(one) => null,
        FailureKind.LostValue => one is { IsFinal: true, IsOk: true } ? WrongReply : null,
        FailureKind.Disagreement => one.IsFinal ? Conflict : null,
        FailureKind.OffsetConflict or FailureKind.DirtyWrite or FailureKind.CircularFlow => Conflict,
        _ => IsSame(one, failure.Operations[0]) ? WrongReply : null,
    };

    // With many faults, the notes on lost messages must do.
    private IEnumerable<MessageStep> FaultSteps()
    {
        var faults = InjectedFault.Of(run.Scenario.Commands);
        foreach (var fault in faults.Count <= MaxFaults ? faults : [])
        {
            yield return new MessageStep(fault.At, null, null, fault.ToString());
            if (fault.End is { } end)
            {
                var text = fault.Noun switch
                {
                    "crash" => "The node restarts.",
                    "cut link" => "The link works again.",
                    var noun => $"The {noun} ends.",
                };
                yield return new MessageStep(end.At, null, null, text);
            }
        }
    }

    private sealed record SentMessage(TraceEntry Entry, LossReason? Loss)
    {
        public UserNodeMessage Message { get; } = (UserNodeMessage)Entry.Message.Body!; // Only such entries are used.

        public bool IsOvertaken { get; set; }

        public Instant At => Entry.Flight.SentAt;

        public string From => KeyValueNode.IsService(Message.Line.Source) && Message.IsService
            ? Message.Line.Source : Entry.Flight.From.ToString();

        public string To => KeyValueNode.IsService(Message.Line.Destination)
            ? Message.Line.Destination : Entry.Flight.To.ToString();

        public string Key => $"{From} {To} {Loss} {IsOvertaken} {MessageStep.Describe(Message.Line.Body)}";
    }
}
