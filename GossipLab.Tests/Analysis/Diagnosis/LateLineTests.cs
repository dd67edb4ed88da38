using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Lines can come long after their cause. Recorded from Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class LateLineTests
{
    [Fact]
    public void A_probe_that_fails_just_after_a_return_does_not_join_two_failures()
    {
        var titles = Of("consul-clients-see-a-late-probe").Incidents.Select(one => one.Title);

        Assert.Equal(
            ["n2 was listed as failed for 1 s", "n2 was listed as failed for 50 s"],
            titles.Where(title => title.StartsWith("n2", StringComparison.Ordinal)).Select(one => one.Split('.')[0]));
    }

    [Fact]
    public void A_saved_flag_that_is_cleared_at_a_start_does_not_lengthen_an_incident() =>
        Assert.Contains("until 16:25:32", $"{Of("redis-saved-flag-is-cleared-at-a-start").Incidents[0].Period}");

    [Fact]
    public void A_leave_that_only_one_other_log_has_can_be_a_removal() => Assert.Contains(
        "n1 has left, or has failed and was removed", Of("consul-tails-with-a-leave-in-one-log").State!.Headline);

    [Fact]
    public void A_later_election_does_not_weaken_a_verdict_to_the_silence_of_a_log()
    {
        var diagnosis = Of("consul-client-killed-in-a-cut-then-an-election");
        var bars = OutageBar.Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == "n6");

        Assert.Contains("n6 is listed as failed", diagnosis.State!.Headline);
        Assert.Contains(bars, bar => bar.Kind == OutageBarKind.Failed && bar.To == diagnosis.State.At);
    }

    [Fact]
    public void A_late_restart_keeps_the_times_of_the_crash_and_of_the_repair()
    {
        var incidents = Of("redis-primary-killed-in-a-cut-and-started-later").Incidents;

        Assert.EndsWith("n5 was reached again by 16:57:44, so the cut may have ended then.", incidents[0].Title);
        Assert.StartsWith("since 16:57:34 at the latest", $"{incidents[1].Period}");
    }

    [Fact]
    public void A_node_that_wakes_up_and_acts_on_an_old_verdict_shows_no_outage_of_the_cluster()
    {
        var diagnosis = Of("valkey-woken-primary-deposes-its-successor");

        Assert.Equal("n1 could not serve commands for 0.1 s, at 17:22:45.", diagnosis.Interruptions[^1].Text);
        Assert.EndsWith("and replaced a healthy primary.", diagnosis.Incidents[^1].Title);
    }

    [Fact]
    public void A_verdict_after_a_removal_does_not_hide_that_the_server_has_no_vote() => Assert.Contains(
        Of("consul-removed-server-starts-beside-a-frozen-one").Notes,
        note => note.StartsWith("n2 was removed at 17:15:53, and has returned", StringComparison.Ordinal));

    // The port of n2 was blocked when the verdict was sent. It arrived 41 s later, long after the return of n4.
    [Fact]
    public void A_verdict_that_one_node_gets_long_after_the_others_is_no_freeze() => Assert.DoesNotContain(
        Of("redis-verdict-waits-behind-a-blocked-port").Incidents, one => one.Kind == FaultKind.FrozenProcess);
}
