using System.Text.Json.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Items;
using static GossipLab.Labs.Playback.Frames.ItemPicture;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>Formats an exchange and its sketch for the stage, within limits that keep a frame small.</summary>
internal static class ExchangePicture
{
    private const int MaxDrawnLeaves = 16;
    private const int MaxBars = 6;
    private const int MaxNamedItems = 16;

    public static JsonObject? Of(FollowedExchange exchange, LabRun run)
    {
        var course = exchange.Course;
        if (run is not { Options.Payload.Sketch: { } describe, Cluster.Items.Count: var keys })
        {
            return null;
        }

        var sketch = describe(run.Options.Node, course);
        var sent = course.Steps.SelectMany(step => step.Body.Versions).Select(one => ItemCells.CellOf(one.Item, keys));
        var isDrawn = sketch.Levels is [.., { Size: <= MaxDrawnLeaves }];
        var isLost = course.Steps is [.., var last] && last.LostAt <= run.Cluster.Now;
        var bars = sketch.Bars ?? [];
        return new JsonObject
        {
            ["nodes"] = new JsonArray(course.Id.Initiator.Index, course.Id.Partner.Index),
            ["title"] = run.Names.In(TitleOf(course, run.Cluster.Now)),
            ["method"] = sketch.Method,
            ["rows"] = ListOf(exchange.Rows, row => Encode(row)),
            ["sent"] = ListOf(sent.Distinct().Order(), cell => cell),
            ["lines"] = ListOf(course.Steps, step => LineOf(step, run.Cluster.Now)),
            ["total"] = BytesOf(course.Steps.Sum(step => (long)step.Bytes)),
            ["tree"] = ListOf(isDrawn ? sketch.Levels : [], level => MarksOf(level, isLost)),
            ["leafStarts"] = ListOf(isDrawn ? sketch.LeafStarts : [], key => key),
            ["levels"] = ListOf(isDrawn ? [] : sketch.Levels, CountsOf),
            ["bars"] = ListOf(Choose(bars), one => new JsonArray(one.Label, one.OfInitiator, one.OfPartner)),
            ["moreBars"] = Math.Max(0, bars.Count - MaxBars),
            ["packets"] = ListOf(sketch.Packets, PacketOf),
        };
    }

    private static string BytesOf(long bytes) => $"{Quantity.Of(bytes)} B";

    private static string TitleOf(ExchangeCourse course, Instant now)
    {
        var (initiator, partner, start) = course.Id;
        var time = FormattableString.Invariant($"{start.Seconds:#,0.00} s");
        return course.Steps switch
        {
            [] => $"{initiator} sent {partner} nothing at {time}",
            [var first, ..] when first.LostAt <= now => $"{initiator} did not reach {partner} at {time}",
            var steps when steps.All(step => step.HasArrived || step.LostAt <= now) =>
                $"{initiator} and {partner} compared at {time}",
            _ => $"{initiator} and {partner} compare",
        };
    }

    // Those with a gap are kept first.
    private static IEnumerable<SketchBars> Choose(IReadOnlyList<SketchBars> bars) => bars.Index()
        .OrderBy(one => one.Item.OfInitiator == one.Item.OfPartner).Take(MaxBars)
        .OrderBy(one => one.Index).Select(one => one.Item);

    private static JsonObject LineOf(ExchangeStep step, Instant now) => new()
    {
        ["from"] = step.Flight.From.Index,
        ["to"] = step.Flight.To.Index,
        ["text"] = TextOf(step.Body),
        ["brief"] = ItemCargo.ShortTextOf(step.Body),
        ["bytes"] = BytesOf(step.Bytes),
        ["hasArrived"] = step.HasArrived,
        ["isLost"] = step.LostAt <= now,
    };

    private static string TextOf(ItemMessage body) =>
        body.Label is { } label && !body.Text.Contains(label, StringComparison.Ordinal)
            ? $"{label}: {body.Text}" : body.Text;

    private static string MarksOf(SketchLevel level, bool isLost)
    {
        var marks = Enumerable.Repeat('.', level.Size).ToArray();
        foreach (var (place, verdict) in level.Sent)
        {
            marks[place] = verdict switch
            {
                SketchVerdict.Equal => '=',
                SketchVerdict.Different => '!',
                _ => isLost ? 'x' : '?',
            };
        }

        return new string(marks);
    }

    private static JsonObject CountsOf(SketchLevel level) => new()
    {
        ["different"] = level.Sent.Count(one => one.Verdict == SketchVerdict.Different),
        ["equal"] = level.Sent.Count(one => one.Verdict == SketchVerdict.Equal),
        ["open"] = level.Sent.Count(one => one.Verdict == SketchVerdict.Open),
        ["unsent"] = level.Size - level.Sent.Count,
    };

    private static JsonObject PacketOf(SketchPacket packet) => new()
    {
        ["from"] = packet.From.Index,
        ["text"] = $"{packet.Name}: {Quantity.Of(packet.Bytes)} of {BytesOf(packet.Limit)}",
        ["share"] = (double)packet.Bytes / packet.Limit,
        ["items"] = ListOf(packet.Items.Take(MaxNamedItems), item => ItemNames.Of(item)),
        ["count"] = packet.Items.Count,
        ["leftOut"] = ListOf(packet.LeftOut.Take(MaxNamedItems), item => ItemNames.Of(item)),
        ["leftOutCount"] = packet.LeftOut.Count,
    };
}
