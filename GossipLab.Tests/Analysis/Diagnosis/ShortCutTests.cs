using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Consul 1.7.3: n1 is cut off for 4 s from 07:03:39, and n2 for good from 07:04:00.</summary>
public sealed class ShortCutTests
{
    private const string Recording = "consul-short-cut-then-lasting-cut";

    [Fact]
    public void A_silence_of_seconds_without_an_accepted_connection_can_be_a_cut()
    {
        var incident = Assert.Single(CopiedAt(Recording, "07:04:00").Incidents);

        Assert.EndsWith("A cut of the network that was as short can cause the same lines.", incident.Title);
    }

    [Fact]
    public void A_suspicion_that_was_refuted_long_before_a_cut_is_not_its_start()
    {
        var diagnosis = Of(Recording);

        var cut = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);
        Assert.StartsWith("noticed at 07:04:01", diagnosis.Describe(cut));
    }
}
