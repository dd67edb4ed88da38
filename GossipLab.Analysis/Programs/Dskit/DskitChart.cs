using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Dskit;

/// <summary>
/// The values of the Helm charts of Loki, Mimir, Tempo and Cortex. A chart ignores keys that it lacks, so settings
/// count only in a place that it is known to deploy. The places were compared with the output of Helm 4.2 for loki
/// 7.3.0, loki-distributed 0.80.6, tempo-distributed 1.61.3 and cortex 3.3.4.
/// </summary>
/// <param name="values">The block with the values of the chart.</param>
/// <param name="isTempo">Whether the chart is for Tempo.</param>
internal sealed partial class DskitChart(ConfigurationEntry values, bool isTempo)
{
    private const int MaxFlags = 200;
    private const string External = "makes the chart use another configuration. Give that instead";

    private readonly ConfigurationEntry? _main = values.Entries.FirstOrDefault(IsMain);

    private bool HasMode => values.Named("deploymentMode").Any();

    // Only the chart "loki" has modes. In its default one, it deploys none of these components.
    private bool IsLokiChart => HasMode || (_main?.Key == "loki"
        && !values.Entries.Any(entry => entry.Key is "ingester" or "distributor" or "querier"));

    // In a chart such as loki-stack, the main block has the values of another chart, which lacks the usual places.
    private bool IsStack => _main is not null && !HasMode && !values.Entries.Any(IsComponent)
        && (_main.Entries.Any(entry => entry.Key is "enabled" or "isDefault")
            || values.Entries.Any(entry => entry.Key is "promtail" or "fluent-bit" or "filebeat" or "grafana"));

    // The chart "tempo", which runs a single binary, has these keys and no structuredConfig.
    private bool IsOfSingleTempo => values.Named("tempoQuery").Any()
        || (_main?.Entries.Any(entry => entry.Key is "retention" or "receivers") ?? false);

    // The component that runs the ingesters.
    private string Ingesters => values.ValueOf("deploymentMode") switch
    {
        "SingleBinary" => "singleBinary",
        null or "SimpleScalable" when IsLokiChart => "write",
        _ => "ingester",
    };

    private string Remedy => _main switch
    {
        { Key: "loki" } when IsStack => "For loki-stack, put them into loki.config.memberlist",
        _ when IsStack => "Give the output of helm template",
        null when !isTempo => "Give the output of helm template, or name the program if it is Tempo",
        _ => $"Put them into {_main?.Key ?? "tempo"}.structuredConfig.memberlist",
    };

    /// <summary>Returns a warning for each sign that the settings that were read do not reach all members.</summary>
    public static IEnumerable<ConfigurationNote> FindUndeployed(List<SettingReading> members)
    {
        var whole = EmbeddedText.Of(members[0].Found.Text.Whole);
        var plain = CommentMask.Apply(whole.Text);
        if (ExternalFile().Match(plain) is { Success: true } external)
        {
            yield return Warn(external.Index, external.Value.Split(':')[0], External);
        }

        if (FindValues(ConfigurationFinder.ReadYaml(TemplateMask.Apply(whole.Text))) is not { } values)
        {
            yield break;
        }

        var isTempo = members[0].Rules == DskitFormat.Tempo
            || DskitFormat.Which(whole, values.Entries) == DskitFormat.Tempo;
        var chart = new DskitChart(values, isTempo);
        if (chart.FindOtherObject() is { } name)
        {
            yield return Warn(name.KeyAt, name.Key, External);
        }

        if (members.Select(member => member.Found).FirstOrDefault(chart.IsIgnored) is { } block)
        {
            var at = (block.Root.Named(block.Section ?? "memberlist").FirstOrDefault() ?? block.Root).KeyAt;
            yield return Warn(at, "", $"the chart may not deploy gossip settings from this place. {chart.Remedy}");
        }

        if (members[0].Section is { Key: "memberlistConfig" } own && !own.Named("join_members").Any())
        {
            yield return Warn(own.KeyAt, own.Key, "replaces the whole block of the chart, and has no join_members, so "
                + "the members do not find each other. Use extraMemberlistConfig");
        }

        var hasFlags = members.Exists(member => member.Found.Names == ConfigurationSyntax.Flags);
        if (hasFlags && chart.FindPartialFlag(plain) is { } flag)
        {
            yield return Warn(flag, "", $"not all members of the chart take these gossip settings. {chart.Remedy}");
        }

        ConfigurationNote Warn(int at, string key, string text) =>
            new(whole.PlaceOf(at).Line, 1, ConfigurationNoteKind.Warning, key, text);
    }

