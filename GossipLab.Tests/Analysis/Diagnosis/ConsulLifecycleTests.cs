using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Agents of Consul 1.7.3 that were restarted, renamed, moved or removed.</summary>
public sealed class ConsulLifecycleTests
{
    [Fact]
    public void A_leader_that_is_lost_soon_after_a_restart_is_missed() => Assert.StartsWith(
        "server2 found no leader at times between 17:12:52 and 17:13:01. No known line tells of a new one",
        Assert.Single(Of("restarted-without-leader").Interruptions).Text);

    [Fact]
    public void A_server_that_finds_no_leader_long_after_its_start_misses_it()
    {
        var lines = TextOf("restarted-without-leader").Split('\n')
            .Where(line => !line.Contains("New leader elected", StringComparison.Ordinal));

        Assert.True(Assert.Single(Diagnose(string.Join('\n', lines)).Interruptions).IsOngoing);
    }

    [Fact]
    public void The_log_of_a_restarted_member_does_not_rule_out_failed_ones() => Assert.EndsWith(
        "A member that restarts does not learn of those that failed while it was down.",
        Of("restarted-without-leader").State?.Text);

    [Fact]
    public void A_member_is_no_longer_listed_as_failed_after_a_forced_leave()
    {
        var diagnosis = Of("force-leave");

        Assert.Contains("client6 was taken for failed and removed (by 17:16:25)", diagnosis.State?.Text);
        Assert.EndsWith("It was removed at 17:16:25, by force-leave or automatically.", diagnosis.Incidents[0].Title);
    }

    [Theory]
    [InlineData("server1", "")]
    [InlineData("agent", " No known line tells who wrote agent: if client6 did, name the file after it.")]
    public void Only_a_file_that_is_not_named_like_the_members_needs_a_name(string file, string hint)
    {
        var text = TextOf("force-leave").Replace("==> server1 <==", $"==> {file} <==", StringComparison.Ordinal);

        Assert.Equal($"Add the log of client6 from the same time.{hint}", Diagnose(text).Incidents[0].Advice);
    }

    [Fact]
    public void A_renamed_member_is_not_said_to_have_its_own_id() => Assert.Equal(
        "client5 is rejected: it runs under a new name, with the node id of the old one.", Of("renamed").Summary);

    [Fact]
    public void A_guess_of_the_author_is_stated() => Assert.Contains(
        Diagnose(TextOf("renamed").Replace("==> client5 <==", "==> agent <==", StringComparison.Ordinal)).Notes,
        note => note.StartsWith("The first member that a log lists was taken", StringComparison.Ordinal));

    [Fact]
    public void A_refutation_is_no_return_while_the_others_refuse_the_address() =>
        Assert.Contains("client4 is listed as failed", Of("refused-at-new-address").State?.Text);

    private static string TextOf(string recording) => Read($"sequences/consul-{recording}");

    private static ClusterDiagnosis Of(string recording) => Diagnose(TextOf(recording));
}
