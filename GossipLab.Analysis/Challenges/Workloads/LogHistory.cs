using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using static System.FormattableString;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>
/// Judges what clients were told about logs. Offsets may have gaps and begin anywhere from 0. A poll may end early or
/// be empty, and any request may fail.
/// </summary>
internal sealed class LogHistory
{
    private readonly SortedDictionary<string, Log> _logs = new(StringComparer.Ordinal);
    private readonly int _nodes;

    // From this time on, the nodes have had 10 s without sends and faults.
    private readonly Instant _settled;

    public LogHistory(IReadOnlyList<ClientOperation> operations, Scenario scenario)
    {
        _nodes = scenario.UserCode?.Nodes ?? scenario.Nodes;
        var changes = scenario.Commands.Where(timed => timed.Command is not SendRequest).Select(timed => timed.At)
            .Concat(operations.Where(one => one.Type == LogWorkload.Send).Select(one => one.Start));
        _settled = InjectedFault.Of(scenario.Commands).Any(fault => fault.Lasts) ? Instant.Max
            : changes.DefaultIfEmpty(Instant.Zero).Max() + Challenge.QuietTime - NodeClients.MaxWait;
        foreach (var operation in operations)
        {
            Add(operation);
        }
    }

    /// <summary>Returns the first anomaly of the most basic kind; null if there is none.</summary>
    public RunFailure? Check()
    {
        Func<Log, RunFailure?>[] rules =
            [FindUnsent, FindConflict, FindReorderedSend, FindReorderedPoll, FindSkip, FindUnseen, FindWrongCommit];
        return rules
            .Select(rule => _logs.Values.Select(rule).OfType<RunFailure>()
                .MinBy(failure => failure.Operations.Max(one => one.Start)))
            .FirstOrDefault(failure => failure is not null);
    }

    private static JsonProperty[] FieldsOf(JsonElement map) =>
        map.ValueKind == JsonValueKind.Object ? [.. map.EnumerateObject()] : [];

    private static string TextOf(JsonElement message) => NodeLine.Shorten(message.Canonical());

    private static RunFailure Fail(FailureKind kind, FormattableString text, params ClientOperation?[] evidence) =>
        new(kind, Invariant(text), [.. evidence.OfType<ClientOperation>().DistinctBy(one => one.Number)]);

    private static RunFailure? FindUnsent(Log log)
    {
        foreach (var entry in log.Batches.SelectMany(batch => batch.Entries))
        {
            var sends = log.Sends.GetValueOrDefault(entry.Message) ?? [];
            if (!sends.Exists(send => send.Start <= entry.Source.End))
            {
                return Fail(FailureKind.WrongReply, $"{log.Describe(entry)}. No client had sent it to this log.",
                    entry.Source, log.Acknowledged.Find(one => one.Offset == entry.Offset)?.Source);
            }

            if (sends.TrueForAll(send => send.IsRefused))
            {
                var reason = $"{sends[0]} of this message {sends[0].Outcome}, which says that it had no effect.";
                return Fail(FailureKind.AbortedRead, $"{log.Describe(entry)}. {reason}", entry.Source, sends[0]);
            }
        }

        return null;
    }

    private static RunFailure? FindConflict(Log log)
    {
        var byOffset = new Dictionary<long, Entry>();
        var byMessage = new Dictionary<string, Entry>();
        foreach (var entry in log.Entries)
        {
            byOffset.TryAdd(entry.Offset, entry);
            byMessage.TryAdd(entry.Message, entry);
            if (byOffset[entry.Offset].Message != entry.Message)
            {
                return Conflict(byOffset[entry.Offset], entry, "One offset has two messages.");
            }

            // In a lab, a visitor can send a message twice.
            if (byMessage[entry.Message].Offset != entry.Offset && log.Sends[entry.Message].Count == 1)
            {
                return Conflict(byMessage[entry.Message], entry, "One message has two offsets.");
            }
        }

        return null;

        RunFailure Conflict(Entry first, Entry second, string rule) =>
            Fail(FailureKind.OffsetConflict, $"{rule} {log.Describe(first)}. {log.Describe(second)}.",
                first.Source, second.Source, log.SendOf(first), log.SendOf(second));
    }

    // As in Maelstrom, only the sends of one client have an order.
    private static RunFailure? FindReorderedSend(Log log)
    {
        var last = new Dictionary<string, Entry>();
        foreach (var entry in log.Acknowledged)
        {
            if (last.TryGetValue(entry.Source.Client, out var before) && entry.Offset <= before.Offset)
            {
                const string Rule = "Both are from one client, so the later one needs the higher offset.";
                return Fail(FailureKind.ReorderedOffset, $"{log.Describe(before)}. {log.Describe(entry)}. {Rule}",
                    entry.Source, before.Source);
            }

            last[entry.Source.Client] = entry;
        }

        return null;
    }

