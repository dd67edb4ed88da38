using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Dskit;

/// <summary>The values of the Helm charts of Loki, Mimir and Tempo. A chart ignores keys that it lacks.</summary>
internal static partial class DskitChart
{
    private const int MaxFlags = 200;

    /// <summary>Returns a warning for each sign that the settings that were read do not reach all members.</summary>
    public static IEnumerable<ConfigurationNote> FindUndeployed(List<SettingReading> members)
    {
        var whole = EmbeddedText.Of(members[0].Found.Text.Whole);
        var plain = CommentMask.Apply(whole.Text);
        if (External().Match(plain) is { Success: true } external)
        {
            yield return Warn(external.Index, external.Value.Split(':')[0],
                "makes the chart use another configuration. Give that instead");
        }

        if (ConfigurationFinder.ReadYaml(TemplateMask.Apply(whole.Text)) is not { } root)
        {
            yield break;
        }

        var components = root.Entries.Where(entry => entry.Named("replicas").Any(count => count.Value != "0")).ToList();
        var main = root.Entries.FirstOrDefault(entry => entry.Key is "loki" or "mimir");
        if (main is not null && (components.Count > 0 || root.Named("deploymentMode").Any())
            && members.Exists(member => IsBesideConfiguration(member.Found, main)))
        {
            var place = main.Key == "loki" ? "loki.extraMemberlistConfig" : "mimir.structuredConfig.memberlist";
            yield return Warn(main.KeyAt, "", $"this chart takes gossip settings from {place}. Put them there");
        }

        var flagged = Flag().Matches(plain).Take(MaxFlags)
            .Select(flag => root.Entries.LastOrDefault(entry => entry.KeyAt <= flag.Index)).OfType<ConfigurationEntry>()
            .Where(entry => entry.Named("extraArgs").Any()).ToList();
        if (flagged.Count > 0 && !flagged.Exists(entry => entry.Key == "global")
            && components.Except(flagged).FirstOrDefault(entry => Member().IsMatch(entry.Key)) is { } other)
        {
            yield return Warn(other.KeyAt, other.Key, $"does not get the gossip flags of {flagged[0].Key} from the "
                + "chart. Put the settings into the common configuration");
        }

        ConfigurationNote Warn(int at, string key, string text) =>
            new(whole.PlaceOf(at).Line, 1, ConfigurationNoteKind.Warning, key, text);
    }

    private static bool IsBesideConfiguration(FoundConfiguration found, ConfigurationEntry main) =>
        found is { Syntax: ConfigurationSyntax.Yaml, Section: null }
        && (found.Root.Key == main.Key || found.Root.Named(main.Key).Any());

    [GeneratedRegex("""useExternalConfig: +true|existingSecretForConfig: +["']?[\w{]|"""
        + """generatedConfigObjectName: +(?:""|'')""", RegexOptions.NonBacktracking)]
    private static partial Regex External();

    [GeneratedRegex(@"\bmemberlist\.(?:gossip|pullpush|retransmit|dead-node)-", RegexOptions.NonBacktracking)]
    private static partial Regex Flag();

    // Gateways and caches have replicas too, but do not gossip.
    [GeneratedRegex("^(?:read|write|backend|ingester|distributor|querier|compactor|ruler|store_gateway)$",
        RegexOptions.NonBacktracking)]
    private static partial Regex Member();
}
