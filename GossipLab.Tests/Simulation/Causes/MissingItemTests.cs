using GossipLab.Core.Primitives;
using GossipLab.Simulation.Protocols.Store;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Tests.Simulation.Causes.ItemAnswer;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>"Why not?" for a key, in runs with a known obstacle. A run without the obstacle verifies it.</summary>
public sealed class MissingItemTests
{
    private const string Arrived = "n4 holds f = 7, written by n0 at 1.0 s";

    private static readonly TimedCommand Write = At(1, new PutKey(N(0), F, 7));

    public static MatrixTheoryData<string, bool> Exchanges => ItemAnswerTests.Exchanges;

    [Theory]
    [MemberData(nameof(Exchanges))]
    public void An_outage_is_named_and_verified(string name, bool isOverSwim)
    {
        (TimedCommand Fault, string Summary)[] cases =
        [
            (At(0.5, new CreatePartition("cut", [N(4)])),
                "since 0.5 s, a partition has separated n4 from all nodes that had it"),
            (At(0.5, new KillNode(N(4))), "n4 has been stopped since 0.5 s"),
            (At(0.5, new PauseNode(N(4), null)), "n4 has been paused since 0.5 s"),
            (At(1, new KillNode(N(0))), "n0, which had it, has been stopped since 1.0 s"),
        ];
        foreach (var (fault, summary) in cases)
        {
            var answer = WhyNot(With(ItemAnswerTests.Of(name, isOverSwim), fault), 4, F, seconds: 30);

            Assert.Equal("n4 lacks n0's write f = 7 at 1.0 s", answer.Graph.Root.Text);
            Assert.Equal(summary, answer.Summary);
            Assert.StartsWith($"without \"{CommandText.Of(fault.Command)}\"", Assert.Single(answer.Verified));
            Assert.EndsWith(Arrived, answer.Verified[0]);
        }
    }

    [Fact]
    public void An_outage_after_the_write_is_not_the_only_reason()
    {
        var scenario = Library("keys-digest") with
        {
            Commands = [At(0.4, new PutKey(N(0), F, 7)), At(0.45, new KillNode(N(4)))],
        };

        var answer = WhyNot(scenario, 4, F, seconds: 0.46);

        Assert.Equal("no exchange between n4 and a node that had it began from 0.4 s until 0.45 s. "
            + "n4 has been stopped since 0.45 s", answer.Summary);
    }

    [Fact]
    public void An_outage_is_verified_also_just_after_the_write()
    {
        var scenario = With(Library("keys-digest"), At(0.5, new KillNode(N(4))));

        var answer = WhyNot(scenario, 4, F, seconds: 1.001);

        Assert.Equal([$"without \"kill n4\" at 0.5 s: by 11.001 s, {Arrived}"], answer.Verified);
    }

    [Theory]
    [MemberData(nameof(Exchanges))]
    public void Two_faults_are_both_named_and_verified_together(string name, bool isOverSwim)
    {
        var scenario = With(ItemAnswerTests.Of(name, isOverSwim),
            At(0.5, new CreatePartition("cut", [N(4)])), At(0.7, new PauseNode(N(4), null)));

        var answer = WhyNot(scenario, 4, F, seconds: 30);

        Assert.Equal(2, answer.Commands.Length);
        Assert.Contains(" and without ", Assert.Single(answer.Verified));
    }

    [Theory]
    [InlineData("keys-full-state")]
    [InlineData("keys-digest")]
    [InlineData("keys-merkle")]
    public void Cut_links_are_named(string name)
    {
        var scenario = With(Library(name) with { Nodes = 2 }, At(0.5, new CutLink(N(0), N(1), BothWays: true)));

        var answer = WhyNot(scenario, 1, F, seconds: 10);

        Assert.Contains("was cut; 17 other messages between n1 and nodes that had it failed", answer.Summary);
        Assert.StartsWith("without \"cut the link n0 - n1\"", answer.Verified[0]);
    }

    [Fact]
    public void Lost_messages_lead_to_the_command_or_to_the_network()
    {
        var scenario = With(Library("keys-digest"));

        var ofNode = WhyNot(With(scenario, At(0.5, new SetNodeLoss(N(4), Ratio.One))), 4, F, seconds: 10);
        var ofAll = WhyNot(scenario with { Network = scenario.Network with { Loss = Ratio.One } }, 4, F, seconds: 10);

        Assert.Contains("which loses everything", ofNode.Summary);
        Assert.Equal([$"without \"n4 loses 100 %\" at 0.5 s: {Arrived}"], ofNode.Verified);
        Assert.StartsWith("without the network's loss from ", Assert.Single(ofAll.Verified));
    }

