using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>The durations of dskit that are not simulated must not keep messages from arriving.</summary>
public sealed class TransportTimeoutTests
{
    private const string File = "auth_enabled: false\nmemberlist:\n  ";

    [Theory]
    [InlineData($"{File}packet_dial_timeout: 5", false)]
    [InlineData($"{File}stream_timeout: 10", false)]
    [InlineData($"{File}rejoin_interval: 1.5", false)]
    [InlineData("loki -memberlist.stream-timeout=10", false)]
    [InlineData($"{File}rejoin_interval: 0", true)]
    [InlineData($"{File}stream_timeout: 10s", true)]
    public void A_duration_needs_a_unit(string text, bool isValid) =>
        Assert.Equal(isValid, GossipConfiguration.Read(text).IsValid);

    [Theory]
    [InlineData($"{File}packet_dial_timeout: 50ms", 3, "up to 64ms")]
    [InlineData($"{File}packet_write_timeout: 1ms", 1, "up to 4ms")]
    [InlineData($"{File}stream_timeout: ${{TIMEOUT}}", 1, "is not in the text")]
    [InlineData("loki -memberlist.packet-dial-timeout=1ms", 1, "up to 4ms")]
    public void A_timeout_below_the_round_trip_is_a_doubt(string text, int zones, string expected) =>
        Assert.Contains(expected, PlanOf(text, zones).ShortTimeout);

    [Theory]
    [InlineData("50ms", 1)]
    [InlineData("500ms", 3)]
    [InlineData("0s", 3)]
    public void A_longer_timeout_or_none_is_no_doubt(string value, int zones) =>
        Assert.Null(PlanOf($"{File}packet_dial_timeout: {value}", zones).ShortTimeout);

    private static TuningPlan PlanOf(string text, int zones) =>
        TuningPlan.For(GossipConfiguration.Read(text), TuningCluster.Default with { Zones = zones });
}
