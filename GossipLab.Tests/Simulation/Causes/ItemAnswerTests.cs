using GossipLab.Simulation.Protocols.Store;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Tests.Simulation.Causes.ItemAnswer;

namespace GossipLab.Tests.Simulation.Causes;

/// <summary>"Why?" and "Why lost?" for a key, in runs with a known cause. A run without it verifies it.</summary>
public sealed class ItemAnswerTests
{
    private const string WithoutPartition = "without \"partition cut: n7 apart from the others\" at 1.0 s";

    public static MatrixTheoryData<string, bool> Exchanges { get; } =
        new(["keys-full-state", "keys-digest", "keys-merkle"], [false, true]);

    [Fact]
    public void A_version_leads_over_its_senders_to_the_write()
    {
        var answer = Why(Library("keys-digest"), 4, F, seconds: 5);

        Assert.Equal(
            """
            > this is n0's write f = 7 at 0.4 s
            n4 received f = 7 from n2 at 1.125 s
             n2 sent n4 a delta at 1.108 s
              n2 received f = 7 from n0 at 1.069 s
               n0 sent n2 a delta at 1.04 s
                n0 wrote f = 7 at 0.4 s
                 command at 0.4 s: put f = 7 at n0
                n2 chose n0 for an exchange at 1.019 s
              n4 chose n2 for an exchange at 1.092 s
            """.ReplaceLineEndings("\n"), answer.ToString());
        Assert.Equal([N(0), N(2), N(4)], answer.Graph.Path);
    }

    [Fact]
    public void A_dropped_message_only_delays_a_version()
    {
        var answer = Why(Library("keys-digest"), 4, F, seconds: 1.13);

        var drops = answer.Results.Where(result => result.Change.Text.Contains("had not reached")).ToList();
        Assert.Equal(2, drops.Count);
        Assert.All(drops, drop => Assert.StartsWith("only later", drop.Recurrence(Time(1.13))));
    }

    [Theory]
    [MemberData(nameof(Exchanges))]
    public void A_value_and_a_tombstone_lead_to_their_writes(string name, bool isOverSwim)
    {
        var value = Why(Of(name, isOverSwim), 4, F, seconds: 9);
        var tombstone = Why(Of(name, isOverSwim), 4, K, seconds: 9);

        Assert.Equal(["without \"put f = 7 at n0\" at 0.4 s: n4 holds f = 0, the initial value"], value.Verified);
        Assert.Equal((N(0), N(4)), (value.Graph.Path[0], value.Graph.Path[^1]));
        Assert.Equal(["without \"delete k at n3\" at 0.4 s: n4 holds k = 0, the initial value"], tombstone.Verified);
        Assert.EndsWith("no grace time is set, so tombstones are never purged", tombstone.Summary);
    }

    [Fact]
    public void Siblings_lead_to_both_writes()
    {
        var answer = Why(Library("keys-siblings"), 2, F, seconds: 5);

        Assert.Equal("n2 holds f = 7 | 9, written by n0 at 0.4 s and n3 at 0.4 s", answer.Graph.Root.Text);
        Assert.Equal(["command at 0.4 s: put f = 7 at n0", "command at 0.4 s: put f = 9 at n3"], answer.Commands);
        Assert.Equal(2, answer.Verified.Length);
    }

    [Fact]
    public void A_write_of_a_load_leads_to_the_load()
    {
        var answer = Why(Library("keys-full-packet"), 4, 0, seconds: 20);

        Assert.StartsWith("without \"write 1000 times a second", Assert.Single(answer.Verified));
    }

