using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>
/// The values of Consul's Helm chart, where servers and clients each have their own configuration, and settings in any
/// other place are ignored. That was compared with the output of Helm 4.2 for the chart 2.1.0-dev.
/// </summary>
internal static class ConsulChart
{
    private const string Extra = "extraConfig";

    private static readonly string[] Groups = ["server", "client"];

    // Other charts have a block "server" with replicas too.
    private static readonly string[] Marks = ["name: consul", "hashicorp/consul", "bootstrapExpect", "connectInject"];

    /// <summary>Returns a warning for each sign that the settings that were read do not reach all members.</summary>
    public static IEnumerable<ConfigurationNote> FindUndeployed(
        IReadOnlyList<FoundConfiguration> members, GossipPool pool)
    {
        var whole = EmbeddedText.Of(members[0].Text.Whole);
        if (ConfigurationFinder.ReadYaml(TemplateMask.Apply(whole.Text))?.FindParent(IsOfChart) is not { } values)
        {
            return [];
        }

        var byGroup = members.ToLookup(found => GroupOf(values, found));
        if (byGroup[null].FirstOrDefault() is { } misplaced)
        {
            return [Warn(misplaced.Line, "", $"this chart takes gossip settings only as JSON in server.{Extra} and "
                + $"client.{Extra}. Put them there, on lines of their own after \"|\"")];
        }

        var deployed = Groups.Where(name => IsDeployed(values, name) && (pool == GossipPool.Lan || name == "server"))
            .ToList();
        if (deployed is [])
        {
            return [Warn(members[0].Line, "", "these values deploy no agent of this pool, so no member gets the "
                + "settings. Give the configuration of the agents that run")];
        }

        return
            from name in deployed
            where !byGroup.Contains(name)
            let at = (values.Named(name).FirstOrDefault() ?? values).KeyAt
            let extra = values.Named(name).LastOrDefault()?.ValueOf(Extra) ?? ""
            select Warn(whole.PlaceOf(at).Line, name, extra.Contains("gossip_lan", StringComparison.Ordinal)
                ? $"has gossip settings in a form that is not read. Put them on lines of their own after \"{Extra}: |\""
                : "would keep the default gossip settings. Give servers and clients the same ones, each in its "
                    + Extra);
    }

    /// <summary>Returns what a text proves as the values of the chart; null if it has none.</summary>
    public static SettingsProof? FindProof(List<FoundConfiguration> members)
    {
        if (ChartValues.RootOf(members[0]) is not { } root || root.FindParent(IsOfChart) is not { } values)
        {
            return null;
        }

        var isDeployed = values == root && members.TrueForAll(found => GroupOf(values, found) is not null);
        string[] countPath = IsDeployed(values, "client") ? [] : ["server", "replicas"];
        return isDeployed ? ChartValues.Of(root, "consul", countPath) : ChartValues.Unknown;
    }

    /// <summary>Says where values without a configuration take one; null if they are not for this chart.</summary>
    public static string? FindHint(string text)
    {
        var values = ConfigurationFinder.ReadYaml(TemplateMask.Apply(text))?.FindParent(IsOfChart);
        if (values is null || !Marks.Any(mark => text.Contains(mark, StringComparison.Ordinal)))
        {
            return null;
        }

        var groups = Groups.Where(name => IsDeployed(values, name)).ToList();
        return groups is [] ? "these values for Consul's chart deploy no agent. Give the file of those that run"
            : "no gossip settings were found in these values for Consul's chart. To start from the defaults, add "
                + $"\"{Extra}: |\" under {string.Join(" and ", groups)}, with {{}} indented on the next line";
    }

    private static ConfigurationNote Warn(int line, string key, string text) =>
        new(line, 1, ConfigurationNoteKind.Warning, key, text);

    private static bool IsOfChart(ConfigurationEntry group) => group.Key is "server" or "client" or "global"
        && group.Entries.Any(entry => entry.Key is Extra or "replicas" or "bootstrapExpect" or "gossipEncryption"
            or "gossip_lan" or "gossip_wan" || entry is { Key: "name", Value: "consul" });

    private static string? GroupOf(ConfigurationEntry values, FoundConfiguration found) =>
        found.Syntax is not (ConfigurationSyntax.Yaml or ConfigurationSyntax.Hcl)
        && values.PathTo(found.Place) is [("server" or "client") and var group, Extra] ? group : null;

    // Clients are off by default. The value "-" stands for that of global.
    private static bool IsDeployed(ConfigurationEntry values, string group)
    {
        var enabled = EnabledOf(group) ?? (group == "server" ? "-" : "false");
        return !ChartValues.IsFalse(enabled == "-" ? EnabledOf("global") : enabled);

        string? EnabledOf(string key) => values.Named(key).LastOrDefault()?.Named("enabled").LastOrDefault()?.Value;
    }
}
