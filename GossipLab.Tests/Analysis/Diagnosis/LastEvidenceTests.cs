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

    private static ClusterDiagnosis Of(string recording) => Diagnose(Read($"sequences/{recording}"));
}
