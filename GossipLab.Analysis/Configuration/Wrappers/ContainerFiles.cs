using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// The files of one container that the text shows: those that are mounted, and those that its commands copy or write.
/// </summary>
internal sealed class ContainerFiles
{
    /// <summary>Maximum number of mounts, and of parts of a file.</summary>
    public const int MaxPaths = 100;

    /// <summary>Maximum number of files.</summary>
    public const int MaxFiles = 500;

    // Starts of the program, paths that it reads, and writes.
    private const int MaxSteps = 101;
    private const int MaxPathLength = 1_024;

    // A file has several parts if commands append to it.
    private readonly SortedDictionary<string, List<TextFile>> _files = new(StringComparer.Ordinal);
    private readonly HashSet<string> _tested = [];
    private readonly List<Mount> _mounts;
    private readonly Func<string, TextFile> _recognize;
    private List<TextFile> _output = [];
    private string _folder;
    private int _steps;
    private long _lettersRead;

    /// <summary>Mounts the volumes of a container.</summary>
    /// <param name="mounts">The mounts of the container.</param>
    /// <param name="volumes">The files of the volumes, in the order in which they were written.</param>
    /// <param name="folder">The folder at which relative paths begin.</param>
    /// <param name="recognize">Returns a text that a command prints with the configurations in it.</param>
    public ContainerFiles(List<Mount> mounts, List<(string Path, List<TextFile> Parts)> volumes, string folder,
        Func<string, TextFile> recognize)
    {
        _mounts = [.. mounts.Take(MaxPaths).OrderBy(mount => mount.Path.Length)];
        _folder = Limited(folder);
        _recognize = recognize;
        IsTooLarge = mounts.Count > MaxPaths || volumes.Count > MaxFiles;
        foreach (var mount in _mounts.TakeWhile(_ => !IsTooLarge))
        {
            Remove(mount.Path);
            var mounted = volumes.Where(file => Mount.IsWithin(file.Path, mount.Source));
            foreach (var (path, parts) in mounted.TakeWhile(_ => !IsTooLarge))
            {
                Set(mount.Path + path[mount.Source.Length..], parts);
            }
        }

        HasSettings = _files.Values.Any(parts => parts.Exists(part => part.Members.Count > 0));
    }

    /// <summary>Whether a limit was reached, so that the files are not known.</summary>
    public bool IsTooLarge { get; private set; }

    /// <summary>Whether a file with the settings is mounted.</summary>
    public bool HasSettings { get; }

    /// <summary>The commands that were run.</summary>
    public List<ShellCommand> Commands { get; } = [];

    /// <summary>Whether a branch, or a script that the text does not have, can choose other files.</summary>
    public bool HasChoice => Commands.Exists(command => command.FollowsBranch
        || (command.Words[0].EndsWith(".sh", StringComparison.Ordinal) && !Has(command.Words[0])));

    /// <summary>Whether a command names a script that the text does not have.</summary>
    public bool HasUnseenScript => Commands.SelectMany(command => command.Words.Take(2))
        .Any(word => word.EndsWith(".sh", StringComparison.Ordinal) && !Has(word));

    /// <summary>The files on volumes that can be written, with the paths that they have there.</summary>
    public IEnumerable<(string Path, List<TextFile> Parts)> OnVolumes =>
        from file in _files
        let mount = _mounts.FindLast(mount => Mount.IsWithin(file.Key, mount.Path))
        where mount is { IsShown: false }
        select (mount.Source + file.Key[mount.Path.Length..], file.Value);

    /// <summary>The language of each configuration with a key, and the path of its file.</summary>
    public IEnumerable<(string Path, ConfigurationSyntax Syntax)> Languages =>
        from file in _files
        from member in file.Value.SelectMany(part => part.Members)
        where member.Root.Entries.Count > 0
        select (file.Key, member.Syntax);

    /// <summary>Counts a step that takes time, and returns whether it is within the limits.</summary>
    public bool TakeStep()
    {
        _steps++;
        IsTooLarge |= _steps > MaxSteps;
        return !IsTooLarge;
    }

    /// <summary>Returns a path from the root.</summary>
    public string Locate(string path) => Mount.Normalize(path is ['/', ..] ? path : $"{_folder}/{path}");

    /// <summary>Returns whether the text shows a file.</summary>
    public bool Has(string path) => _files.ContainsKey(Locate(path));

