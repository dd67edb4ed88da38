using System.Text.Json;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>
/// Finds the anomalies of Adya 1999, section 3.2, in transactions whose writes are unique per key. Read uncommitted
/// forbids G0; read committed also G1a, G1b and G1c. Both allow old reads, lost updates and nodes that disagree.
/// </summary>
internal sealed class TransactionHistory
{
    private const string Null = "null";
    private const int MaxShownSteps = 6;

    // A node that orders writes by their time cannot tell two of the same moment apart.
    private static readonly TimeSpan ClearlyLater = TimeSpan.FromMilliseconds(20);

    private readonly List<Transaction> _all;
    private readonly List<Transaction> _committed;
    private readonly ILookup<(string Key, string Value), Transaction> _writers;
    private readonly bool _readsCommitted;
    private readonly bool _isOneNode;

    public TransactionHistory(IReadOnlyList<ClientOperation> operations, bool readsCommitted)
    {
        _readsCommitted = readsCommitted;
        _isOneNode = operations.All(one => one.Node == operations[0].Node);
        _all = [.. operations.Where(one => one.Type == "txn").Select(one => new Transaction(one))];
        _committed = _all.FindAll(one => one.Operation.IsOk);
        _writers = _all.SelectMany(one => one.Asked.Where(step => step.IsWrite), (one, step) => (one, step))
            .ToLookup(write => (write.step.Key, write.step.Value), write => write.one);
    }

    /// <summary>Returns the first anomaly of the most basic kind; null if there is none.</summary>
    public RunFailure? Check() => First(FindChangedStep) ?? First(FindUnwritten) ?? First(FindMissedOwnWrite)
        ?? FindCycle(FailureKind.DirtyWrite, _committed.SelectMany(OverwritesOf))
        ?? (_readsCommitted ? FindDirtyRead() : null) ?? First(FindMixedState) ?? First(FindLost)
        ?? First(FindIgnoredWrite);

    private static RunFailure? FindChangedStep(Transaction one)
    {
        var isSame = one.Asked.Count == one.Steps.Count && one.Asked.Zip(one.Steps).All(pair =>
            pair.First == (pair.First.IsWrite ? pair.Second : pair.Second with { Value = pair.First.Value }));
        return isSame ? null : new RunFailure(FailureKind.WrongReply, $"{one} is the reply to {TextOf(one.Asked)}. A "
            + "reply must have the same steps, with the values of the reads filled in.", one.Operation)
        { Maelstrom = "Maelstrom does not compare a reply with its request." };
    }

    private static string TextOf(List<Step> steps)
    {
        var shown = string.Join(", ", steps.Take(MaxShownSteps));
        return steps.Count > MaxShownSteps ? $"[{shown}, …]" : $"[{shown}]";
    }

    private static RunFailure? FindCycle(FailureKind kind, IEnumerable<Dependency> dependencies)
    {
        var edges = dependencies.ToList();
        var numbers = edges.ConvertAll(edge => (edge.Before.Operation.Number, edge.After.Operation.Number));
        var places = Cycles.FindShort(numbers);
        if (places.Count == 0)
        {
            return null;
        }

        var cycle = places.ConvertAll(place => edges[place]);
        var names = cycle.Select((edge, place) => $"T{place + 1} is {edge.Before.Name}.");
        var steps = cycle.Select((edge, place) => edge.Describe($"T{place + 1}", $"T{(place + 1) % cycle.Count + 1}"));
        return new RunFailure(kind, $"{string.Join(' ', names.Concat(steps))} No order fits this cycle.",
            [.. cycle.Select(edge => edge.Before.Operation)]);
    }

    private RunFailure? First(Func<Transaction, RunFailure?> rule) =>
        _committed.Select(rule).FirstOrDefault(failure => failure is not null);

    // Null also if a visitor of a lab has written the value a second time.
    private Transaction? WriterOf(Step read) =>
        _writers[(read.Key, read.Value)].Take(2).ToList() is [var only] ? only : null;

