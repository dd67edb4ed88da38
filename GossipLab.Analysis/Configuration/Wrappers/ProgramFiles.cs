using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// Computes which files the program of each container reads. In a text with containers, a file with settings counts
/// only if that is established.
/// </summary>
internal sealed partial class ProgramFiles
{
    /// <summary>What to say about a container that <see cref="ProgramStart.HasJoinedLines"/>.</summary>
    public const string JoinedLines = "a command adds text to a file that does not end with a line break, so two "
        + "lines become one and the program may not start. End each part with a line break: in YAML, write | "
        + "and not |-";

    private const int MaxContainers = 100;

    private const string Hidden = "a template, an anchor, braces or the size of the text hide its containers, or none "
        + "mounts them";

    private readonly List<FoundConfiguration> _members;
    private readonly CommandSyntax _syntax;
    private readonly FileRules _rules;
    private readonly EmbeddedText _whole;
    private readonly string _plain;
    private readonly ILookup<int, Container> _byLine;
    private readonly Dictionary<string, TextFile> _recognized = [];
    private readonly Dictionary<FoundConfiguration, HashSet<string>> _words = [];
    private readonly bool _keepsDefaults;
    private readonly bool _hasInclude;
    private bool _hasChoice;

    /// <summary>Prepares the computation for a text.</summary>
    /// <param name="first">Any configuration of the program in the text.</param>
    /// <param name="files">The configurations that are judged and are files.</param>
    public ProgramFiles(FoundConfiguration first, List<FoundConfiguration> files)
    {
        _members = files;
        _syntax = first.Format.CommandLine ?? new CommandSyntax(["unknown program"], _ => false);
        _rules = first.Format.Files;
        _whole = EmbeddedText.Of(first.Text.Whole);
        _plain = CommentMask.Apply(_whole.Text);
        _keepsDefaults = !_rules.Overrides.Any(word => _plain.Contains(word, StringComparison.Ordinal));
        _hasInclude = _rules.IncludesOf(_plain).Any();
        _byLine = Container.FindAll(_whole.Text.Replace("\r\n", "\n", StringComparison.Ordinal).Split('\n'))
            .SelectMany(container => container.Lines.Select(line => (Number: line.Index + 1, Container: container)))
            .ToLookup(line => line.Number, line => line.Container);
    }

    /// <summary>Returns what the containers of a text do with the files that have its settings.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static FileUse Of(IReadOnlyList<FoundConfiguration> members)
    {
        // A compose file with aliases is checked once they are resolved.
        List<FoundConfiguration> files = [.. members.Where(IsFile)];
        var use = files is [] || ComposeAliases.AreResolved(files[0].Text.Whole)
            ? new FileUse() : new ProgramFiles(files[0], files).Compute(members);
        return use with { Doubt = use.Doubt ?? NamedMembers.FindUnseen(members) };
    }

    /// <summary>Returns, for each start of the program in a container, the configurations that it gets.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static IEnumerable<List<FoundConfiguration>> FindSources(IReadOnlyList<FoundConfiguration> members)
    {
        List<FoundConfiguration> files = [.. members.Where(IsFile)];
        if (files is [])
        {
            return [];
        }

        var computation = new ProgramFiles(files[0], files);
        return
            from pod in computation.FindPods(members)
            from run in computation.RunAll(pod).Main
            from start in run.Starts
            let flags = members.Except(files).Where(member => run.Starts is [_] && run.Mounts.Holds(member))
            select start.Read.SelectMany(part => part.Members).Union(flags).ToList();
    }

    /// <summary>Returns whether a configuration is a file within another text.</summary>
    public static bool IsFile(FoundConfiguration found) => found.Text.IsJsonOnly
        || (found is { Text.IsWhole: false, Syntax: not (ConfigurationSyntax.Flags or ConfigurationSyntax.Code) }
            && !(found.Format is GossipFormat format && format.IsOnCommandLine(found)));

