using System.Text;
using System.Text.Json.Nodes;
using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Stage;

namespace GossipLab.Tests.Services.Labs.Frames;

/// <summary>What the stage is told about many keys. A look is a letter: c equal, g newest, j out of date.</summary>
public sealed class ItemFrameTests
{
    private const int F = 5;

    [Fact]
    public void A_tile_has_a_look_for_each_key()
    {
        var cells = StateOf(RunOf(KeyVisits.With("keys-merkle"), 500))["cells"]!;

        Assert.Equal("cccccgccccjcccjc", (string?)cells[0]);
        Assert.Equal("cccccjccccecccjc", (string?)cells[3]);
    }

    [Fact]
    public void A_deleted_key_is_out_of_date_until_it_returns_and_then_looks_the_same_at_all_nodes()
    {
        var before = RunOf(KeyVisits.With("keys-deleted-returns"), 50_000);
        var run = RunOf(KeyVisits.With("keys-deleted-returns"), 70_000);

        Assert.Equal(CellLook.Stale, ItemCells.LookOf(before.Cluster.Items!, new NodeId(7), 10));
        Assert.Equal(CellLook.Returned, ItemCells.LookOf(run.Cluster.Items!, new NodeId(0), 10));
        Assert.Equal(CellLook.Returned, ItemCells.LookOf(run.Cluster.Items!, new NodeId(7), 10));
    }

    [Fact]
    public void A_deletion_beside_a_concurrent_write_is_a_sibling()
    {
        var scenario = KeyVisits.With("keys-siblings") with
        {
            Commands = [new(Ms(400), new DeleteKey(new(1), F)), new(Ms(400), new PutKey(new(2), F, 8))],
        };
        var census = RunOf(scenario, 10_000).Cluster.Items!;

        Assert.Equal(CellLook.Siblings, ItemCells.LookOf(census, new NodeId(0), F));
        Assert.Equal("8 | tombstone", KeyText.ValueOf(census.Of(new NodeId(0), F)));
    }

    [Fact]
    public void A_tombstone_is_not_everywhere_while_a_node_with_a_new_disk_lacks_it()
    {
        var scenario = KeyVisits.With("keys-digest") with
        {
            Commands =
            [
                new(Ms(400), new DeleteKey(new(0), F)), new(Ms(9_000), new KillNode(new(1))),
                new(Ms(9_000), new RestartNode(new(1), KeepDisk: false)),
            ],
        };
        int[] times = [8_000, 9_001, 20_000];

        var looks = times.Select(time => ItemCells.LookOf(RunOf(scenario, time).Cluster.Items!, new NodeId(0), F));
        var row = KeyRow.ListOf(RunOf(scenario, 9_001).Cluster.Items!, new NodeId(1), null)[F];

        Assert.Equal([CellLook.Tombstone, CellLook.NewTombstone, CellLook.Tombstone], looks);
        Assert.Equal("lacks the tombstone", KeyText.StatusOf(row));
    }

    [Fact]
    public void A_range_shows_its_worst_key_and_stands_for_the_first_that_is_behind()
    {
        var state = StateOf(RunOf(KeyVisits.With("keys-digest", ("keys", "1000")), 500));

        Assert.Equal("j" + new string('c', 63), (string?)state["cells"]![0]);
        Assert.Equal([F, 16], state["keys"]!.AsArray().Take(2).Select(key => (int)key!));
    }

    [Fact]
    public void Large_cells_have_their_values_and_siblings()
    {
        var scenario = KeyVisits.With("keys-siblings", ("keys", "2")) with
        {
            Commands = [new(Ms(1), new PutKey(new(0), 1, 7)), new(Ms(1), new PutKey(new(3), 1, 9))],
        };

        Assert.Equal("""["0","7 | 9"]""", StateOf(RunOf(scenario, 9_000))["values"]![4]!.ToJsonString());
    }

    [Fact]
    public void A_disc_that_lacks_one_key_of_a_thousand_is_not_full()
    {
        var run = RunOf(KeyVisits.With("keys-digest", ("keys", "1000")) with { Nodes = 17 }, 401);

        Assert.Equal(ItemForm.Shares, StageScene.Of(run, epoch: 1).Items?.Form);
        Assert.Equal(new string('7', 17), (string?)StateOf(run)["levels"]);
    }

    [Fact]
    public void A_Merkle_descent_marks_what_differs_what_is_equal_and_what_was_not_sent()
    {
        var exchange = StateOf(RunOf(KeyVisits.With("keys-merkle"), 1_000))["exchange"]!;

        Assert.Equal(["!", "!!", "=!!=", "..!==!.."], exchange["tree"]!.AsArray().Select(level => (string?)level));
        Assert.Equal("[4,5,10,11]", exchange["sent"]!.ToJsonString());
        Assert.Equal("442 B", (string?)exchange["total"]);
    }

    [Fact]
    public void A_tree_that_is_too_large_to_draw_is_counted_by_level()
    {
        var exchange = StateOf(RunOf(KeyVisits.With("keys-merkle", ("treeDepth", "8")), 1_050))["exchange"]!;

        Assert.Empty(exchange["tree"]!.AsArray());
        Assert.Equal(9, exchange["levels"]!.AsArray().Count);
    }

