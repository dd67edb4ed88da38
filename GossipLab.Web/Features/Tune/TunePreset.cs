using GossipLab.Analysis.Configuration;

namespace GossipLab.Web.Features.Tune;

/// <summary>An example configuration.</summary>
/// <param name="Name">The name in the menu.</param>
/// <param name="Text">The text of the configuration, with the defaults of the program.</param>
/// <param name="Pool">The gossip pool of a Consul configuration.</param>
public sealed record TunePreset(string Name, string Text, GossipPool Pool = GossipPool.Lan)
{
    /// <summary>All presets. The page opens with the first.</summary>
    public static IReadOnlyList<TunePreset> All { get; } =
    [
        new("Consul, LAN", """
            # Consul agent: the LAN gossip pool, with its defaults
            gossip_lan {
              gossip_interval = "200ms"
              gossip_nodes    = 3
              probe_interval  = "1s"
              probe_timeout   = "500ms"
              retransmit_mult = 4
              suspicion_mult  = 4
            }
            """),
        new("Consul, WAN", """
            # Consul server: the WAN gossip pool, with its defaults
            gossip_wan {
              gossip_interval = "500ms"
              gossip_nodes    = 3
              probe_interval  = "5s"
              probe_timeout   = "3s"
              retransmit_mult = 4
              suspicion_mult  = 6
            }
            """, GossipPool.Wan),
        new("Nomad", """
            server {
              enabled = true
            }
            """),
        new("Serf agent", Serf("lan")),
        new("Serf agent, WAN", Serf("wan")),
        new("Serf agent, local", Serf("local")),
        new("Loki, Mimir or Cortex", """
            target: all
            memberlist:
              gossip_interval: 200ms
              gossip_nodes: 3
              pull_push_interval: 30s
              retransmit_factor: 4
            """),
        new("Tempo", """
            storage:
              trace:
                backend: local
            memberlist:
              gossip_interval: 1s
              gossip_nodes: 2
              retransmit_factor: 2
            """),
        new("Alertmanager", """
            alertmanager --cluster.gossip-interval=200ms --cluster.pushpull-interval=1m \
              --cluster.probe-interval=1s --cluster.probe-timeout=500ms
            """),
        new("memberlist, LAN", Memberlist(("200000000", 3), ("1000000000", "500000000"), 4, (3, 4))),
        new("memberlist, WAN", Memberlist(("500000000", 4), ("5000000000", "3000000000"), 4, (3, 6))),
        new("memberlist, local", Memberlist(("100000000", 3), ("1000000000", "200000000"), 2, (1, 3))),
        new("Redis or Valkey", "cluster-enabled yes\ncluster-node-timeout 5000\n"),
        new("Akka", "akka.cluster.failure-detector {\n  threshold = 8\n  acceptable-heartbeat-pause = 3 s\n}\n"),
        new("Cassandra", "phi_convict_threshold: 8\n"),
    ];

    private static string Serf(string profile) => $$"""
        {
          "node_name": "web-1",
          "profile": "{{profile}}"
        }
        """;

    private static string Memberlist(
        (string Interval, int Nodes) gossip, (string Interval, string Timeout) probe, int retransmit,
        (int Indirect, int Suspicion) checks) => FormattableString.Invariant($$"""
        {
          "GossipInterval": {{gossip.Interval}},
          "GossipNodes": {{gossip.Nodes}},
          "ProbeInterval": {{probe.Interval}},
          "ProbeTimeout": {{probe.Timeout}},
          "IndirectChecks": {{checks.Indirect}},
          "RetransmitMult": {{retransmit}},
          "SuspicionMult": {{checks.Suspicion}},
          "SuspicionMaxTimeoutMult": 6
        }
        """);
}
