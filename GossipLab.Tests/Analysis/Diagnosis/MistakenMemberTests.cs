using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Two members are not told as one, nor one as two. Recorded with Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class MistakenMemberTests
{
    [Fact]
    public void A_quiet_agent_does_not_get_the_start_of_its_namesake()
    {
        var diagnosis = Of("consul-second-agent-of-one-name");

        Assert.Contains("the agent of the log c3 started under it", diagnosis.Summary);
        Assert.DoesNotContain(diagnosis.Restarts, start => diagnosis.Log.Members[start.Author].Name == "c1");
    }

    [Fact]
    public void A_node_that_was_flagged_while_a_primary_still_ran_does_not_have_its_address() =>
        Assert.DoesNotContain("can belong to", Of("redis-survivors-of-three-kills").State?.Text);

    [Fact]
    public void An_address_gets_the_name_under_which_a_restarted_member_remembers_it()
    {
        var headline = Of("consul-rotated-with-a-remembered-server").State?.Headline;

        Assert.Contains("n2 seems to be down", headline);
        Assert.DoesNotContain("10.44.0.2", headline);
    }

    [Fact]
    public void The_headline_ties_an_address_to_the_id_that_can_have_it() => Assert.Contains(
        "10.44.0.2:6379 (perhaps the same as 49e2644d)", Of("redis-killed-primary-without-its-log").State?.Headline);

    [Fact]
    public void A_node_that_reports_the_failure_of_another_has_not_ended_with_it() =>
        Assert.All(Of("redis-kills-in-one-shard-in-turn").Causes, cause => Assert.Single(cause.Members));

    [Fact]
    public void A_later_cut_of_others_does_not_explain_a_refused_request() => Assert.Contains(
        Of("consul-refused-requests-before-a-cut").Others, one => $"{one.Period}".Contains("last seen at 03:53:48"));

    [Fact]
    public void A_replica_that_was_cut_off_with_its_primary_is_not_said_to_have_been_away() => Assert.Contains(
        Of("redis-three-crashes-after-a-cut").DataWarnings, text => text.Contains("as was its primary"));

    [Fact]
    public void A_replica_that_has_just_copied_an_empty_primary_is_no_hope_for_the_data() => Assert.DoesNotContain(
        Diagnose(Read("situations/redis-8")).DataWarnings, text => text.Contains("may still be on"));

    [Fact]
    public void A_replaced_primary_is_no_replica_that_failed_to_take_over() =>
        Assert.Empty(Of("redis-tails-after-a-split-brain").Causes);

    [Fact]
    public void A_replaced_primary_is_not_said_to_miss_a_replica() => Assert.Contains(
        "No known line shows that n1 got a copy", Of("valkey-replaced-primary-gets-no-copy").Summary);

    [Fact]
    public void The_only_witness_of_a_failure_in_the_WAN_pool_is_named() => Assert.Contains(
        "only according to s1", Of("consul-cut-off-server-accuses-the-leader-in-the-wan-pool").State?.Headline);

    // n6 takes over behind a cut, and flags the four others. After the repair it has cleared only the two replicas.
    [Fact]
    public void Ids_that_return_as_replicas_belong_to_the_logs_of_replicas() => Assert.Contains(
        "n1 and n3 run, but are still flagged", Of("valkey-tails-after-a-takeover-behind-a-cut").State?.Headline);
}