    private IEnumerable<(Step Read, Transaction Writer)> ForeignReadsOf(Transaction reader)
    {
        foreach (var read in reader.Steps.Where(step => !step.IsWrite))
        {
            if (WriterOf(read) is { } writer && writer != reader)
            {
                yield return (read, writer);
            }
        }
    }

    private RunFailure? FindUnwritten(Transaction one)
    {
        foreach (var (place, read) in one.Steps.Index().Where(step => step.Item is { IsWrite: false, Value: not Null }))
        {
            var isWritten = _writers[(read.Key, read.Value)].Any(writer => writer == one
                ? one.Steps.Take(place).Contains(read with { IsWrite = true })
                : writer.Operation.Start <= one.Operation.End);
            if (!isWritten)
            {
                var why = _writers[(read.Key, read.Value)].Contains(one)
                    ? "it writes only in a later step. The steps of a transaction happen in their order."
                    : "nobody had written there. A key without a value reads as null.";
                return new RunFailure(
                    FailureKind.WrongReply, $"{one} reads {read.Value} from key {read.Key}, which {why}", one.Operation)
                { Maelstrom = "Maelstrom may pass a read of a value that nobody wrote." };
            }
        }

        return null;
    }

    // Read uncommitted lets another transaction write between two steps. At one node it must run at the same time.
    private RunFailure? FindMissedOwnWrite(Transaction one)
    {
        foreach (var (place, read) in one.Steps.Index().Where(step => !step.Item.IsWrite))
        {
            var own = one.Steps.Take(place).LastOrDefault(step => step.IsWrite && step.Key == read.Key);
            if (own is null || own.Value == read.Value)
            {
                continue;
            }

            var mayIntervene = !_readsCommitted && _writers[(read.Key, read.Value)].Any(
                other => other != one && (!_isOneNode || other.Operation.End >= one.Operation.Start));
            if (!mayIntervene)
            {
                ClientOperation[] evidence = [one.Operation, (WriterOf(read) ?? one).Operation];
                return new RunFailure(FailureKind.OwnWriteMissed, $"{one} writes {own.Value} to key {read.Key}, and "
                    + $"then reads {read.Value} from it.", [.. evidence.DistinctBy(operation => operation.Number)])
                { Maelstrom = "At this isolation level, Maelstrom does not compare the steps of one transaction." };
            }
        }

        return null;
    }

    // As in Maelstrom: who reads a value and then writes its key, writes the later version.
    private IEnumerable<Dependency> OverwritesOf(Transaction one) =>
        from seen in ForeignReadsOf(one)
        let key = seen.Read.Key
        where one.LastWriteTo(key) is not null && one.Steps.Find(step => step.Key == key) == seen.Read
            && seen.Writer.LastWriteTo(key) == seen.Read.Value
        select new Dependency(seen.Writer, one, key, Reason.Replaces);

    private RunFailure? FindDirtyRead() => First(FindUncommitted) ?? FindCycle(FailureKind.CircularFlow,
        from one in _committed
        from seen in ForeignReadsOf(one)
        select new Dependency(seen.Writer, one, seen.Read.Key, Reason.Reads));

    private RunFailure? FindUncommitted(Transaction one)
    {
        foreach (var (read, writer) in ForeignReadsOf(one))
        {
            if (writer.Operation.IsRefused)
            {
                return Fail(FailureKind.AbortedRead, $"and was aborted: it {writer.Operation.Outcome}");
            }

            if (writer.LastWriteTo(read.Key) != read.Value)
            {
                return Fail(FailureKind.IntermediateRead, "and replaced it before its end. Only its last value of a "
                    + "key may be seen");
            }

            RunFailure Fail(FailureKind kind, string fate) => new(kind, $"{one} reads {read.Value} from key "
                + $"{read.Key}. {writer} wrote this value, {fate}.", one.Operation, writer.Operation);
        }

        return null;
    }

