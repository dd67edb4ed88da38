using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>The values of Consul's Helm chart, where servers and clients each have their own configuration.</summary>
internal static class ConsulChart
{
    private const string Extra = "extraConfig";

    /// <summary>Returns a warning if only the servers or only the clients have one of some configurations.</summary>
    public static IEnumerable<ConfigurationNote> FindUnconfigured(IReadOnlyList<FoundConfiguration> members)
    {
        var whole = EmbeddedText.Of(members[0].Text.Whole);
        if (!whole.Text.Contains(Extra, StringComparison.Ordinal)
            || ConfigurationFinder.ReadYaml(TemplateMask.Apply(whole.Text))?.FindParent("server") is not { } values)
        {
            return [];
        }

        var groups = values.Entries.Where(IsDeployed).ToLookup(group => group.Named(Extra)
            .Any(extra => members.Any(member => member.Place >= extra.KeyAt && member.Place <= extra.End)));
        return groups[false].Where(_ => groups.Contains(true)).Select(group => new ConfigurationNote(
            whole.PlaceOf(group.KeyAt).Line, 1, ConfigurationNoteKind.Warning, group.Key,
            $"would keep the default gossip settings. Give servers and clients the same ones, each in its {Extra}"));
    }

    /// <summary>Returns a warning for each block of gossip settings that stands among the values themselves.</summary>
    public static IEnumerable<ConfigurationNote> FindMisplaced(IReadOnlyList<FoundConfiguration> members) => members
        .Where(found => found is { Syntax: ConfigurationSyntax.Yaml, Root.Key: "server" or "client" or "global" })
        .Where(found => found.Root.Named("replicas").Any()
            || found.Text.Whole.Contains("global:", StringComparison.Ordinal))
        .Select(found => new ConfigurationNote(found.Line, 1, ConfigurationNoteKind.Warning, "",
            $"this chart takes gossip settings only as JSON in {Extra}. Put them there"));

    // Clients are off by default.
    private static bool IsDeployed(ConfigurationEntry group) =>
        (group.Key, group.Named("enabled").LastOrDefault()?.Value) is ("server", not "false") or ("client", "true");
}