    /// <summary>Follows the init containers of a pod, and then its other containers.</summary>
    public (List<ContainerRun> Init, List<ContainerRun> Main) RunAll(Pod pod)
    {
        // Objects without a namespace can have the same name. Either can be meant.
        var volumes = pod.Files.GroupBy(file => file.Path, (path, same) =>
            (Path: path, Parts: same.Select(file => file.File).ToList())).ToList();
        var filled = new HashSet<string>(); // The volumes that can get files which the text does not have.
        var init = new List<ContainerRun>();
        foreach (var container in pod.InitContainers)
        {
            var run = Run(container, volumes);
            init.Add(run);
            volumes.AddRange([.. run.Files.OnVolumes.Except(volumes)]);
            if (!run.IsFollowed)
            {
                filled.UnionWith(container.Mounts.Select(mount => mount.Volume));
            }
        }

        var main = pod.Containers.Select(one => one with { Mounts = one.Mounts.ConvertAll(AfterInit) });
        return (init, [.. main.Select(one => Run(one, volumes))]);

        Mount AfterInit(Mount mount) => filled.Contains(mount.Volume) ? mount with { IsEmpty = false } : mount;
    }

    private static HashSet<string> WordsOf(string text) => [.. Word().Matches(text).Select(word => word.Value)];

    private static bool Reads(ContainerRun run) => run.Starts.Exists(start => start.HasSettings);

    private List<Pod> FindPods(IReadOnlyList<FoundConfiguration> all) =>
    [
        .. ComposeConfigs.ServicesOf(_members, all).Concat(Manifests.PodsOf(_whole.Text, _members))
            .Where(Expects).Take(MaxContainers + 1),
    ];

    private FileUse Compute(IReadOnlyList<FoundConfiguration> all)
    {
        var pods = FindPods(all);
        if (pods.Sum(pod => Math.Max(1, pod.InitContainers.Count + pod.Containers.Count)) > MaxContainers)
        {
            return new FileUse { Doubt = Unproven(pods[0].Place, Hidden) };
        }

        var runs = pods.ConvertAll(pod => RunAll(pod).Main);
        var starts = runs.SelectMany(pod => pod).SelectMany(run => run.Starts).ToList();

        // Without a node that is seen to join, the cluster is turned on elsewhere, and every server counts.
        var hasCluster = starts.Exists(start => start is { HasSettings: true, IsOutside: false });
        var doubts = pods.Zip(runs).SelectMany(pod => FindDoubts(pod.First, pod.Second, Counts)).ToList();
        var read = starts.Where(Counts).SelectMany(start => start.Read).SelectMany(part => part.Members).ToHashSet();
        if (doubts is [] && read.Count == 0 && IsDeployment())
        {
            doubts.Add(Unproven(_members[0].Place, Hidden));
        }

        if (doubts.Count > 0 || read.Count == 0)
        {
            return new FileUse { Doubt = doubts.Find(doubt => doubt.IsCertain) ?? doubts.FirstOrDefault() };
        }

        var shown = runs.SelectMany(pod => pod).Where(run => run.Image.Length > 0 && Reads(run)
            && !run.Starts.Exists(start => start.Read.Contains(TextFile.Unseen)));

        // If members can get further files, only those of the servers outside of the cluster are left out.
        var hasChoice = _hasChoice || !_rules.KnowsArguments
            || starts.Exists(start => Counts(start) && start.Read.Contains(TextFile.Unseen));
        var mounted = pods.SelectMany(pod => pod.Files).Select(file => file.File).ToList();
        var others = hasChoice ? starts.SelectMany(start => start.Read) : mounted;
        var leftOut = pods.SelectMany(pod => pod.LeftOut).Except(mounted);
        var unread = others.Concat(leftOut).SelectMany(file => file.Members).Except(read).ToHashSet();
        return new FileUse
        {
            IsProven = true,
            Unused = _members.FindAll(unread.Contains),
            ShownLines = shown.SelectMany(run => run.Container.Lines).Select(line => line.Index + 1).ToHashSet(),
        };

        bool Counts(ProgramStart start) => !start.IsOutside || (!hasCluster && start.Paths is not null);
    }

