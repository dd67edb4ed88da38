using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A claim holds only for the time that its lines cover, and for the members that make it.</summary>
public sealed class CoveredTimeTests
{
    [Theory]
    [InlineData("consul-tails-with-a-stale-leave", "c6 may be back after a leave", "has left")]
    [InlineData("consul-tails-with-a-stale-removal", "s1 may be back after a leave or removal", "taken for failed")]
    [InlineData("consul-copied-before-a-restart", "listed n3 as alive at 14:53:19", "has left")]
    [InlineData("redis-tails-with-a-killed-refuser", "n6 refused commands as of its last line at 04:19:28", "refuses")]
    [InlineData("consul-tails-of-two-sides", "are listed as failed by c4.", "are listed as failed.")]
    [InlineData("consul-servers-after-a-cut", "c5 (noticed at 04:19:42)", "c4 and c5")]
    [InlineData("valkey-tails-of-a-promotion", "n3 has left or was shut down (noticed at 15:03:09)", "n6")]
    [InlineData("valkey-tails-of-a-promotion", "cd412509 (10.77.11.5:6379) is flagged as failed", "n6")]
    public void The_state_does_not_outlast_its_lines(string log, string said, string wrong)
    {
        var text = Of(log).State?.Text;

        Assert.Contains(said, text);
        Assert.DoesNotContain(wrong, text);
    }

    [Theory]
    [InlineData("consul-tails-of-two-sides", "Members that ran have missed each other")]
    [InlineData("consul-tails-of-a-restart-in-isolation", "c5 still ran after being listed as failed")]
    [InlineData("redis-two-primaries-killed-after-a-cut", "since 04:29:27 at the latest")]
    public void The_state_has_what_else_the_lines_show(string log, string text) =>
        Assert.Contains(text, Of(log).State?.Text);

    [Fact]
    public void A_log_that_can_be_that_of_the_failed_node_shows_no_lasting_refusal()
    {
        var diagnosis = Of("redis-tails-with-a-killed-refuser");

        Assert.DoesNotContain(diagnosis.Interruptions, one => one.IsOngoing);
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("still refuse", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("consul-tails-with-a-join-within-a-side", "c6 was listed", "to 04:25:38, now over")]
    [InlineData("consul-tails-with-a-stale-removal", "s1 was listed", "not known to be over")]
    [InlineData("consul-tails-with-a-newcomer", "n3 was listed", "not known to be over")]
    [InlineData("consul-tails-of-a-restart-in-isolation", "c5 was listed", "still going on")]
    [InlineData("consul-tails-of-a-crash-and-a-rolling-restart", "c4 restarted", "until 04:18:08")]
    [InlineData("consul-tails-of-a-freeze", "n3 stopped or hung", "still going on")]
    [InlineData("redis-tails-of-two-cuts", "n1, n4 and n5 were running", "15:13:22")]
    public void An_incident_has_the_times_of_its_own_witnesses(string log, string title, string period) =>
        Assert.Contains(
            period,
            $"{Of(log).Incidents.Single(one => one.Title.StartsWith(title, StringComparison.Ordinal)).Period}");

    [Fact]
    public void A_member_that_has_left_may_have_started_behind_a_cut() => Assert.Contains(
        Of("consul-start-behind-a-cut").Notes,
        note => note.StartsWith("A new start of n4 behind a cut", StringComparison.Ordinal));

    [Fact]
    public void Only_excerpts_get_the_time_that_all_logs_cover()
    {
        Assert.Contains("from 04:22:09 on, when that of s1 begins", Of("consul-tails-with-a-stale-leave").Coverage);
        Assert.Null(Of("redis-two-primaries-killed-after-a-cut").Coverage);
    }

    [Fact]
    public void A_node_that_is_added_to_a_quiet_cluster_shows_no_gap_in_the_logs() => Assert.Contains(
        "normal if it was added to a quiet cluster", Of("redis-node-is-added-to-a-quiet-cluster").Summary);
}
