using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>How a program reads its arguments. The defaults are those of Go's package "flag".</summary>
/// <param name="Names">Words of which the name of its executable has one.</param>
/// <param name="IsSetting">Says whether the flag with a name matters for gossip.</param>
internal sealed partial record CommandSyntax(string[] Names, Func<string, bool> IsSetting)
{
    /// <summary>The word before the flags; null (default) for none.</summary>
    public string? Subcommand { get; init; }

    /// <summary>Parts of the names of images whose entrypoint is the program itself.</summary>
    public string[] Images { get; init; } = [];

    /// <summary>The flags that change the defaults of gossip settings, with their dashes.</summary>
    public string[] ModeFlags { get; init; } = [];

    /// <summary>What a flag begins with.</summary>
    public string Dashes { get; init; } = "-";

    /// <summary>Whether the arguments are a file and further lines for it, with a space before each value.</summary>
    public bool TakesLines { get; init; }

    /// <summary>Returns the greatest number of words that the flag with a name takes.</summary>
    public Func<string, int> MaxValues { get; init; } = _ => 1;

    /// <summary>Says whether the flag with a name takes even another flag as its value. By default none does.</summary>
    public Func<string, bool> NeedsValue { get; init; } = _ => false;

    /// <summary>The names of those among these flags that need no value as the last argument.</summary>
    public string[] FinalFlags { get; init; } = [];

    /// <summary>Says whether the value of a setting has a form that the program takes.</summary>
    public Func<string, bool> IsValue { get; init; } = value => !value.AsSpan().ContainsAny(" \n\"'\\");

    /// <summary>Returns the names of the settings that the program takes from its arguments.</summary>
    /// <param name="arguments">The words after the executable and the subcommand.</param>
    /// <param name="stray">Index of a word that it does not take, or that can override a setting; or null.</param>
    public List<string> Read(List<string> arguments, out int? stray)
    {
        var settings = new List<string>();
        var name = "";
        var free = TakesLines && arguments is [var file, ..] && IsPath(file) ? 1 : 0;
        foreach (var (index, word) in arguments.Index())
        {
            string[] values = [word];
            stray = index;
            if (word.StartsWith(Dashes, StringComparison.Ordinal))
            {
                var parts = TakesLines ? SplitLine(word) : word.Split('=', 2);
                name = parts[0].TrimStart('-');
                values = parts[1..];
                free = Math.Max(MaxValues(name), Math.Min(1, values.Length));
                var endsEarly = name.Length == 0 && (TakesLines || index < arguments.Count - 1);
                if (endsEarly || name.AsSpan().ContainsAny(" \n=") || LacksValue(arguments, index))
                {
                    return settings;
                }
            }
            else if (free == 0 && word is [ConfigurationScanner.Unknown, ..] && settings is [])
            {
                continue;
            }
            else if (word is "#" or [' ' or '\n', ..] || (!TakesLines && word is "true" or "false"))
            {
                return settings;
            }

            free -= values.Length;
            if (free < 0 || (IsSetting(name) && !values.All(IsValue)))
            {
                return settings;
            }

            if (IsSetting(name) && values.Length > 0)
            {
                settings.Add(name);
            }
        }

        stray = null;
        return settings;
    }

    /// <summary>Returns whether the argument at an index is a flag without the value that it needs.</summary>
    public bool LacksValue(List<string> arguments, int index) =>
        arguments[index].StartsWith(Dashes, StringComparison.Ordinal) && SplitLine(arguments[index]) is [var flag]
        && !flag.Contains('=') && NeedsValue(flag.TrimStart('-'))
        && (index + 1 < arguments.Count ? arguments[index + 1].StartsWith(Dashes, StringComparison.Ordinal)
            : !FinalFlags.Contains(flag.TrimStart('-')));

    /// <summary>Returns the arguments of a command that calls the program directly; null for any other.</summary>
    public List<string>? ArgumentsOf(List<string> command)
    {
        if (command is not [var program, .. var rest] || !Names.Contains(ShellCommand.NameOf(program)))
        {
            return null;
        }

        if (Subcommand is null)
        {
            return rest;
        }

        return rest.FirstOrDefault() == Subcommand ? rest[1..] : null;
    }

    /// <summary>Returns the values of the flags with some names; null if a variable can add such a flag.</summary>
    public List<string>? ValuesOf(List<string> arguments, params string[] names)
    {
        var values = new List<string>();
        string? open = null; // The flag that takes the next word.
        foreach (var word in arguments)
        {
            var isValue = open is not null && !word.StartsWith(Dashes, StringComparison.Ordinal);
            var parts = (isValue ? $"{open}={word}" : word).TrimStart('-').Split('=', 2);
            if (parts[0].Contains(ConfigurationScanner.Unknown))
            {
                return null;
            }

            if (names.Contains(parts[0]))
            {
                values.AddRange(parts[1..]);
            }

            var isFlag = word.StartsWith('-');
            open = isFlag && parts is [var name] && MaxValues(name) > 0 ? name : null;
        }

        return values;
    }

    private static bool IsPath(string word) =>
        !word.Any(char.IsWhiteSpace) && word.AsSpan().ContainsAny('.', '/', ConfigurationScanner.Unknown);

    // The values in one argument have quotes as in a shell, but no other signs.
    private static string[] SplitLine(string line) =>
        [.. LineWord().Matches(line).Select(word => word.Value.Trim('"', '\''))];

    [GeneratedRegex("""'[^']*'|"[^"]*"|\S+""", RegexOptions.NonBacktracking)]
    private static partial Regex LineWord();
}
