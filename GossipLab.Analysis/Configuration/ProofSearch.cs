using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Primitives;

namespace GossipLab.Analysis.Configuration;

/// <summary>
/// Looks for a proof that the settings of a text are in effect. Four kinds of text can have one: the program's own
/// file, the values of a known chart, plain command lines, and containers that are followed completely. Any other
/// text has none, whether or not something in it is known to lose settings.
/// </summary>
/// <param name="members">The configurations that are judged; at least one.</param>
/// <param name="pool">The gossip pool, if the program has two.</param>
/// <param name="groups">The number of different sets of settings among them. Each gets an answer.</param>
/// <param name="isJudged">Says whether the settings of another text are among those that are judged.</param>
internal sealed partial class ProofSearch(
    List<FoundConfiguration> members, GossipPool pool, int groups, Func<GossipConfiguration, bool> isJudged)
{
    private const int MaxCalls = 200;

    private readonly FoundConfiguration _first = members[0];
    private int _calls;

    /// <summary>The proof, or why it is missing. It is computed when it is first needed.</summary>
    public SettingsProof Result => field ??= FindGuarded();

    /// <summary>Returns whether a flag sets the one timeout of a program after the only file that it reads.</summary>
    /// <param name="format">The format of the program.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <param name="paths">The files that they name; null if they are not known.</param>
    public static bool OverridesFile(ConfigurationFormat format, List<string> arguments, List<string>? paths) =>
        format is TimeoutFormat { CommandLine: { } syntax } timeout && paths is [var file]
        && arguments.FirstOrDefault() == file && syntax.Read(arguments, out _).Contains(timeout.Key);

    private SettingsProof FindGuarded()
    {
        var proof = SettingsProof.Unevaluated;
        ParserGuard.FindError(() => proof = Find());
        return proof;
    }

    private SettingsProof Find()
    {
        var format = _first.Format;
        var whole = _first.Text.Whole;
        var plain = CommentMask.Apply(whole);
        if (format.SettingNames.Count == 0)
        {
            return new(IsGiven: true, "No setting changes the gossip of this program.");
        }

        if (TemplateMask.HasDirectives(plain) || InsertedLine().IsMatch(plain))
        {
            return SettingsProof.Missing("A template or a variable can add or remove lines", "Check the rendered text");
        }

        if (RepeatedKeys.Find(_first) is { } line)
        {
            return SettingsProof.Missing($"Line {line} repeats a key, which YAML forbids", "Keep one of them");
        }

        if (members.Select(FurtherDocuments.Find).FirstOrDefault(one => one is not null) is { } later)
        {
            var reason = $"Line {later} {FurtherDocuments.Warning}";
            return SettingsProof.Missing(reason, "Merge the two") with { LacksMember = true };
        }

        if (Manifests.FindReplacement(members) is { } place)
        {
            var reason = $"Line {EmbeddedText.Of(whole).PlaceOf(place).Line} begins a second copy of a key or an "
                + "object around them, which replaces the first";
            return SettingsProof.Missing(reason, "Merge the two") with { LacksMember = true };
        }

        if (PartialRollout().Match(plain) is { Success: true } partition)
        {
            var reason = $"With the partition in line {EmbeddedText.Of(whole).PlaceOf(partition.Index).Line}, the pods "
                + "with lower numbers are not updated";
            return SettingsProof.Missing(reason, "Check the text with which the rollout ends");
        }

        if (ComposeAliases.AreResolved(whole))
        {
            return ComposeAliases.FindResolved(whole) is { } resolved
                ? GossipConfiguration.Read(resolved, pool, _first.Choice).Proof : SettingsProof.Unevaluated;
        }

        if (ContainerProof.Find(members, groups, StartsWithJudged) is { } containers)
        {
            return containers;
        }

        if (format.FindProof(members) is { } document)
        {
            return document;
        }

        var commands = ShellScript.CommandsOf(plain.ReplaceLineEndings("\n"), []);
        if (!AreCalls(plain, commands))
        {
            return SettingsProof.Unevaluated;
        }

        if (plain.Contains("\\\r\n", StringComparison.Ordinal))
        {
            return SettingsProof.Missing(
                "A shell does not continue a line that ends as on Windows (CR LF)", "Save it with the endings of Unix");
        }

        return commands.Exists(StartsOutside) && commands.Count > 1
            ? SettingsProof.Missing("A line starts the program without a cluster", "Correct it, or leave it out")
            : new(IsGiven: true, "This is about the command line as it is written.");
    }

    private bool StartsOutside(ShellCommand command) =>
        _first.Format.CommandLine?.ArgumentsOf(command.Words) is { } arguments
        && _first.Format.Files.PathsOf(image: "", arguments) is []
        && _first.Format.Files.IsOutside(image: "", arguments, texts: []);

    // The text has nothing but calls of the program and of its tools, or nothing but its flags.
    private bool AreCalls(string plain, List<ShellCommand> commands)
    {
        if (_first.Format.CommandLine is not { } syntax || Shell().IsMatch(plain)
            || commands.Exists(command => command.FollowsBranch))
        {
            return false;
        }

        if (commands.TrueForAll(command => command.Words[0] is ['-', _, ..]))
        {
            return IsCall(syntax, [.. commands.SelectMany(command => command.Words)]);
        }

        var calls = commands.Select(command => command.Words)
            .Where(words => !_first.Format.Files.Tools.Contains(ShellCommand.NameOf(words[0])))
            .Select(syntax.ArgumentsOf).ToList();
        return calls.Count > 0 && calls.TrueForAll(arguments => arguments is not null && IsCall(syntax, arguments));
    }

    private bool IsCall(CommandSyntax syntax, List<string> arguments)
    {
        var rules = _first.Format.Files;
        var paths = rules.KnowsArguments ? rules.PathsOf(image: "", arguments) : [];
        var hasOtherFile = paths is not [] && !OverridesFile(_first.Format, arguments, paths);
        syntax.Read(arguments, out var stray);
        return stray is null && !hasOtherFile && syntax.ValuesOf(arguments) is not null
            && StartsWithJudged(syntax, arguments);
    }

    // The arguments are read as a command line of their own, so no other part of the text can lend them a setting.
    private bool StartsWithJudged(CommandSyntax syntax, List<string> arguments)
    {
        _calls++;
        if (_calls > MaxCalls)
        {
            return false;
        }

        var words = arguments.Select(word => word.Replace(ConfigurationScanner.Unknown, 'x'))
            .Select(word => word.AsSpan().ContainsAny(" \n\"") ? $"'{word}'" : word);
        var line = $"{syntax.Names[0]} {syntax.Subcommand} {string.Join(' ', words)}";
        var read = GossipConfiguration.Read(line, pool, new ProgramChoice(_first.Format));
        return read.Groups.All(isJudged);
    }

    // A line that only a variable or a template fills, or code of Chef or Puppet.
    [GeneratedRegex(@"^[ \t]*(?:\$\{[^}\n]*\}|\$[A-Za-z_]\w*|\{\{[^}\n]*\}\}),?[ \t]*\r?$|<%",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex InsertedLine();

    // The key of a StatefulSet, or that of a chart for it.
    [GeneratedRegex("""\b(?:updateP|p)artition"?: +["']?[1-9]""", RegexOptions.NonBacktracking)]
    private static partial Regex PartialRollout();

    // An assignment, or a variable that adds a text only if it is set.
    [GeneratedRegex(@"^[ \t]*(?:export +)?\w+\+?=|\$\{\w+:?\+", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Shell();
}
