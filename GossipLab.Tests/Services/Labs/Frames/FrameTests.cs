using System.Buffers.Binary;
using System.Text;
using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Labs.Frames;

/// <summary>The frames that are sent to the browser.</summary>
public sealed class FrameTests
{
    private const int HeaderBytes = 40, NodeBytes = 8, LabelBytes = 24, FlightBytes = 28;

    [Fact]
    public void A_snapshot_contains_every_node_and_label()
    {
        var run = new LabRun(LabRig.Rumour());

        var bytes = new FrameBuilder().BuildSnapshot(run, Standing(run));

        Assert.Equal(0, bytes[0]);
        Assert.Equal(16u, UInt32(bytes, 32));
        Assert.Equal(16u, UInt32(bytes, HeaderBytes));
        Assert.Equal(16u, UInt32(bytes, HeaderBytes + 4 + 16 * NodeBytes));
        Assert.Equal(HeaderBytes + 4 + 16 * NodeBytes + 4 + 16 * LabelBytes + 4 + 4 + 4, bytes.Length);
    }

    [Fact]
    public void A_delta_contains_only_changed_nodes_and_sent_messages()
    {
        var run = new LabRun(LabRig.Rumour());
        var builder = new FrameBuilder();
        builder.BuildDelta(run, Standing(run));
        run.RunWhile(new Instant(2_000_000), static () => true);

        var bytes = builder.BuildDelta(run, Standing(run));

        Assert.Equal(1u, UInt32(bytes, HeaderBytes));
        Assert.Equal(0u, UInt32(bytes, HeaderBytes + 4));
        var flights = HeaderBytes + 4 + NodeBytes + 4 + LabelBytes + 4;
        Assert.Equal(2u, UInt32(bytes, flights));
        Assert.Equal(flights + 4 + 2 * FlightBytes + 4, bytes.Length);
    }

    [Fact]
    public void Frames_have_consecutive_numbers()
    {
        var run = new LabRun(LabRig.Rumour());
        var builder = new FrameBuilder();

        var first = UInt32(builder.BuildDelta(run, Standing(run)), 4);
        var second = UInt32(builder.BuildDelta(run, Standing(run)), 4);

        Assert.Equal(first + 1, second);
    }

    [Fact]
    public void A_frame_contains_a_sample_of_the_messages_and_their_total_number()
    {
        var run = new LabRun(LabRig.Rumour(nodes: 1000));
        run.RunWhile(new Instant(23_000_000), static () => true);
        run.Flights.Clear();
        run.RunWhile(new Instant(24_000_000), static () => true);
        var departed = run.Flights.Total;

        var bytes = new FrameBuilder().BuildDelta(run, Standing(run));

        Assert.Equal(2000, departed);
        var flights = HeaderBytes + 4 + 1000 * NodeBytes + 4 + 4;
        Assert.InRange(UInt32(bytes, flights), 100u, 220u);
        Assert.Equal(2000u, UInt32(bytes, bytes.Length - 4));
    }

    [Fact]
    public async Task The_last_frame_of_a_run_that_plays_to_a_moment_shows_that_moment()
    {
        await using var lab = LabRig.Open(start: new LabStart { IsPlaying = false });
        using var patience = new CancellationTokenSource(Patience.Max);
        await using var frames = lab.FramesAsync(patience.Token).GetAsyncEnumerator(patience.Token);

        await lab.SendAsync(new SetPace(Pace.At(20)), new Play(new Instant(6_000_000)));
        var (isPlaying, to) = (true, 0.0);
        while ((isPlaying || to < 6_000) && await frames.MoveNextAsync())
        {
            // A scene contains no time.
            (isPlaying, to) = frames.Current[0] == 2 ? (isPlaying, to)
                : ((frames.Current[2] & 1) != 0, BinaryPrimitives.ReadDoubleLittleEndian(frames.Current.AsSpan(16)));
        }

        Assert.Equal((false, 6_000.0), (isPlaying, to));
    }

    [Fact]
    public void The_scene_contains_partitions_and_values()
    {
        var run = new LabRun(LabRig.Rumour());
        run.Cluster.Post(new CreatePartition("half", [new NodeId(2), new NodeId(1)]));
        run.RunWhile(new Instant(500_000), static () => true);

        var scene = JsonElement.Parse(SceneText.Of(StageScene.Of(run, epoch: 3)));

        Assert.Equal("[1,2]", scene.GetProperty("partitions")[0].GetProperty("side").GetRawText());
        Assert.Equal("7", scene.GetProperty("values")[0].GetProperty("text").GetString());
        Assert.Equal(3, scene.GetProperty("epoch").GetInt32());
        Assert.Equal((byte)2, SceneText.Frame("{}")[0]);
        Assert.Equal("{}", Encoding.UTF8.GetString(SceneText.Frame("{}").AsSpan(1)));
    }

    [Fact]
    public void The_scene_contains_the_drawing_and_the_overlay()
    {
        var oneWay = TimeSpan.FromMilliseconds(110);
        var run = new LabRun(new Scenario
        {
            Nodes = 4,
            Network = new NetworkOptions
            {
                Zones = 2,
                ZoneNames = ["Frankfurt", "Tokyo"],
                ZoneLatency = [TimeSpan.Zero, oneWay, oneWay, TimeSpan.Zero],
                Links =
                [
                    new SetLink(new(0), new(1), BothWays: true, Ratio.Percent(10), null),
                    new SetLink(new(2), new(1), BothWays: false, Ratio.Percent(5), TimeSpan.FromMilliseconds(1_500)),
                ],
            },
            Overlay = new OverlayOptions { Kind = OverlayKind.Line },
            Layout = new DrawnLayout { Nodes = [new(5, -6)], Zones = [new(1, 2, 3, 4), new(5, 6, 7, 8)] },
        });

        var scene = JsonElement.Parse(SceneText.Of(StageScene.Of(run, epoch: 1)));

        Assert.Equal("[\"Frankfurt\",\"Tokyo\"]", scene.GetProperty("zoneNames").GetRawText());
        Assert.Equal("{\"nodes\":[[5,-6]],\"zones\":[[1,2,3,4],[5,6,7,8]]}", scene.GetProperty("drawing").GetRawText());
        Assert.Equal("[{\"from\":0,\"to\":1,\"isBothWays\":true,\"text\":\"110 ms\"}]",
            scene.GetProperty("zoneLinks").GetRawText());
        Assert.Equal("[{\"from\":0,\"to\":1,\"isBothWays\":true,\"text\":\"10 % loss\"},"
            + "{\"from\":2,\"to\":1,\"isBothWays\":false,\"text\":\"5 % loss, \\u002B1,500 ms\"}]",
            scene.GetProperty("links").GetRawText());
        Assert.Equal("[[0,1],[1,2],[2,3]]", scene.GetProperty("edges").GetRawText());
        Assert.Equal(StageScene.Of(run, epoch: 1), StageScene.Of(run, epoch: 1));
    }

    private static FrameSpan Standing(LabRun run) => new(run.Cluster.Now, run.Cluster.Now, 0, false, true);

    private static uint UInt32(byte[] bytes, int at) => BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(at));
}
