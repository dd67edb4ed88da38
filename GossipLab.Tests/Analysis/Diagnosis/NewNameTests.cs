using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Members that start again under another name or id. Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class NewNameTests
{
    // c4 and c6 are shut down, and started as web4 and web6 at their old addresses.
    [Fact]
    public void Members_that_are_renamed_together_are_no_second_cluster() => Assert.DoesNotContain(
        Of("consul-two-clients-are-renamed").Incidents, one => one.Kind == FaultKind.MergedClusters);

    // c5 is killed, and started with "-node c4" while the real c4 runs.
    [Fact]
    public void An_agent_that_starts_under_a_used_name_is_named_by_its_address()
    {
        var causes = Of("consul-client-starts-under-the-name-of-another").Causes;

        var rejection = Assert.Single(causes, one => one.Kind == FaultKind.Rejected);
        Assert.StartsWith("The agent at the address of c5, which started as c4, is rejected", rejection.Title);
        Assert.StartsWith("If its new name is a mistake", rejection.Advice);
    }

    // The replica n1 loses nodes.conf, and keeps 100 keys. Its primary n5 restarts empty twice, last with all others.
    [Fact]
    public void A_node_with_a_new_id_can_have_the_last_copy_of_a_shard()
    {
        var diagnosis = Of("redis-replica-with-a-new-id-has-the-last-copy");

        Assert.Contains(diagnosis.Cautions, text => text.StartsWith("n1 loaded keys under a new id"));
        Assert.All(diagnosis.DataWarnings, text => Assert.StartsWith("Data may be lost", text));
    }

    [Fact]
    public void A_node_with_a_new_id_need_not_be_started() => Assert.DoesNotContain(
        CopiedAt("redis-replica-with-a-new-id-has-the-last-copy", "06:08:41").Incidents,
        one => one.Advice.Contains("those that are down"));

    // s2 is shut down, and started as s2new with its data folder. Autopilot then removes the id that both have.
    [Fact]
    public void A_server_that_runs_under_a_new_name_is_not_to_be_started_again()
    {
        var diagnosis = CopiedAt("consul-server-restarts-under-a-new-name", "06:35:41");

        Assert.Contains("s2new has had the address of s2 since 06:35:31", diagnosis.State?.Headline);
        Assert.StartsWith("If s2 now runs as s2new, do not start it", Assert.Single(diagnosis.Incidents).Advice);
    }

    // n2 is killed, and starts 40 s later as new2 with its data. At the end, list-peers had only n1 and n3.
    [Fact]
    public void A_renamed_server_that_keeps_losing_its_vote_has_replaced_nobody()
    {
        var diagnosis = Of("consul-renamed-server-keeps-losing-its-vote");

        var incident = Assert.Single(diagnosis.Incidents);
        Assert.Contains("last at 08:17:03. It has no lasting vote", diagnosis.State?.Headline);
        Assert.Equal(IncidentStatus.Ongoing, incident.Period.Status);
        Assert.Contains("Run force-leave -prune n2", incident.Advice);
    }

    [Fact]
    public void A_first_vote_under_a_new_name_comes_with_the_advice_to_prune_the_old_one() => Assert.Contains(
        "run force-leave -prune n2",
        Assert.Single(CopiedAt("consul-renamed-server-keeps-losing-its-vote", "08:15:50").Incidents).Advice);

    // The same after a shutdown, with force-leave -prune at 08:10:26. new2 then kept its vote for four minutes.
    [Fact]
    public void Pruning_the_old_name_ends_the_incident()
    {
        var incident = Assert.Single(Of("consul-old-name-of-a-server-is-pruned").Incidents);

        Assert.Equal(IncidentStatus.Over, incident.Period.Status);
        Assert.DoesNotContain("prune", incident.Advice);
    }

    // The leader n1 is killed. A second later, new1 starts at its address without data, and becomes a voter.
    [Fact]
    public void A_server_is_replaced_also_if_its_successor_joins_before_it_is_missed() => Assert.Contains(
        "n1 was replaced by a new server", Of("consul-leader-is-replaced-at-once").State?.Headline);

    [Fact]
    public void A_member_of_another_cluster_at_an_old_address_is_no_new_name()
    {
        var diagnosis = Diagnose(Read("deployments/consul-info-merged"));

        Assert.DoesNotContain("under a new name", diagnosis.State?.Text);
    }

    // A second agent runs as n4 until 08:06:39. The real n4 registers again at 08:09:54.
    [Fact]
    public void The_registration_of_one_agent_does_not_end_the_refusal_of_its_namesake()
    {
        var causes = Of("consul-wrong-settings-before-all-are-killed").Causes;

        Assert.Null(Assert.Single(causes, cause => cause.Title.StartsWith("The servers refused")).Period.Until);
    }

    // n6 is rejected for its data center. It then starts with the right one, but under the name n4.
    [Fact]
    public void A_rejection_does_not_go_on_under_a_new_name()
    {
        var causes = Of("consul-rejected-agent-starts-under-a-used-name").Causes;

        var rejection = Assert.Single(causes, cause => cause.Title.StartsWith("n6 was rejected"));
        Assert.NotEqual(IncidentStatus.Ongoing, rejection.Period.Status);
    }
}
