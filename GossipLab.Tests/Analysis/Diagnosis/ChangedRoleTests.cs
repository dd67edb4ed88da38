using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Servers of Consul 1.7.3 that return with other settings. The gossip can list all as alive.</summary>
public sealed class ChangedRoleTests
{
    [Fact]
    public void A_server_that_returns_empty_in_bootstrap_mode_is_a_second_leader()
    {
        var diagnosis = Of("consul-two-leaders");

        var split = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.SplitBrain);
        Assert.StartsWith("srv2 and srv1 led at the same time", split.Title);
        Assert.Contains("so there are two clusters", diagnosis.State?.Headline);
        Assert.Empty(diagnosis.TimesWithoutLeader);
    }

    [Fact]
    public void Without_the_log_of_the_other_leader_a_split_brain_is_only_possible()
    {
        var diagnosis = Diagnose(TextOf(LinesOf("sequences/consul-two-leaders").Where(line => line.Author != "srv1")));

        Assert.DoesNotContain(diagnosis.Causes, cause => cause.Kind == FaultKind.SplitBrain);
        Assert.Contains("If the other servers have a leader too", diagnosis.State?.Headline);
    }

    [Fact]
    public void A_recovery_beside_a_leader_that_has_ended_gets_a_caution_and_is_no_split_brain()
    {
        var diagnosis = Of("consul-recovered-from-peers-json");

        Assert.Contains("after a recovery from peers.json", Assert.Single(diagnosis.Cautions));
        Assert.DoesNotContain("two clusters", diagnosis.State?.Text);
    }

    [Fact]
    public void The_shutdown_for_a_recovery_does_not_hide_the_failed_elections_before_it() => Assert.Contains(
        "between 18:08:19 and 18:09:03", Of("consul-recovered-from-peers-json").Interruptions[0].Text);

    [Fact]
    public void A_server_that_returns_as_a_client_gets_no_all_clear()
    {
        var diagnosis = Of("consul-server-returns-as-a-client");

        Assert.Equal(FaultKind.DemotedServer, diagnosis.OngoingFirst[0].Kind);
        Assert.EndsWith("s2 is no longer a server.", diagnosis.State?.Headline);
        Assert.DoesNotContain(diagnosis.Incidents, one => one.Advice.Contains("that explains this"));
    }

    [Fact]
    public void A_client_that_only_the_catalog_remembers_is_named() =>
        Assert.Contains("web2 has left, or has failed", Of("consul-client-is-reaped").State?.Headline);
}
