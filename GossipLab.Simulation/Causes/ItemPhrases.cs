using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Causes;

/// <summary>Phrases about items. None has the number of a write, which differs in a changed run.</summary>
internal static class ItemPhrases
{
    private const int MaxNamed = 3;

    /// <summary>Returns what a version says, for example <c>f = 7</c> or <c>the tombstone of k</c>.</summary>
    public static string Content(ItemVersion version)
    {
        var item = ItemNames.Of(version.Item);
        var value = CausePhrases.Number(version.Value);
        return version switch
        {
            { IsTombstone: true } => $"the tombstone of {item}",
            { IsPartOfSum: true, Write.Number: 0 } => $"the initial part {value} of {item}",
            { IsPartOfSum: true } => $"{version.Write.Node}'s part {value} of {item}",
            _ => $"{item} = {value}",
        };
    }

    /// <summary>Returns the name of a write, for example <c>n0's write f = 7 at 0.4 s</c>.</summary>
    public static string Write(ItemWrite write)
    {
        var item = ItemNames.Of(write.Item);
        var argument = CausePhrases.Number(write.Argument);
        var at = CausePhrases.Time(write.At);
        return write switch
        {
            { Number: 0 } => $"the initial value of {item}",
            { Operation: ItemOperation.Delete } => $"{write.Node}'s deletion of {item} at {at}",
            { Operation: ItemOperation.Add } => $"{write.Node}'s addition of {argument} to {item} at {at}",
            _ => $"{write.Node}'s write {item} = {argument} at {at}",
        };
    }

    /// <summary>Returns what a node holds, for example <c>n2 holds f = 7, written by n0 at 0.4 s</c>.</summary>
    public static string Holding(NodeId node, int item, ItemHolding holding)
    {
        var name = ItemNames.Of(item);
        var values = holding.Versions.Where(version => !version.IsTombstone).ToList();
        if (values.Count == 0)
        {
            return holding.IsTombstone ? $"{node} holds the tombstone of {name}" : $"{node} holds nothing of {name}";
        }

        var writes = values.Select(version => version.Write).Where(write => write.Number > 0)
            .Select(write => $"{write.Node} at {CausePhrases.Time(write.At)}").ToList();
        var origin = writes.Count == 0 ? "the initial value" : $"written by {List(writes)}";
        var deletion = values.Count < holding.Versions.Count ? ", beside the tombstone of a concurrent deletion" : "";
        return $"{node} holds {name} = {holding.Text}, {origin}{deletion}";
    }

    /// <summary>Returns a short list, for example <c>n1 and n2</c> or <c>n1, n2, n3 and 4 more</c>.</summary>
    public static string List(IReadOnlyList<string> parts) => parts.Count switch
    {
        <= 1 => string.Concat(parts),
        <= MaxNamed => $"{string.Join(", ", parts.SkipLast(1))} and {parts[^1]}",
        _ => $"{string.Join(", ", parts.Take(MaxNamed))} and {CausePhrases.Number(parts.Count - MaxNamed)} more",
    };

    /// <summary>Returns a number with its noun, for example <c>1 packet</c> or <c>4 packets</c>.</summary>
    public static string Count(int count, string noun) =>
        $"{CausePhrases.Number(count)} {noun}{(count == 1 ? "" : "s")}";
}
