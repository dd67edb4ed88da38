using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What a cut of the network leaves behind. From Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class AfterCutTests
{
    // n5 and n6 take over behind a cut. It is repaired at 09:56:03, and n1 and n2 become their replicas at once.
    private const string RepairedSplit = "redis-seconds-after-the-repair-of-a-split-brain";

    // n1 is cut off with 13 keys. Its replica n5 starts empty at 09:56:14, and is forced to take over at 09:56:30.
    private const string EmptySuccessor = "redis-empty-replica-is-forced-during-a-cut";

    [Theory]
    [InlineData("09:56:02", true)]
    [InlineData("09:57:00", false)]
    public void Slots_have_two_primaries_only_until_the_former_ones_become_replicas(string time, bool haveTwo) =>
        Assert.Equal(haveTwo, CopiedAt(RepairedSplit, time).State?.Headline.Contains("Two sides flag each other"));

    [Fact]
    public void A_primary_that_has_got_an_answer_from_those_that_flag_it_is_back()
    {
        var diagnosis = Of(RepairedSplit);

        Assert.Contains("n6 (noticed at 09:55:50) run, but are still flagged", diagnosis.State?.Headline);
        Assert.DoesNotContain(diagnosis.Incidents, one => one.Title.Contains("has not come back"));
    }

    [Fact]
    public void An_empty_replica_must_not_be_promoted_while_its_primary_is_cut_off() => Assert.Contains(
        "Do not promote such a replica", Assert.Single(CopiedAt(EmptySuccessor, "09:56:29").Rescues));

    [Fact]
    public void A_primary_that_copies_such_a_successor_has_lost_its_keys() => Assert.Contains(
        Of(EmptySuccessor).DataWarnings, warning => warning.Contains("n1 at 09:56:42 dropped all keys"));

    // n1 is killed, and 20 writes have not reached its replica, whose log is missing.
    [Fact]
    public void A_failover_to_a_replica_without_a_log_is_told_with_its_risk() => Assert.Contains(
        Of("redis-successor-without-a-log-and-an-empty-restart").Notes,
        note => note.StartsWith("The replica 311335eb took over at 09:47:53") && note.Contains("are lost"));

    // n2 is killed, removed, and started behind a cut. It is among its own contacts, and stays out after the repair.
    [Fact]
    public void An_agent_that_has_joined_only_itself_must_be_told_to_join_again()
    {
        var incidents = Of("consul-removed-server-joins-only-itself").Incidents;

        var incident = Assert.Single(incidents, one => one.Title.Contains("It joined only itself at 09:53:36"));
        Assert.Contains("tell it to join another member", incident.Advice);
    }

    // n5 is killed during a cut that is repaired later. Its last lines accuse two members that are well.
    [Fact]
    public void A_member_that_failed_before_the_tails_has_the_only_incident_that_goes_on()
    {
        var diagnosis = Of("consul-tails-of-a-client-that-died-in-a-cut");

        var incident = Assert.Single(diagnosis.Incidents, one => diagnosis.Describe(one).Contains("still going on"));
        Assert.StartsWith("n5 is still listed as failed", incident.Title);
        Assert.StartsWith("since 09:49:04 or earlier", diagnosis.Describe(incident));
    }

    // n1, n2 and the pair n3 and n4 are cut apart. Only the cut of n1 is repaired, at 10:16:39.
    [Fact]
    public void A_cut_into_three_sides_goes_on_only_for_the_side_that_is_not_back()
    {
        var diagnosis = Of("consul-one-of-three-sides-is-repaired");

        var cut = Assert.Single(diagnosis.Incidents, one => one.Title.Contains("3 sides"));
        Assert.Contains("still going on for n2 as of", diagnosis.Describe(cut));
    }

    // n4 is cut off, and killed. n2 leads all the time, and is shut down two minutes later.
    [Fact]
    public void A_later_shutdown_does_not_confirm_the_verdict_of_a_member_that_was_cut_off()
    {
        var diagnosis = Of("consul-tails-of-a-shutdown-long-after-a-cut");

        var bars = OutageBar.Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == "n2");
        Assert.Equal(OutageBarKind.OneSided, bars.First().Kind);
    }

    // n1 is cut off for 72 s and replaced by n5 at once. Then n5 is killed, and all others refuse commands.
    [Fact]
    public void A_refusal_of_a_moment_does_not_stand_for_a_long_outage_of_nearly_all() => Assert.Contains(
        "n2, n3, n4 and n6 refused commands for up to 33.3 s",
        Assert.Single(Of("valkey-successor-is-killed-during-a-cut").Interruptions).Text);

    // n1 is cut off, killed at 10:36:40, and started two minutes later. The others have a leader meanwhile.
    [Fact]
    public void A_server_misses_no_leader_while_it_is_down()
    {
        var gap = Of("consul-leader-is-cut-off-killed-and-started").Interruptions
            .Single(one => one.Text.StartsWith("n1 found no leader"));

        Assert.Null(gap.Until);
        Assert.Contains("and 10:36:35. It was started again at 10:38:37.", gap.Text);
    }

    // The port of Raft is blocked at n2 from 10:40:08 on. The gossip tells it of an election at 10:41:51.
    [Fact]
    public void A_server_that_only_hears_of_an_election_has_not_found_a_leader() => Assert.Contains(
        Of("consul-blocked-server-hears-of-an-election").Interruptions,
        one => one.Text.StartsWith("n2 found no leader at times between 10:40:20 and 10:42:27. No known line"));

    // The writes that n1 drops are from 10:36:12, when it was cut off.
    [Fact]
    public void The_times_of_a_loss_are_not_given_as_those_of_the_writes()
    {
        var diagnosis = Of("valkey-writes-in-the-first-second-of-a-cut");

        Assert.Contains("lost between 10:36:30 and 10:36:43. It can be from before", diagnosis.State?.Headline);
        Assert.Contains("1.5 times cluster-node-timeout after the cut", diagnosis.DataWarnings[0]);
    }

    // The primary has been down for 31 s when its stale replica is forced to take over.
    [Fact]
    public void A_late_failover_to_a_replica_without_a_log_is_told_too() => Assert.Contains(
        Of("redis-forced-successor-without-a-log").Notes, note => note.Contains("took over at 10:37:28"));

    // n2 is frozen, and n3 is cut off. n1 and n3 then report timeouts of Raft about each other.
    [Fact]
    public void A_cut_that_costs_the_quorum_is_not_blamed_on_the_port_of_Raft() => Assert.Contains(
        "The network divides the servers, and cuts off n3: repair that first.",
        Of("consul-cut-beside-a-frozen-server-costs-the-quorum").State?.Details);

    // Only the clients have logs. n1 is killed at 11:25:22. n4 is frozen until n1 starts, and is refused just before.
    [Fact]
    public void A_crash_is_not_dated_by_a_refusal_at_the_moment_of_the_return()
    {
        var diagnosis = Of("consul-client-wakes-as-a-server-without-a-log-returns");

        var crash = Assert.Single(diagnosis.Incidents, one => one.Title == "n1 stopped.");
        Assert.Contains("11:25:25, until 11:26:39", diagnosis.Describe(crash));
    }

    // n4 and n5 are cut off from all servers until 09:53:12. n4 is restarted at 09:52:31.
    [Fact]
    public void A_client_has_no_server_until_it_reports_one_also_across_a_restart() => Assert.Contains(
        "found one at 09:53:12", Assert.Single(Of("consul-client-restarts-while-it-has-no-server").Interruptions).Text);

    [Fact]
    public void After_the_repair_of_one_of_two_cuts_only_those_behind_the_other_miss_a_member() => Assert.Contains(
        "n4 (noticed at 14:17:55) and n6 (noticed at 14:18:09) are listed as failed by n3 and n5",
        Of("consul-one-of-two-cuts-is-repaired").State?.Headline);

    // The repair made it the leader of all, without the 5 keys that the others had taken.
    [Fact]
    public void A_server_that_was_recovered_behind_a_cut_is_not_simply_to_come_back()
    {
        var diagnosis = Of("consul-server-is-recovered-behind-a-cut");

        Assert.DoesNotContain("until n3 is back", diagnosis.State?.Text);
        Assert.Contains(diagnosis.Rescues, text => text.Contains("stop the side that you give up"));
    }

    [Fact]
    public void A_server_that_was_replaced_and_then_stopped_behind_a_cut_need_not_be_started() => Assert.Equal(
        "A server that was replaced need not be started again.",
        Of("consul-cut-off-server-is-replaced-and-killed").Causes
            .Single(cause => cause.Kind == FaultKind.StoppedProcess).Advice);

    [Fact]
    public void A_server_that_refuses_connections_beside_a_cut_is_to_be_started() => Assert.Contains(
        "If it has ended, start it with its data",
        Assert.Single(Of("consul-server-is-killed-seconds-after-a-rack-is-cut-off").Others).Advice);

    [Theory]
    [InlineData("consul-cut-off-server-is-replaced-and-killed")]
    [InlineData("consul-paused-server-wakes-up-after-its-replacement")]
    public void A_server_that_was_replaced_and_has_ended_no_longer_misses_a_leader(string recording) =>
        Assert.DoesNotContain(Of(recording).Interruptions, effect => effect.IsOngoing);
}