    private static RunFailure? FindReorderedPoll(Log log)
    {
        foreach (var batch in log.Batches)
        {
            if (batch.Entries is [var first, ..] && first.Offset < batch.From)
            {
                return Fail(FailureKind.ReorderedOffset,
                    $"{log.Describe(first)}, but it asked for the messages from offset {batch.From} on.",
                    [batch.Poll, log.SendOf(first), .. log.CausesOf(batch)]);
            }

            foreach (var (before, entry) in batch.Entries.Zip(batch.Entries.Skip(1)))
            {
                if (entry.Offset <= before.Offset)
                {
                    return Fail(FailureKind.ReorderedOffset,
                        $"{log.Describe(entry)}, after offset {before.Offset}. The offsets of a poll must rise.",
                        batch.Poll, log.SendOf(before), log.SendOf(entry));
                }
            }
        }

        return null;
    }

    private static RunFailure? FindSkip(Log log)
    {
        var known = log.Entries.DistinctBy(entry => entry.Offset).OrderBy(entry => entry.Offset).ToList();
        var offsets = known.ConvertAll(entry => entry.Offset);
        foreach (var batch in log.Batches.Where(batch => batch.Entries.Count > 0))
        {
            var found = offsets.BinarySearch(batch.From ?? batch.Entries[0].Offset);
            var start = found < 0 ? ~found : found;
            foreach (var (place, entry) in batch.Entries.Index())
            {
                var due = known[start + place];
                if (due.Offset == entry.Offset)
                {
                    continue;
                }

                var lack = Invariant($"It asked from offset {batch.From ?? batch.Entries[0].Offset} on, and lacks");
                var failure = Fail(FailureKind.SkippedOffset,
                    $"{log.Describe(entry)}. {lack} offset {due.Offset}. {log.Describe(due)}.",
                    [batch.Poll, log.SendOf(due), log.SendOf(entry), due.Source, .. log.CausesOf(batch)]);
                return place > 0 || batch.From > 0 ? failure : failure with
                {
                    Maelstrom = "Maelstrom notices a gap before the first message of a client only if no poll at all "
                        + "returns the missing one.",
                };
            }
        }

        return null;
    }

    // A message may appear late. It is lost if no poll has it, although each node was asked at the end, and the node
    // that acknowledged it again and again. Failed polls count, but an unanswered one says nothing about a slow node.
    private RunFailure? FindUnseen(Log log)
    {
        var seen = log.Batches.SelectMany(batch => batch.Entries).Select(entry => entry.Offset).ToHashSet();
        var late = log.Batches.FindAll(batch => batch.Poll.Start >= _settled && batch.Entries.Count == 0);
        foreach (var entry in log.Acknowledged.Where(entry => !seen.Contains(entry.Offset)))
        {
            var byNode = late.Where(batch => batch.From <= entry.Offset).ToLookup(batch => batch.Poll.Node);
            if (byNode.Count < _nodes || byNode[entry.Source.Node].ToList() is not [var first, .., var last]
                || last.Poll.End - first.Poll.Start < NodeClients.Patience / 2)
            {
                continue;
            }

            var asked = Invariant($"{last.Poll.Node} for {(last.Poll.End - first.Poll.Start).TotalSeconds:0} s with ")
                + Invariant($"polls from offset {last.From}");
            var outcome = last.Poll.IsOk ? "The last reply was empty for this log" : $"The last {last.Poll.Outcome}";
            var failure = Fail(FailureKind.LostValue,
                $"{log.Describe(entry)}. No poll returned it. At the end each node was asked, {asked}. {outcome}.",
                [entry.Source, .. byNode.Select(polls => polls.Last().Poll)]);
            return last.From == 0 ? failure : failure with
            {
                Maelstrom = "Maelstrom's final polls begin at offset 0. It passes a node that still has the message, "
                    + "and only fails to return it from a later offset.",
            };
        }

        return null;
    }