    [Theory]
    [MemberData(nameof(Exchanges))]
    public void A_restart_keeps_the_chain_and_a_new_disk_begins_another(string name, bool isOverSwim)
    {
        Scenario Restarted(bool keepsDisk) => Of(name, isOverSwim) with
        {
            Commands =
                [At(1, new PutKey(N(0), F, 7)), At(9, new KillNode(N(4))), At(10, new RestartNode(N(4), keepsDisk))],
        };
        var kept = Why(Restarted(true), 4, F, seconds: 20);
        var initial = Why(Restarted(false), 4, 0, seconds: 20);
        var nothing = Why(Restarted(false), 4, F, seconds: 10);

        Assert.InRange(kept.Graph.Root.At.Seconds, 1, 9);
        Assert.Contains("n4 had it on its disk when it restarted at 10.0 s", kept.ToString());
        Assert.StartsWith("n4 received a = 0 from ", initial.Graph.Root.Text);
        Assert.Contains("n4 had restarted with a new disk at 10.0 s", initial.ToString());
        Assert.Contains("had held a = 0 since the start of the run", initial.ToString());
        Assert.Equal(
            ["if n4 had restarted with its disk at 10.0 s: n4 holds f = 7, written by n0 at 1.0 s"], nothing.Verified);
    }

    [Theory]
    [MemberData(nameof(Exchanges))]
    public void An_earlier_write_that_won_leads_to_the_clock(string name, bool isOverSwim)
    {
        var answer = WhyLost(Skewed(Of(name, isOverSwim), secondWriteAt: 9), 1, F, seconds: 15);

        Assert.Equal("n1's write f = 9 at 9.0 s lost against n0's write f = 7 at 1.0 s", answer.Graph.Root.Text);
        Assert.Equal(
            "it came 8 s later, but its timestamp 9.0 s is earlier than 11.0 s. the clock of n0 was 10 s ahead",
            answer.Summary);
        Assert.Equal(
            [
                "without \"set the clock of n0 10 s ahead\" at 0.1 s", "if \"Hybrid clock\" had been on",
                "if \"Conflicts\" had been \"version vectors\"", "without \"put f = 7 at n0\" at 1.0 s",
            ],
            answer.Verified.Select(text => text.Replace(": n1's write f = 9 at 9.0 s survives", "")));
    }

    [Fact]
    public void The_hybrid_clock_is_not_offered_to_a_writer_that_had_not_seen_the_winner()
    {
        var answer = WhyLost(Skewed(Library("keys-digest"), secondWriteAt: 1.001), 1, F, seconds: 15);

        Assert.DoesNotContain(answer.Verified, text => text.Contains("Hybrid clock"));
        Assert.Contains(answer.Verified, text => text.Contains("version vectors"));
    }

    [Fact]
    public void Two_wrong_clocks_are_verified_together()
    {
        var scenario = Skewed(Library("keys-digest"), secondWriteAt: 5);
        var behind = At(0, new SetClock(N(1), TimeSpan.FromSeconds(-20)));

        var answer = WhyLost(scenario with { Commands = [behind, .. scenario.Commands] }, 1, F, seconds: 15);

        Assert.EndsWith("the clock of n0 was 10 s ahead. the clock of n1 was 20 s behind", answer.Summary);
        Assert.Contains(" and without ", Assert.Single(answer.Verified, text => text.Contains("set the clock")));
    }

    [Fact]
    public void A_deletion_can_lose_against_a_clock_too()
    {
        var scenario = Skewed(Library("keys-digest"), secondWriteAt: 5);
        TimedCommand[] commands = [.. scenario.Commands.SkipLast(1), At(5, new DeleteKey(N(1), F))];

        var answer = WhyLost(scenario with { Commands = commands }, 3, F, seconds: 15);

        Assert.StartsWith("n1's deletion of f at 5.0 s lost against", answer.Graph.Root.Text);
        Assert.StartsWith("without \"set the clock of n0", answer.Verified[0]);
    }

