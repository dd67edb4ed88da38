using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Labs.Clusters;

/// <summary>The data that the panels show of the keys of a payload; immutable.</summary>
/// <param name="Payload">The protocol that spreads them.</param>
/// <param name="Count">The number of keys that can be written.</param>
public sealed record ItemsView(PayloadDefinition Payload, int Count)
{
    /// <summary>Number of writes so far.</summary>
    public int Writes { get; init; }

    /// <inheritdoc cref="ItemCensus.StaleCopies"/>
    public long StaleCopies { get; init; }

    /// <summary>Whether the stage has the panel that shows one exchange large.</summary>
    public bool ShowsExchange { get; init; }

    /// <summary>The keys of the selected node; see <see cref="KeyRow.ListOf"/>.</summary>
    public IReadOnlyList<KeyRow> SelectedKeys { get; init; } = [];
}

/// <summary>What a node holds of one key.</summary>
/// <param name="Key">The number of the key.</param>
/// <param name="Holding">The versions, and how they compare with the newest.</param>
public sealed record KeyRow(int Key, ItemHolding Holding)
{
    /// <summary>Maximum number of rows of a node.</summary>
    public const int MaxCount = 64;

    /// <inheritdoc cref="ItemCensus.LacksTombstone"/>
    public bool LacksTombstone { get; init; }

    /// <inheritdoc cref="ItemCensus.IsBack"/>
    public bool IsBack { get; init; }

    /// <summary>The questions that fit the row; see <see cref="ItemQuestions.Of"/>.</summary>
    public IReadOnlyList<CauseQuestion> Questions { get; init; } = [];

    /// <summary>
    /// Returns the keys of a node in rising order. Of too many, the subject comes first, then those that are not up to
    /// date, then those that were written.
    /// </summary>
    /// <param name="census">What the nodes hold.</param>
    /// <param name="node">The node.</param>
    /// <param name="subject">The key that is the subject of the stage, or null.</param>
    public static IReadOnlyList<KeyRow> ListOf(ItemCensus census, NodeId node, int? subject)
    {
        var changed = census.ChangedItems.ToList();
        int[] chosen = subject is { } key ? [key] : [];
        var keys = chosen.Concat(changed.Where(item => !census.Of(node, item).IsUpToDate)).Concat(changed)
            .Concat(Enumerable.Range(0, census.Count)).Distinct().Take(MaxCount);
        var rows = from item in keys.Order()
                   select new KeyRow(item, census.Of(node, item))
                   {
                       LacksTombstone = census.LacksTombstone(node, item),
                       IsBack = census.IsBack(item),
                       Questions = ItemQuestions.Of(census, node, item),
                   };
        return [.. rows];
    }
}