    [Fact]
    public void A_full_packet_names_what_was_left_out()
    {
        var packet = StateOf(RunOf(KeyVisits.With("keys-full-packet"), 900))["exchange"]!["packets"]![0]!;

        Assert.Equal("delta: 273 of 300 B", (string?)packet["text"]);
        Assert.Equal((5, 11), ((int)packet["count"]!, (int)packet["leftOutCount"]!));
    }

    [Fact]
    public void A_digest_that_does_not_fit_is_an_exchange_without_messages()
    {
        var exchange = StateOf(RunOf(KeyVisits.With("keys-digest", ("packetBytes", "100")), 900))["exchange"]!;

        Assert.Empty(exchange["lines"]!.AsArray());
        Assert.Equal("digest: 105 of 100 B", (string?)exchange["packets"]![0]!["text"]);
    }

    [Theory]
    [InlineData("keys-merkle", 820)]
    [InlineData("keys-digest", 790)]
    public async Task After_a_jump_back_the_stage_shows_what_it_showed_at_that_moment(string name, int timeMs)
    {
        var scenario = KeyVisits.With(name);
        await using var lab = await LabRig.OpenAtAsync(scenario, Ms(20_000));

        await lab.SendAsync(new JumpTo(Ms(10_000)), new PostCommand(new PutKey(new(1), 0, 3)), new JumpTo(Ms(timeMs)));

        var shown = await lab.ReadAsync(run => ((IStageSource)run).DescribeItems());
        Assert.Equal(((IStageSource)RunOf(scenario, timeMs)).DescribeItems(), shown);
    }

    [Fact]
    public void The_exchange_of_the_selected_node_is_preferred()
    {
        var run = RunOf(KeyVisits.With("keys-merkle"), 2_000);

        Assert.All(Enumerable.Range(0, 5), node =>
        {
            run.Selected = new NodeId(node);
            Assert.Contains(node, StateOf(run)["exchange"]!["nodes"]!.AsArray().Select(one => (int)one!));
        });
    }

    [Fact]
    public void At_a_fixed_speed_an_exchange_stays_until_it_has_been_read()
    {
        var scene = new Scene(KeyVisits.With("keys-merkle")) { Start = Ms(800), Pace = Pace.At(1) };
        var player = new LabPlayer(scene, new LabStart());
        player.Continue(WorkBudget.OfEvents(long.MaxValue));

        var shown = Enumerable.Range(0, 100).Select(_ =>
        {
            player.Advance(TimeSpan.FromMilliseconds(50), WorkBudget.OfEvents(long.MaxValue));
            return player.Run.Narration.ShownExchange;
        });

        Assert.InRange(shown.Distinct().Count(), 2, 3);
    }

    [Fact]
    public void A_key_as_the_subject_has_arrows_and_only_the_messages_that_carry_it()
    {
        var run = new LabRun(KeyVisits.With("keys-merkle"));
        run.Narrator.Choose(StageSubject.OfKey(F));

        run.RunWhile(Ms(1_000), static () => true);

        Assert.Equal(["f = 7"], run.Flights.Marks.Select(mark => mark.Cargo?.Label).Distinct());
        Assert.Equal(1, run.MarkOf(new NodeId(3)).InformedBy);
        Assert.Equal(["7", "0", "0", "7", "0"], StateOf(run)["texts"]!.AsArray().Select(text => (string?)text));
        Assert.Null(StateOf(run)["exchange"]);
    }

    [Fact]
    public void A_message_says_what_it_carries_and_weighs_the_logarithm_of_its_bytes()
    {
        var marks = RunOf(KeyVisits.With("keys-merkle"), 1_000).Flights.Marks;

        var labels = marks.Select(mark => (mark.Cargo?.Label, (int)mark.Pips)).ToList();

        Assert.Contains(("root hash: 25 B", 4), labels);
        Assert.Contains(("e, f, k, l", 7), labels);
    }

    [Fact]
    public void A_frame_repeats_the_cells_only_for_a_viewer_that_has_not_seen_them()
    {
        var run = RunOf(KeyVisits.With("keys-merkle"), 500);
        var frames = new FrameBuilder();
        var span = new FrameSpan(Ms(500), Ms(500), 0, IsPlaying: false, IsJump: true);
        static bool HasCells(byte[] frame) =>
            Encoding.UTF8.GetString(frame).Contains("cells", StringComparison.Ordinal);

        Assert.True(HasCells(frames.BuildDelta(run, span)));
        frames.EndFrame(run, span, isMissed: true);
        Assert.False(HasCells(frames.BuildDelta(run, span)));
        Assert.True(HasCells(frames.BuildSince(frames.Sequence - 2, run, span)));
        Assert.True(HasCells(frames.BuildSnapshot(run, span)));
    }

    private static Instant Ms(double milliseconds) => Instant.FromMilliseconds(milliseconds);

    private static LabRun RunOf(Scenario scenario, int timeMs)
    {
        var run = new LabRun(scenario);
        run.RunWhile(Ms(timeMs), static () => true);
        return run;
    }

    private static JsonNode StateOf(IStageSource run) => JsonNode.Parse(run.DescribeItems()!)!;
}
