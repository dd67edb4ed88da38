using System.Text.Json.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Items;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>Describes for the stage what the nodes of a payload hold, and the exchange that is shown.</summary>
/// <param name="run">A run with a payload.</param>
internal sealed class ItemPicture(LabRun run)
{
    // A cell is large enough for its value if there are no more keys than this.
    private const int MaxKeysWithValues = 4;
    private const int MaxTextLength = 11;

    // A disc that lacks one key of thousands must not look full.
    private const int FullLevel = 9;

    private const byte Newest = 1, Returned = 2;

    private (ItemCensus? Census, long Revision, int? Key, FollowedExchange? Exchange, int Losses) _described;
    private string _text = "";

    private ItemCensus Census => run.Cluster.Items!; // The run has a payload.

    private IEnumerable<NodeId> Nodes => Enumerable.Range(0, Census.NodeCount).Select(index => new NodeId(index));

    /// <summary>Returns looks as text, with one letter from <c>a</c> for each.</summary>
    public static string Encode(IEnumerable<CellLook> looks) =>
        string.Concat(looks.Select(look => (char)('a' + (int)look)));

    public static JsonArray ListOf<T>(IEnumerable<T> items, Func<T, JsonNode?> write) => new([.. items.Select(write)]);

    /// <summary>Returns the JSON; the same object while nothing has changed.</summary>
    public string Describe()
    {
        var exchange = run.Narration.ShowsExchange ? run.Narrator.Items?.Exchanges.Shown : null;
        var losses = exchange?.Course.Steps.Count(step => step.LostAt <= run.Cluster.Now) ?? 0;
        var present = (Census, Census.Revision, run.Narrator.Subject.Key, exchange, losses);
        if (present != _described)
        {
            _described = present;
            var json = DescribeNodes();
            json["exchange"] = exchange is null ? null : ExchangePicture.Of(exchange, run);
            _text = json.ToJsonString();
        }

        return _text;
    }

    /// <summary>Returns the mark of a node with the fill and the arrow for its items.</summary>
    public NodeMark Complete(NodeMark mark, NodeId node)
    {
        var key = run.Narrator.Subject.Key;
        var fill = key is { } shown ? FillOf(Census.Of(node, shown), Census.IsBack(shown)) : FillOfAll(node);
        return mark with
        {
            Fill = (byte)(mark.Fill & NodeMark.ShutDown | fill),
            InformedBy = key is { } told ? run.Narrator.Items?.SenderOf(node, told) ?? 0 : (byte)0,
        };
    }

    private static byte FillOf(ItemHolding holding, bool isBack) => holding.Status switch
    {
        ItemStatus.Absent or ItemStatus.Missing => 0,
        ItemStatus.Current or ItemStatus.Deleted => holding.Versions[^1].Write.Number > 0 ? Newest : (byte)0,
        ItemStatus.Returned => Returned,
        ItemStatus.Stale when isBack => Returned,
        _ => NodeMark.Stale,
    };

    private static string TextOf(ItemHolding holding) => holding.Text switch
    {
        { Length: <= MaxTextLength } text => text,
        _ when holding.Values.Count > 1 => Quantity.Of(holding.Values.Count, "value"),
        var text => $"{text[..(MaxTextLength - 1)]}…",
    };

    private byte FillOfAll(NodeId node)
    {
        if (Census.NodeCount <= ItemScene.MaxTiles || Census.IsConverged)
        {
            return 0;
        }

        return Census.CountStale(node) == 0 ? Newest : NodeMark.Stale;
    }

    private JsonObject DescribeNodes()
    {
        var labeled = Census.NodeCount <= FrameBuilder.MaxLabelled ? Nodes : [];
        if (run.Narrator.Subject.Key is { } key)
        {
            return new JsonObject
            {
                ["looks"] = Encode(Nodes.Select(node => ItemCells.LookOf(Census, node, key))),
                ["texts"] = ListOf(labeled, node => TextOf(Census.Of(node, key))),
            };
        }

        if (Census.NodeCount > ItemScene.MaxTiles)
        {
            return new JsonObject
            {
                ["levels"] = string.Concat(Nodes.Select(node => CurrentOf(node) * (FullLevel - 1L) / Census.Count)),
                ["texts"] = ListOf(labeled, node => Quantity.Of(CurrentOf(node))),
            };
        }

        List<int> changed = [.. Census.ChangedItems];
        var valued = Enumerable.Range(0, Census.Count <= MaxKeysWithValues ? Census.Count : 0);
        return new JsonObject
        {
            ["cells"] = ListOf(Nodes, node => Encode(ItemCells.Of(Census, node, changed))),
            ["values"] = ListOf(Nodes, node => ListOf(valued, item => TextOf(Census.Of(node, item)))),
            ["keys"] = ListOf(ItemCells.KeysOf(Census, changed), item => item),
        };
    }

    private int CurrentOf(NodeId node) => Census.Count - Census.CountStale(node);
}
