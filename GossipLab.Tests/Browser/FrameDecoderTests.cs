using System.Text.Json.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Browser;

/// <summary>The stage's decoder reads the bytes that the server's <see cref="FrameBuilder"/> wrote.</summary>
[RealTime]
public sealed class FrameDecoderTests(BrowserFixture browser)
{
    private const string ReadAll = """
        async frames => {
          const { FrameReader } = await import('/js/stage/frame-decoder.mjs');
          const reader = new FrameReader();
          const read = frames.map(text => reader.read(Uint8Array.from(atob(text), letter => letter.charCodeAt(0))));
          return JSON.stringify(read, (_, part) => {
            if (typeof part === 'bigint') return `${part}`;
            return ArrayBuffer.isView(part) ? [...part] : part;
          });
        }
        """;

    [Fact]
    public async Task Every_field_of_a_snapshot_arrives_with_its_value()
    {
        var span = new FrameSpan(new(1_000_500), new(1_100_250), Rate: 0.02, IsPlaying: true, IsJump: false);
        var builder = new FrameBuilder();
        var source = new DistinctFields();
        builder.BeginFrame(source);

        var read = await ReadAsync([builder.BuildSnapshot(source, span)]);

        var expected = JsonNode.Parse("""
            {
              "isSnapshot": true, "isPlaying": true, "lensIsNode": true, "isJump": false, "sequence": 1, "missed": 0,
              "fromMs": 1000.5, "toMs": 1100.25, "rate": 0.02, "nodes": 3, "informed": 2,
              "nodeIndex": [0, 1, 2], "nodeState": [0, 0, 0, 0, 9, 50, 65, 4, 0, 0, 0, 0],
              "labels": [
                { "index": 0, "value": "0", "generation": 0, "incarnation": 0,
                  "informedBy": -1, "round": 0, "toldBy": -1 },
                { "index": 1, "value": "-9007199254740993", "generation": 70000, "incarnation": 11,
                  "informedBy": 2, "round": 5, "toldBy": 0 },
                { "index": 2, "value": "0", "generation": 0, "incarnation": 0,
                  "informedBy": -1, "round": 0, "toldBy": -1 }
              ],
              "arcs": [{ "subject": 2, "observer": 1, "startMs": 900, "endMs": 2000 }],
              "flights": [
                { "id": 77, "from": 1, "to": 2, "departsMs": 988, "arrivesMs": 1030.5, "kind": 8, "color": 5, "pips": 3,
                  "fate": 2, "fateAt": 0.2, "traits": 4, "member": 300 }
              ],
              "flightsTotal": 1,
              "gauges": [{ "index": 2, "type": 1, "value": 2.75, "limit": 8 }]
            }
            """);
        Assert.Equal(expected?.ToJsonString(), read[0]?["frame"]?.ToJsonString());
    }

    [Theory]
    [InlineData(16, 16, true)]
    [InlineData(FrameBuilder.MaxLabelled + 1, 0, true)]
    [InlineData(FrameBuilder.MaxWithFlights + 1, 0, false)]
    public async Task The_scene_and_all_frames_of_a_run_are_accepted(int nodes, int labels, bool hasFlights)
    {
        var run = new LabRun(LabRig.Rumour(nodes));
        var builder = new FrameBuilder();
        List<byte[]> frames =
        [
            SceneText.Frame(SceneText.Of(StageScene.Of(run, epoch: 1))),
            builder.BuildSnapshot(run, Second(0)),
        ];
        for (var second = 0; second < 30; second++)
        {
            run.RunWhile(Second(second).To, static () => true);
            frames.Add(builder.BuildDelta(run, Second(second)));
        }

        var read = await ReadAsync(frames);

        Assert.All(read, one => Assert.Null(one?["resync"]));
        Assert.Equal(nodes, (int?)read[0]?["scene"]?["n"]);
        Assert.Equal(labels, read[1]?["frame"]?["labels"]?.AsArray().Count);
        Assert.Equal(hasFlights, read.Any(one => one?["frame"]?["flights"]?.AsArray().Count > 0));
        Assert.Equal(nodes, (int?)read[^1]?["frame"]?["informed"]);
    }

    [Fact]
    public async Task A_frame_that_replaces_missed_frames_is_accepted()
    {
        var builder = new FrameBuilder();
        var source = new DistinctFields();
        var snapshot = builder.BuildSnapshot(source, Second(0));
        var last = builder.Sequence;
        for (var second = 0; second < 2; second++)
        {
            builder.BeginFrame(source);
            builder.EndFrame(source, Second(second), isMissed: true);
        }

        builder.BeginFrame(source);

        var read = await ReadAsync([snapshot, builder.BuildSince(last, source, Second(2) with { IsJump = true })]);

        var frame = read[1]?["frame"];
        Assert.Equal(2, (int?)frame?["missed"]);
        Assert.Equal(3000, (int?)frame?["toMs"]);
        Assert.True((bool?)frame?["isJump"]);
        Assert.False((bool?)frame?["isSnapshot"]);
    }

    private static FrameSpan Second(int index) =>
        new(new(index * 1_000_000L), new((index + 1) * 1_000_000L), Rate: 1, IsPlaying: true, IsJump: false);

    private async Task<JsonArray> ReadAsync(IEnumerable<byte[]> frames)
    {
        await using var visit = await browser.VisitAsync();
        await visit.Page.GotoAsync(new Uri(browser.Server.Address, "/healthz").ToString());
        var json = await visit.Page.EvaluateAsync<string>(ReadAll, frames.Select(Convert.ToBase64String).ToArray());
        return Assert.IsType<JsonArray>(JsonNode.Parse(json));
    }

    /// <summary>Neighboring fields have different values, so that a wrong offset shows.</summary>
    private sealed class DistinctFields : IStageSource
    {
        private static readonly NodeMark Marked =
            new(Fill: 9, Ring: 2, Badges: 65, RingAux: 4, Value: -9_007_199_254_740_993, Generation: 70_000, 11)
            {
                Belief = 3, InformedBy = 3, Round = 5, ToldBy = 1,
            };

        private static readonly FlightMark Flight = new(
            Id: 77, new(1), new(2), new(988_000), new(1_030_500), MessageKind.PingRequest, Color: 5, Pips: 3,
            FlightFate.Stopped, FateAt: 51)
        {
            Traits = 4, Member = 300,
        };

        public int NodeCount => 3;

        public int InformedShown => 2;

        public NodeId? Lens => new NodeId(1);

        public IReadOnlyList<FlightMark> SentMessages => [Flight];

        public int SentMessageCount => 1;

        public NodeMark MarkOf(NodeId id) => id.Index == 1 ? Marked : default;

        public IReadOnlyList<FlightMark> MessagesInFlight() => [Flight];

        public IEnumerable<SuspicionArc> SuspicionArcs() => [new(new(2), new(1), new(900_000), new(2_000_000))];

        public IReadOnlyList<GaugeMark> Gauges() => [new(new(2), Gauge: 1, Value: 2.75, Limit: 8)];
    }
}