    private bool IsDeployment() => _members.Exists(member => !member.Text.IsJsonOnly)
        && ((Kind().IsMatch(_plain) && Containers().IsMatch(_plain)) || Services().IsMatch(_plain));

    private bool Expects(Pod pod) => pod.Containers is [] || pod.Files.Count > ContainerFiles.MaxFiles
        || pod.IsInOtherNamespace || pod.Files.Exists(file => file.File.Members.Count > 0)
        || pod.InitContainers.Concat(pod.Containers).Any(container => _members.Exists(container.Holds));

    private ContainerRun Run(ContainerMounts mounts, List<(string Path, List<TextFile> Parts)> volumes)
    {
        // Only an entry in braces has a length. Its keys can share their lines with those of other containers.
        var entry = mounts.Entry;
        var container = entry.Entries.Where(key => entry.Length == 0 && key.Key is "image" or "command" or "entrypoint")
            .SelectMany(key => _byLine[_whole.PlaceOf(mounts.Offset + key.KeyAt).Line])
            .FirstOrDefault(new Container(isCompose: false, isManifest: false));
        var isKnown = _keepsDefaults && _rules.Images.Contains(container.ImageName)
            && !entry.Entries.Any(key => key.Key is "build" or "extends" or "volumes_from");
        var folder = entry.ValueOf("workingDir") ?? entry.ValueOf("working_dir");
        var files = new ContainerFiles(
            mounts.Mounts, volumes, folder ?? (isKnown ? _rules.WorkingFolder : "/folder of the image"), Recognize);
        var variables = _members.FindAll(member => member.Text.IsJsonOnly && mounts.Holds(member));
        var run = new ContainerRun(container, mounts, files, _rules)
        {
            Image = isKnown ? container.ImageName : "",
            Variable = variables is [] ? null : new TextFile("", variables),
        };
        run.Run(_syntax);
        _hasChoice |= files.HasChoice;
        return run;
    }

    // A shell changes a text that it prints, so only the words are compared.
    private TextFile Recognize(string text)
    {
        if (!_recognized.TryGetValue(text, out var file))
        {
            var words = WordsOf(text);
            file = new TextFile(text, _members.FindAll(member => Has(member, words)));
            _recognized[text] = file;
        }

        return file;
    }

    private bool Has(FoundConfiguration member, HashSet<string> words)
    {
        if (!_words.TryGetValue(member, out var own))
        {
            own = WordsOf(member.Text.Text);
            _words[member] = own;
        }

        return member.Root.Entries.Count > 0 && words.IsSubsetOf(own) && member.Root.Entries.All(entry =>
            words.IsSupersetOf(WordsOf($"{entry.Key} {entry.Value}")));
    }

    private IEnumerable<Doubt> FindDoubts(Pod pod, List<ContainerRun> runs, Func<ProgramStart, bool> counts)
    {
        if (runs is [] || runs.Exists(run => run.Files.IsTooLarge))
        {
            return [Unproven(pod.Place, Hidden)];
        }

        if (pod.IsInOtherNamespace)
        {
            return [Unproven(pod.Place, "their object is in another namespace than this pod, which cannot mount it")];
        }

        // Beside a container that runs the program, one with another image or a plain command is a sidecar.
        var servers = runs.FindAll(run => Reads(run) || run.Starts.Exists(start => start.IsOutside) || run.IsTool);
        var isShared = pod.InitContainers.Count > 0 || runs.Count(run => run.Files.HasSettings) > 1;
        return
            from run in runs
            where !(servers.Count > 0 || pod.IsOptional) || servers.Contains(run) || !IsSidecar(run)
            from doubt in run.Starts is [] && !run.IsTool
                ? [Unproven(run.Place, "its image or its script does not show which file the program reads")]
                : run.Starts.Where(counts).Select(start => FindDoubt(run, start, isShared)).OfType<Doubt>()
            select doubt;

        bool IsSidecar(ContainerRun run)
        {
            var isSame = servers.Exists(server => server.Container.ImageName == run.Container.ImageName);
            return run.Starts is [] ? !(isSame && run.HasScript)
                : run is { Image: "", Container.HasEntrypoint: false } && !isSame && servers.Count > 0;
        }
    }

