using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>Settings of dskit's ring that no gossip settings make up for. Source: ring/model.go of dskit.</summary>
public sealed class RingSettingTests
{
    private const string Gossip = "memberlist:\n  join_members: [a]\n";
    private const string Values = "deploymentMode: SimpleScalable\nloki:\n  auth_enabled: false\n";
    private const string Merged = "  structuredConfig:\n    memberlist: {gossip_nodes: 4}\n";
    private const string Ring = "ring: {heartbeat_timeout: 10s}";
    private const string Lifecycler = $"lifecycler: {{heartbeat_period: 15s, {Ring}}}";
    private const string Slow = "ingester:\n  lifecycler:\n    heartbeat_period: ";
    private const string Faster = "lifecycler: {heartbeat_period: 2s}";

    [Theory]
    [InlineData("10s", false)]
    [InlineData("15s", false)]
    [InlineData("1m", true)]
    [InlineData("0", true)]
    public void Heartbeats_must_come_more_often_than_they_expire(string timeout, bool isValid)
    {
        var ring = $"ingester:\n  ring:\n    heartbeat_period: 15s\n    heartbeat_timeout: {timeout}\n";

        Assert.Equal(isValid, GossipConfiguration.Read(Gossip + ring).IsValid);
    }

    [Theory]
    [InlineData("common:\n  ring:\n    kvstore:\n      store: consul\n", true)]
    [InlineData("ingester:\n  lifecycler:\n    ring:\n      kvstore: {store: etcd}\n", true)]
    [InlineData("ingester:\n  lifecycler:\n    ring:\n      kvstore: {store: dynamodb}\n", true)]
    [InlineData("distributor:\n  ha_tracker:\n    kvstore:\n      store: consul\n", false)]
    [InlineData("common:\n  ring: {kvstore: {store: inmemory}}\ningester:\n  ring: {kvstore: {store: memberlist}}\n",
        false)]
    public void A_block_for_gossip_proves_nothing_if_the_ingesters_keep_their_ring_elsewhere(string ring, bool isOut) =>
        Assert.Equal(isOut, GossipConfiguration.Read(Gossip + ring).Unread.Count > 0);

    [Theory]
    [InlineData($"{Gossip}ingester:\n  {Lifecycler}\n", false)]
    [InlineData($"{Values}  ingester:\n    {Lifecycler}\n", false)]
    [InlineData($"{Values}  ingester:\n    {Lifecycler}\n{Merged}", false)]
    [InlineData($"{Values}  ingester:\n    {Lifecycler}\n{Merged}    ingester: {{{Faster}}}\n", true)]
    [InlineData($"{Gossip}common:\n  ring: {{heartbeat_timeout: 10s}}\n", false)]
    [InlineData($"{Gossip}common:\n  ring: {{heartbeat_period: 30s}}\nruler:\n  {Ring}\n", false)]
    [InlineData($"{Gossip}ingester:\n  {Ring}\n", true)]
    [InlineData($"{Gossip}ingester:\n  ring: {{heartbeat_timeout: 4s}}\n", false)]
    [InlineData("loki -memberlist.join=a -ring.heartbeat-timeout=10s -ingester.heartbeat-period=15s", false)]
    public void The_timeout_is_compared_with_the_period_in_effect(string text, bool isValid) =>
        Assert.Equal(isValid, GossipConfiguration.Read(text).IsValid);

    [Theory]
    [InlineData($"{Merged}  commonConfig:\n    ring: {{kvstore: {{store: consul}}}}\n", true)]
    [InlineData("  extraMemberlistConfig: {gossip_nodes: 4}\n  commonConfig: {ring: {kvstore: {store: etcd}}}\n", true)]
    [InlineData($"{Merged}write:\n  extraArgs:\n    - -ring.store=consul\n", true)]
    [InlineData($"{Merged}write:\n  extraArgs:\n    - -ring.store=memberlist\n", false)]
    [InlineData($"{Merged}write:\n  extraArgs:\n    - -distributor.ha-tracker.store=consul\n", false)]
    public void Values_and_flags_can_keep_the_ring_elsewhere_too(string more, bool isOut) =>
        Assert.Equal(isOut, GossipConfiguration.Read(Values + more).Unread.Count > 0);

