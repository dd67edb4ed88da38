using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>The ways in which Consul's image and chart give an agent settings that no flag in the text names.</summary>
internal static partial class ConsulContainer
{
    /// <summary>Returns a warning for each such way that the text of some configurations uses.</summary>
    public static IEnumerable<ConfigurationNote> FindUnread(IReadOnlyList<FoundConfiguration> members)
    {
        var whole = EmbeddedText.Of(members[0].Text.Whole);
        var plain = CommentMask.Apply(whole.Text);
        if (plain.Contains("extraVolumes", StringComparison.Ordinal) && Load().Match(plain) is { Success: true } load)
        {
            yield return Warn(load, "adds the files of a volume, which are not read. Give those instead");
        }

        if (members.Any(member => member.Syntax == ConfigurationSyntax.Flags)
            && Variables().Match(plain) is { Success: true } variables)
        {
            yield return Warn(variables, "can set CONSUL_LOCAL_CONFIG, and is not read. Give the text with its "
                + "variables, as \"docker compose config\" prints it");
        }

        ConfigurationNote Warn(Match sign, string text) =>
            new(whole.PlaceOf(sign.Index).Line, 1, ConfigurationNoteKind.Warning, sign.Value, text);
    }

    /// <summary>Returns whether a compose file starts the image with its own command, "agent -dev".</summary>
    public static bool HasDefaultCommand(string plain) => Service().IsMatch(plain) && !Command().IsMatch(plain);

    [GeneratedRegex("""^services:.*\bimage: *["']?(?:hashicorp/)?consul[:\s"']""",
        RegexOptions.NonBacktracking | RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex Service();

    [GeneratedRegex(@"\b(?:command|entrypoint|extends):", RegexOptions.NonBacktracking)]
    private static partial Regex Command();

    [GeneratedRegex(@"\bload: +true\b", RegexOptions.NonBacktracking)]
    private static partial Regex Load();

    [GeneratedRegex(@"\b(?:env[_-]file|envFrom)\b", RegexOptions.NonBacktracking)]
    private static partial Regex Variables();
}