    // The value that remains at a node is its last version. Each node is judged alone: they may differ in their order.
    private RunFailure? FindMixedState(Transaction last)
    {
        if (!last.Operation.IsFinal)
        {
            return null;
        }

        var remaining = ForeignReadsOf(last).Where(seen => seen.Writer.Operation.IsOk).ToList();
        var winners = remaining.Select(seen => seen.Writer).Distinct().ToList();
        var failure = FindCycle(FailureKind.DirtyWrite,
            from seen in remaining
            from other in winners
            where other != seen.Writer && other.LastWriteTo(seen.Read.Key) is not null
            select new Dependency(other, seen.Writer, seen.Read.Key, Reason.Remains));
        return failure is null ? null : failure with
        {
            Text = $"{last.Operation} shows a mix of transactions. {failure.Text}",
            Operations = [.. failure.Operations, last.Operation],
            Maelstrom = "Maelstrom has no final reads, and so finds few dirty writes.",
        };
    }

    private RunFailure? FindLost(Transaction last)
    {
        foreach (var read in last.Steps.Where(step => last.Operation.IsFinal && step.Value == Null))
        {
            if (_committed.Find(one => one.LastWriteTo(read.Key) is not (null or Null)) is { } writer)
            {
                return new RunFailure(FailureKind.LostValue, $"{writer} wrote key {read.Key}. At the end, after 10 s "
                    + $"without faults, {last.Operation.Node} still reads null from it.",
                    writer.Operation, last.Operation)
                { Maelstrom = "Maelstrom does not check that writes reach all nodes, which the challenge asks for." };
            }
        }

        return null;
    }

    // Several nodes may end with an older value, because it has reached one of them later.
    private RunFailure? FindIgnoredWrite(Transaction last)
    {
        foreach (var (read, older) in _isOneNode && last.Operation.IsFinal ? ForeignReadsOf(last) : [])
        {
            var newer = _committed.Find(one => older.Operation.IsOk
                && one.Operation.Start - older.Operation.End >= ClearlyLater && one.LastWriteTo(read.Key) is not null);
            if (newer is not null)
            {
                return new RunFailure(FailureKind.LostValue, $"{newer} wrote key {read.Key}. At the end, the only node "
                    + $"still reads {read.Value} from it, which was written before, at {older.Operation.Start}.",
                    older.Operation, newer.Operation, last.Operation)
                { Maelstrom = "Maelstrom has no final reads, and allows every old read at this isolation level." };
            }
        }

        return null;
    }

    // How it is known that one transaction comes after another.
    private enum Reason
    {
        Reads,
        Replaces,
        Remains,
    }

    private sealed record Dependency(Transaction Before, Transaction After, string Key, Reason Reason)
    {
        public string Describe(string before, string after) => Reason switch
        {
            Reason.Reads => $"{after} reads what {before} wrote to key {Key}.",
            Reason.Replaces => $"{after} reads and replaces what {before} wrote to key {Key}.",
            _ => $"{before} and {after} write key {Key}, and the value of {after} remains.",
        };
    }

    private sealed record Step(bool IsWrite, string Key, string Value)
    {
        public override string ToString() => $"{(IsWrite ? 'w' : 'r')} {Key} {Value}";
    }

    private sealed class Transaction(ClientOperation operation)
    {
        private readonly List<Step> _answered = StepsOf(operation.Reply);

        public ClientOperation Operation => operation;

        public List<Step> Asked { get; } = StepsOf(operation.Request);

        public List<Step> Steps => operation.IsOk ? _answered : Asked;

        public string Name => $"{TextOf(Steps)} at {operation.Node} ({operation.Start})";

        public string? LastWriteTo(string key) => Asked.FindLast(step => step.IsWrite && step.Key == key)?.Value;

        public override string ToString() => $"The transaction {Name}";

        private static List<Step> StepsOf(JsonElement body) =>
        [
            .. from step in body.Field("txn").AsList() ?? []
               where step.AsList() is [_, _, _]
               let key = NodeLine.Shorten(step[1].Canonical())
               select new Step(step[0].AsText() == "w", key, NodeLine.Shorten(step[2].Canonical())),
        ];
    }
}
