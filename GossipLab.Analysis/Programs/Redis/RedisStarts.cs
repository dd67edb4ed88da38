using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>Reads what depends on how many nodes a text or one of its lines starts.</summary>
internal static partial class RedisStarts
{
    /// <summary>Says why a node can have been passed over; null if no line suggests that.</summary>
    /// <param name="plain">The whole text without comments.</param>
    public static string? FindUnread(string plain)
    {
        if (FromInput().IsMatch(plain))
        {
            return "A server here reads its settings from its standard input, which is not read. Give it a file.";
        }

        var lines = plain.ReplaceLineEndings("\n").Replace("\\\n", " ", StringComparison.Ordinal).Split('\n');
        return lines.Any(HasNodeWithoutTimeout)
            ? "A line here starts several servers, and not each has the timeout. Give each the flag, or a line of its "
                + "own." : null;

        static bool HasNodeWithoutTimeout(string line) => line.AsSpan().Count("--cluster-enabled") is > 1 and var nodes
            && Server().Count(line) > 1 && line.AsSpan().Count("--cluster-node-timeout") < nodes;
    }

    /// <summary>Returns whether a replica may never take over. Within one node, the last value counts.</summary>
    /// <param name="plain">The whole text without comments.</param>
    public static bool ForbidsFailover(string plain)
    {
        var values = NoFailover().Matches(plain).Select(found => found.Groups["yes"].Success).ToList();
        return plain.AsSpan().Count("cluster-enabled") <= 1 ? values.LastOrDefault() : values.Contains(true);
    }

    [GeneratedRegex(@"(?:redis|valkey)-server\b", RegexOptions.NonBacktracking)]
    private static partial Regex Server();

    [GeneratedRegex(@"\| *\S*(?:redis|valkey)-server +-(?:\s|$)", RegexOptions.NonBacktracking)]
    private static partial Regex FromInput();

    [GeneratedRegex(@"cluster-(replica|slave)-no-failover[\s""',\\-]+((?<yes>yes)|no)",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase)]
    private static partial Regex NoFailover();
}
