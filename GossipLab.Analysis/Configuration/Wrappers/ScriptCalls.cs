using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Compares the members that a script starts with the configurations that were found in it. A call can have its flags
/// in a variable, or a file that the text does not show.
/// </summary>
internal static class ScriptCalls
{
    private const int MaxWords = 64; // Before the name of the program.

    private const string Warning = "the script starts further members, whose settings are not read. Give all members "
        + "their settings in the same way, or give the file of each";

    /// <summary>Returns a doubt if some calls have none of the configurations; otherwise null.</summary>
    /// <param name="found">The configurations of one program in one text; at least one.</param>
    public static Doubt? FindUnread(IReadOnlyList<FoundConfiguration> found)
    {
        var format = found[0].Format;
        var plain = CommentMask.Apply(found[0].Text.Whole).ReplaceLineEndings("\n");
        if (format.CommandLine is not { } syntax || ChartValues.RootOf(found[0]) is { Entries.Count: > 0 })
        {
            return null;
        }

        var commands = ShellScript.CommandsOf(plain, []);
        var calls = commands.Select(command => ArgumentsOf(format, syntax, command.Words)).OfType<List<string>>()
            .Where(arguments => !IsOutside(format, arguments)).ToList();
        var withFlag = calls.Count(arguments => arguments.Exists(word => IsSetting(format, word)));
        var withoutFlag = found.Count(one => !format.HasSettings(one) || !IsInCall(one));

        // A script can change its folder between writing a file and reading it.
        var names = calls.SelectMany(arguments => format.Files.PathsOf(image: "", arguments) ?? [])
            .Select(ShellCommand.NameOf).ToHashSet();
        var files = commands.Count(command =>
            command is { Appends: false, Output: { } path } && names.Contains(ShellCommand.NameOf(path)));
        var isUnread = (withFlag > 0 && calls.Count - withFlag > withoutFlag)
            || (calls.Count > 1 && files > found.Count);
        return isUnread ? new Doubt(found[0].Line, Warning) : null;
    }

    // After another program, the name can also be that of a user, a folder or a package.
    private static List<string>? ArgumentsOf(ConfigurationFormat format, CommandSyntax syntax, List<string> words) =>
        syntax.ArgumentsOf(words) ?? Enumerable.Range(0, Math.Min(words.Count, MaxWords))
            .Select(start => syntax.ArgumentsOf(words[start..])).OfType<List<string>>()
            .LastOrDefault(arguments => syntax.Subcommand is not null || syntax.Read(arguments, out _).Count > 0
                || format.Files.PathsOf(image: "", arguments) is [_, ..]);

    private static bool IsOutside(ConfigurationFormat format, List<string> arguments) =>
        format.Files.PathsOf(image: "", arguments) is [] && format.Files.IsOutside(image: "", arguments, texts: []);

    private static bool IsSetting(ConfigurationFormat format, string word) =>
        format.SettingNames.Any(name => word.Contains(name, StringComparison.OrdinalIgnoreCase));

    private static bool IsInCall(FoundConfiguration found) => found.Syntax == ConfigurationSyntax.Flags
        || (found.Format is GossipFormat rules && rules.IsOnCommandLine(found));
}