    [Theory]
    [InlineData(Gossip, "Cortex", true)]
    [InlineData(Gossip, "mimir", false)]
    [InlineData($"{Gossip}auth_enabled: false\nblocks_storage:\n  backend: s3\n", null, true)]
    [InlineData($"{Gossip}blocks_storage:\n  backend: s3\n", null, false)]
    [InlineData(Gossip + "ingester:\n  lifecycler:\n    ring: {kvstore: {store: memberlist}}\n", "cortex", false)]
    [InlineData("config:\n  memberlist: {gossip_nodes: 4}\ningester:\n  replicas: 6\n", "cortex", false)]
    [InlineData($"{Gossip}blocks_storage: {{}}\nstore_gateway:\n  sharding_enabled: true\n", null, true)]
    [InlineData("cortex -memberlist.join=a", null, true)]
    [InlineData("cortex -memberlist.join=a -ring.store=memberlist", null, false)]
    public void Cortex_keeps_its_ring_elsewhere_by_default(string text, string? key, bool isOut) =>
        Assert.Equal(isOut, GossipConfiguration.Read(text, key: key).Unread.Count > 0);

    [Theory]
    [InlineData($"{Gossip}ingester:\n  {Ring}\n", "mimir", false)]
    [InlineData($"{Gossip}ruler:\n  {Ring}\n", "cortex", true)]
    [InlineData($"{Gossip}{Slow}1m\n", "cortex", false)]
    [InlineData($"{Gossip}{Slow}59s\n", "cortex", true)]
    [InlineData($"{Gossip}{Slow}2m\nschema_config: {{}}\n", null, false)]
    [InlineData($"{Gossip}{Slow}2m\n", null, true)]
    [InlineData($"{Gossip}{Slow}2m\n", "tempo", true)]
    [InlineData($"{Gossip}{Slow}5m\n", null, false)]
    [InlineData($"{Gossip}ruler:\n  ring: &r\n    heartbeat_timeout: 9m\n{Slow}2m\n    ring: *r\n", "loki", true)]
    [InlineData($"mimir:\n{Merged}    ingester:\n      ring: {{heartbeat_period: 2m}}\n", "mimir", true)]
    [InlineData("mimir -memberlist.join=a -ingester.ring.heartbeat-period=2m", null, false)]
    [InlineData("mimir -memberlist.join=a -ingester.ring.heartbeat-period=2m -config.file=a.yaml", null, true)]
    public void A_default_counts_as_far_as_the_program_is_known(string text, string? key, bool isValid) =>
        Assert.Equal(isValid, GossipConfiguration.Read(text, key: key).IsValid);

    [Theory]
    [InlineData("ring: *ring")]
    [InlineData("ring:\n    <<: *ring")]
    [InlineData("ring:\n    <<: [*ring]")]
    [InlineData("ring:\n    kvstore: *kv")]
    [InlineData("ring: {kvstore: *kv}")]
    [InlineData("ring:\n    kvstore:\n      store: *store")]
    public void A_store_behind_an_alias_is_read(string ring)
    {
        const string Ruler = $"{Gossip}ruler:\n  ring: &ring\n    kvstore: &kv\n      store: &store";

        Assert.StartsWith("is not", GossipConfiguration.Read($"{Ruler} consul\ningester:\n  {ring}\n").Unread[0].Text);
        Assert.Empty(GossipConfiguration.Read($"{Ruler} memberlist\ningester:\n  {ring}\n").Unread);
    }

    [Theory]
    [InlineData("*missing")]
    [InlineData("&r {kvstore: {store: consul}}")]
    [InlineData("&r\n    <<: [*r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r, *r]")]
    public void A_store_behind_an_alias_that_cannot_be_followed_is_unknown(string ring) => Assert.StartsWith(
        "is behind an anchor", GossipConfiguration.Read($"{Gossip}ingester:\n  ring: {ring}\n").Unread[0].Text);

    [Theory]
    [InlineData("-ring.store=consul", true)]
    [InlineData("-target=ingester", true)]
    [InlineData("-target=query-frontend", false)]
    [InlineData("-ring.store=memberlist", false)]
    public void The_flag_of_one_member_does_not_set_the_store_of_another(string flag, bool isOut)
    {
        var text = $"cortex -memberlist.join=a {flag}\ncortex -memberlist.join=a -ring.store=memberlist\n";

        Assert.Equal(isOut, GossipConfiguration.Read(text).Unread.Count > 0);
    }

