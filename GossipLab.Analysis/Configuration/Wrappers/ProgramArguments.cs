using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Computes the arguments that the program of each container gets. A gossip flag in the text counts only if the program
/// takes it from these.
/// </summary>
/// <param name="syntax">How the program reads its arguments.</param>
/// <param name="run">The container whose files and scripts are followed; null (default) for none.</param>
internal sealed partial class ProgramArguments(CommandSyntax syntax, ContainerRun? run = null)
{
    private const int MaxShells = 2;
    private const int MaxScripts = 8;

    // Programs that run the rest of their arguments.
    private static readonly string[] Launchers =
    [
        "exec", "env", "tini", "dumb-init", "catatonit", "gosu", "su-exec", "setpriv", "runuser", "chroot",
        "nice", "ionice", "nohup", "setsid", "stdbuf", "taskset", "numactl", "timeout", "command", "busybox",
    ];

    private int _scripts;

    /// <summary>Returns the first line with a flag that the program may not get; null for none.</summary>
    /// <returns>The number of the line, and what to say about it after that.</returns>
    public static (int Line, string Warning)? FindLost(string whole, ConfigurationFormat format)
    {
        if (format.CommandLine is not { } syntax || ComposeAliases.AreResolved(whole))
        {
            return null;
        }

        var arguments = new ProgramArguments(syntax);
        var lines = whole.Replace("\r\n", "\n", StringComparison.Ordinal).Split('\n');
        foreach (var container in Container.FindAll(lines))
        {
            var text = string.Join('\n', container.Lines.Select(line => line.Text));
            if (arguments.Check(text, arguments.VectorOf(container, container.Words)) is { } lost)
            {
                return (container.Lines[text.AsSpan(0, lost.At).Count('\n')].Index + 1, lost.Warning);
            }

            container.Lines.ForEach(line => lines[line.Index] = "");
        }

        var rest = string.Join('\n', lines);
        return ContinuedCommands.FindDetached(rest) ?? arguments.CheckShells(CommentMask.Apply(rest));
    }

    /// <summary>Returns the arguments of each start of the program in a container.</summary>
    /// <param name="run">The container. Its commands are run as far as the result is enumerated.</param>
    /// <param name="syntax">How the program reads its arguments.</param>
    public static IEnumerable<List<string>> StartsOf(ContainerRun run, CommandSyntax syntax)
    {
        var arguments = new ProgramArguments(syntax, run);
        var words = run.Container.HasEntrypoint ? run.Container.Words : run.Enter(run.Container.Words);
        var command = new ShellCommand { Words = arguments.VectorOf(run.Container, words) };
        return command.Words is [] ? [] : arguments.StartsOf([command], shells: 0).Where(IsMember);
    }

    /// <summary>Returns whether a path is that of a script with which a known image starts its program.</summary>
    public static bool IsOfImage(string path) => ImageScript().IsMatch(path);

    // Scripts, units and Dockerfiles also call "sh -c". Their variables are not known, so only later flags are checked.
    private (int Line, string Warning)? CheckShells(string plain)
    {
        foreach (Match call in ShellCall().Matches(plain))
        {
            var words = call.Value[0] == '[' ? YamlValue.Read(call.Value).Items
                : ShellScript.CommandsOf(call.Value, []).FirstOrDefault()?.Words;
            if (words is [_, _, _, _, ..] && Check(call.Value, words) is { } lost)
            {
                return (EmbeddedText.Of(plain).PlaceOf(call.Index + lost.At).Line, lost.Warning);
            }
        }

        return null;
    }

    private (int At, string Warning)? Check(string text, List<string> vector)
    {
        var flags = Flag().Matches(CommentMask.Apply(text)).Select(flag => flag.Groups["name"])
            .Where(name => syntax.IsSetting(name.Value)).ToList();
        if (flags is [])
        {
            return null;
        }

        var starts = StartsOf(vector);
        var taken = new List<string>();
        foreach (var start in starts)
        {
            var settings = syntax.Read(start, out var stray);
            if (stray is { } index)
            {
                return (flags[0].Index, DescribeStray(start, index));
            }

            if (settings is [])
            {
                return (flags[0].Index, DescribeLost(flags[0].Value, isStarted: true));
            }

            taken.AddRange(settings);
        }

        var byName = taken.ToLookup(name => name);
        var lost = flags.GroupBy(flag => flag.Value).SelectMany(same => same.Skip(byName[same.Key].Count()));
        return lost.FirstOrDefault() is { } first
            ? (first.Index, DescribeLost(first.Value, starts.Count > 0)) : null;
    }

    private List<string> VectorOf(Container container, List<string> words)
    {
        var name = container.Image;
        if (syntax.Images.Any(image => name.Contains(image, StringComparison.Ordinal)))
        {
            return [syntax.Names[0], .. words];
        }

        return container.HasEntrypoint ? [.. words.SkipWhile(string.IsNullOrEmpty)] : AfterEntrypoint(words);
    }

    // The script of an image runs its arguments, and puts the program first if they do not begin with one.
    private List<string> AfterEntrypoint(List<string> words) => words is [var first, ..]
        && (first is ['-', ..] or [ConfigurationScanner.Unknown] || first == syntax.Subcommand
            || first.EndsWith(".conf", StringComparison.Ordinal)) ? [syntax.Names[0], .. words] : words;

    private List<List<string>> StartsOf(List<string> vector) => [.. StartsOf(vector, shells: 0).Where(IsMember)];

