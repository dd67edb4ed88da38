using System.Globalization;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Items;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>Says what the tiles and discs of a run with a payload must look like.</summary>
/// <param name="run">A run with a payload.</param>
internal sealed class ItemPictureJudge(LabRun run)
{
    private const int MaxCells = 64;
    private const int MaxKeysWithValues = 4;

    // The looks of cells, the worst last. A range shows its worst.
    private static readonly string[] Looks =
    [
        "white", "white cross", "gray", "gray split", "solid cross", "solid split", "solid", "pale split", "pale cross",
        "pale", "white dashed", "second",
    ];

    // The symbols in the legend, in the same order.
    private static readonly string[] Symbols =
    [
        "cell-empty", "cell-tombstone", "cell-same", "cell-siblings", "cell-new-tombstone", "cell-new-siblings",
        "cell-newest", "cell-some-siblings", "cell-old-tombstone", "cell-stale", "cell-missing", "cell-returned",
    ];

    private readonly ItemWitness _seen = ItemWitness.Of(run);

    /// <summary>Returns the reading that a running node must have.</summary>
    /// <param name="node">The index of the node.</param>
    /// <param name="drawn">The reading of its pixels.</param>
    public NodeReading Expect(int node, NodeReading drawn)
    {
        if (run.Narrator.Subject.Key is { } key)
        {
            var text = TextOf(node, key);
            var isLegible = drawn.Text.Length > 0 && text.Length is > 0 and < 12;
            return drawn with { Fill = FillOf(node, key), Text = isLegible ? text : drawn.Text };
        }

        var keys = _seen.Keys.Count();
        if (drawn.Cells.Length > 0)
        {
            var cells = _seen.Keys.GroupBy(one => (long)one * Math.Min(keys, MaxCells) / keys)
                .Select(range => range.Select(one => LookOf(node, one)).MaxBy(look => Array.IndexOf(Looks, look)));
            var values = _seen.Keys.Select(one => TextOf(node, one)).Where(text => text.Length > 0);
            var text = keys <= MaxKeysWithValues ? string.Join(", ", values) : "";
            return drawn with { Fill = "tile", Cells = string.Join(", ", cells), Text = text };
        }

        var current = _seen.Keys.Count(one => _seen.IsUpToDate(node, one));
        var whole = _seen.Up.All(_seen.IsUpToDate) ? "plain" : "value 1";
        return drawn with
        {
            Fill = current == keys ? whole : "older value",
            Text = drawn.Text.Length > 0 ? current.ToString("N0", CultureInfo.InvariantCulture) : "",
        };
    }

    /// <summary>Returns a sentence for each fault of the legend, and of the bytes of the exchange.</summary>
    public IEnumerable<string> FindFalse(StageReading picture)
    {
        var drawn = picture.Nodes.SelectMany(node => node?.Cells.Split(", ") ?? []).ToHashSet();
        var isAllRead = picture.Nodes.All(node => node?.Cells.Length > 0) && !run.Narration.ShowsExchange;
        foreach (var (look, symbol) in picture.Legend is null ? [] : Looks.Zip(Symbols))
        {
            var isListed = picture.Legend?.Contains(symbol) is true;
            if (drawn.Contains(look) ? !isListed : isListed && isAllRead)
            {
                yield return $"the mark \"{symbol}\" is only {(isListed ? "in the legend" : "on the stage")}";
            }
        }

        var sent = _seen.Sent.FindAll(one => one.Body.Exchange == run.Narration.ShownExchange);
        var total = string.Create(CultureInfo.InvariantCulture, $"{sent.Sum(one => one.Bytes):N0} B");
        if (sent.Count > 0 && picture.HasLabels && !picture.Texts.Intersect([total, $"this exchange: {total}"]).Any())
        {
            yield return $"the exchange on the stage has {total}, but no text says so";
        }

        var wrong = _seen.Nodes.Count(node => run.Cluster.ClockOffsetOf(new NodeId(node)) != TimeSpan.Zero);
        if (picture.Texts.Count(text => text.Split("clock ") is [_, ['+' or '−', ..]]) > wrong)
        {
            yield return $"more than {wrong} clocks are drawn as wrong";
        }
    }

    private string TextOf(int node, int key) => string.Join(" | ", ItemHolding.ValuesOf(_seen.ValuesAt(node, key)));

    // The node that has brought a deleted key back holds the same value as the others.
    private bool HoldsReturned(int node, int key) => _seen.HasReturned(node, key)
        || (_seen.ValuesAt(node, key).Length > 0 && _seen.NewestValues(key).Length == 0
            && _seen.Up.Any(other => _seen.HasReturned(other, key)));

    private string FillOf(int node, int key) => _seen.HeldBy(node, key) switch
    {
        [] => "plain",
        _ when HoldsReturned(node, key) => "value 2",
        _ when !_seen.IsUpToDate(node, key) => "older value",
        var held => held.Any(version => version.Write.Number > 0) ? "value 1" : "plain",
    };

    private string LookOf(int node, int key)
    {
        var values = _seen.ValuesAt(node, key);
        var isCrossed = values.Length == 0 && _seen.HeldBy(node, key).Length > 0;
        if (_seen.IsUpToDate(node, key))
        {
            var isEqualEverywhere = _seen.Up.All(other => _seen.IsUpToDate(other, key));
            var hasSameVersions = isEqualEverywhere && !_seen.Up.Any(other => _seen.LacksTombstone(other, key));
            var tone = isEqualEverywhere ? "gray" : "solid";
            return values switch
            {
                [] when isCrossed => hasSameVersions ? "white cross" : "solid cross",
                [] => "white",
                [{ IsPartOfSum: true }, ..] => tone,
                _ when _seen.LacksTombstone(node, key) => "pale split",
                _ when _seen.HeldBy(node, key).Length == 1 => tone,
                _ => hasSameVersions ? "gray split" : "solid split",
            };
        }

        return values switch
        {
            [] => isCrossed ? "pale cross" : "white dashed",
            _ when HoldsReturned(node, key) => "second",
            [{ IsPartOfSum: false }, ..] when !values.Except(_seen.NewestValues(key)).Any() => "pale split",
            _ => "pale",
        };
    }
}