    [Fact]
    public void A_write_is_recognized_in_a_run_in_which_it_has_another_number()
    {
        var scenario = Library("keys-digest") with
        {
            Commands =
            [
                At(0.5, new CreatePartition("cut", [N(1)])), At(1, new PutKey(N(0), F, 7)),
                At(5, new PutKey(N(1), F, 9)),
            ],
        };

        var answer = WhyLost(scenario, 0, F, seconds: 9);
        var later = WhyLost(Skewed(scenario, secondWriteAt: 5), 1, F, seconds: 9);

        Assert.EndsWith("n1 did not hold it when it wrote. "
            + "since 0.5 s, a partition has separated n1 from all nodes that had it", answer.Summary);
        Assert.EndsWith("is read by a later writer, which replaces it", answer.Verified[0]);
        Assert.Contains("without \"put f = 7 at n0\" at 1.0 s: n1's write f = 9 at 5.0 s survives", later.Verified);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(1)]
    public void A_write_that_was_lost_with_a_disk_names_the_restart(int restartAt)
    {
        var scenario = Library("keys-digest") with
        {
            Commands =
                [At(1, new PutKey(N(0), F, 7)), At(1, new KillNode(N(0))), At(restartAt, new RestartNode(N(0), false))],
        };

        var answer = WhyLost(scenario, 2, F, seconds: 9);

        Assert.Equal("n0's write f = 7 at 1.0 s was lost with the disk of n0", answer.Graph.Root.Text);
        Assert.Equal(
            [$"if n0 had restarted with its disk at {restartAt}.0 s: n0's write f = 7 at 1.0 s survives"],
            answer.Verified);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public void A_deleted_key_that_came_back_names_the_purge_and_the_partition(bool isFullState, bool isOverSwim)
    {
        var exchange = isFullState ? ExchangeMethod.FullState : ExchangeMethod.MerkleTree;
        var scenario = Library("keys-deleted-returns", (StoreSettings.Exchange, exchange));

        foreach (var node in Enumerable.Range(0, 7))
        {
            var answer = Why(isOverSwim ? OverSwim(scenario) : scenario, node, K, seconds: 100);

            Assert.Contains($"n{node} had purged the tombstone at 32.", answer.Summary);
            Assert.EndsWith("the grace time of a tombstone is 30 s, and begins at its timestamp. "
                + "n7 still held the value, because it had missed the tombstone. "
                + "from 1.0 s until 61.0 s, a partition separated n7 from all nodes that had it", answer.Summary);
            Assert.Equal(N(7), answer.Graph.Path[0]);
        }

        Assert.Equal(
            [
                $"{WithoutPartition}: n3 holds nothing of k",
                "if \"Grace time\" had been 300 s: n3 holds the tombstone of k",
                "if \"Grace time\" had been \"never\": n3 holds the tombstone of k",
            ],
            Why(isOverSwim ? OverSwim(scenario) : scenario, 3, K, seconds: 100).Verified);
    }

    [Theory]
    [InlineData(true, "n7 was stopped from 1.0 s until 61.0 s", "without \"kill n7\" at 1.0 s")]
    [InlineData(false, "n7 was paused from 1.0 s until 61.0 s", "without \"pause n7 for 60 s\" at 1.0 s")]
    public void A_deleted_key_that_came_back_names_what_kept_the_node_away(bool isKilled, string cause, string change)
    {
        TimedCommand[] commands = isKilled
            ? [At(1, new KillNode(N(7))), At(2, new DeleteKey(N(0), K)), At(61, new RestartNode(N(7), true))]
            : [At(1, new PauseNode(N(7), TimeSpan.FromSeconds(60))), At(2, new DeleteKey(N(0), K))];

        var answer = Why(Library("keys-deleted-returns") with { Commands = commands }, 3, K, seconds: 80);

        Assert.EndsWith(cause, answer.Summary);
        Assert.Equal($"{change}: n3 holds nothing of k", answer.Verified[0]);
    }

    [Fact]
    public void Of_two_faults_that_hide_each_other_neither_is_verified_alone()
    {
        var scenario = Library("keys-deleted-returns");
        TimedCommand[] stop = [At(1.5, new KillNode(N(7))), At(50, new RestartNode(N(7), true))];

        var answer = Why(
            scenario with { Commands = [.. scenario.Commands.Concat(stop).OrderBy(timed => timed.At)] }, 0, K, 70);

        Assert.Contains("a partition separated n7", answer.Summary);
        Assert.Contains("n7 was stopped from 1.5 s until 50.0 s", answer.Summary);
        Assert.Equal($"{WithoutPartition} and without \"kill n7\" at 1.5 s: n0 holds nothing of k",
            Assert.Single(answer.Verified, text => text.StartsWith("without")));
    }

    [Fact]
    public void A_short_pause_within_the_partition_is_not_named()
    {
        var scenario = Library("keys-deleted-returns");
        var pause = At(5, new PauseNode(N(7), TimeSpan.FromSeconds(1)));

        var answer = Why(
            scenario with { Commands = [.. scenario.Commands.Append(pause).OrderBy(timed => timed.At)] }, 0, K, 70);

        Assert.DoesNotContain("pause", answer.ToString());
    }

    [Fact]
    public void A_clock_that_made_the_tombstone_old_is_named()
    {
        var scenario = Library("keys-deleted-returns") with
        {
            Commands = [At(1, new SetClock(N(0), TimeSpan.FromSeconds(-60))), At(2, new DeleteKey(N(0), K))],
        };
        var ahead = scenario with
        {
            Commands = [At(2, new DeleteKey(N(0), K)), At(10, new SetClock(N(3), TimeSpan.FromSeconds(60)))],
        };

        Assert.Contains("the clock of n3 was 60 s ahead", Why(ahead, 3, K, seconds: 15).Summary);
        Assert.DoesNotContain("clock", Why(ahead, 4, K, seconds: 50).Summary);
        Assert.Contains(Why(scenario, 3, K, seconds: 15).Verified, text => text.StartsWith("without \"set the clock"));
    }

    [Fact]
    public void A_key_is_gone_because_of_the_purge_or_the_comparison()
    {
        var digests = Library("keys-deleted-returns", (StoreSettings.Exchange, ExchangeMethod.Digest));

        var purged = Why(digests, 3, K, seconds: 50);
        var dropped = Why(digests, 7, K, seconds: 90);

        Assert.StartsWith("n3 purged the tombstone of k at 32.", purged.Graph.Root.Text);
        Assert.Contains("if \"Grace time\" had been 300 s: n3 holds the tombstone of k", purged.Verified);
        Assert.StartsWith("n7 dropped a version of k at 61.", dropped.Graph.Root.Text);
        Assert.Contains("a partition separated n7", dropped.Summary);
        Assert.Equal(["without \"delete k at n0\" at 2.0 s: n7 holds k = 0, the initial value"], dropped.Verified);
    }

    [Fact]
    public void A_tombstone_that_never_dies_leads_to_the_grace_time_from_receipt()
    {
        var scenario = Library("keys-full-state",
            (StoreSettings.Grace, TimeSpan.FromSeconds(30)), (StoreSettings.GraceFromReceipt, true));

        var answer = Why(scenario with { Nodes = 16 }, 1, K, seconds: 600);

        Assert.StartsWith("the tombstone came back: n1 had purged the tombstone at ", answer.Summary);
        Assert.Contains("if \"Grace time from receipt\" had been off: n1 holds nothing of k", answer.Verified);
        Assert.InRange(answer.Graph.Nodes.Count, 5, 12);
    }

    [Fact]
    public void A_key_that_nobody_wrote_has_no_cause()
    {
        var answer = Why(Library("keys-digest", (StoreSettings.InitialWriters, 0)), 1, 0, seconds: 5);

        Assert.Equal("> no client has written a\nn1 has never held a", answer.ToString());
    }

    internal static Scenario Of(string name, bool isOverSwim) => isOverSwim ? OverSwim(Library(name)) : Library(name);

    internal static Scenario Skewed(Scenario scenario, double secondWriteAt) => scenario with
    {
        Commands =
        [
            At(0.1, new SetClock(N(0), TimeSpan.FromSeconds(10))), At(1, new PutKey(N(0), F, 7)),
            At(secondWriteAt, new PutKey(N(1), F, 9)),
        ],
    };
}
