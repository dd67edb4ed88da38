using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Faults of several members, in shortened recordings of Redis 8.8.0, Valkey 9.1.0 and Consul 1.7.3.</summary>
public sealed class ConsistencyTests
{
    [Theory]
    [InlineData("redis-replica-then-majority", "r1, r2 and r5 seem to be down")]
    [InlineData("redis-replica-then-majority", "r4 is down")]
    [InlineData("redis-restarted-then-frozen", "r5 seems to be down")]
    public void An_earlier_failure_does_not_hide_a_later_one(string log, string state) =>
        Assert.Contains(state, Of(log).State?.Text);

    [Theory]
    [InlineData("consul-all-killed-three-back", "c3 and c5 have written nothing since")]
    [InlineData("redis-failover-then-two-frozen", "at least one of r2 and r3 runs again")]
    public void Members_that_owe_a_line_may_be_down(string log, string state)
    {
        var diagnosis = Of(log);

        Assert.Contains(state, diagnosis.State?.Text);
        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
    }

    [Theory]
    [InlineData("consul-cut-off-then-partition", "n1 was cut off from all others.", "10:16:41")]
    [InlineData("consul-leave-within-a-partition", "The network was divided: n1 and n4 on one side", "10:16:57")]
    public void A_partition_that_has_healed_is_over_whatever_else_happens(string log, string title, string until)
    {
        var healed = Assert.Single(Of(log).Incidents, one => one.Title.StartsWith(title, StringComparison.Ordinal));

        Assert.EndsWith(until, IncidentPeriod.Write(healed.Period.Until.GetValueOrDefault()), StringComparison.Ordinal);
    }

    [Fact]
    public void A_partition_does_not_hide_a_member_that_its_own_side_lists_as_failed()
    {
        var diagnosis = Of("consul-crash-within-a-side");

        Assert.Contains("n4 (since 10:07:39 or earlier) and n5 (noticed at 10:09:05) are down", diagnosis.State?.Text);
        Assert.StartsWith("n5 probably stopped.", diagnosis.Incidents[^1].Title);
        Assert.Equal("noticed at 10:09:05, still going on", $"{diagnosis.Incidents[^1].Period}");
    }

    [Fact]
    public void A_majority_that_is_back_does_not_show_that_a_killed_node_has_continued() =>
        Assert.DoesNotContain(Of("redis-majority-back-without-one").Causes, one => one.Kind == FaultKind.FrozenProcess);

    [Fact]
    public void A_failover_is_no_consequence_of_the_death_of_a_replica()
    {
        var incidents = Of("valkey-cut-off-and-replica-killed").Incidents;

        var withFailover = Assert.Single(
            incidents, one => one.For.Any(line => line.Text.StartsWith("Failover", StringComparison.Ordinal)));
        Assert.Equal(FaultKind.Partition, withFailover.Kind);
    }

    [Fact]
    public void Restarts_in_turn_and_restarts_at_once_are_different_incidents()
    {
        var incidents = Of("redis-in-turn-then-all").Incidents;

        Assert.StartsWith("r1, r2, r3, r4 and r5 restarted one after the other", incidents[0].Title);
        Assert.Equal("4 members were down at the same time, with no shutdown in the logs: a crash, a kill or a loss "
            + "of power. They were started again: r1, r2, r4 and r5 at 09:34:59.", incidents[1].Title);
    }

    [Fact]
    public void A_node_that_starts_does_not_take_the_id_of_one_that_returns() =>
        Assert.Equal(6, Of("redis-restart-while-another-returns").Log.MemberCount);

    [Fact]
    public void A_node_that_misses_the_majority_as_it_wakes_up_was_not_cut_off() =>
        Assert.DoesNotContain(Of("valkey-frozen-then-killed").Incidents, one => one.Kind == FaultKind.Partition);

    [Fact]
    public void An_old_id_stays_failed_if_the_node_was_emptied_before_the_verdict() =>
        Assert.Contains("r2 is flagged as failed", Of("valkey-emptied-before-the-verdict").State?.Text);

    [Theory]
    [InlineData("redis-no-majority-then-killed", FaultKind.Partition)]
    [InlineData("redis-frozen-replica-killed", FaultKind.StoppedProcess)]
    public void A_line_that_has_another_reason_is_no_evidence(string log, FaultKind wrong) =>
        Assert.DoesNotContain(Of(log).Incidents, one => one.Kind == wrong);

    [Fact]
    public void An_old_verdict_of_a_node_that_wakes_up_is_no_freeze_of_another() => Assert.StartsWith("r4 stood still",
        Assert.Single(Of("valkey-old-verdict-after-waking").Causes, one => one.Kind == FaultKind.FrozenProcess).Title);

    [Fact]
    public void The_refusal_of_a_removed_node_says_nothing_about_the_others()
    {
        var diagnosis = Of("redis-removed");

        Assert.Empty(diagnosis.State!.Absent);
        Assert.Contains("it may have been removed or reset", diagnosis.State.Text);
        Assert.DoesNotContain("divided", diagnosis.Summary);
    }

    [Theory]
    [InlineData("redis-removed-then-crash", "n1 seems to be down (noticed at 10:19:39). If the log of n1 was "
        + "copied before the others, it may only be cut off. n6 refused commands as of its last line at 10:18:24.")]
    [InlineData("redis-reset-then-crash", "n1 seems to be down (noticed at 10:17:04);")]
    [InlineData("redis-reset-then-crash", "n6 was reset, and is outside the cluster (since 10:16:52).")]
    public void A_removal_does_not_date_a_later_crash(string log, string state) =>
        Assert.Contains(state, Of(log).State?.Text);

    [Fact]
    public void A_node_that_no_line_flags_is_not_called_flagged() =>
        Assert.Contains(", r5 is flagged as failed", Of("redis-no-majority-then-killed").State?.Text);

    [Fact]
    public void A_partition_does_not_explain_a_verdict_that_was_cleared_before() => Assert.Equal(
        [FaultKind.FrozenProcess, FaultKind.Partition],
        Of("redis-frozen-then-cut-off").Incidents.Select(one => one.Kind));

    [Theory]
    [InlineData("redis-wakes-up-cut-off", "had been missed 5.7 s before. Either that was noticed late, or a freeze")]
    [InlineData("consul-frozen-then-killed", "n2 was frozen or hung, and had ended by 10:18:4")]
    [InlineData("consul-leave-missed-by-one", "Others saw it leave; n4 took that for a failure.")]
    public void A_title_claims_only_what_the_lines_show(string log, string title) =>
        Assert.Contains(Of(log).Incidents, one => one.Title.Contains(title, StringComparison.Ordinal));
}
