using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>With the logs of two of six members, the answer claims nothing that needs the other four.</summary>
public sealed class FewLogsTests
{
    [Theory]
    [InlineData("consul-pair-of-one-side-with-a-kill", FaultKind.Partition)]
    [InlineData("redis-pair-restarted-behind-a-cut", FaultKind.OldAddresses)]
    [InlineData("consul-pair-with-two-freezes-of-a-third", FaultKind.OverloadedMember)]
    [InlineData("consul-pair-with-a-freeze-in-the-wan-pool", FaultKind.OverloadedMember)]
    [InlineData("consul-pair-with-only-wan-lines", FaultKind.SecondPool)]
    public void A_cause_that_another_fault_imitates_is_not_named(string log, FaultKind kind) =>
        Assert.DoesNotContain(Of(log).Causes, cause => cause.Kind == kind);

    [Fact]
    public void A_member_that_is_frozen_behind_a_cut_looks_stopped_and_the_answer_says_that_it_may_hang()
    {
        var cause = Assert.Single(
            Of("consul-pair-with-a-freeze-behind-a-cut-link").Causes, one => one.Kind == FaultKind.StoppedProcess);

        Assert.Contains("probably stopped", cause.Title);
        Assert.Contains(cause.Against, doubt => doubt.Text.Contains("if the process hangs"));
    }

    [Fact]
    public void A_member_that_was_lost_long_after_a_cut_began_gets_no_side() =>
        Assert.Contains("No known line tells the side of n1", Of("consul-pair-with-a-shutdown-during-a-cut").Summary);

    [Fact]
    public void A_member_that_was_only_suspected_long_after_a_cut_began_gets_no_side() =>
        Assert.DoesNotContain("n1 and n6 on one side", Of("consul-pair-with-a-restart-during-a-cut").Summary);

    [Theory]
    [InlineData("consul-pair-with-a-verdict-before-a-cut", "15:01:43")]
    [InlineData("consul-pair-with-two-cuts", "14:54:40")]
    public void A_partition_is_not_dated_by_an_earlier_fault(string log, string start) =>
        Assert.Equal(start, default(TimeFormat).Write(Assert.Single(Of(log).Causes).Period.From));

    [Fact]
    public void Old_refutations_do_not_show_that_a_member_runs() =>
        Assert.DoesNotContain("runs and hears", Of("consul-pair-with-old-refutations").Summary);

    [Theory]
    [InlineData("consul-pair-of-different-times")]
    [InlineData("consul-pair-with-a-late-return")]
    public void Logs_that_leave_a_time_uncovered_are_not_healthy(string log) =>
        Assert.Equal(DiagnosisVerdict.Unclear, Of(log).Verdict);

    [Fact]
    public void A_member_can_have_been_back_after_the_log_of_its_witness_ends() =>
        Assert.DoesNotContain("not back since", Of("consul-pair-with-an-unseen-return").State?.Text);

    [Fact]
    public void A_leave_replaces_the_verdict_of_a_log_that_has_ended()
    {
        var diagnosis = Of("consul-pair-with-a-later-leave");

        Assert.Contains("n6 has left", diagnosis.State?.Headline);
        Assert.Contains("last seen at 15:14:07", diagnosis.Describe(Assert.Single(diagnosis.Others)));
    }

    [Fact]
    public void A_new_verdict_after_a_gap_dates_the_failure() =>
        Assert.Contains(
            "n5 is listed as failed (since 15:16:50 or earlier)", Of("consul-pair-with-two-verdicts").State?.Headline);

    [Fact]
    public void A_freeze_is_not_counted_through_a_time_without_logs() =>
        Assert.DoesNotContain("176 seconds", Of("consul-pair-with-a-gap-after-a-freeze").Summary);
}
