using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Lines that come long after what they are about. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class BelatedLineTests
{
    // All servers start empty at 14:51:23. n2 lists n1 again at once, and the clients 21 s later.
    [Fact]
    public void A_failure_lasts_until_the_last_witness_takes_it_back() => Assert.Contains(
        Of("consul-wiped-server-is-found-late-by-clients").Incidents,
        one => one.Title.StartsWith("n1 was listed as failed for up to 21.7 s."));

    // n4 leaves at 14:47:34. n3 suspects it, and learns of the leave at 14:47:48.
    [Fact]
    public void A_suspicion_ends_when_its_author_lists_the_member_as_left() =>
        Assert.Contains("n4 has left", Of("consul-suspected-client-has-left").State?.Headline);

    // n6 asks its frozen primary n2 for a failover. n2 reads that request as a replica, and lets it time out.
    [Fact]
    public void Nobody_has_asked_for_a_failover_to_a_primary_that_wakes_up() => Assert.DoesNotContain(
        Of("redis-woken-primary-reads-an-old-request").Notes, note => note.Contains("failover to n2"));

    [Fact]
    public void An_election_after_a_request_that_timed_out_can_lose_writes() => Assert.Contains(
        CopiedAt("redis-woken-primary-reads-an-old-request", "14:52:27").Notes,
        note => note.StartsWith("Writes that had not reached n6"));

    // The log of the winner is missing. Its frozen primary votes in the same epoch when it wakes, at 14:44:44.
    [Fact]
    public void A_late_vote_does_not_date_an_election() => Assert.Contains("took over at 14:44:11",
        Assert.Single(Of("valkey-woken-primary-votes-late").Notes, note => note.Contains("only the votes")));

    // n5 takes over on request at 14:51:50.
    [Fact]
    public void The_failover_of_another_shard_does_not_hide_a_winner_without_a_log() => Assert.Contains(
        Of("valkey-unseen-winner-after-a-planned-failover").Notes, note => note.Contains("took over at 14:52:05"));

    // c1 has tried to join since before the cut, and then finds s3 on its own side. The log of c3 ends before that.
    [Fact]
    public void A_cut_is_not_over_because_a_third_member_joins_its_smaller_side()
    {
        var lines = LinesOf("sequences/consul-first-join-within-a-cut").Where(line => line.Author != "s1");

        var cut = Assert.Single(Diagnose(TextOf(lines)).Causes, cause => cause.Kind == FaultKind.Partition);

        Assert.Null(cut.Period.Until);
    }
}
