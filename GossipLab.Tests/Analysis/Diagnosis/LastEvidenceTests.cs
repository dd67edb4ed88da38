using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Whatever the last lines about it speak against is named in the state at the end.</summary>
public sealed class LastEvidenceTests
{
    [Theory]
    [InlineData("consul-verdict-after-refused-sends", "c1 is listed as failed")]
    [InlineData("valkey-refusing-primary-without-log", "at 10.205.0.3:6379 (7e8c04d0) seems to be down")]
    [InlineData("redis-replica-refused-to-the-end", "the primary of r4 at 10.205.0.3:6379 seems to be down")]
    [InlineData("valkey-late-verdict-after-lost-majority", "r3 is down (since 05:06:21 at the latest)")]
    public void A_member_that_is_not_back_is_named_and_has_a_lasting_incident(string log, string text)
    {
        var diagnosis = Of(log);

        Assert.Contains(text, diagnosis.State?.Text);
        Assert.Contains(diagnosis.Incidents, one => one.Period.Status == IncidentStatus.Ongoing);
    }

    [Fact]
    public void A_majority_that_returns_without_a_member_shows_no_freeze() => Assert.DoesNotContain(
        Of("valkey-late-verdict-after-lost-majority").Incidents, one => one.Kind == FaultKind.FrozenProcess);

    [Theory]
    [InlineData("valkey-holder-of-flag-killed")]
    [InlineData("valkey-holder-of-flag-killed-tails")]
    public void A_flag_that_only_an_ended_node_holds_does_not_count(string log)
    {
        var diagnosis = Of(log);

        Assert.Empty(diagnosis.State!.Absent);
        var lasting = Assert.Single(diagnosis.Incidents, one => one.Period.Status == IncidentStatus.Ongoing);
        Assert.Contains("10.204.0.2:6379", lasting.Title);
    }

    [Fact]
    public void A_verdict_of_a_lost_witness_does_not_tell_the_state_at_the_end()
    {
        var diagnosis = Of("consul-only-witness-killed");

        var absent = Assert.Single(diagnosis.State!.Absent);
        Assert.Equal("c2", diagnosis.Log.Members[absent.Member].Name);
        Assert.Contains("c2 had listed s2 as failed, but wrote nothing after 05:26:06", diagnosis.State.Text);
        Assert.DoesNotContain(diagnosis.Incidents, one => one.Title.StartsWith("s2 was", StringComparison.Ordinal));
    }

    [Fact]
    public void The_folder_of_all_logs_names_no_author()
    {
        var text = Read("sequences/consul-tails-of-unlisted-clients");

        var diagnosis = Diagnose(text.Replace("==> ", "==> outage-c2/", StringComparison.Ordinal));

        Assert.Empty(diagnosis.Log.SetAside);
        Assert.Equal(6, diagnosis.Log.Members.Count(member => member.HasFile));
    }

    [Fact]
    public void The_end_of_a_primary_is_dated_by_the_refusals_of_its_replica() =>
        Assert.Matches(@"n1 is down \([a-z ]+ 05:26:57", Of("redis-primary-killed-beside-freeze").State?.Text);

    [Fact]
    public void A_summary_without_a_cause_names_the_member_that_is_still_failed() =>
        Assert.Contains("Node 79e1f5d6 was flagged", Of("redis-tails-with-recovered-nodes").Summary);

    [Theory]
    [InlineData("consul-client-joins-cut-off-server")]
    [InlineData("consul-client-joins-cut-off-server-healed")]
    public void A_member_that_another_joins_is_not_cut_off_from_all(string log) => Assert.Equal(
        "The network was divided: s1 on one side, c4, c5, s2 and s3 on the other. c6 joined the side of s1 meanwhile.",
        Assert.Single(Of(log).Incidents, one => one.Kind == FaultKind.Partition).Title);

    [Fact]
    public void A_removal_shows_that_a_verdict_followed()
    {
        var diagnosis = Of("consul-tails-with-removal");

        Assert.Contains("s1 was taken for failed and removed", diagnosis.State?.Text);
        Assert.Contains("s1 was suspected.", diagnosis.Summary);
        Assert.DoesNotContain("These lines have no verdict", diagnosis.Summary);
    }

    [Theory]
    [InlineData("valkey-tails-of-rolling-restart")]
    [InlineData("redis-tails-of-rolling-restart")]
    public void The_last_line_of_a_shutdown_rules_out_a_crash(string log)
    {
        var diagnosis = Of(log);

        Assert.DoesNotContain("crash", diagnosis.Summary);
        Assert.Empty(diagnosis.Incidents);
        Assert.Contains(diagnosis.Notes, note => note.Contains("after a shutdown", StringComparison.Ordinal));
    }
}
