using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Members of Consul 1.7.3 end, freeze or restart during a partition. n1 to n3 are the servers.</summary>
public sealed class FaultBehindCutTests
{
    [Fact]
    public void Refusals_in_place_of_timeouts_show_that_the_other_side_has_ended()
    {
        var diagnosis = Of("consul-larger-side-is-killed-before-the-repair");

        Assert.Contains("n2 and n3 are down", diagnosis.State?.Headline);
        Assert.Contains("Nothing shows the state of n5 and n6", diagnosis.State?.Headline);
        Assert.Equal(IncidentStatus.Unknown, CutOf(diagnosis).Period.Status);
    }

    [Fact]
    public void A_port_that_is_open_again_shows_a_new_process() => Assert.Contains(
        Of("consul-pair-with-a-restart-and-a-freeze").Causes,
        cause => cause.Kind == FaultKind.StoppedOrHung && cause.Title.Contains("open again at 22:34:35"));

    [Fact]
    public void A_freeze_that_is_over_is_drawn_also_on_the_side_of_the_quorum()
    {
        var diagnosis = Of("consul-freeze-on-the-side-of-the-quorum");

        Assert.Contains(OutageBar.Of(diagnosis),
            bar => bar.Kind == OutageBarKind.Failed && diagnosis.Log.Members[bar.Member].Name == "n3");
    }

    [Fact]
    public void A_cut_that_begins_during_a_freeze_is_not_dated_by_it()
    {
        var cut = CutOf(Of("consul-pair-with-a-cut-during-a-freeze"));

        Assert.Equal(TimeBasis.Missed, cut.Period.Basis);
        Assert.EndsWith("the cut began later.", cut.Title);
    }

    [Theory]
    [InlineData("consul-tails-with-a-kill-on-the-larger-side", "n4")]
    [InlineData("consul-tails-with-two-unlinked-pairs", "n5")]
    public void A_member_gets_no_side_that_the_missing_lines_could_refute(string recording, string name) =>
        Assert.Matches($"No known line tells the side of [^.]*{name}", CutOf(Of(recording)).Title);

    [Fact]
    public void A_member_without_a_side_does_not_decide_which_is_the_smaller() =>
        Assert.Contains("n3 and n4 on one side", CutOf(Of("consul-short-tails-of-a-freeze-beside-a-cut")).Title);

    [Theory]
    [InlineData("consul-tail-begins-after-its-own-join", FaultKind.DemotedServer)]
    [InlineData("consul-empty-logs-of-the-larger-side", FaultKind.StoppedOrHung)]
    [InlineData("consul-tails-of-two-that-miss-each-other", FaultKind.StoppedOrHung)]
    [InlineData("consul-rotated-before-a-restart-within-a-side", FaultKind.PartialPartition)]
    [InlineData("consul-tail-begins-with-a-waking", FaultKind.StoppedProcess)]
    [InlineData("consul-tails-that-follow-each-other", FaultKind.Partition)]
    [InlineData("consul-tails-with-an-ended-peer-in-the-wan-pool", FaultKind.SecondPool)]
    [InlineData("consul-tails-with-one-pool-each", FaultKind.SecondPool)]
    [InlineData("consul-rotated-during-a-partition", FaultKind.SecondPool)]
    public void What_an_excerpt_lacks_is_no_evidence_of_a_fault(string recording, FaultKind kind) =>
        Assert.DoesNotContain(Of(recording).Causes, cause => cause.Kind == kind);

    [Theory]
    [InlineData("consul-tails-with-a-frozen-witness", "n2")]
    [InlineData("consul-tails-with-a-witness-that-is-tried", "n4")]
    public void A_witness_whose_log_ends_behind_a_cut_does_not_tell_the_state(string recording, string name) =>
        Assert.Contains($"do not tell the state of {name}", Of(recording).State?.Headline);

    [Theory]
    [InlineData("consul-rotated-during-a-partition", "only n1 misses n3: it may itself be cut off.")]
    [InlineData("consul-rotated-with-verdicts-of-one-side", "only n3 and n6 miss n1, n2 and n5: they may")]
    public void The_headline_says_that_a_few_accusers_may_be_cut_off(string recording, string sentence) =>
        Assert.Contains(sentence, Of(recording).State?.Headline);

    [Fact]
    public void An_accuser_is_not_alone_if_others_try_to_reconnect() =>
        Assert.DoesNotContain("only n1", Of("consul-tail-begins-with-a-waking").State?.Headline);

    [Fact]
    public void A_cut_is_not_dated_by_a_member_that_may_have_ended_before_it() =>
        Assert.Contains("02:45:54 or earlier", $"{CutOf(Of("consul-tails-with-a-shutdown-before-a-cut")).Period}");

    [Fact]
    public void An_election_behind_a_cut_counts_although_the_log_of_its_winner_was_copied_early() =>
        Assert.DoesNotContain("No server has led", Of("consul-winner-whose-log-was-copied-early").State?.Text);

    [Fact]
    public void A_lone_accuser_that_others_see_return_has_the_incident_in_place_of_its_accused()
    {
        var incidents = Of("consul-rotated-while-one-is-cut-off").Incidents;

        var over = Assert.Single(incidents, one => one.Period.Status == IncidentStatus.Over);
        Assert.StartsWith("n1 alone listed n2, n3, n4, n5 and n6 as failed", over.Title);
    }

    [Fact]
    public void The_timeline_blames_such_an_accuser_and_none_of_its_accused()
    {
        var bars = OutageBar.Of(Of("consul-rotated-while-one-is-cut-off"));

        var blame = Assert.Single(bars, bar => bar.Kind is OutageBarKind.Failed or OutageBarKind.CutOff);
        Assert.Equal(0, blame.Member);
    }

    [Fact]
    public void A_member_that_has_left_and_reaches_nobody_casts_no_doubt_on_all_others() =>
        Assert.DoesNotContain("may be down", Of("consul-client-leaves-and-starts-without-a-link").State?.Text);

    [Fact]
    public void A_quick_restart_behind_a_firewall_is_not_all_over() => Assert.Contains(
        Of("consul-client-restarts-behind-a-firewall").Incidents, one => one.Period.Status != IncidentStatus.Over);

    [Fact]
    public void A_voter_that_the_leader_reaches_again_leaves_the_headline() =>
        Assert.DoesNotContain("n1", Of("consul-rotated-before-a-port-is-opened").State?.Headline);

    [Fact]
    public void The_restart_of_another_member_does_not_lengthen_a_short_cut() => Assert.DoesNotContain(
        Of("consul-pair-with-a-restart-before-a-short-cut").Incidents, one => one.Title.StartsWith("Probes between"));

    [Fact]
    public void Logs_that_end_as_the_sides_meet_do_not_rule_out_a_partial_cut() =>
        Assert.Contains("copy them again", CutOf(Of("consul-cut-off-with-a-client")).Advice);

    private static LikelyCause CutOf(ClusterDiagnosis diagnosis) =>
        Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);
}
