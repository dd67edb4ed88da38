using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>Recognizes programs by their command line.</summary>
internal static partial class AgentCommandLine
{
    /// <summary>Returns the flags of a program with gossip; null if the text has no such command line.</summary>
    /// <param name="text">The text with the command line.</param>
    /// <param name="masked">The same text without the expressions of a template.</param>
    public static FoundConfiguration? Find(EmbeddedText text, string masked)
    {
        masked = CommentMask.Apply(masked);
        var flags = FlagReader.Read(masked);
        var program = ProgramOf(flags, masked);
        return program == GossipProgram.Unknown ? null
            : new FoundConfiguration(text, ConfigurationSyntax.Flags, flags, program);
    }

    private static GossipProgram ProgramOf(ConfigurationEntry flags, string masked)
    {
        if (flags.Entries.Any(flag => flag.Key.StartsWith("cluster.", StringComparison.Ordinal)))
        {
            return GossipProgram.Alertmanager;
        }

        if (flags.Entries.Any(flag => flag.Key.StartsWith("memberlist.", StringComparison.Ordinal)))
        {
            return GossipProgram.Loki;
        }

        return FindAgent(masked).Groups["program"].Value switch
        {
            "serf" => GossipProgram.Serf,
            "consul" => GossipProgram.Consul,
            _ => GossipProgram.Unknown,
        };
    }

    /// <summary>Returns whether a text starts a Consul agent in development mode, which has other defaults.</summary>
    public static bool IsDevelopment(string text) => Development().IsMatch(CommentMask.Apply(text));

    /// <summary>Returns the position after the name and the command of an agent; 0 if there is none.</summary>
    /// <param name="text">A text without comments.</param>
    public static int EndOfAgent(string text) => FindAgent(text) is { Success: true } found
        ? found.Index + found.Length : 0;

    // In a compose file or a manifest, only the image names the program.
    private static Match FindAgent(string text) =>
        Agent().Match(text) is { Success: true } found ? found : AgentOfImage().Match(text);

    [GeneratedRegex("""\b(?<program>serf|consul)(?::[\w.-]+)?["',\s]+agent\b""", RegexOptions.NonBacktracking)]
    private static partial Regex Agent();

    [GeneratedRegex("""
        \bimage: *["']?(?:[\w.-]+/)*(?<program>serf|consul)[:"'\s][\s\S]*?\b(?:command|args):[\s"'\[>|-]*agent\b
        """, RegexOptions.NonBacktracking)]
    private static partial Regex AgentOfImage();

    [GeneratedRegex("""\bagent\b[^\n]*?[\s"']-dev\b""", RegexOptions.NonBacktracking)]
    private static partial Regex Development();
}
