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
    [InlineData($"server:\n  enabled: false\n  {Json}client:\n  enabled: true\n  {Json}")]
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
    [InlineData($"server:\n  enabled: false\n  {Json}")]
    [InlineData($"global:\n  enabled: False\nserver:\n  {Json}")]
    [InlineData("server:\n  enabled: false\n  extraConfig: |\n    {\"log_level\": \"INFO\"}\n")]
    [InlineData("server:\n  extraConfig: |\n    gossip_lan { gossip_nodes = 7 }\n")]
    [InlineData($"{Mode}loki:\n  enabled: false\n  {Extra}\n")]
    [InlineData($"loki:\n  isDefault: true\n  structuredConfig:\n    {Block}\n")]
    [InlineData($"loki:\n  {Extra}\npromtail:\n  enabled: true\n")]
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

    [Theory]
    [InlineData("false", false)]
    [InlineData("true", true)]
    public void A_component_that_is_turned_off_cannot_be_checked(string enabled, bool canBeChecked)
    {
        var values = $"alertmanager:\n  enabled: {enabled}\n  alertmanagerSpec:\n    clusterGossipInterval: 1s\n";

        Assert.Equal(canBeChecked, GossipConfiguration.Read(values).CanBeChecked);
    }

    [Theory]
    [InlineData("global:\n  name: consul\nclient:\n  enabled: true\n", "\"extraConfig: |\" under server and client")]
    [InlineData("services:\n  a:\n    image: grafana/loki:3.1.0\n", "Give the file that its members read")]
    [InlineData("server:\n  replicas: 3\n", "not a configuration that GossipLab knows")]
    public void A_text_of_a_known_program_without_settings_gets_a_hint(string text, string hint) =>
        Assert.Contains(hint, Assert.Single(GossipConfiguration.Read(text).Notes).Text);

    [Theory]
    [InlineData("config:\n  memberlist: {gossip_nodes: 4}\ningester:\n  replicas: ")]
    [InlineData("deploymentMode: SingleBinary\nloki:\n  extraMemberlistConfig: {gossip_nodes: 4}\n"
        + "write:\n  replicas: 0\nsingleBinary:\n  replicas: ")]
    [InlineData("server:\n  extraConfig: |\n    {\"gossip_lan\": {\"gossip_nodes\": 4}}\n  replicas: ")]
    [InlineData("redis:\n  configmap: |\n    cluster-node-timeout 5000\ncluster:\n  nodes: ")]
    [InlineData("alertmanager:\n  alertmanagerSpec:\n    clusterGossipInterval: 1s\n    replicas: ")]
    public void Values_without_members_prove_nothing(string start)
    {
        Assert.True(GossipConfiguration.Read($"{start}6\n").Proof.IsGiven);
        Assert.False(GossipConfiguration.Read($"{start}0\n").Proof.IsGiven);
    }

    // Source: the helper "tempo.calculatedConfig" of tempo-distributed, and the default of its value "config".
    [Theory]
    [InlineData("server: {}", false)]
    [InlineData("memberlist: {{- toYaml .Values.memberlist | nindent 2 }}", true)]
    public void The_top_block_of_Tempo_counts_only_if_the_template_uses_it(string template, bool canBeChecked)
    {
        var values = $"traces:\n  otlp: true\n{Ingesters}{Block}\nconfig: |\n  {template}\n";

        Assert.Equal(canBeChecked, GossipConfiguration.Read(values).CanBeChecked);
    }

    [Theory]
    [InlineData("etcd", false)]
    [InlineData("memberlist", true)]
    public void The_store_of_the_ring_is_also_read_from_the_template_of_a_chart(string store, bool canBeChecked)
    {
        var values = $"mimir:\n  config: |\n    ingester:\n      ring:\n        kvstore:\n          store: {store}\n"
            + $"  structuredConfig:\n    {Block}\n{Ingesters}";

        Assert.Equal(canBeChecked, GossipConfiguration.Read(values).CanBeChecked);
    }

    // Helm 4.2.0 keeps the last of two equal keys, and merges the documents of a file.
    [Theory]
    [InlineData("ui: {}\n", true)]
    [InlineData("server:\n  replicas: 5\n", false)]
    [InlineData("  extraConfig: |\n    {}\n", false)]
    [InlineData("---\nserver:\n  extraConfig: |\n    {}\n", false)]
    public void Settings_that_a_later_key_replaces_neither_pass_nor_are_written(string rest, bool isInEffect)
    {
        const string Json = """{"gossip_lan":{"gossip_nodes":4}}""";

        var read = GossipConfiguration.Read($"global:\n  name: consul\nserver:\n  extraConfig: |\n    {Json}\n{rest}");

        Assert.Equal(isInEffect, read.Proof.IsGiven);
        Assert.Equal(isInEffect, read.Write(read.Options with { RetransmitMultiplier = 9 }) is not null);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(3, false)]
    public void A_rollout_that_holds_back_some_pods_has_no_proof(int partition, bool isGiven)
    {
        var values = $"global:\n  name: consul\nserver:\n  updatePartition: {partition}\n  extraConfig: |\n    {{}}\n";

        Assert.Equal(isGiven, GossipConfiguration.Read(values).Proof.IsGiven);
    }
}