    private IEnumerable<List<string>> StartsOf(List<ShellCommand> commands, int shells)
    {
        foreach (var command in commands)
        {
            run?.Files.Run(command);
            foreach (var start in StartsOf(command.Words, shells))
            {
                yield return start;
            }
        }
    }

    // Returns the arguments of each start of the program.
    private IEnumerable<List<string>> StartsOf(List<string> command, int shells)
    {
        if (run is not null && FindScript(command, run.Files) is { } call)
        {
            _scripts++;
            return _scripts <= MaxScripts && run.Files.Read(call[0]) is [var mounted]
                ? StartsOf(ShellScript.CommandsOf(mounted.Text, call), shells) : [];
        }

        var words = command is ["eval", .. var parts] ? ["sh", "-c", string.Join(' ', parts)] : SkipLaunchers(command);
        if (words is [var program, .. var arguments] && IsProgram(program))
        {
            if (syntax.Subcommand is null)
            {
                return [arguments];
            }

            return arguments.FirstOrDefault() == syntax.Subcommand ? [arguments[1..]] : [];
        }

        if (words is [] || !IsShell(words[0]) || shells == MaxShells)
        {
            return [];
        }

        var options = words.Skip(1).TakeWhile((word, before) => word is ['-', ..] || words[before] is ['-', .., 'o'])
            .ToList();
        var rest = words[(options.Count + 1)..];
        var hasScript = options.Exists(option => option is ['-', not '-', ..] && option.Contains('c'));
        if (hasScript && rest is [var script, .. var parameters])
        {
            return StartsOf(ShellScript.CommandsOf(script, parameters), shells + 1);
        }

        return rest is [var file, ..] && IsScript(file) ? StartsOf(rest, shells + 1) : [];
    }

    // Returns the path and the arguments of a script of the text that a command runs; null if it runs none.
    private List<string>? FindScript(List<string> command, ContainerFiles files)
    {
        var isRunner = command is [var first, ..] && (IsShell(first) || Launchers.Contains(NameOf(first)));
        var at = isRunner ? command.FindIndex(word => files.Has(word) || IsProgram(word) || IsScript(word)
            || word.Contains(' ', StringComparison.Ordinal)) : 0;
        return at >= 0 && at < command.Count && files.Has(command[at]) ? command[at..] : null;
    }

    // A script that is given the name of the program is taken to run it. The user of gosu can have that name too.
    private List<string> SkipLaunchers(List<string> words)
    {
        if (words is [] || !(Launchers.Contains(NameOf(words[0])) || IsScript(words[0])))
        {
            return words;
        }

        var script = words.FindLastIndex(word => ImageScript().IsMatch(word));
        var arguments = words[(script + 1)..];
        var rest = script < 0 ? words : AfterEntrypoint(run?.Enter(arguments) ?? arguments);
        return [.. rest.SkipWhile((word, index) => !(IsProgram(word) || IsShell(word)) || IsUser(index))];

        bool IsUser(int index) => index > 0 && NameOf(rest[index - 1]) is "gosu" or "su-exec" or "-u" or "--reuid";
    }

    private bool IsProgram(string word) => !word.AsSpan().ContainsAny(" \n=") && !NameOf(word).Contains('.')
        && syntax.Names.Any(name => NameOf(word).Contains(name, StringComparison.Ordinal));

    private static bool IsMember(List<string> arguments) => arguments is not ["--version" or "-version"];

    private static bool IsShell(string word) => NameOf(word) is "sh" or "bash" or "ash" or "dash";

    private static bool IsScript(string word) => word.EndsWith(".sh", StringComparison.Ordinal);

    private static string NameOf(string path) => ShellCommand.NameOf(path);

    // Arguments are not quoted: they can be passwords, and the answer can end up in the log of a pipeline.
    private string DescribeStray(List<string> arguments, int index) => arguments[index] switch
    {
        [ConfigurationScanner.Unknown, ..] =>
            "a variable adds arguments that are not known, and can override this flag. Put it before the flag",
        _ when syntax.LacksValue(arguments, index) => $"argument {index + 1} is a flag without a value, so the "
            + "program takes the next flag as its value, or does not start. Give it a value, or remove it",
        _ => $"the program does not take argument {index + 1} of the {arguments.Count} that it gets here. Make each "
            + "flag one argument, without comments, backslashes or further words",
    };

    private static string DescribeLost(string flag, bool isStarted) => isStarted
        ? $"the program starts without the flag {flag}. Put it into the command of the program: within the script of "
            + "sh -c, and before any line break, comment or operator that ends the command"
        : $"this command is not known to start the program with the flag {flag}. Call the program directly, with each "
            + "flag as an argument of its own";

    [GeneratedRegex(@"(?:^|[^\w./-]|\\n)--?(?<name>[a-zA-Z][\w.-]*)", RegexOptions.NonBacktracking)]
    private static partial Regex Flag();

    [GeneratedRegex(@"\b(?:ba)?sh +-[a-z]*c (?:\\\n|.)*|\[\s*""[\w/]*sh"",[^\]]*", RegexOptions.NonBacktracking)]
    private static partial Regex ShellCall();

    // Those of Docker's official images and of Bitnami's.
    [GeneratedRegex(@"^(?:\S*docker-entrypoint|/opt/bitnami/\S*/(?:run|entrypoint)|/run)\.sh$",
        RegexOptions.NonBacktracking)]
    private static partial Regex ImageScript();
}
