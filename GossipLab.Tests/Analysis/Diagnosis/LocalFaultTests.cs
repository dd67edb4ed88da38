using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What a member's own log tells decides between its machine and the network.</summary>
public sealed class LocalFaultTests
{
    [Fact]
    public void A_server_without_file_descriptors_has_no_blocked_port()
    {
        var causes = Of("consul-leader-runs-out-of-files").Causes;

        Assert.DoesNotContain(causes, one => one.Kind == FaultKind.BlockedTcp);
        Assert.StartsWith("srv1 ran out of", Assert.Single(causes, one => one.Kind == FaultKind.OpenFileLimit).Title);
    }

    [Fact]
    public void A_primary_that_writes_on_while_its_port_refuses_is_not_down_and_needs_no_rescue()
    {
        var diagnosis = Of("redis-port-rejected-beside-a-kill");

        Assert.Contains("(node1) refuses connections, but still ran at 12:28:26", diagnosis.State!.Headline);
        Assert.Empty(diagnosis.Cautions);
    }

    [Fact]
    public void A_refutation_that_cannot_be_sent_is_no_return() => Assert.EndsWith(
        "c5 is listed as failed (since 12:55:08 or earlier). "
            + "Another incident was still seen at 12:55:40, involving c4.",
        Of("consul-refutation-is-not-sent").State!.Headline);

    [Fact]
    public void A_panic_at_the_end_of_a_log_is_quoted_with_the_end_of_its_process()
    {
        var lines = LinesOf("sequences/consul-client-falls-silent").Append(("client5", "panic: an example"));

        var end = Assert.Single(Diagnose(TextOf(lines)).Causes, one => one.Title.EndsWith("client5 has a panic."));

        Assert.Equal(["client5: panic: an example"], end.For[0].Lines);
    }
}