    /// <summary>Returns whether a volume that the text does not show can have files at a path.</summary>
    public bool IsOnOtherVolume(string path) => _mounts.Exists(mount => IsUnknown(mount.Path + mount.Source)
        || (!mount.IsShown && mount.Overlaps(Locate(path))));

    /// <summary>Returns the parts of a file.</summary>
    public List<TextFile> Read(string path) => TakeStep() ? PartsOf(path) : [TextFile.Unseen];

    /// <summary>Returns the parts of all files whose paths meet a condition.</summary>
    public List<TextFile> ReadAll(Func<string, bool> isRead) =>
        TakeStep() ? [.. _files.Keys.Where(isRead).SelectMany(PartsOf)] : [];

    /// <summary>Returns the parts of a file, or of the files in a folder by their names, with unseen ones.</summary>
    /// <param name="path">The file or the folder.</param>
    /// <param name="isRead">Says whether a path is that of one of these files.</param>
    /// <param name="isImageKnown">Whether the image is known to have no file there.</param>
    /// <param name="unseen">Further files that can exist, and whose content is not known.</param>
    public IEnumerable<TextFile> List(string path, Func<string, bool> isRead, bool isImageKnown, string[] unseen)
    {
        var located = Locate(path);
        var mounted = _mounts.Where(mount => !mount.IsShown && !mount.IsEmpty).Select(mount => mount.Path);
        var parts = _files.Keys.Union(mounted).Union(unseen).Where(isRead).Order(StringComparer.Ordinal)
            .SelectMany(file => _files.GetValueOrDefault(file, [TextFile.Unseen]));
        var holder = _mounts.FindLast(mount => Mount.IsWithin(located, mount.Path));
        var isComplete = Has(path) || (holder is null ? isImageKnown : holder.IsShown || holder.IsEmpty);
        return isComplete ? parts : parts.Append(TextFile.Unseen);
    }

    /// <summary>Creates a file, or replaces it.</summary>
    public void Write(string path, List<TextFile> parts)
    {
        // A file that a script has asked about can remain from an earlier start. One that gets two contents can get
        // them in two branches.
        var located = Locate(path);
        var old = _files.GetValueOrDefault(located, []);
        var isSure = !_tested.Contains(located) && parts.Take(old.Count).SequenceEqual(old);
        if (!IsUnknown(located))
        {
            Set(located, isSure ? parts : [TextFile.Unseen]);
        }
    }

    /// <summary>Applies what a command does to the files. Other commands than these are taken to keep them.</summary>
    public void Run(ShellCommand command)
    {
        Commands.Add(command);
        var name = command.Words[0].Split('/')[^1];
        var operands = command.Words.Skip(1).Where(word => word is not ['-', ..]).ToList();
        _output = OutputOf(name, operands, command);
        switch (name)
        {
            case "cd":
                _folder = Limited(Locate(operands.FirstOrDefault($"{ConfigurationScanner.Unknown}")));
                break;
            case "[" or "[[" or "test" or "!":
                _tested.UnionWith(operands.Select(Locate));
                break;
            case "cp" or "mv" or "ln" when operands is [.. var sources, var target]:
                var keeps = command.Words.Exists(KeepsTarget);
                sources.ForEach(source => Copy(source, target, keeps));
                break;
            case "rm":
                operands.TakeWhile(_ => TakeStep()).Select(Locate).ToList().ForEach(Remove);
                break;
            case "tee":
                operands.ForEach(path => WriteOutput(path, command.Words.Contains("-a")));
                break;
        }

        if (command.Output is { } output and not "/dev/null")
        {
            WriteOutput(output, command.Appends);
        }
    }

    private static bool IsUnknown(string path) => path.Contains(ConfigurationScanner.Unknown);

    private static string Limited(string folder) =>
        folder.Length > MaxPathLength ? $"{ConfigurationScanner.Unknown}" : folder;

    private static bool Matches(string name, string pattern) => pattern.Split('*') is [var start, var end]
        ? name.StartsWith(start, StringComparison.Ordinal) && name.EndsWith(end, StringComparison.Ordinal)
        : name == pattern;

