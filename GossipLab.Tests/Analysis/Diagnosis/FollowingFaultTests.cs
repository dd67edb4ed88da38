using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Faults whose meaning depends on the fault before. Recorded with Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class FollowingFaultTests
{
    // n3 is killed and removed. Then the leader n2 freezes, and n3 is started 14 s before the logs end.
    [Fact]
    public void A_server_that_has_just_returned_without_its_vote_does_not_restore_the_quorum() => Assert.StartsWith(
        "The servers have lost their quorum", Of("consul-removed-server-returns-to-a-frozen-leader").State?.Headline);

    // The first connection that n4 refuses comes just after the last failed election.
    [Fact]
    public void A_server_counts_against_the_quorum_from_when_it_was_first_missed() => Assert.Contains(
        "lost their quorum", Of("consul-last-leader-is-killed-and-has-no-log").State?.Headline);

    // The lines about peers.json are cut off. n1 elects itself, and at once adds n2, which is down, without a vote.
    [Fact]
    public void A_leader_that_is_the_only_voter_forbids_a_plain_start_of_the_others() => Assert.Contains(
        "do not start them with their old data",
        Of("consul-tails-after-a-recovery-that-adds-a-dead-server").Causes[0].Advice);

    // n2, n3 and n7 are cut off. n5 follows the new leader n1, but only n4 reports its election.
    [Fact]
    public void An_election_on_its_own_side_of_a_cut_ends_the_search_of_a_server() => Assert.StartsWith(
        "n2 and n3 found no leader",
        Assert.Single(Of("consul-tails-in-which-a-server-misses-the-election").Interruptions, one => one.IsOngoing)
            .Text);

    [Fact]
    public void A_loop_of_failed_starts_is_told_with_the_kill_before_it()
    {
        var cause = Assert.Single(
            Of("redis-killed-primary-fails-to-start-five-times").Causes, one => one.Title.Contains("failed to start"));

        Assert.Contains("again and again between 21:27:34 and 21:27:42", cause.Title);
        Assert.Contains("a crash or a kill", cause.Title);
        Assert.Contains("Find out why the process ended", cause.Advice);
    }

    // n1 and the replica n5 are killed together, and their logs are gone.
    [Fact]
    public void The_address_of_a_dead_primary_is_told_although_two_ids_can_be_its_own() => Assert.Contains(
        Of("redis-host-is-lost-with-two-logs").Notes,
        note => note.StartsWith("The primary at 10.0.0.1:6379 refused its replica n4 from 21:20:52 on")
            && note.EndsWith("Its id is ba9289fc or 69d09214."));

    [Fact]
    public void A_node_that_already_refuses_commands_and_falls_silent_stood_still_or_was_cut_off() => Assert.Contains(
        Of("redis-frozen-while-it-refuses-commands").Incidents,
        incident => incident.Title.Contains("it stood still or was cut off"));
}
