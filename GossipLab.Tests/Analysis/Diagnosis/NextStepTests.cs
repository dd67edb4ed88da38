using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// The answer tells what the obvious repair would miss or destroy. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class NextStepTests
{
    [Theory]
    [InlineData("consul-full-disk-beside-a-crash", "s2", "no space left on device")]
    [InlineData("consul-wrong-tls-beside-a-crash", "s1 and s2", "Non-TLS connection attempted")]
    public void A_crash_does_not_hide_the_warnings_of_another_fault(string recording, string authors, string line)
    {
        var state = Of(recording).State!;

        Assert.EndsWith($"Repeated warnings of {authors} may show a further fault.", state.Headline);
        Assert.Contains(line, state.Details);
    }

    [Fact]
    public void The_errors_that_missing_servers_cause_are_no_further_fault() =>
        Assert.DoesNotContain("further fault", Of("consul-server-cut-off-and-another-killed").State!.Text);

    [Fact]
    public void Servers_that_run_need_not_be_a_majority_of_the_voters() =>
        Assert.Contains("start all that are down", Of("consul-wrong-tls-beside-a-crash").State!.Details);

    [Theory]
    [InlineData("valkey-two-primaries-killed-with-keys", "n4 and n5", "Before you start a primary without saved data")]
    [InlineData("valkey-empty-primary-turns-its-replica-away", "n4", "Before you repair the replication")]
    public void A_replica_with_the_only_copy_is_saved_first(string recording, string replicas, string step)
    {
        var details = Of(recording).State!.Details;

        Assert.Contains($"{replicas} may have the only copy of a shard", details);
        Assert.Contains($"{step}, run SAVE on the replica", details);
    }

    [Fact]
    public void A_replica_that_has_taken_over_needs_no_rescue() =>
        Assert.DoesNotContain("only copy", Of("redis-port-is-rejected-before-a-kill").State!.Text);

    [Fact]
    public void A_wiped_replica_that_was_only_added_again_is_no_replica() => Assert.Contains(
        "No known line shows that n6 became a replica", Of("redis-wiped-replica-only-meets").State!.Details);

    [Fact]
    public void A_replica_that_waits_for_votes_in_the_last_lines_is_named() => Assert.Contains(
        "n1 still took its primary for failed at 05:25:17", Of("redis-tails-with-a-pending-election").State!.Headline);

    [Fact]
    public void The_majority_can_be_back_long_before_a_frozen_node() => Assert.Contains(
        Of("valkey-takeover-beside-a-freeze").Causes.SelectMany(cause => cause.For),
        evidence => evidence.Text.EndsWith("at 05:24:07, and had it again by 05:24:22, without n2."));

    [Fact]
    public void A_restart_soon_after_a_repair_is_not_what_ended_the_partition()
    {
        var diagnosis = Of("consul-restart-soon-after-a-repair");

        var partition = diagnosis.Incidents.Last(one => one.Kind == FaultKind.Partition);

        Assert.Contains("until 05:26:39 at the latest", diagnosis.Describe(partition));
        Assert.DoesNotContain("shut down", partition.Title);
    }

    [Fact]
    public void Members_that_start_together_have_not_ended_together_if_one_wrote_on() => Assert.DoesNotContain(
        Of("consul-tails-of-kills-in-turn").Causes, cause => cause.Members.Count > 1);
}
