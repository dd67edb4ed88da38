using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The headline and the advice do not play down a fault. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class UnderstatementTests
{
    // The leader n1 is frozen until 22:47:20. n2 leads until the port of Raft is blocked at 22:47:39.
    [Fact]
    public void A_leader_that_wakes_up_and_follows_its_successor_does_not_date_an_outage() =>
        Assert.DoesNotContain("stepped down", Of("consul-woken-leader-then-a-blocked-port").State?.Headline);

    [Fact]
    public void A_planned_restart_that_leaves_a_server_without_a_vote_is_not_called_harmless() => Assert.DoesNotContain(
        Of("consul-kill-while-a-restarted-server-has-no-vote").Incidents,
        one => one.Advice.Contains("that explains this", StringComparison.Ordinal));

    // n2 cannot start with its damaged raft.db. Then all are killed, and only n1 is started.
    [Fact]
    public void A_lost_quorum_in_tails_is_not_told_as_a_lost_margin()
    {
        var diagnosis = Of("consul-tails-of-a-damaged-and-a-dead-server");

        Assert.DoesNotContain("Stop no other server", diagnosis.State?.Text);
        Assert.Contains("If it is down, start it", diagnosis.OngoingFirst[0].Advice);
        Assert.Contains(diagnosis.Notes, note => note.Contains("move its data folder aside", StringComparison.Ordinal));
    }

    // n2 is cut off and removed, and then n3 is shut down. The log of n1 is missing.
    [Fact]
    public void A_server_that_has_ended_since_does_not_make_a_missing_leader_a_mere_view() => Assert.Contains(
        "writes through them fail", Of("consul-shutdown-beside-a-cut-without-the-leader").State?.Headline);

    [Fact]
    public void The_headline_says_so_if_keys_can_still_be_saved() => Assert.Contains(
        "save it before any repair", Of("redis-old-primary-waits-for-its-copy").State?.Headline);

    [Fact]
    public void The_loss_of_all_servers_is_not_told_as_one_of_some_writes() =>
        Assert.Contains("That can be all keys.", Of("consul-all-wiped").State?.Headline);

    [Fact]
    public void A_primary_whose_replica_is_cut_off_gets_a_warning() => Assert.Contains(
        Of("redis-replica-is-cut-off-from-its-writing-primary").Notes,
        note => note.StartsWith("A replica of n1 is not reached", StringComparison.Ordinal));

    // n4 runs CLUSTER FAILOVER TAKEOVER behind a cut, 6 s before the logs are copied.
    [Fact]
    public void A_takeover_that_the_old_primary_has_not_noticed_may_be_a_split_brain()
    {
        var diagnosis = Of("redis-takeover-before-anybody-notices-the-cut");

        Assert.Contains("n4 and n3 may both be primaries", diagnosis.State?.Headline);
        Assert.Contains("run SAVE on both", Assert.Single(diagnosis.DataWarnings));
    }

    [Fact]
    public void A_takeover_is_no_split_brain_once_the_old_primary_follows() =>
        Assert.DoesNotContain("both sides", Of("redis-takeover-is-over-beside-two-killed-replicas").State?.Headline);

    // n2 is killed, and removed. The leader n1 is frozen at 23:04:11, and n2 is started at 23:04:51.
    [Fact]
    public void The_start_of_a_server_does_not_date_the_loss_of_a_leader_or_restore_its_vote()
    {
        var diagnosis = Of("consul-removed-server-returns-beside-a-frozen-leader");

        Assert.Equal("23:04:23", diagnosis.Log.Times.Write(diagnosis.TimesWithoutLeader[^1].From));
        Assert.Contains(OutageBar.Of(diagnosis), bar => bar.Kind == OutageBarKind.WithoutVote);
    }

    // n1 is frozen, and its empty replica is forced to take over.
    [Fact]
    public void A_replaced_primary_that_hangs_is_not_woken_without_a_block() => Assert.Contains(
        Of("redis-forced-failover").DataWarnings, text => text.Contains("cut it off", StringComparison.Ordinal));

    // n6 has taken over, and is wiped two minutes later.
    [Fact]
    public void An_earlier_failover_does_not_hide_the_slots_of_a_wiped_primary() => Assert.Contains(
        Of("redis-successor-is-wiped-after-other-failovers").Interruptions,
        one => one.IsOngoing && one.Text.StartsWith("n6 was a primary", StringComparison.Ordinal));

    // Two primaries are down. The takeover of n5 gives the votes for n6, whose log is missing.
    [Fact]
    public void An_election_that_follows_a_takeover_is_told_without_the_log_of_its_winner() => Assert.Contains(
        Of("redis-unseen-election-after-a-takeover").Notes,
        note => note.Contains("took over at 23:27:39", StringComparison.Ordinal));

    [Fact]
    public void The_bar_without_a_leader_begins_when_the_last_server_is_missed()
    {
        var diagnosis = Of("consul-all-servers-are-killed-after-a-blocked-port");

        Assert.Equal("23:27:47", diagnosis.Log.Times.Write(diagnosis.TimesWithoutLeader[^1].From));
    }
}