    // A node may list the offset after the committed one, or an older one. One of several need not know of a commit.
    private RunFailure? FindWrongCommit(Log log)
    {
        const string Unchecked = "Maelstrom does not look at committed offsets.";
        var done = log.Commits.Where(commit => commit.Source.IsOk).MinBy(commit => commit.Source.End);
        long? lowest = null;
        long? highest = null;
        var next = 0;
        foreach (var (offset, list) in log.Listings.OrderBy(listing => listing.Source.End))
        {
            for (; next < log.Commits.Count && log.Commits[next].Source.Start <= list.End; next++)
            {
                lowest = Math.Min(lowest ?? long.MaxValue, log.Commits[next].Offset ?? 0);
                highest = Math.Max(highest ?? 0, log.Commits[next].Offset ?? 0);
            }

            if (offset > 1 && offset - 1 > (highest ?? 0))
            {
                var limit = highest is null ? "anything in it" : Invariant($"more than {highest}");
                return Fail(FailureKind.WrongCommit,
                    $"{list} has offset {offset} for the log {log.Name}. No client had committed {limit}.", list)
                    with { Maelstrom = Unchecked };
            }

            if (_nodes == 1 && done?.Source.End < list.Start && (offset ?? 0) < lowest)
            {
                var listed = offset is null ? "no offset" : Invariant($"offset {offset}");
                var commit = Invariant($"{done.Source} had committed offset {done.Offset}.");
                return Fail(FailureKind.WrongCommit, $"{list} has {listed} for the log {log.Name}. {commit}",
                    [list, done.Source, .. log.CausesOf(done.Offset, done.Source)]) with { Maelstrom = Unchecked };
            }
        }

        return null;
    }

    private Log LogOf(string key)
    {
        if (!_logs.TryGetValue(key, out var log))
        {
            log = new Log($"\"{NodeLine.Shorten(key)}\"");
            _logs.Add(key, log);
        }

        return log;
    }

    private void Add(ClientOperation operation)
    {
        switch (operation.Type)
        {
            case LogWorkload.Send:
                AddSend(operation);
                break;
            case LogWorkload.Poll when operation.End < Instant.Max:
                AddPoll(operation);
                break;
            case LogWorkload.Commit:
                foreach (var field in FieldsOf(operation.Request.Field("offsets")))
                {
                    LogOf(field.RawName()).Commits.Add(new Mark(field.Value.AsWhole(), operation));
                }

                break;
            case LogWorkload.List when operation.IsOk:
                foreach (var key in (operation.Request.Field("keys").AsList() ?? []).Select(key => key.AsText() ?? ""))
                {
                    LogOf(key).Listings.Add(new Mark(operation.Reply.Field("offsets").Field(key).AsWhole(), operation));
                }

                break;
        }
    }

    private void AddSend(ClientOperation send)
    {
        var log = LogOf(send.Request.Field("key").AsText() ?? "");
        var message = TextOf(send.Request.Field("msg"));
        log.Sends.TryAdd(message, []);
        log.Sends[message].Add(send);
        if (send.IsOk)
        {
            log.Acknowledged.Add(new Entry(send.Reply.Field("offset").AsWhole() ?? 0, message, send));
        }
    }

    private void AddPoll(ClientOperation poll)
    {
        var asked = poll.Request.Field("offsets");
        var returned = FieldsOf(poll.IsOk ? poll.Reply.Field("msgs") : default)
            .ToLookup(field => field.RawName(), field => field.Value);
        foreach (var key in FieldsOf(asked).Select(field => field.RawName()).Union(returned.Select(log => log.Key)))
        {
            var pairs = returned[key].LastOrDefault().AsList() ?? [];
            var entries = pairs.Select(pair => new Entry(pair[0].AsWhole() ?? 0, TextOf(pair[1]), poll));
            LogOf(key).Batches.Add(new Batch(poll, asked.Field(key).AsWhole(), [.. entries]));
        }
    }

    // What a send or a poll says about one offset.
    private sealed record Entry(long Offset, string Message, ClientOperation Source);

    // What a poll returned for one log; nothing if it failed. From is null if it did not ask for this log.
    private sealed record Batch(ClientOperation Poll, long? From, List<Entry> Entries);

    // An offset that was committed or listed.
    private sealed record Mark(long? Offset, ClientOperation Source);

    private sealed record Log(string Name)
    {
        public Dictionary<string, List<ClientOperation>> Sends { get; } = [];

        public List<Entry> Acknowledged { get; } = [];

        public List<Batch> Batches { get; } = [];

        public List<Mark> Commits { get; } = [];

        public List<Mark> Listings { get; } = [];

        public IEnumerable<Entry> Entries => Acknowledged.Concat(Batches.SelectMany(batch => batch.Entries));

        public ClientOperation? SendOf(Entry? entry) =>
            entry is null ? null : Sends.GetValueOrDefault(entry.Message)?[0];

        public string Describe(Entry entry) =>
            Invariant($"{entry.Source} has the message {entry.Message} at offset {entry.Offset} of the log {Name}");

        public ClientOperation?[] CausesOf(Batch batch) => CausesOf(batch.From - 1, batch.Poll);

        // The poll from which the clients of a node knew an offset, and the send of its message.
        public ClientOperation?[] CausesOf(long? offset, ClientOperation user)
        {
            var polled = Batches.Where(batch => batch.Poll.Node == user.Node && batch.Poll.End <= user.Start)
                .SelectMany(batch => batch.Entries).FirstOrDefault(entry => entry.Offset == offset);
            return [polled?.Source, SendOf(polled)];
        }
    }
}
