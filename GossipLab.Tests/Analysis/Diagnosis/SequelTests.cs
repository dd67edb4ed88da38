using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What later lines change in an answer, and what not. Recorded with Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class SequelTests
{
    // All are killed. n2 starts behind a firewall, which is removed at 17:32:38.
    [Fact]
    public void A_server_that_has_joined_only_itself_is_missing_although_nobody_lists_it()
    {
        var diagnosis = Of("consul-server-joins-only-itself-after-a-power-failure");

        Assert.Contains("n2 was started again, but has not rejoined", diagnosis.State?.Headline);
        Assert.StartsWith("Tell n2 to join", diagnosis.OngoingFirst[0].Advice);
    }

    [Fact]
    public void A_cut_after_three_freezes_keeps_its_cause_when_it_is_repaired() => Assert.Contains(
        "n4 and n5 on one side, n1, n2 and n3 on the other.", Of("consul-three-freezes-then-a-repaired-cut").Summary);

    // n5 is restarted with the right data center at 17:27:27, while the others still list it.
    [Fact]
    public void New_tags_of_a_rejected_member_end_its_rejection() => Assert.Equal(IncidentStatus.Over,
        Of("consul-datacenter-of-a-client-is-corrected").Causes.Single(one => one.Kind == FaultKind.Rejected)
            .Period.Status);

    [Fact]
    public void A_removed_server_uses_up_the_margin_of_the_quorum() => Assert.Contains(
        "Stop no other server until n1 is back", Of("consul-server-without-a-network-is-removed").State?.Details);

    [Fact]
    public void A_moved_replica_that_wins_in_its_new_shard_has_no_keys_of_the_old_one() => Assert.StartsWith(
        "Data is lost, unless", Assert.Single(Of("redis-moved-replica-takes-over-elsewhere").DataWarnings));

    // n5 lacks 20 writes, and is elected in the moment in which the others clear its flag.
    [Fact]
    public void A_replica_that_wins_as_it_returns_from_a_cut_may_lack_writes() => Assert.Contains(
        "Data may have been lost at 17:30:22.", Of("redis-cut-off-replica-wins-as-it-returns").State?.Headline);

    // Only n4 refuses commands for that long, and the others for 30 s.
    [Fact]
    public void The_longest_refusal_of_a_group_is_not_that_of_each_node() => Assert.Contains(
        Of("redis-replica-refuses-through-two-outages").Interruptions, one => one.Text.Contains("for up to 53.1 s"));

    // n3 is stopped at 17:40:27, and n2 gets its vote at 17:40:55.
    [Fact]
    public void A_restart_while_another_server_has_no_vote_is_not_called_harmless() => Assert.Contains(
        Of("consul-server-restarts-while-another-has-no-vote").Incidents,
        one => one.Advice.Contains("n2 had no vote when another"));

    [Fact]
    public void The_start_of_a_dead_server_without_a_vote_is_not_offered_as_the_repair() => Assert.StartsWith(
        "Copy the data folders first.\nA leader has removed it from the voters",
        Of("consul-removed-server-is-dead-beside-a-cut").Causes.Single(one => one.Title.StartsWith("n2")).Advice);

    [Fact]
    public void Timeouts_to_and_from_one_server_are_blamed_on_that_one() => Assert.Contains(
        "to and from n3 time out", Of("consul-tails-of-timeouts-with-one-server").State?.Details);

    [Fact]
    public void A_replica_behind_a_cut_is_to_save_before_its_files_are_copied() => Assert.Contains(
        "then run SAVE on n6", Assert.Single(Of("redis-cut-off-replica-has-its-keys-in-memory").Cautions));

    [Fact]
    public void A_server_that_meets_the_others_only_in_the_WAN_pool_is_still_to_join() => Assert.Contains(
        "tell it to join", Of("consul-lone-server-meets-only-the-wan-pool").OngoingFirst[0].Advice);
}
