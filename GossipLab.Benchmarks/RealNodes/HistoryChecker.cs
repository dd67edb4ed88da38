using GossipLab.Core.Hosting;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>Something in a history that contradicts a guarantee.</summary>
/// <param name="Guarantee">The number of the guarantee in docs/reference/NODE.md.</param>
/// <param name="Evidence">The operations that show it.</param>
public sealed record Contradiction(int Guarantee, string Evidence);

/// <summary>
/// Compares a history with the section "Guarantees" of docs/reference/NODE.md. It uses only what clients saw, and no
/// code of the node.
/// </summary>
public static class HistoryChecker
{
    private static readonly NamedValue Initial = new(42, 0, null);

    /// <summary>Returns all contradictions; empty if the history keeps the guarantees.</summary>
    /// <param name="history">The history.</param>
    /// <param name="hasVoters">Whether the guarantees of majority writes apply too.</param>
    public static IReadOnlyList<Contradiction> Check(History history, bool hasVoters)
    {
        ArgumentNullException.ThrowIfNull(history);
        var done = history.Operations.Where(operation => operation.Answer is not null).ToArray();
        var sets = done.Where(operation => operation.Set is not null).ToArray();
        return
        [
            .. CheckOrigins(history, done),
            .. done.GroupBy(operation => operation.Node).SelectMany(atNode => CheckOrder(3, [.. atNode])),
            .. sets.Where(set => set.Expected is { } expected && set.Answer?.Generation != expected + 1)
                .Select(set => new Contradiction(4, $"{set}")),
            .. CheckEnd(history.Final, done),
            .. hasVoters ? CheckOrder(6, sets) : [],
            .. hasVoters ? CheckIsolations(history.Isolations, sets) : [],
        ];
    }

    private static IEnumerable<Contradiction> CheckOrigins(History history, Operation[] done)
    {
        var sets = history.Operations.Where(operation => operation.Set is not null).ToDictionary(set => set.Set ?? 0);
        var seen = done.Select(operation => (Value: operation.Answer!, operation.End)) // All of them have an answer.
            .Concat(history.Final.Select(value => (Value: value, End: TimeSpan.MaxValue)))
            .Where(one => one.Value != Initial).GroupBy(one => one.Value, one => one.End).ToArray();
        foreach (var times in seen)
        {
            var set = sets.GetValueOrDefault(times.Key.Value);
            if (set?.Outcome == RequestOutcome.Refused)
            {
                yield return new Contradiction(1, $"{times.Key} is from {set}");
            }
            else if (set is null || set.Start > times.Min() || set.Node != times.Key.Writer)
            {
                yield return new Contradiction(2, $"{times.Key} is from no set; the set of this value is {set}");
            }
        }

        var values = seen.Select(times => times.Key).ToArray();
        foreach (var same in values.GroupBy(value => (value.Generation, value.Writer)).Select(all => all.ToArray())
            .Concat(values.GroupBy(value => value.Value).Select(all => all.ToArray())).Where(all => all.Length > 1))
        {
            yield return new Contradiction(2, $"{same[0]} and {same[1]}");
        }
    }

    // Compares each operation with the newest one of those that had ended when it began.
    private static IEnumerable<Contradiction> CheckOrder(int guarantee, Operation[] done)
    {
        var ended = new Queue<Operation>(done.OrderBy(operation => operation.End));
        Operation? newest = null;
        foreach (var operation in done.OrderBy(operation => operation.Start))
        {
            while (ended.TryPeek(out var next) && next.End < operation.Start)
            {
                if (IsOlder(newest?.Answer, ended.Dequeue().Answer))
                {
                    newest = next;
                }
            }

            if (operation.Set is null ? IsOlder(operation.Answer, newest?.Answer)
                : operation.Answer?.Generation <= newest?.Answer?.Generation)
            {
                yield return new Contradiction(guarantee, $"{operation} after {newest}");
            }
        }
    }

    private static IEnumerable<Contradiction> CheckEnd(IReadOnlyList<NamedValue> final, Operation[] done) =>
        final.Distinct().Count() != 1 ? [new Contradiction(5, $"the nodes hold {string.Join(", ", final)}")]
        : done.Where(operation => IsOlder(final[0], operation.Answer))
            .Select(operation => new Contradiction(5, $"the nodes hold {final[0]} after {operation}"));

    private static IEnumerable<Contradiction> CheckIsolations(IReadOnlyList<Isolation> isolations, Operation[] sets) =>
        from isolation in isolations
        from set in sets
        where set.Node == isolation.Node && set.Start > isolation.Start && set.End < isolation.End
        select new Contradiction(7, $"{set} during {isolation}");

    // The names of the nodes have the same length.
    private static bool IsOlder(NamedValue? left, NamedValue? right) => right is not null
        && (left is null || left.Generation < right.Generation
            || (left.Generation == right.Generation && string.CompareOrdinal(left.Writer, right.Writer) < 0));
}
