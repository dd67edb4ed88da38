using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A partition gets only the sides and the end that its lines show: recordings of Consul 1.7.3, most of them without
/// some logs. n1 to n3 are the servers.
/// </summary>
public sealed class UnprovedSideTests
{
    [Theory]
    [InlineData("consul-pair-of-which-one-outlives-a-cut", "n3")]
    [InlineData("consul-pair-in-two-short-cuts", "n1")]
    [InlineData("consul-short-tails-of-a-freeze-beside-a-cut", "n2")]
    [InlineData("consul-pair-of-tails-with-a-late-verdict", "n5 and n6")]
    public void A_member_gets_no_side_from_lines_that_fit_both(string recording, string names) =>
        Assert.Contains($"No known line tells the side of {names}.", CutOf(Of(recording)).Title);

    // n3 is on the side of n6.
    [Fact]
    public void A_member_is_not_cut_off_from_all_others_beside_a_failed_one_without_a_log() =>
        Assert.Contains("n6 on one side, n1, n2, n4 and n5 on", CutOf(Of("consul-companion-without-a-log")).Title);

    [Fact]
    public void A_cut_is_over_when_its_member_meets_those_that_it_had_suspected_long_before_its_verdicts() =>
        Assert.Equal(IncidentStatus.Over, CutOf(Of("consul-pair-of-which-one-outlives-a-cut")).Period.Status);

    [Fact]
    public void A_cut_is_last_seen_when_the_smaller_side_falls_silent() =>
        Assert.Equal(IncidentStatus.Unknown, CutOf(Of("consul-last-of-its-side-freezes")).Period.Status);

    [Fact]
    public void A_refutation_after_a_freeze_shows_neither_a_partial_cut_nor_a_repair() =>
        Assert.Null(CutOf(Of("consul-pair-with-a-waking-behind-a-cut")).Period.Until);

    [Fact]
    public void The_sides_of_one_cut_do_not_get_the_start_of_the_next() =>
        Assert.Contains("14:18:38", CutOf(Of("consul-pair-in-two-short-cuts")).Period.ToString());

    [Theory]
    [InlineData("consul-pair-of-tails-of-two-cuts", FaultKind.Partition)]
    [InlineData("consul-one-server-restarts-beside-a-cut", FaultKind.BlockedRaft)]
    public void Logs_that_lack_the_start_of_a_cut_give_no_other_fault(string recording, FaultKind kind) =>
        Assert.DoesNotContain(Of(recording).Causes, cause => cause.Kind == kind);

    [Fact]
    public void A_log_that_ends_without_a_leader_just_after_a_start_is_not_healthy() =>
        Assert.Equal(DiagnosisVerdict.Unclear, Of("consul-one-client-restarts-behind-a-cut").Verdict);

    // n1 is cut off at 22:14:17, and n3 leads until 22:16:06.
    [Fact]
    public void The_time_without_a_leader_does_not_begin_while_the_other_side_has_one() =>
        Assert.Contains("22:16:08", Of("consul-leader-is-killed-beside-a-cut").TimesWithoutLeader[^1].ToString());

    // n3 reaches both sides.
    [Fact]
    public void A_member_that_can_have_passed_on_gossip_gets_no_side() =>
        Assert.Contains("tells the side of n3", CutOf(CopiedAt("consul-partial-cut-under-load", "22:07:02")).Title);

    [Fact]
    public void A_partial_cut_is_told_once_and_a_return_is_not_its_repair()
    {
        var causes = Of("consul-partial-cut-under-load").Causes;

        var cut = Assert.Single(causes, cause => cause.Kind == FaultKind.PartialPartition);
        Assert.DoesNotContain("reached again", cut.Title);
    }

    [Fact]
    public void A_removed_member_that_still_misses_others_is_not_said_to_be_back() =>
        Assert.Contains("still missed others after", Of("consul-tails-of-a-freeze-behind-a-cut").State?.Headline);

    [Fact]
    public void The_headline_begins_with_the_member_that_most_others_miss() =>
        Assert.Contains("19:47:23, n5 is listed", Of("consul-cut-off-member-freezes-in-tails").State?.Headline);

    // n2 and n3 are cut off. n1 misses n3, and is killed 3 s after the cut.
    [Fact]
    public void A_member_is_not_put_beside_the_only_one_that_it_misses() => Assert.Contains(
        "No known line tells the side of n1",
        Of("consul-server-ends-seconds-into-a-cut").Causes
            .Single(one => one.Kind == FaultKind.Partition).Title);

    // n3 and n4 are cut off together, 3 s after a restart of n3. The filter has dropped its shutdown.
    [Fact]
    public void Two_members_that_never_miss_each_other_are_not_each_cut_off_from_all() => Assert.Equal(
        ["n3 was cut off, perhaps together with n4.", "n4 was cut off, perhaps together with n3."],
        Of("consul-filtered-restart-before-a-shared-cut").Incidents
            .Where(one => one.Kind == FaultKind.Partition).Select(one => one.Title));

    private static LikelyCause CutOf(ClusterDiagnosis diagnosis) =>
        Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);
}
