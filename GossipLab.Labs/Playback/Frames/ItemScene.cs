using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>How the stage draws the nodes of a payload. The numbers are those of the scene.</summary>
public enum ItemForm
{
    /// <summary>A tile with a cell for each key or range.</summary>
    Tiles,

    /// <summary>A disc that is filled by the share of keys that are up to date.</summary>
    Shares,

    /// <summary>A disc with what the node holds of the key that is the subject.</summary>
    OneKey,
}

/// <summary>What the layout of the stage depends on in a run with a payload.</summary>
/// <param name="Payload">The protocol, whose messages need symbols.</param>
/// <param name="Form">How nodes are drawn.</param>
/// <param name="Count">The number of keys.</param>
public sealed record ItemScene(PayloadDefinition Payload, ItemForm Form, int Count)
{
    /// <summary>Maximum number of nodes that are drawn as tiles.</summary>
    public const int MaxTiles = 16;

    /// <summary>The number of messages for which the panel of an exchange keeps room; 0 without the panel.</summary>
    public int ExchangeLines { get; init; }

    /// <summary>Whether that panel has a tree or bars.</summary>
    public bool HasFigure { get; init; }

    /// <summary>The name of each cell; empty for a range.</summary>
    public IEnumerable<string> CellNames => Enumerable.Range(0, ItemCells.CountFor(Count))
        .Select(cell => Count <= ItemCells.MaxCount ? ItemNames.Of(cell) : "");

    /// <summary>Returns the form for a number of nodes and a subject.</summary>
    public static ItemForm FormOf(int nodes, StageSubject subject)
    {
        if (subject.Key is not null)
        {
            return ItemForm.OneKey;
        }

        return nodes <= MaxTiles ? ItemForm.Tiles : ItemForm.Shares;
    }

    /// <summary>Returns the scene of a run; null with the one value.</summary>
    public static ItemScene? Of(LabRun run)
    {
        if (run is not { Options.Payload: { } payload, Cluster.Items: { } census })
        {
            return null;
        }

        var sketch = run.Narration.ShowsExchange ? payload.Sketch?.Invoke(run.Options.Node, new(default)) : null;
        return new ItemScene(payload, FormOf(census.NodeCount, run.Narrator.Subject), census.Count)
        {
            ExchangeLines = sketch?.MaxMessages ?? 0,
            HasFigure = sketch is { Levels.Count: > 0 } or { Bars: not null },
        };
    }
}