    [Theory]
    [InlineData("", "", true)]
    [InlineData("-ring.store=memberlist", "", false)]
    [InlineData("-ring.store=multi -multi.primary=memberlist", "memberlist", false)]
    [InlineData("-ring.store=multi -multi.primary=memberlist", "consul", true)]
    public void Each_container_needs_the_store_also_at_runtime(string flags, string primary, bool isOut)
    {
        const string Service = "    image: cortexproject/cortex\n    configs: [c]\n"
            + "    entrypoint: cortex -config.file=/c";
        var text = $"services:\n  a:\n{Service} {flags}\n  b:\n{Service} -ring.store=memberlist\n"
            + "configs:\n  c:\n    content: |\n      memberlist:\n        gossip_nodes: 4\n"
            + $"  r:\n    content: |\n      multi_kv_config:\n        primary: {primary}\n";

        Assert.Equal(isOut, GossipConfiguration.Read(text).Unread.Count > 0);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("write:\n  replicas: 3\n", false)]
    public void A_pass_says_if_the_number_of_members_is_left_to_the_chart(string more, bool isSaid) => Assert.Equal(
        isSaid,
        GossipConfiguration.Read(Values + Merged + more).Proof.Text.Contains("for 0", StringComparison.Ordinal));

    [Theory]
    [InlineData("multi", "consul", true)]
    [InlineData("multi", "memberlist", false)]
    [InlineData("\"memberlist\"", "consul", false)]
    [InlineData("membrlist", "memberlist", true)]
    public void The_store_or_its_primary_must_be_memberlist(string store, string primary, bool isOut)
    {
        var file = $"{Gossip}ingester:\n  ring:\n    kvstore: {{store: {store}, multi: {{primary: {primary}}}}}\n";
        var command = $"cortex -memberlist.join=a -ring.store={store} -multi.primary={primary}";

        Assert.Equal(isOut, GossipConfiguration.Read(file).Unread.Count > 0);
        Assert.Equal(isOut, GossipConfiguration.Read(command).Unread.Count > 0);
    }

    // Source: applyDynamicRingConfigs and applyInstanceConfigs in pkg/loki/config_wrapper.go of Loki.
    [Theory]
    [InlineData(Gossip, false)]
    [InlineData($"{Gossip}common:\n  replication_factor: 3\n", false)]
    [InlineData("memberlist:\n  gossip_nodes: 4\n", true)]
    [InlineData("memberlist:\n  join_members: []\n", true)]
    [InlineData($"{Gossip}common:\n  ring:\n    heartbeat_timeout: 10m\n", true)]
    [InlineData($"{Gossip}common:\n  instance_addr: 10.0.0.1\n", true)]
    [InlineData($"{Gossip}common:\n  instance_addr: 10.0.0.1\n  ring:\n    kvstore: {{store: memberlist}}\n", false)]
    public void Loki_chooses_gossip_by_itself_only_with_contacts_and_no_common_ring(string text, bool isOut) =>
        Assert.Equal(isOut, GossipConfiguration.Read($"schema_config: {{}}\n{text}").Unread.Count > 0);

    [Theory]
    [InlineData("grafana/tempo:2.5.0", "server: {http_listen_port: 3200}", 2)]
    [InlineData("grafana/mimir:2.14.0", "server: {http_listen_port: 3200}", 3)]
    [InlineData("example/traces:1", "compactor: {compaction: {block_retention: 48h}}", 2)]
    public void The_image_or_an_inner_key_shows_that_the_defaults_of_Tempo_count(string image, string key, int nodes)
    {
        var compose = $"""
            services:
              a:
                image: {image}
                command: -config.file=/etc/a.yaml
                configs: [{"{source: a, target: /etc/a.yaml}"}]
            configs:
              a:
                content: |
                  {key}
                  memberlist:
                    join_members: [a]
            """;

        Assert.Equal(nodes, GossipConfiguration.Read(compose).Options.GossipNodes);
    }
}
