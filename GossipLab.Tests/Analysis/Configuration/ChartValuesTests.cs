using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>
/// Where charts take gossip settings from. Source: the output of Helm 4.2 for loki 7.3.0, loki-distributed 0.80.6,
/// tempo-distributed 1.61.3, cortex 3.3.4 and consul 2.1.0-dev.
/// </summary>
public sealed class ChartValuesTests
{
    private const string Block = "memberlist: {gossip_nodes: 7}";
    private const string Extra = "extraMemberlistConfig: {gossip_nodes: 7}";
    private const string Flag = "extraArgs: [-memberlist.gossip-nodes=7]";
    private const string Json = "extraConfig: |\n    {\"gossip_lan\": {\"gossip_nodes\": 7}}\n";
    private const string Mode = "deploymentMode: SimpleScalable\n";
    private const string Ingesters = "ingester:\n  replicas: 3\n";

    [Theory]
    [InlineData($"{Mode}loki:\n  {Extra}\n")]
    [InlineData($"{Ingesters}loki:\n  structuredConfig:\n    {Block}\n")]
    [InlineData($"loki:\n  {Mode}  loki:\n    structuredConfig:\n      {Block}\n")]
    [InlineData($"{Mode}global:\n  {Flag}\n")]
    [InlineData($"{Ingesters}traces:\n  otlp: true\n{Block}\n")]
    [InlineData($"{Ingesters}config:\n  {Block}\n")]
    [InlineData($"server:\n  {Json}")]
    [InlineData($"global:\n  enabled: false\nclient:\n  enabled: true\n  {Json}")]
    public void Settings_count_in_a_place_that_the_chart_deploys(string values)
    {
        var read = GossipConfiguration.Read(values);

        Assert.Empty(read.Unread);
        Assert.Equal(7, read.Options.GossipNodes);
    }

    [Theory]
    [InlineData($"{Mode}structuredConfig:\n  {Block}\n")]
    [InlineData($"{Mode}loki:\n  config: |\n    auth_enabled: false\n  {Extra}\n")]
    [InlineData($"{Mode}loki:\n  configObjectName: mine\n  {Extra}\n")]
    [InlineData($"{Ingesters}loki:\n  {Extra}\n")]
    [InlineData($"{Ingesters}  {Block}\n")]
    [InlineData($"{Ingesters}  {Flag}\n")]
    [InlineData($"{Ingesters}tempo:\n  {Block}\n")]
    [InlineData($"{Ingesters}distributor:\n  replicas: 2\n")]
    [InlineData($"client:\n  {Json}")]
    [InlineData($"global:\n  {Json}")]
    public void Settings_in_any_other_place_prove_nothing_and_are_not_written(string values)
    {
        var read = GossipConfiguration.Read(values);

        Assert.NotEmpty(read.Unread);
        Assert.Null(read.Write(read.Options with { GossipNodes = 5 }));
    }

    [Theory]
    [InlineData($"{Block}\n", true)]
    [InlineData($"image:\n  tag: 3.5.0\n{Block}\n", true)]
    [InlineData($"config:\n  {Block}\n", true)]
    [InlineData($"auth_enabled: false\n{Block}\n", false)]
    [InlineData($"{Ingesters}config:\n  {Block}\n", false)]
    [InlineData($"traces:\n  otlp: true\n{Block}\n", false)]
    [InlineData($"loki:\n  structuredConfig:\n    {Block}\n", false)]
    public void A_text_that_does_not_show_its_chart_has_no_proof(string text, bool lacksProof) =>
        Assert.Equal(lacksProof, !GossipConfiguration.Read(text).Proof.IsGiven);
}
