using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>What the values of a Helm chart prove. A chart ignores the keys that it does not know.</summary>
internal static partial class ChartValues
{
    // The usual keys by which values change how a program starts.
    private static readonly string[] Overrides =
    [
        "command", "args", "containers", "additionalArgs", "extraFlags", "extraEnvVarsCM", "extraEnvVarsSecret",
        "existingConfigmap", "defaultConfigOverride",
    ];

    /// <summary>The missing proof for values that can belong to a chart which ignores their settings.</summary>
    public static SettingsProof Unknown { get; } = SettingsProof.Missing(
        "These can be values for a chart that ignores or overrides them", "Check the output of helm template");

    /// <summary>Returns the structure of the whole text around a configuration; null if it is not YAML.</summary>
    public static ConfigurationEntry? RootOf(FoundConfiguration found) =>
        ConfigurationFinder.ReadYaml(TemplateMask.Apply(found.Text.Whole));

    /// <summary>Returns the proof for values that show their chart, with the settings in its place.</summary>
    /// <param name="root">The structure of the values.</param>
    /// <param name="chart">The name of the chart.</param>
    /// <param name="countPath">The keys that lead to the number of its main members; empty if it has none.</param>
    public static SettingsProof Of(ConfigurationEntry root, string chart, string[] countPath)
    {
        var count = root;
        foreach (var key in countPath)
        {
            count = count?.Named(key).LastOrDefault();
        }

        if (count?.Value == "0")
        {
            return SettingsProof.Missing(
                $"{string.Join('.', countPath)} is 0", "Check the values with which these members run");
        }

        var unset = count is null ? $"The default of {string.Join('.', countPath)} was not checked for 0. " : "";
        return ChangeStart(root) ? Unknown
            : new(IsGiven: true, $"{unset}This assumes that these are the only values of the chart {chart}.");
    }

    /// <summary>Returns whether values replace the command or a file of a program, or add to one.</summary>
    public static bool ChangeStart(ConfigurationEntry root) =>
        root.FindParent(entry => (Overrides.Contains(entry.Key) && IsSet(entry)) || NamesOtherFile(entry)
            || (entry.Key == "diagnosticMode" && entry.ValueOf("enabled") == "true")) is not null;

    /// <summary>Returns whether a top-level key is usual in values. Those of programs have no capitals.</summary>
    public static bool IsUsualKey(string key) => key.Any(char.IsAsciiLetterUpper) || key is "image" or "global"
        or "config" or "replicas" or "resources" or "persistence" or "ingress" or "service" or "enabled";

    /// <summary>Returns the line that turns off a block around all configurations; null if one is deployed.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static int? FindDisabled(List<FoundConfiguration> members)
    {
        var whole = members[0].Text.Whole;
        if (!whole.Contains("enabled", StringComparison.Ordinal) || RootOf(members[0]) is not { } root)
        {
            return null;
        }

        var switches = members.ConvertAll(member => FindSwitch(root, member));
        return switches is [{ } first, ..] && !switches.Contains(null)
            ? EmbeddedText.Of(whole).PlaceOf(first.KeyAt).Line : null;
    }

    /// <summary>Returns whether a value is false for Helm, which reads YAML 1.1.</summary>
    public static bool IsFalse(string? value) => value?.ToUpperInvariant() is "FALSE" or "NO" or "OFF";

    private static ConfigurationEntry? FindSwitch(ConfigurationEntry root, FoundConfiguration found)
    {
        var isTop = found is { Text.IsWhole: true, Root.Key: "" };
        var block = root;
        foreach (var key in isTop ? [] : root.PathTo(found.Place))
        {
            block = block.Named(key).Last(entry => entry.KeyAt <= found.Place);
            if (block.Named("enabled").LastOrDefault() is { } enabled && IsFalse(enabled.Value))
            {
                return enabled;
            }
        }

        return null;
    }

    private static bool IsSet(ConfigurationEntry entry) =>
        entry.Entries.Count > 0 || entry.Value is not ("" or "null" or "[]" or "{}");

    private static bool NamesOtherFile(ConfigurationEntry entry) => entry.Key switch
    {
        "mountPath" => ConfigurationPath().IsMatch(entry.Value) && !Credentials().IsMatch(entry.Value),
        "name" => FileVariable().IsMatch(entry.Value),
        "extraArgs" => entry.Entries.Any(flag => flag.Key.TrimStart('-') == "config.file"),
        _ => false,
    };

    [GeneratedRegex(@"etc\b|conf|\.(?:ya?ml|json|hcl)\b", RegexOptions.NonBacktracking)]
    private static partial Regex ConfigurationPath();

    [GeneratedRegex("tls|ssl|cert|secret", RegexOptions.NonBacktracking)]
    private static partial Regex Credentials();

    [GeneratedRegex("(?:OVERRIDES|CONF|CONFIG)_(?:FILE|DIR)", RegexOptions.NonBacktracking)]
    private static partial Regex FileVariable();
}
