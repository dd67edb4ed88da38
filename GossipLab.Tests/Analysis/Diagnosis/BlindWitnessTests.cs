using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What a log cannot have seen, it does not show. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class BlindWitnessTests
{
    [Fact]
    public void A_quiet_member_that_only_the_other_side_of_a_cut_misses_has_not_stopped() => Assert.Equal(
        FaultKind.Partition, Assert.Single(Of("consul-other-side-misses-a-quiet-member").Causes).Kind);

    [Theory]
    [InlineData("consul-copied-at-a-start-behind-a-cut")]
    [InlineData("consul-filtered-start-behind-a-cut")]
    public void A_member_that_has_left_is_not_back_before_it_meets_another(string recording)
    {
        var diagnosis = Of(recording);

        Assert.NotEqual(DiagnosisVerdict.Healthy, diagnosis.Verdict);
        Assert.Equal(Absence.NotRejoined, Assert.Single(diagnosis.State!.Absent).Kind);
    }

    [Fact]
    public void A_cut_that_its_node_notices_late_need_not_have_begun_when_the_node_was_missed() => Assert.Equal(
        TimeBasis.Missed, Assert.Single(Of("redis-killed-then-cut-off-filtered").Causes).Period.Basis);

    [Fact]
    public void A_replaced_primary_without_a_log_has_stopped_but_is_not_known_to_be_down()
    {
        var diagnosis = Of("redis-old-primary-starts-behind-a-cut");

        Assert.Equal("8cc2178e stopped. A firewall that rejects connections looks the same.",
            Assert.Single(diagnosis.Causes).Title);
        Assert.All(diagnosis.State!.Absent, one => Assert.Equal(Absence.ListedAsFailed, one.Kind));
    }

    [Fact]
    public void A_member_is_not_overloaded_if_its_log_lacks_most_of_that_time() => Assert.DoesNotContain(
        Of("consul-tails-of-two-freezes").Causes, cause => cause.Kind == FaultKind.OverloadedMember);

    [Fact]
    public void A_log_that_ends_with_a_shutdown_is_not_that_of_a_node_that_answers_later() => Assert.DoesNotContain(
        Of("valkey-tails-of-a-freeze-and-a-shutdown").Incidents, one => one.Title.StartsWith("n4 was flagged"));

    [Fact]
    public void A_return_to_others_does_not_end_the_verdict_of_a_frozen_witness() => Assert.Equal(
        IncidentStatus.Unknown,
        Assert.Single(Of("consul-witness-freezes-behind-a-cut").Incidents, one => one.Title.StartsWith("n1 "))
            .Period.Status);

    [Fact]
    public void A_member_is_not_on_the_side_of_one_that_lost_it_at_the_start_of_the_cut() => Assert.DoesNotContain(
        Of("consul-leave-and-kill-beside-a-cut").Causes, cause => cause.Title.Contains("n4 and n5 on one side"));

    [Fact]
    public void A_suspicion_with_an_accepted_connection_puts_its_author_on_no_side() => Assert.DoesNotContain(
        Of("consul-tails-of-a-freeze-after-a-cut").Causes, cause => cause.Title == "n5 was cut off from all others.");

    [Fact]
    public void A_candidate_that_starts_no_more_elections_may_be_down_although_nobody_misses_it()
    {
        var lines = LinesOf("sequences/consul-last-of-its-side-freezes");

        var withFiveLogs = Diagnose(TextOf(lines.Where(line => line.Author != "n2")));

        Assert.Contains("n3 wrote nothing after 22:36:20, and may have ended", withFiveLogs.State?.Text);
        Assert.Contains("n3 wrote nothing after 22:36:20, and may have ended", Diagnose(TextOf(lines)).State?.Text);
    }

    [Theory]
    [InlineData("consul-tails-in-which-the-smaller-side-accuses")]
    [InlineData("consul-four-seconds-with-an-empty-log")]
    [InlineData("consul-copied-before-a-quick-restart")]
    public void A_short_log_alone_shows_no_end_of_its_process(string recording) =>
        Assert.DoesNotContain(Of(recording).Causes, cause => cause.Kind == FaultKind.StoppedProcess);

    [Fact]
    public void A_node_of_Redis_can_start_unseen_behind_a_cut() => Assert.Contains(
        Of("redis-copied-before-a-start-behind-a-cut").Notes, note => note.StartsWith("A new start of n2 behind"));
}