    [Fact]
    public void A_membership_that_stays_split_leads_to_the_healed_partition()
    {
        var scenario = OverSwim(Library("keys-digest")) with
        {
            Commands =
            [
                At(1, new CreatePartition("cut", [N(4)])), At(100, new HealNetwork()), At(101, new PutKey(N(0), F, 7)),
            ],
        };

        var answer = WhyNot(scenario, 4, F, seconds: 105);

        Assert.Equal("n4 and the nodes that hold it do not list each other as alive", answer.Summary);
        Assert.StartsWith("without \"partition cut", Assert.Single(answer.Verified));
    }

    [Fact]
    public void A_key_that_was_left_out_of_a_full_packet_leads_to_the_packet_limit()
    {
        var answer = WhyNot(Library("keys-full-packet"), 4, 15, seconds: 3);

        Assert.StartsWith(
            "it was left out of 1 full packet for n4, by n0 at 2.797 s. a packet holds 300 B", answer.Summary);
        Assert.Equal(
            ["if \"Packet limit (B)\" had been 3000: n4 holds p = 16, written by n0 at 0.415 s"], answer.Verified);
    }

    [Fact]
    public void A_digest_that_is_too_large_leads_to_the_packet_limit()
    {
        var answer = WhyNot(With(Library("keys-digest", (StoreSettings.PacketBytes, 100))), 4, F, seconds: 9);

        Assert.Contains("could not send its digest", answer.Summary);
        Assert.Equal([$"if \"Packet limit (B)\" had been 1000: {Arrived}"], answer.Verified);
    }

    [Fact]
    public void A_value_that_fits_into_no_packet_leads_to_the_packet_limit()
    {
        var answer = WhyNot(With(Library("keys-digest", (StoreSettings.ValueBytes, 2_000))), 4, F, seconds: 9);

        Assert.Contains("n0 left entries out of its packet for n4", answer.Summary);
        Assert.Equal([$"if \"Packet limit (B)\" had been 14000: {Arrived}"], answer.Verified);
    }

    [Fact]
    public void An_expired_tombstone_that_digests_cannot_show_leads_to_the_comparison()
    {
        var scenario = Library("keys-deleted-returns",
            (StoreSettings.Exchange, ExchangeMethod.Digest), (StoreSettings.Comparison, false));

        var answer = WhyNot(scenario, 7, K, seconds: 90);

        Assert.EndsWith("a digest cannot show a purged tombstone, and the comparison of states is off", answer.Summary);
        Assert.Equal(
            [
                "without \"partition cut: n7 apart from the others\" at 1.0 s: n7 holds nothing of k",
                "if \"Grace time\" had been 300 s: n7 holds the tombstone of k",
                "if \"Grace time\" had been \"never\": n7 holds the tombstone of k",
                "if \"Comparison of states\" had been on: n7 holds nothing of k",
            ],
            answer.Verified);
    }

    [Theory]
    [InlineData(0.45, "no exchange between n4 and a node that had it has begun since 0.4 s")]
    [InlineData(1.1, "an exchange with a node that holds it is under way: a digest n4 → n2 sent at 1.092 s has not")]
    [InlineData(1.12, "it is in a delta n2 → n4 sent at 1.108 s, which has not arrived yet")]
    [InlineData(2, "")]
    public void Without_an_obstacle_the_answer_follows_the_exchange(double seconds, string summary)
    {
        var answer = WhyNot(Library("keys-digest"), 4, F, seconds);

        Assert.StartsWith(summary, answer.Summary);
        Assert.Equal(summary.Length == 0, answer.Graph.Root.Text.StartsWith("n4 is up to date"));
        Assert.Empty(answer.Commands);
    }

    [Fact]
    public void A_node_with_a_new_disk_lost_the_key_with_the_old_one()
    {
        var scenario = With(Library("keys-merkle"), At(9, new KillNode(N(4))), At(10, new RestartNode(N(4), false)));

        var answer = WhyNot(scenario, 4, F, seconds: 10);

        Assert.StartsWith("n4 lost it when it restarted with a new disk at 10.0 s", answer.Summary);
        Assert.Equal($"if n4 had restarted with its disk at 10.0 s: {Arrived}", answer.Verified[0]);
    }

    [Theory]
    [InlineData("keys-full-state")]
    [InlineData("keys-digest")]
    [InlineData("keys-merkle")]
    public void The_record_does_not_grow_with_idle_or_failing_exchanges(string name)
    {
        var scenario = With(Library(name), At(0.5, new CreatePartition("cut", [N(4)])));

        var answer = WhyNot(scenario, 4, F, seconds: 1_800);

        Assert.InRange(answer.Inquiry.Record.Entries.Count, 5, 40);
        Assert.InRange(answer.Inquiry.Record.Pending.Count(), 0, 5);
    }

    private static Scenario With(Scenario scenario, params TimedCommand[] faults) =>
        scenario with { Commands = [.. faults.Prepend(Write).OrderBy(timed => timed.At)] };
}
