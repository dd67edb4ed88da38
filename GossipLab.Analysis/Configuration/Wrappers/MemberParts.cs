using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>Divides a text that starts several members: into services, or into command lines.</summary>
internal static partial class MemberParts
{
    /// <summary>What to say about the line that <see cref="FindExtending"/> returns.</summary>
    public const string ExtendsWarning = "this service extends another, and may run with other settings. Give the "
        + "output of docker compose config";

    /// <summary>Returns the services of a compose file; empty if they cannot be read one by one.</summary>
    /// <param name="text">The text.</param>
    /// <param name="root">Its structure.</param>
    /// <param name="rest">The text before and after the services.</param>
    public static List<EmbeddedText> Services(EmbeddedText text, ConfigurationEntry root, out EmbeddedText[] rest)
    {
        rest = [];

        // With an alias, a service takes its settings from another place.
        if (root.Named("services").LastOrDefault() is not { Entries.Count: > 1 } block
            || ComposeAliases.AreIn(CommentMask.Apply(text.Text)))
        {
            return [];
        }

        var next = root.Entries.FirstOrDefault(entry => entry.KeyAt > block.KeyAt);
        var end = next is null ? text.Text.Length : StartOfLine(text.Text, next.KeyAt);
        List<int> starts = [.. block.Entries.Select(entry => StartOfLine(text.Text, entry.KeyAt)).Distinct()];
        rest = [text.Lines(0, starts[0]), text.Lines(Math.Max(end, starts[^1]), text.Text.Length)];
        return Divide(text, starts, Math.Max(end, starts[^1]));
    }

    /// <summary>Returns the services of a whole text; empty unless it is such a compose file.</summary>
    public static List<EmbeddedText> Services(string whole) => whole.Contains("services:", StringComparison.Ordinal)
        && ConfigurationFinder.ReadYaml(TemplateMask.Apply(whole)) is { } root
            ? Services(EmbeddedText.Of(whole), root, out _) : [];

    /// <summary>Returns the name of a service.</summary>
    public static string NameOf(EmbeddedText service) => service.Text.Split(':', 2)[0].Trim();

    /// <summary>Returns the services in which nothing was read.</summary>
    /// <param name="members">The configurations of one program in one text; at least one.</param>
    public static IEnumerable<EmbeddedText> FindUnread(IReadOnlyList<FoundConfiguration> members) =>
        Services(members[0].Text.Whole).Where(service => !members.Any(one => Has(service, one)));

    /// <summary>Returns the services that have the image of a member, but in which nothing was read.</summary>
    /// <param name="members">The configurations of one program in one text; at least one.</param>
    public static IEnumerable<EmbeddedText> FindSkipped(IReadOnlyList<FoundConfiguration> members)
    {
        var services = Services(members[0].Text.Whole).ToLookup(service => members.Any(one => Has(service, one)));
        var images = services[true].Select(ImageOf).Where(image => image.Length > 0).ToHashSet();
        return services[false].Where(service => images.Contains(ImageOf(service)));

        static string ImageOf(EmbeddedText service) => Image().Match(service.Text).Groups["name"].Value;
    }

    /// <summary>Returns those of them without a command. One that has its own can be a tool, and no member.</summary>
    /// <param name="members">The configurations of one program in one text; at least one.</param>
    public static IEnumerable<EmbeddedText> FindWithoutCommand(IReadOnlyList<FoundConfiguration> members) =>
        FindSkipped(members).Where(service => !Command().IsMatch(service.Text));

    /// <summary>Returns the line of a service that can be a member by its key extends; null for none.</summary>
    /// <param name="members">The configurations of one program in one text; at least one.</param>
    public static int? FindExtending(IReadOnlyList<FoundConfiguration> members) => FindUnread(members)
        .FirstOrDefault(service => Extends().IsMatch(service.Text) && !Image().IsMatch(service.Text))?.PlaceOf(0).Line;

    /// <summary>
    /// Returns the command lines of a text; empty if it has only one. A new one begins on a line that does not continue
    /// a list of flags, if it repeats a flag of the one before.
    /// </summary>
    /// <param name="text">The text.</param>
    /// <param name="plain">The same text without comments.</param>
    /// <param name="flags">Its flags.</param>
    public static List<EmbeddedText> Commands(EmbeddedText text, string plain, ConfigurationEntry flags)
    {
        List<int> starts = [0];
        var earlier = new HashSet<string>();
        var present = new HashSet<string>();
        var begin = 0;
        var end = 0;
        foreach (var flag in flags.Entries)
        {
            if (FindStatement(plain, end, flag.KeyAt) is { } statement)
            {
                earlier.UnionWith(present);
                present = [];
                begin = statement;
            }

            if (earlier.Contains(flag.Key))
            {
                starts.Add(begin);
                earlier = [];
            }

            present.Add(flag.Key);
            end = flag.End;
        }

        return starts.Count > 1 ? Divide(text, starts, plain.Length) : [];
    }

    // A single command is read from the whole text, whose first flag can be that of another service.
    private static bool Has(EmbeddedText service, FoundConfiguration member)
    {
        if (member is { Syntax: ConfigurationSyntax.Flags, Text.IsWhole: true })
        {
            var plain = CommentMask.Apply(service.Text);
            return member.Format.FindInCommand(service, plain, FlagReader.Read(plain)).Any();
        }

        return member.Line >= service.PlaceOf(0).Line
            && member.Line <= service.PlaceOf(Math.Max(0, service.Text.Length - 1)).Line;
    }

    private static List<EmbeddedText> Divide(EmbeddedText text, List<int> starts, int end) =>
    [
        .. starts.Select((start, index) =>
            text.Lines(start, index < starts.Count - 1 ? starts[index + 1] : end)),
    ];

    // Returns the first line between two flags that begins a new statement.
    private static int? FindStatement(string text, int from, int to)
    {
        for (var at = from; at < to; at++)
        {
            if (text[at] == '\n' && !text.AsSpan(from..at).TrimEnd('\r').EndsWith("\\") && !Continues(text, at + 1))
            {
                return at + 1;
            }
        }

        return null;
    }

    private static bool Continues(string text, int start)
    {
        var length = text.AsSpan(start).IndexOf('\n');
        return Continuation().IsMatch(length < 0 ? text.AsSpan(start) : text.AsSpan(start, length));
    }

    private static int StartOfLine(string text, int at) => at > 0 ? text.LastIndexOf('\n', at - 1) + 1 : 0;

    [GeneratedRegex(@"\b(?:command|entrypoint)\b", RegexOptions.NonBacktracking)]
    private static partial Regex Command();

    [GeneratedRegex(@"^[^#\n]*\bextends:", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Extends();

    // An empty line, a flag, a value in a list, or more words for a variable.
    [GeneratedRegex("""^\s*(?:$|(?:- +)?["']?--?\w|(?:- +|["'])\S*\s*$|\w+(?:\+=|="?\$))""",
        RegexOptions.NonBacktracking)]
    private static partial Regex Continuation();

    // Without its tag: members can have different versions.
    [GeneratedRegex("""\bimage: *["']?(?<name>(?:[^\s"']*/)?[^\s"':@]+)""", RegexOptions.NonBacktracking)]
    private static partial Regex Image();
}