    /// <summary>Returns what a text proves as the program's file or as values; null if it is neither.</summary>
    public static SettingsProof? FindProof(List<FoundConfiguration> members)
    {
        var found = members[0];
        if (ChartValues.RootOf(found) is not { } root)
        {
            return null;
        }

        var values = FindValues(root);
        if (values is not null || root.Entries.Any(entry => entry.Key is "traces" or "metricsGenerator"))
        {
            var chart = new DskitChart(root, found.Format == DskitFormat.Tempo);
            var names = members.Select(chart.FindName).Distinct().ToList();
            var hasOtherFile = CommentMask.Apply(found.Text.Whole).Contains("-config.file", StringComparison.Ordinal);
            return (values ?? root) == root && !hasOtherFile && names is [{ } name]
                ? ChartValues.Of(root, name, [chart.Ingesters, "replicas"]) : ChartValues.Unknown;
        }

        if (found is not { Syntax: ConfigurationSyntax.Yaml, Text.IsWhole: true })
        {
            return null;
        }

        if (found.Root.Key.Length > 0 || found.Root.KeyAt != root.KeyAt || found.Section is not null
            || root.Entries.Any(entry => ChartValues.IsUsualKey(entry.Key) || IsMain(entry)))
        {
            return ChartValues.Unknown;
        }

        // The block alone is a valid file, and also the most common mistake in values.
        return found.Choice.Format is not null || root.Entries.Any(DskitFormat.IsOfOwnFile) ? SettingsProof.OwnFile
            : SettingsProof.Missing("It can be the program's own file, or values for a chart that ignores them",
                "Name the program if it is its file, or check the output of helm template");
    }

    /// <summary>Returns whether an entry is the block of a chart that is common to all components.</summary>
    public static bool IsMain(ConfigurationEntry entry) => entry.Key is "loki" or "mimir" or "tempo";

    /// <summary>Returns that block in the text around a configuration; null if the text is not such values.</summary>
    public static ConfigurationEntry? FindMain(FoundConfiguration found) =>
        FindValues(ChartValues.RootOf(found))?.Entries.FirstOrDefault(IsMain);

    private static bool IsComponent(ConfigurationEntry entry) => Component().IsMatch(entry.Key);

    // The values can stand in a release, or under the name of the chart in those of a larger one.
    private static ConfigurationEntry? FindValues(ConfigurationEntry? root)
    {
        var outer = root?.FindParent(IsOfChart);
        return outer?.Entries.FirstOrDefault(entry => IsMain(entry) && entry.Entries.Any(IsOfChart)) ?? outer;
    }

    // The programs' own keys have no capital letters.
    private static bool IsOfChart(ConfigurationEntry entry) => entry.Key is "deploymentMode" or "memcachedChunks"
        || ((IsMain(entry) || IsComponent(entry)) && entry.Entries.Any(inner =>
            inner.Key is "replicas" or "resources" or "persistence" or "memberlist"
            || inner.Key.Any(char.IsAsciiLetterUpper)));

