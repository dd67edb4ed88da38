using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>Follows the commands of one container, and notes what the program reads at each of its starts.</summary>
/// <param name="container">Its command line.</param>
/// <param name="mounts">Its entry in the text.</param>
/// <param name="files">Its files.</param>
/// <param name="rules">How the program finds its files.</param>
internal sealed partial class ContainerRun(
    Container container, ContainerMounts mounts, ContainerFiles files, FileRules rules)
{
    // Commands whose effect on the contents of files is computed, or that have none.
    private static readonly string[] FollowedCommands =
    [
        "sh", "bash", "set", "cd", "[", "test", "cp", "mv", "ln", "rm", "mkdir", "chmod", "chown", "cat", "echo",
        "printf", "sed", "envsubst", "tee",
    ];

    /// <summary>The command line of the container.</summary>
    public Container Container => container;

    /// <summary>The files of the container.</summary>
    public ContainerFiles Files => files;

    /// <summary>Its position in the whole text.</summary>
    public int Place => mounts.Offset + mounts.Entry.KeyAt;

    /// <summary>The image if its rules are known; otherwise empty.</summary>
    public string Image { get; init; } = "";

    /// <summary>The settings in the variable that the entrypoint of the image saves; null for none.</summary>
    public TextFile? Variable { get; init; }

    /// <summary>Its entry in the text, with its mounts.</summary>
    public ContainerMounts Mounts => mounts;

    /// <summary>The starts of the program with their arguments, also if its rules for files are not known.</summary>
    public List<ProgramStart> Calls { get; } = [];

    /// <summary>The starts of the program.</summary>
    public List<ProgramStart> Starts { get; } = [];

    /// <summary>Whether its command line names a script.</summary>
    public bool HasScript => container.Words.Exists(Script().IsMatch);

    /// <summary>Whether it has run only commands that write no gossip settings other than those of the text.</summary>
    public bool IsFollowed => files.Commands.Count > 0 && !files.HasUnseenScript && files.Commands
        .Select(command => command.Words is ["exec", var program, ..] ? program : command.Words[0])
        .All(program => files.Has(program) || FollowedCommands.Concat(rules.Preparers).Contains(NameOf(program)));

    /// <summary>Whether it runs another program of the image, which is no member.</summary>
    public bool IsTool => Starts is [] && !HasScript
        && container.Words.Exists(word => rules.Tools.Any(tool => word.Contains(tool, StringComparison.Ordinal)));

    /// <summary>Whether it gets variables whose names the text does not have.</summary>
    public bool HasUnseenVariables => mounts.Entry.Entries.Any(entry => entry.Key is "env_file" or "envFrom");

    /// <summary>Whether a variable for flags or for a configuration gets its value from outside of the text.</summary>
    public bool HasUnseenOptions => NamedVariables.Any(variable => OptionsName().IsMatch(variable.Name)
        && (variable.Value.Length == 0 || variable.Value.AsSpan().ContainsAny('$', ConfigurationScanner.Unknown)));

    /// <summary>The words of its variables for further flags.</summary>
    public IEnumerable<string> AddedFlags => NamedVariables
        .Where(variable => variable.Name.EndsWith("_EXTRA_FLAGS", StringComparison.Ordinal))
        .SelectMany(variable => variable.Value.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));

    /// <summary>The texts of its variables.</summary>
    public IEnumerable<string> Variables =>
        mounts.Entry.Entries.Where(entry => entry.Key is "env" or "environment").SelectMany(ValuesOf);

    private IEnumerable<(string Name, string Value)> NamedVariables =>
        mounts.Entry.ItemsOf("env").Concat(mounts.Entry.ItemsOf("environment")).Select(VariableOf);

    /// <summary>Runs the commands of the container.</summary>
    /// <param name="syntax">How the program reads its arguments.</param>
    public void Run(CommandSyntax syntax)
    {
        foreach (var arguments in ProgramArguments.StartsOf(this, syntax).TakeWhile(_ => files.TakeStep()))
        {
            var start = rules.KnowsArguments ? Start(arguments) : new(Paths: [], Read: []);
            Calls.Add(start with { Arguments = arguments });
        }

        Starts.AddRange(rules.KnowsArguments ? Calls : []);
        if (!rules.KnowsArguments && FindNamedStart() is { HasSettings: true } named)
        {
            Starts.Add(named);
        }
    }

    /// <summary>Runs the entrypoint of the image, and returns its arguments with those that it adds.</summary>
    public List<string> Enter(List<string> words)
    {
        if (Image.Length == 0)
        {
            return words;
        }

        if (Variable is not null && rules.VariableFile is { } path)
        {
            files.Write(path, [Variable]);
        }

        return rules.Complete(Image, words);
    }

    private static IEnumerable<string> ValuesOf(ConfigurationEntry entry) =>
        entry.Entries.SelectMany(ValuesOf).Prepend(entry.Value);

    // A key of a mapping, an item of a pod's list, or an item such as NAME=value.
    private static (string Name, string Value) VariableOf(ConfigurationEntry entry)
    {
        if (entry.Key.Length > 0)
        {
            return (entry.Key, entry.IsNull ? "" : entry.Value);
        }

        if (entry.ValueOf("name") is { } name)
        {
            return (name, entry.ValueOf("value") ?? "");
        }

        var parts = entry.Value.Split('=', 2);
        return (parts[0], parts.ElementAtOrDefault(1) ?? "");
    }

    private static string NameOf(string path) => ShellCommand.NameOf(path);

    // An earlier command can name the file only to copy it.
    private ProgramStart FindNamedStart()
    {
        var words = files.Commands.LastOrDefault()?.Words ?? [];
        var paths = (rules.PathsOf(Image, [.. words, .. Variables]) ?? []).Select(files.Locate).ToHashSet();
        return new([.. paths], files.ReadAll(file => paths.Overlaps(rules.PathsTo(file, words))));
    }

    private ProgramStart Start(List<string> arguments)
    {
        var paths = rules.PathsOf(Image, arguments);
        if (paths is null || paths.Exists(path => path.Contains(ConfigurationScanner.Unknown)))
        {
            var isOutside = rules.IsOutside(Image, arguments, texts: null);
            return new(Paths: null, [TextFile.Unseen]) { IsOutside = isOutside, HasUnseen = true };
        }

        List<TextFile> read = [.. paths.TakeWhile(_ => !files.IsTooLarge).SelectMany(path => Read(path, arguments))];

        // A container that names the settings is meant to read them, even if its program does not get the name.
        var named = container.Words.SelectMany(word => word.Split(' ', '\n')).Where(files.Has).Distinct();
        var isMeant = named.SelectMany(files.Read).Any(part => part.Members.Count > 0 && !read.Contains(part));
        var isKnown = !isMeant && !read.Contains(TextFile.Unseen) && (Image.Length > 0 || read.Count > 0);
        var merged = rules.MergesFiles ? Merge(paths, arguments) : read;
        return new(paths, read)
        {
            IsOutside = rules.IsOutside(
                Image, arguments, isKnown ? [.. read.Select(part => part.Text).Distinct(), .. Variables] : null),
            IsOnOtherVolume = paths.Take(ContainerFiles.MaxPaths).Any(files.IsOnOtherVolume),
            Error = FindError(paths, arguments),
            MayGetFlags = rules.MayGetFlags(Image, arguments, HasUnseenVariables),
            HasUnseen = merged.Contains(TextFile.Unseen),
            HasLaterUnseen = rules.MergesFiles
                ? merged.SkipWhile(part => part.Members is []).Contains(TextFile.Unseen) : IncludesUnseen(read),
        };
    }

    private string? FindError(List<string> paths, List<string> arguments)
    {
        if (rules.FindStray(arguments) is { } stray)
        {
            return stray;
        }

        var located = paths.Select(files.Locate).ToHashSet();
        return files.Languages.Distinct().Where(file => located.Overlaps(rules.PathsTo(file.Path, arguments)))
            .Select(file => rules.FindError(file.Path, file.Syntax, arguments))
            .FirstOrDefault(error => error is not null);
    }

    private bool IncludesUnseen(List<TextFile> read) => rules.CanInclude
        && read.Skip(read.FindLastIndex(part => part.Members.Count > 0)).Contains(TextFile.Unseen);

    private List<TextFile> Merge(List<string> paths, List<string> arguments)
    {
        string[] saved = HasUnseenVariables && Image.Length > 0 && rules.VariableFile is { } variable ? [variable] : [];
        var parts =
            from path in paths.TakeWhile(_ => !files.IsTooLarge)
            let located = files.Locate(path)
            from part in files.List(
                path, file => rules.PathsTo(file, arguments).Contains(located), Image.Length > 0, saved)
            select part;
        return [.. parts];
    }

    // A file comes after those that it includes. The rules of its program look for an include after its settings.
    private IEnumerable<TextFile> Read(string path, List<string> arguments)
    {
        var located = files.Locate(path);
        var parts = files.ReadAll(file => rules.PathsTo(file, arguments).Contains(located));
        var isDefault = Image.Length > 0 && rules.DefaultsOf(Image).Contains(path.TrimEnd('/'));
        if (!files.Has(path) && (files.IsOnOtherVolume(path) || (parts is [] && !isDefault)))
        {
            parts.Add(TextFile.Unseen);
        }

        return parts.SelectMany(part => rules.IncludesOf(part.Text).TakeWhile(_ => !files.IsTooLarge)
            .SelectMany(included => Read(included, arguments)).Append(part));
    }

    [GeneratedRegex(@"\.sh\b", RegexOptions.NonBacktracking)]
    private static partial Regex Script();

    [GeneratedRegex("_(?:FLAGS|CONFIG)$", RegexOptions.NonBacktracking)]
    private static partial Regex OptionsName();
}

