using GossipLab.Analysis.Configuration.Programs;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>Finds the gossip settings in YAML: in the program's own file, or where Helm charts keep them.</summary>
internal static class ChartValues
{
    /// <summary>The section of grafana.ini with the settings of its Alertmanager.</summary>
    public const string GrafanaSection = "unified_alerting";

    private static readonly string[] ConsulBlocks = ["gossip_lan", "gossip_wan"];

    // Flags that only Alertmanager has. Other programs have flags that begin with "cluster." too.
    private static readonly string[] AlertmanagerFlags =
    [
        "cluster.peer", "cluster.listen-address", "cluster.advertise-address", "cluster.gossip-interval",
        "cluster.pushpull-interval", "cluster.probe-interval", "cluster.probe-timeout", "cluster.reconnect-interval",
        "cluster.reconnect-timeout",
    ];

    /// <summary>Returns the configurations in a YAML text, the one that overrides the others first.</summary>
    /// <param name="text">The text.</param>
    /// <param name="root">Its structure.</param>
    public static IEnumerable<FoundConfiguration> Find(EmbeddedText text, ConfigurationEntry root)
    {
        var dskit = root.FindParent(IsMemberlist);
        if (dskit is not null)
        {
            yield return Of(dskit, ProgramKeys.WhichDskit([.. dskit.Entries, .. root.Entries]));
        }

        // In Loki's chart, memberlistConfig replaces the block, and extraMemberlistConfig adds to it.
        if (root.Named("loki").LastOrDefault() is { } loki
            && (loki.Entries.FirstOrDefault(entry => entry is { Key: "memberlistConfig", Entries.Count: > 0 })
                ?? loki.Named("extraMemberlistConfig")
                    .FirstOrDefault(extra => dskit is null || extra.Entries.Count > 0))
            is { } block)
        {
            yield return Of(loki, GossipProgram.Loki) with { Section = block.Key };
        }
        else if (dskit is null && FindOther(root) is var (parent, program, section, names))
        {
            yield return Of(parent, program) with { Section = section, Names = names };
        }

        FoundConfiguration Of(ConfigurationEntry parent, GossipProgram program) =>
            new(text, ConfigurationSyntax.Yaml, parent, program);
    }

    private static (ConfigurationEntry, GossipProgram, string?, ConfigurationSyntax)? FindOther(ConfigurationEntry root)
    {
        const ConfigurationSyntax Yaml = ConfigurationSyntax.Yaml, Flags = ConfigurationSyntax.Flags;
        if (root.FindParent(ConsulBlocks) is { } agent)
        {
            return (agent, GossipProgram.Consul, null, Yaml);
        }

        if (root.Entries.Any(entry => entry is { Key: "kind", Value: "Alertmanager" }))
        {
            return (root, GossipProgram.Alertmanager, null, Yaml);
        }

        if (root.FindParent("alertmanagerSpec") is { } chart)
        {
            return (chart, GossipProgram.Alertmanager, "alertmanagerSpec", Yaml);
        }

        if (root.FindParent(GrafanaSection) is { } grafana)
        {
            return (grafana, GossipProgram.Alertmanager, GrafanaSection, ConfigurationSyntax.Ini);
        }

        if (root.FindParent(HasAlertmanagerFlags) is { } first)
        {
            return (first, GossipProgram.Alertmanager, first.Entries.First(HasAlertmanagerFlags).Key, Flags);
        }

        if (root.FindParent(HasDskitFlags) is { } second)
        {
            return (second, ProgramKeys.WhichDskit(root.Entries), second.Entries.First(HasDskitFlags).Key, Flags);
        }

        return root.Named("loki").LastOrDefault() is { Entries.Count: > 0 } loki && root.Named("deploymentMode").Any()
            ? (loki, GossipProgram.Loki, "extraMemberlistConfig", Yaml)
            : null;
    }

    // Charts describe the Kubernetes service for gossip in a block of the same name.
    private static bool IsMemberlist(ConfigurationEntry entry) =>
        entry is { Key: "memberlist", Kind: ConfigurationKind.Block or ConfigurationKind.List }
        && !entry.Entries.Any(inner => inner.Key is "service" or "appProtocol");

    private static bool HasAlertmanagerFlags(ConfigurationEntry map) =>
        map.Key.Length > 0 && map.Entries.Any(flag => AlertmanagerFlags.Contains(flag.Key));

    private static bool HasDskitFlags(ConfigurationEntry map) =>
        map.Key.Length > 0 && map.Entries.Any(flag => flag.Key.StartsWith("memberlist.", StringComparison.Ordinal));
}
