using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>
/// Mistakes in the judged settings with which Redis 8.8.0 and Valkey 9.1.0 do not start. Other keys are not checked,
/// because each version and module has its own.
/// </summary>
internal static partial class RedisSyntax
{
    /// <summary>Why a node of a cluster does not start with the address of a primary.</summary>
    public const string PrimaryError = "replicaof and slaveof are not allowed with cluster-enabled yes";

    private const string Timeout = "cluster-node-timeout";
    private const int MaxTypos = 2;

    private static readonly string[] Keys = [Timeout, "cluster-enabled", "cluster-require-full-coverage"];

    /// <summary>Says what is wrong with the first such line or flag of a configuration; null if none is.</summary>
    public static string? FindError(FoundConfiguration found)
    {
        var plain = CommentMask.Apply(found.Text.Text);
        var mistakes = found.Syntax switch
        {
            ConfigurationSyntax.Lines => InLines(plain),
            ConfigurationSyntax.Flags => InFlags(plain),
            _ => [],
        };
        return InValues(found.Root).Concat(mistakes).Concat(InRoles(plain)).Select(mistake =>
            $"The server does not start with line {found.Text.PlaceOf(mistake.At).Line}: {mistake.Text}.")
            .FirstOrDefault();
    }

    /// <summary>Returns whether the lines and flags of one server leave it with a primary.</summary>
    public static bool HasPrimary(string text) =>
        Role().Matches(text).LastOrDefault(word => word.Groups["primary"].Success)?.Groups["none"].Success == false;

    // A text can start several servers. For each, the last value of a key wins.
    private static IEnumerable<(int At, string Text)> InRoles(string plain)
    {
        var isCluster = false;
        int? primary = null;
        foreach (Match word in Role().Matches(plain))
        {
            if (word.Groups["mode"].Success)
            {
                isCluster = word.Groups["mode"].Value.Equals("yes", StringComparison.OrdinalIgnoreCase);
            }
            else if (word.Groups["primary"].Success)
            {
                primary = word.Groups["none"].Success ? null : word.Index;
            }
            else if (isCluster && primary is not null)
            {
                break;
            }
            else
            {
                isCluster = false;
                primary = null;
            }
        }

        return isCluster && primary is { } at ? [(at, $"{PrimaryError}. Use CLUSTER REPLICATE instead")] : [];
    }

    // A value that a later line overrides must be valid too. One from a variable or a template is not known.
    private static IEnumerable<(int At, string Text)> InValues(ConfigurationEntry root)
    {
        foreach (var entry in root.Entries)
        {
            var value = entry.Value.Trim('"', '\'');
            var isValid = entry.Key == Timeout ? Number().IsMatch(value) : value.ToUpperInvariant() is "YES" or "NO";
            if (!isValid && Literal().IsMatch(value))
            {
                yield return (entry.KeyAt, Usage(entry.Key));
            }
        }
    }

    private static IEnumerable<(int At, string Text)> InLines(string plain)
    {
        foreach (Match line in Line().Matches(plain))
        {
            var name = line.Groups["name"];
            var key = name.Value.ToLowerInvariant();
            if (FindMisspelling(key) is { } misspelling)
            {
                yield return (name.Index, misspelling);
            }
            else if (Keys.Contains(key) && !Literal().IsMatch(line.Groups["values"].Value.Trim()))
            {
                yield return (name.Index, Usage(key));
            }
        }
    }

    // redis-cli has flags with similar names, such as --cluster-timeout.
    private static IEnumerable<(int At, string Text)> InFlags(string plain)
    {
        var isOfTool = false;
        foreach (Match word in CommandWord().Matches(plain))
        {
            var name = word.Groups["name"];
            if (!name.Success)
            {
                isOfTool = word.Groups["tool"].Success;
            }
            else if (name.Value == "cluster")
            {
                isOfTool = true;
            }
            else if (!isOfTool && FindMisspelling(name.Value.ToLowerInvariant()) is { } misspelling)
            {
                yield return (name.Index, misspelling);
            }
        }
    }

    private static string? FindMisspelling(string name)
    {
        var dashed = name.Replace('_', '-');
        var meant = dashed is "cluster-timeout" or "node-timeout" or $"{Timeout}-ms" ? Timeout
            : Array.Find(Keys, key => MemberlistKeys.Distance(key, dashed) <= MaxTypos);
        return meant is null || meant == name ? null : $"{name} is not a known key. Write {meant}";
    }

    private static string Usage(string key) =>
        key == Timeout ? $"{key} takes one whole number of milliseconds, without a unit" : $"{key} takes yes or no";

    // A line with other signs can belong to a script or a template.
    [GeneratedRegex(@"^[ \t]*(?<name>[\w-]+)(?<values>[ \t][\w. \t,-]*)?\r?$",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Line();

    [GeneratedRegex(@"--(?<name>\w[\w.-]*)|(?<tool>-cli\b)|-server\b|\b(?:command|image):",
        RegexOptions.NonBacktracking)]
    private static partial Regex CommandWord();

    // The cluster mode, a primary, or the start of another server.
    [GeneratedRegex(@"(^[ \t]*|--)(cluster-enabled[\s""',\\-]+(?<mode>yes|no)"
        + @"|(?<primary>replicaof|slaveof)[\s""',\\-]+((?<none>no[\s""',\\-]+one)|\S+))|-server |\b(command|args):",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex Role();

    [GeneratedRegex(@"^[\w.]+$", RegexOptions.NonBacktracking)]
    private static partial Regex Literal();

    [GeneratedRegex("^(?:0|[1-9][0-9]*)$", RegexOptions.NonBacktracking)]
    private static partial Regex Number();
}