    // Returns the charts that take settings from the place of a configuration; null if the values show none.
    private string? FindName(FoundConfiguration found)
    {
        if (IsStack)
        {
            return null;
        }

        if (found.Names == ConfigurationSyntax.Flags)
        {
            var flags = Flag().Matches(CommentMask.Apply(found.Text.Whole)).Take(MaxFlags + 1).ToList();
            var areArguments = flags.Count <= MaxFlags
                && flags.TrueForAll(flag => values.PathTo(flag.Index) is [_, "extraArgs", ..]);
            return IsLokiChart && areArguments ? "loki" : null;
        }

        var place = found.Text.IsWhole ? found.Root.KeyAt : found.Place;
        var isTop = found is { Text.IsWhole: true, Root.Key: "" };
        return (isTop ? [] : values.PathTo(place)) switch
        {
            [] when isTempo && values.Entries.Any(IsDistributed) => "tempo-distributed",
            ["tempo", "structuredConfig"] when !IsOfSingleTempo => "tempo-distributed",
            ["mimir", "structuredConfig"] => "mimir-distributed",
            ["loki"] when found.Section is not null => "loki",
            ["loki", "structuredConfig"] => "loki or loki-distributed",
            ["loki", "config"] when !found.Text.IsWhole => "loki or loki-distributed",
            ["config"] when found.Text.IsWhole && _main is null && !isTempo => "cortex",
            _ => null,
        };

        static bool IsDistributed(ConfigurationEntry entry) =>
            entry.Key is "traces" or "metricsGenerator" or "ingester" or "distributor";
    }

    private ConfigurationEntry? FindOtherObject()
    {
        var generated = _main?.Named("generatedConfigObjectName").LastOrDefault();
        var mounted = _main?.Named("configObjectName").LastOrDefault();
        return (generated?.Value ?? "loki") == (mounted?.Value ?? "loki") ? null : mounted ?? generated;
    }

    // A whole file that stands in the values as a text is taken as it is.
    private bool IsIgnored(FoundConfiguration found)
    {
        if (found is not { Names: ConfigurationSyntax.Yaml, Text.IsWhole: true })
        {
            return false;
        }

        if (found.Section is { } section)
        {
            var file = _main?.Named("config").LastOrDefault();
            return !IsLokiChart || IsStack || (file is not null
                && !found.Text.Whole.AsSpan(file.Start, file.Length).Contains(section, StringComparison.Ordinal));
        }

        var path = found.Root.Key == values.Key && found.Root.KeyAt == values.KeyAt
            ? [] : values.PathTo(found.Root.KeyAt);
        return path switch
        {
            [] => !isTempo || ReplacesTemplate(found.Text.Whole),
            ["loki" or "mimir" or "tempo", "structuredConfig" or "overrideConfiguration"] => IsStack,
            ["config"] => _main is not null || isTempo, // Cortex's chart has the file there.
            ["loki", "config"] => HasMode, // So has the older loki-stack.
            _ => true,
        };
    }

    // The chart of Tempo deploys the block at the top of its values only through its default for "config".
    private bool ReplacesTemplate(string whole) => values.Named("config").LastOrDefault() is { Length: > 0 } file
        && !whole.AsSpan(file.Start, file.Length).Contains(".Values.memberlist", StringComparison.Ordinal);

    // A chart also deploys components that its values do not name. Tempo has no flags for these settings.
    private int? FindPartialFlag(string plain)
    {
        var flags = Flag().Matches(plain).Take(MaxFlags).Select(flag => (flag.Index, Path: values.PathTo(flag.Index)))
            .Where(flag => flag.Path is [_, "extraArgs", ..]).ToList();
        var owners = flags.Select(flag => flag.Path[0]).ToHashSet();
        var mode = values.Named("deploymentMode").LastOrDefault()?.Value ?? "SimpleScalable";
        var reachesAll = (IsLokiChart && owners.Contains("global"))
            || (mode == "SingleBinary" && owners.Contains("singleBinary"))
            || (mode == "SimpleScalable" && owners.IsSupersetOf(["read", "write", "backend"]));
        return flags.Count == 0 || reachesAll ? null : flags[0].Index;
    }

    [GeneratedRegex("""useExternalConfig: +true|existingSecretForConfig: +["']?[\w{]""", RegexOptions.NonBacktracking)]
    private static partial Regex ExternalFile();

    [GeneratedRegex(@"\bmemberlist\.[a-z]+[-=:]", RegexOptions.NonBacktracking)]
    private static partial Regex Flag();

    [GeneratedRegex("^(?:singleBinary|read|write|backend|ingester|distributor|querier|compactor|ruler|store_gateway)$",
        RegexOptions.NonBacktracking)]
    private static partial Regex Component();
}