    private static string PrintedBy(string name, List<string> operands, ShellCommand command)
    {
        var words = string.Join(' ', operands);
        var text = words.Replace(@"\n", "\n", StringComparison.Ordinal);
        if (name == "printf")
        {
            var formatEndsLine = operands is [[.., '\\', 'n'] or [.., '\n'], _, ..];
            return formatEndsLine ? $"{text}\n" : text;
        }

        // Shells differ in the escapes of echo, so one at the start is not sure to end the line before it.
        if (words.StartsWith(@"\n", StringComparison.Ordinal))
        {
            text = $" {text}";
        }

        var omitsBreak = command.Words is [_, "-n" or "-ne" or "-en", ..];
        return omitsBreak ? text : $"{text}\n";
    }

    private static List<TextFile> MarkContinuedLines(IEnumerable<TextFile> parts)
    {
        var marked = new List<TextFile>();
        var isLineOpen = false;
        foreach (var part in parts)
        {
            var continuesLine = isLineOpen && part.Text is [not '\n', ..];
            marked.Add(continuesLine ? part with { ContinuesLine = true } : part);
            if (part.Text.Length > 0)
            {
                isLineOpen = !part.Text.EndsWith('\n');
            }
        }

        return marked;
    }

    private List<TextFile> PartsOf(string path)
    {
        var parts = _files.GetValueOrDefault(Locate(path), [TextFile.Unseen]);
        _lettersRead += parts.Sum(part => part.Text.Length);
        IsTooLarge |= _lettersRead > GossipConfiguration.MaxLength;
        return IsTooLarge ? [TextFile.Unseen] : parts;
    }

    private void Set(string path, List<TextFile> parts)
    {
        IsTooLarge |= _files.Count == MaxFiles || parts.Count > MaxPaths || path.Length > MaxPathLength;
        if (!IsTooLarge)
        {
            _files[path] = parts;
        }
    }

    private void Remove(string folder) =>
        _files.Keys.Where(path => Mount.IsWithin(path, folder)).ToList().ForEach(path => _files.Remove(path));

    private List<TextFile> OutputOf(string name, List<string> operands, ShellCommand command) => name switch
    {
        "echo" or "printf" => [new(PrintedBy(name, operands, command), [])],
        "cat" when operands.Count > 0 => [.. operands.SelectMany(PartsOf).Take(MaxPaths + 1)],
        "sed" when operands is [_, .., var file] && Has(file) => PartsOf(file),
        not ("cat" or "sed" or "envsubst" or "tee") => [TextFile.Unseen],
        _ when command.Document is { } document => [new(document, [])],
        _ when command.Input is { } input => PartsOf(input),
        _ => command.IsPiped ? _output : [TextFile.Unseen],
    };

    private void WriteOutput(string path, bool appends)
    {
        if (TakeStep())
        {
            var old = appends ? PartsOf(path) : [];
            Write(path, MarkContinuedLines(old.Concat(_output.Select(Recognized))));
        }
    }

    private TextFile Recognized(TextFile part) => part is { Members: [], Text: not "" }
        ? _recognize(part.Text) with { ContinuesLine = part.ContinuesLine } : part;

    private void Copy(string source, string target, bool keepsOld)
    {
        if (!TakeStep())
        {
            return;
        }

        var path = source.EndsWith("/.", StringComparison.Ordinal) ? $"{Locate(source)}/*" : Locate(source);
        var folder = path[..(path.LastIndexOf('/') + 1)];
        var found = _files.Where(file => file.Key.StartsWith(folder, StringComparison.Ordinal)
            && Matches(file.Key[folder.Length..].Split('/')[0], path[folder.Length..])).ToList();
        var isFolder = !Has(target) && (target.EndsWith('/') || path.Contains('*')
            || _mounts.Exists(mount => mount.Path == Locate(target)));
        if (!isFolder)
        {
            Write(target, keepsOld ? [TextFile.Unseen] : PartsOf(source));
        }

        // The target of a single file can also be a folder of the image.
        foreach (var (file, parts) in found.Where(file => !IsTooLarge && (isFolder || file.Key == path)))
        {
            Write($"{target}/{file[folder.Length..]}", keepsOld ? [TextFile.Unseen] : parts);
        }
    }

    // Nobody answers the question of -i in a container.
    private static bool KeepsTarget(string option) => option switch
    {
        "--no-clobber" or "--interactive" or "--update" or "--update=none" or "--update=older" => true,
        ['-', not '-', ..] => option.AsSpan().ContainsAny("inu"),
        _ => false,
    };
}
