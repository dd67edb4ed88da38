using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A member of Consul 1.7.3 or Valkey 9.1.0 wakes up or restarts while the network is cut.</summary>
public sealed class ReturnBesideCutTests
{
    [Fact]
    public void A_freeze_is_over_although_its_member_wakes_up_behind_a_cut()
    {
        var diagnosis = Of("consul-wakes-behind-a-one-way-cut");

        var freeze = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.FrozenProcess);
        Assert.Equal(IncidentStatus.Over, freeze.Period.Status);
        Assert.Contains("n1 runs, but is not reached", diagnosis.State?.Text);
    }

    // n4 is back for all others when n2, which is cut off, declares it failed.
    [Fact]
    public void A_restarted_member_is_not_failed_because_one_behind_a_cut_says_so() => Assert.Equal(
        "At the end of the logs, 07:32:23, n2 runs, but is not reached (noticed at 07:31:40).",
        Of("consul-late-verdict-from-behind-a-cut").State?.Headline);

    // The logs begin 20 s after n4 and n5 were cut off.
    [Fact]
    public void A_silent_member_that_then_reconnects_to_its_accusers_was_not_frozen() => Assert.DoesNotContain(
        Of("consul-silent-until-it-reconnects").Incidents, incident => incident.Kind == FaultKind.FrozenProcess);

    // n3 is down from 07:49:11 to 07:49:20, and is cut off together with n4 at 07:49:27.
    [Fact]
    public void A_cut_does_not_begin_with_the_earlier_restart_of_one_of_its_members()
    {
        var diagnosis = Of("consul-tails-of-a-restart-before-a-cut");

        var cut = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);
        Assert.StartsWith("noticed at 07:49:28", diagnosis.Describe(cut));
    }

    [Fact]
    public void A_flag_that_only_the_smaller_side_clears_shows_no_repair() =>
        Assert.DoesNotContain("reached again", Of("valkey-wakes-on-the-smaller-side").Summary);
}