/// <summary>One start of the program in a container.</summary>
/// <param name="Paths">The files and folders that it is told to read; null if they are not known.</param>
/// <param name="Read">What it finds there, in the order of reading.</param>
internal sealed record ProgramStart(List<string>? Paths, List<TextFile> Read)
{
    /// <summary>The words after the executable and the subcommand.</summary>
    public List<string> Arguments { get; init; } = [];

    /// <summary>Why it fails with a file that it reads; null if nothing shows that.</summary>
    public string? Error { get; init; }

    /// <summary>Whether it can read a file that the text does not have.</summary>
    public bool HasUnseen { get; init; }

    /// <summary>Whether it is known not to join a cluster.</summary>
    public bool IsOutside { get; init; }

    /// <summary>Whether one of its paths lies on a volume that the text does not show.</summary>
    public bool IsOnOtherVolume { get; init; }

    /// <summary>Whether it reads a file that the text does not have after one with the settings.</summary>
    public bool HasLaterUnseen { get; init; }

    /// <summary>Whether a variable can add flags, which override its files.</summary>
    public bool MayGetFlags { get; init; }

    /// <summary>Whether a command has joined two lines in one of its files.</summary>
    public bool HasJoinedLines => Read.Exists(part => part.ContinuesLine);

    /// <summary>Whether it reads a file with the settings.</summary>
    public bool HasSettings => Read.Exists(part => part.Members.Count > 0);
}
