using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Puts the commands of a payload and the state of its census into words.</summary>
internal static class ItemSentences
{
    private const int MaxNamedWrites = 3;
    private const int MaxNamedKeys = 4;

    /// <summary>Returns the sentence and the label of writes that clients make at once.</summary>
    public static (StageSentence Sentence, string Label) OfWrites(IReadOnlyList<KeyCommand> writes)
    {
        if (writes.Count > MaxNamedWrites)
        {
            var count = Quantity.Of(writes.Count, "write");
            return (new($"Clients make {count}.", Tone.Value), count);
        }

        var label = string.Join(", ", writes.Select(write => $"{VerbOf(write)} {ItemNames.Of(write.Key)}").Distinct());
        if (writes is [var only])
        {
            return (new($"A client {VerbOf(only)}s {ObjectOf(only)}.", Tone.Value) { Node = only.Node }, label);
        }

        var parts = writes.Select(write => $"{VerbOf(write)} {ObjectOf(write)}").ToList();
        return (new($"Clients {string.Join(", ", parts[..^1])} and {parts[^1]}.", Tone.Value), label);
    }

    /// <summary>Returns the sentence about a write that is lost.</summary>
    /// <param name="lost">The version that no running node holds.</param>
    /// <param name="winner">A newest version that supersedes it; null if there is none.</param>
    public static StageSentence OfLoss(ItemVersion lost, ItemVersion? winner)
    {
        var lead = Invariant($"The write {ItemNames.Of(lost.Item)} = {lost.Value} at {lost.Write.Node} is lost.");
        if (winner is null)
        {
            return new StageSentence(lead, Tone.Plain, "No disk holds it any more.");
        }

        var name = winner.IsTombstone ? "The deletion" : Invariant($"The write of {winner.Value}");
        var order = winner.Write.At < lost.Write.At ? ", although it came earlier" : "";
        return new StageSentence(lead, Tone.Plain, $"{name} at {winner.Write.Node} wins{order}.");
    }

    /// <summary>Returns the statement that all running nodes are equal, without a period.</summary>
    public static string OfEquality(ItemCensus census)
    {
        var keys = Enumerable.Range(0, census.Count).Count(key => Exists(census, key));
        var held = keys switch
        {
            0 => "no key",
            _ when census.Running == 1 => Quantity.Of(keys, "key"),
            1 => "the same key",
            _ => $"the same {Quantity.Of(keys)} keys",
        };
        return $"{Share(census, census.Running, "holds", "hold")} {held}";
    }

    /// <summary>Returns the state of equal nodes. Without any key, it tells of the tombstones that remain.</summary>
    public static StateSentence OfRest(ItemCensus census)
    {
        var lead = $"{OfEquality(census)}.";
        var isEmpty = !Enumerable.Range(0, census.Count).Any(key => Exists(census, key));
        var hasTombstones = isEmpty
            && census.ChangedItems.Any(key => census.CountNodes(key, holding => holding.IsTombstone) > 0);
        var detail = hasTombstones ? "Not all tombstones are purged." : "";
        return new(new(lead, Tone.Plain, detail), $"{lead}{detail}");
    }

    /// <summary>Returns the state of a cluster in which a running node is not up to date.</summary>
    /// <param name="census">What the nodes hold.</param>
    /// <param name="namesKeys">Whether a few keys that are behind are named.</param>
    public static StateSentence OfSpread(ItemCensus census, bool namesKeys)
    {
        var behind = census.ChangedItems.Where(key => census.CountUpToDate(key) < census.Running).ToList();
        if (behind.FindIndex(census.IsBack) is >= 0 and var back)
        {
            return OfKey(census, behind[back]);
        }

        var lead = $"{Share(census, census.CountUpToDateNodes(), "is", "are")} up to date.";
        var detail = behind switch
        {
            _ when !namesKeys || behind.Count > MaxNamedKeys => "",
            [var key] when IsUnguarded(census, key) => $"{ItemNames.Of(key)} is deleted, but no tombstone is left.",
            [var key] => $"Not all have the newest version of {ItemNames.Of(key)}.",
            _ => $"Not all have the newest versions of {ItemNames.ListOf(behind, MaxNamedKeys)}.",
        };
        return new StateSentence(new(lead, Tone.Value, detail), $"spread {detail}");
    }

    /// <summary>Returns the state of one key, while a node runs.</summary>
    public static StateSentence OfKey(ItemCensus census, int key)
    {
        var name = ItemNames.Of(key);
        var newest = new ItemHolding(ItemStatus.Current, census.NewestOf(key));
        if (newest.Text is { Length: > 0 } text)
        {
            var count = census.CountNodes(key, holding => holding.Text == text);
            var tone = newest.Versions.Any(version => version.Write.Number > 0) ? Tone.Value : Tone.Plain;
            var lead = $"{Share(census, count, "has", "have")} {name} = {text}.";
            return new(new(lead, tone), $"{name} {text} {count == census.Running}");
        }

        var holders = census.Running - census.CountUpToDate(key);
        var detail = IsUnguarded(census, key) ? "It is back, and no tombstone is left to stop it." : "It is back.";
        StageSentence sentence = holders switch
        {
            0 => new($"No running node has a value for {name}.", Tone.Plain),
            _ when census.IsBack(key) =>
                new($"{Share(census, holders, "holds", "hold")} the deleted key {name}.", Tone.SecondValue, detail),
            _ => new($"{Share(census, holders, "still holds", "still hold")} the deleted key {name}.", Tone.Plain),
        };
        return new(sentence, $"{name} {holders == 0} {sentence.Detail}");
    }

    /// <summary>Returns whether the merge of all writes has a value for a key.</summary>
    public static bool Exists(ItemCensus census, int key) => census.NewestOf(key).Any(version => !version.IsTombstone);

    // A deleted key of which no machine has a tombstone.
    private static bool IsUnguarded(ItemCensus census, int key) => !Exists(census, key)
        && Enumerable.Range(0, census.NodeCount).All(node => !census.Of(new NodeId(node), key).IsTombstone);

    // For example "3 of 5 nodes are" or "All 4 running nodes are".
    private static string Share(ItemCensus census, int count, string singular, string plural)
    {
        var running = census.Running;
        var noun = running < census.NodeCount ? "running node" : "node";
        return running switch
        {
            _ when count < running =>
                $"{Quantity.Of(count)} of {Quantity.Of(running, noun)} {(count == 1 ? singular : plural)}",
            1 => $"The only {noun} {singular}",
            2 => $"Both {noun}s {plural}",
            _ => $"All {Quantity.Of(running, noun)} {plural}",
        };
    }

    private static string VerbOf(KeyCommand write) => write switch
    {
        PutKey => "put",
        AddToKey => "add",
        _ => "delete",
    };

    private static string ObjectOf(KeyCommand write) => write switch
    {
        PutKey put => Invariant($"{ItemNames.Of(put.Key)} = {put.Value} at {put.Node}"),
        AddToKey add => Invariant($"{add.Amount} to {ItemNames.Of(add.Key)} at {add.Node}"),
        _ => $"{ItemNames.Of(write.Key)} at {write.Node}",
    };
}