    private Doubt? FindDoubt(ContainerRun run, ProgramStart start, bool isShared)
    {
        if (start.HasSettings)
        {
            return start switch
            {
                { Error: { } error } => new Doubt(_whole.PlaceOf(run.Place).Line, error),
                { HasJoinedLines: true } =>
                    new Doubt(_whole.PlaceOf(run.Place).Line, JoinedLines) { IsCertain = false },
                { HasLaterUnseen: true } => Overridable("the program reads lines that the text does not have"),
                { MayGetFlags: true } => Overridable("a variable can add flags that the text does not have"),
                _ => null,
            };
        }

        if (start.Paths is null || (start.Paths is [] && run.Image.Length == 0))
        {
            return Unproven(run.Place, "its image or a variable decides which file the program reads");
        }

        // A further command can copy the file, but that is of no use to a program that reads none.
        var mayGetThem = run.Files.Commands.Count > 2 || _hasInclude
            || (start.IsOnOtherVolume && (isShared || _rules.CanInclude));
        return run.Image.Length == 0 || run.HasScript || (mayGetThem && start.Paths.Count > 0)
            ? Unproven(run.Place, "the program is told to read another path, and they may not be copied there")
            : new Doubt(_whole.PlaceOf(run.Place).Line,
                $"the program of the container does not read the settings. {_rules.Advice}");

        Doubt Overridable(string source) => new(_whole.PlaceOf(run.Place).Line, "it is not established that the "
            + $"settings stay in effect: after them, {source}. Add that part to the text, or put the settings last")
        {
            IsCertain = false,
        };
    }

    private Doubt Unproven(int place, string reason) => new(_whole.PlaceOf(place).Line, "it is not established that "
        + $"the members read the settings: {reason}. Find the file that they read, and check it alone")
    {
        IsCertain = false,
    };

    [GeneratedRegex(@"\w+", RegexOptions.NonBacktracking)]
    private static partial Regex Word();

    [GeneratedRegex("""\bkind"?: *"?(?:ConfigMap|Secret|Pod|Deployment|StatefulSet|DaemonSet)\b""",
        RegexOptions.NonBacktracking)]
    private static partial Regex Kind();

    [GeneratedRegex("""\bcontainers"?:""", RegexOptions.NonBacktracking)]
    private static partial Regex Containers();

    [GeneratedRegex(@"^services:[\s\S]*\b(?:image|build):", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Services();
}

/// <summary>What the containers of a text do with the files that have its settings.</summary>
internal sealed record FileUse
{
    /// <summary>Why a member may not read them; null if nothing suggests that.</summary>
    public Doubt? Doubt { get; init; }

    /// <summary>What to say about a second program with settings in the text; null for none.</summary>
    public Doubt? OtherProgram { get; init; }

    /// <summary>Whether the text has containers, and shows that each member reads such a file.</summary>
    public bool IsProven { get; init; }

    /// <summary>The configurations that are mounted, but that no member reads.</summary>
    public List<FoundConfiguration> Unused { get; init; } = [];

    /// <summary>The numbers of the lines with commands whose files are all in the text.</summary>
    public HashSet<int> ShownLines { get; init; } = [];
}

/// <summary>A sign that members run with other settings than were read.</summary>
/// <param name="Line">The number of its line.</param>
/// <param name="Warning">What to say about the line.</param>
internal sealed record Doubt(int Line, string Warning)
{
    /// <summary>Whether it rules out a check. Default true. Otherwise only the proof is missing.</summary>
    public bool IsCertain { get; init; } = true;
}
