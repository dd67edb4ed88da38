using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Lines that come late, or in other words than usual. Consul 1.7.3 and Valkey 9.1.0.</summary>
public sealed class DelayedReportTests
{
    // n2 has been removed in a cut, and is killed after its return. n4 writes the verdict of n5 as a leave.
    [Fact]
    public void A_verdict_that_is_written_as_a_leave_has_a_second_witness() => Assert.DoesNotContain(
        "only n5 misses n2", Of("consul-verdict-is-written-as-a-leave").State?.Headline);

    // n1 is elected at 09:48:31 behind a cut, and its log is missing. n2 reports that 17 s after it has met n1 again.
    [Fact]
    public void An_old_election_that_comes_with_the_next_exchange_ends_no_outage() => Assert.DoesNotContain(
        Of("consul-old-election-comes-long-after-a-repair").Interruptions, one => one.Text.Contains("09:50:11"));

    // n1 is frozen from 09:56:35 to 09:57:22, and n2 has no vote. n1 steps down a second after it wakes up.
    [Fact]
    public void A_frozen_leader_that_is_elected_again_has_not_led_in_between() => Assert.Contains(
        Of("consul-frozen-leader-is-elected-again").Interruptions,
        one => one.Text.StartsWith("The cluster had no leader for at least 50.7 s"));

    // n1 gets SIGTERM while its replica is frozen. GET worked for the 10 s in which it waited.
    [Fact]
    public void A_primary_that_waits_for_its_replica_still_serves_reads() => Assert.Contains(
        Of("valkey-primary-waits-for-a-frozen-replica-and-restarts").Interruptions,
        one => one.Text.StartsWith("The slots of n1 took no writes for 17.2 s"));

    [Fact]
    public void A_verdict_that_is_written_as_a_leave_counts_for_the_cause() => Assert.Contains(
        Of("consul-verdict-is-written-as-a-leave").Causes, cause => cause.Title.StartsWith("n2 probably stopped"));

    [Fact]
    public void The_log_of_one_server_shows_an_old_election_by_the_misses_that_follow()
    {
        var own = LinesOf("sequences/consul-old-election-comes-long-after-a-repair").Where(line => line.Author == "n2");

        var gap = Assert.Single(Diagnose(TextOf(own)).Interruptions);

        Assert.True(gap.IsOngoing);
        Assert.StartsWith("n2, the leader, stepped down at 09:48:16, and no election follows", gap.Text);
    }

    [Fact]
    public void An_election_that_only_a_returning_member_reports_at_the_end_of_the_logs_may_be_old() => Assert.Contains(
        CopiedAt("consul-old-election-comes-long-after-a-repair", "09:50:12").Interruptions,
        one => one.Text.Contains("can be a late report of an old election"));
}
