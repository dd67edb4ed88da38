using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>
/// The proof for a compose file or for manifests. Each container that can be a member must be followed from its
/// entrypoint to the settings of the program, and all that can change them on the way must be in the text.
/// </summary>
/// <param name="members">The configurations that are judged; at least one.</param>
/// <param name="syntax">How the program reads its arguments.</param>
/// <param name="isJudged">Says whether arguments alone give the program settings that are judged.</param>
internal sealed partial class ContainerProof(
    List<FoundConfiguration> members, CommandSyntax syntax, Func<CommandSyntax, List<string>, bool> isJudged)
{
    private const int MaxContainers = 200;
    private const int MaxNamed = 6;
    private const string WithoutSettings = "the program starts without the settings that were read";
    private const string UnusedVariable = "this command does not get the flags in its variable, so move them into it";
    private const string Remedy = "Check the file or the command line that the program gets, alone";

    // Commands whose effect on files is computed exactly, or that have none.
    private static readonly string[] PlainCommands =
        ["set", "cd", "mkdir", "chmod", "chown", "cat", "echo", "printf", "sleep", "ulimit"];

    private readonly ConfigurationFormat _format = members[0].Format;
    private readonly EmbeddedText _whole = EmbeddedText.Of(members[0].Text.Whole);

    private HashSet<string> NamedServices =>
        field ??= [.. NamedMembers.Among(MemberParts.Services(_whole.Text), members[0]).Select(MemberParts.NameOf)];

    /// <summary>Returns the proof, or why it is missing; null if the text has no containers.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    /// <param name="groups">The number of different sets of settings among them. Each gets an answer.</param>
    /// <param name="isJudged">Says whether arguments alone give the program settings that are judged.</param>
    public static SettingsProof? Find(
        List<FoundConfiguration> members, int groups, Func<CommandSyntax, List<string>, bool> isJudged)
    {
        var whole = members[0].Text.Whole;
        var files = members.FindAll(ProgramFiles.IsFile);
        List<Pod> pods = [.. ComposeConfigs.AllServicesOf(whole, files).Take(MaxContainers + 1)];
        pods.AddRange(Manifests.PodsOf(whole, files).Take(MaxContainers + 1));
        if (pods is [])
        {
            return null;
        }

        if (!Manifests.ShowsAllPods(whole)
            || pods.Sum(pod => pod.InitContainers.Count + pod.Containers.Count) > MaxContainers)
        {
            return SettingsProof.Missing("Not all of its containers can be followed", Remedy);
        }

        var format = members[0].Format;
        if (format.CommandLine is not { } syntax || (files.Count > 0 && !format.Files.KnowsArguments))
        {
            return SettingsProof.Missing("It is not known which files and variables this program prefers", Remedy);
        }

        if (pods.SelectMany(NonStringsOf).ToList() is [var place, ..])
        {
            return SettingsProof.Missing($"Line {EmbeddedText.Of(whole).PlaceOf(place).Line} has a number or a Boolean "
                + "as an argument, and Compose and Kubernetes take only strings", "Put it in quotes");
        }

        var computation = new ProgramFiles(members[0], files);
        return new ContainerProof(members, syntax, isJudged).Prove(pods.ConvertAll(computation.RunAll), groups);
    }

    // Returns positions in the whole text. A container with a key is a service of a compose file.
    private static IEnumerable<int> NonStringsOf(Pod pod) =>
        from container in pod.InitContainers.Concat(pod.Containers)
        let isService = container.Entry.Key.Length > 0
        from item in container.Entry.ItemsOf("command")
            .Concat(container.Entry.ItemsOf(isService ? "entrypoint" : "args"))
        where item.Kind != ConfigurationKind.Text && NonString().IsMatch(item.Value)
        where !isService || item.Value.ToLowerInvariant() is not ("yes" or "no" or "on" or "off")
        select container.Offset + item.Start;

    // The name of an image without its registry and its maker.
    private static string ShortImageOf(ContainerRun run) =>
        ShellCommand.NameOf(run.Mounts.Entry.ValueOf("image") ?? "").Split(':', '@')[0];

    private static bool HasImageOf(ConfigurationFormat format, ContainerRun run) =>
        format.Files.Images.Where(_ => format.Files.KnowsArguments).Select(ShellCommand.NameOf)
            .Concat(format.CommandLine?.Names ?? []).Contains(ShortImageOf(run));

    private static bool HasUnknownLine(TextFile file) =>
        file.Text.Split('\n').Any(line => line.TrimStart() is ['$' or ConfigurationScanner.Unknown, ..]);

    private static bool CanWriteFor(ContainerRun other, ContainerRun run)
    {
        var paths = run.Calls.SelectMany(start => start.Paths ?? []).Select(run.Files.Locate).ToList();
        var volumes = run.Mounts.Mounts.Where(mount => !mount.IsShown && paths.Exists(mount.Overlaps))
            .Select(mount => mount.Volume).ToHashSet();
        return other != run && other.Mounts.Mounts.Exists(mount => volumes.Contains(mount.Volume));
    }

    private SettingsProof Prove(List<(List<ContainerRun> Init, List<ContainerRun> Main)> pods, int groups)
    {
        var runs = pods.SelectMany(pod => pod.Main).ToList();
        var images = runs.Where(ShowsProgram).Select(ShortImageOf).Where(image => image.Length > 0).ToHashSet();
        var proven = new List<string>();
        foreach (var (init, main) in pods)
        {
            var candidates = main.Where(run => ShowsProgram(run) || images.Contains(ShortImageOf(run)));
            foreach (var run in candidates.Where(run => !run.IsTool))
            {
                var writers = init.Where(other => !other.Container.HasEntrypoint || !IsPlain(other)).Concat(main);
                if (FindGap(run, writers.Any(other => CanWriteFor(other, run))) is { } gap)
                {
                    return SettingsProof.Missing($"In {LabelOf(run)}, {gap}", Remedy) with
                    {
                        LacksMember = gap == WithoutSettings,
                    };
                }

                if (!run.Mounts.IsScaledToZero && run.Calls.Exists(start => !start.IsOutside))
                {
                    proven.Add(LabelOf(run));
                }
            }
        }

        if (proven is [] && runs.Exists(run => run.Mounts.IsScaledToZero && ShowsProgram(run)))
        {
            return SettingsProof.Missing("All members are scaled to 0", "Check the text with which they run");
        }

        if (proven is [])
        {
            return SettingsProof.Missing("No container is seen to start a member with them", Remedy);
        }

        var starts = runs.SelectMany(run => run.Calls).ToList();
        var mode = starts.SelectMany(start => start.Arguments).FirstOrDefault(syntax.ModeFlags.Contains);
        if (mode is not null && starts.Exists(start => start.HasSettings))
        {
            return SettingsProof.Missing($"With {mode}, a member has other defaults than its file alone",
                $"Remove {mode}: give the container a command without it, since that of the image can have it too");
        }

        if (FindOtherProgram(runs) is { } other)
        {
            return SettingsProof.Missing(
                $"It also starts {other.Title}, which is not judged", "Name each program in a check of its own");
        }

        var more = proven.Count > MaxNamed ? $" and {proven.Count - MaxNamed} more" : "";
        var names = string.Join(", ", proven.Take(MaxNamed));
        var subject = groups > 1 ? $"The {groups} answers together are" : "This is";
        return new(IsGiven: true, $"{subject} about {names}{more}, as written here, and about no other container.");
    }

    // A service has a name. The item of a list has none.
    private string LabelOf(ContainerRun run) => run.Mounts.Entry.Key is [_, ..] name
        ? $"the service {name}" : $"the container at line {_whole.PlaceOf(run.Place).Line}";

    // Any image is taken to give flags to the program, so a start alone shows nothing: it can be an exporter.
    private bool ShowsProgram(ContainerRun run)
    {
        var isCalled = run.Container.HasEntrypoint || run.Container.Words is [not ['-', ..], ..];
        if (HasImageOf(_format, run) || run.Calls.Exists(start => isCalled || start.HasSettings))
        {
            return true;
        }

        var words = string.Join(' ', run.Container.Words.Concat(run.Variables));
        return members.Exists(member => member.Text.IsJsonOnly && run.Mounts.Holds(member))
            || _format.FindInCommand(EmbeddedText.Of(words), words, FlagReader.Read(words)).Any();
    }

    private ProgramDefinition? FindOtherProgram(List<ContainerRun> runs)
    {
        var others =
            from format in ProgramCatalog.Formats
            where members[0].Choice.Format is null && !_format.Reads(format)
            where runs.Exists(run => HasImageOf(format, run))
            where ConfigurationFinder.FindAlone(_whole.Text, format).Any()
            select ProgramCatalog.Of(format);
        return others.FirstOrDefault();
    }

    private string? FindGap(ContainerRun run, bool hasWriter)
    {
        if (!IsEntrypointKnown(run))
        {
            return "the entrypoint of the image is not known";
        }

        if (run.Calls is [] || run.Files.IsTooLarge || !IsPlain(run))
        {
            return "a branch, a script or another command can change what the program gets";
        }

        if (run.Container.StartTexts.Any(Substitution().IsMatch))
        {
            return "the name of the image or the command depends on a variable from outside";
        }

        return run.Calls.Select(start => FindGap(run, start, hasWriter)).FirstOrDefault(gap => gap is not null);
    }

    private string? FindGap(ContainerRun run, ProgramStart start, bool hasWriter)
    {
        var usesEntrypoint = run.Image.Length > 0 && (!run.Container.HasEntrypoint || run.HasScript);
        var hasUnseen = run.HasUnseenVariables || run.HasUnseenOptions;
        if (syntax.ValuesOf(start.Arguments) is null
            || (usesEntrypoint && hasUnseen && _format.Files.TakesVariables(run.Image)))
        {
            return "a variable that the text does not have can add settings";
        }

        if (start.IsOutside && run.Calls.Exists(other => !other.IsOutside))
        {
            return "one call starts the program without a cluster";
        }

        if (start.IsOutside)
        {
            return IsNamedAsMember(run)
                ? "the program starts without a cluster, although it is named as a member" : null;
        }

        if (start.HasJoinedLines)
        {
            return ProgramFiles.JoinedLines;
        }

        if (start.Read.Exists(HasUnknownLine) || (_format.Files.KnowsArguments && CanReadOtherFile(start)))
        {
            return "the program can read settings that the text does not have";
        }

        if (hasWriter)
        {
            return "another container can write the files of the program";
        }

        var added = usesEntrypoint && _format.Files.PassesFlags(run.Image, run.Container.Words) ? run.AddedFlags : [];
        if (added.Any(word => word is ['"' or '\'', '-', ..]))
        {
            return "the quotes around the flags in a variable are part of its value, and reach the program";
        }

        List<string> arguments = [.. start.Arguments, .. added];
        if (Enumerable.Range(0, arguments.Count).Any(index => syntax.LacksValue(arguments, index)))
        {
            return "a flag lacks its value";
        }

        if (_format.Files.FindClusterOff(arguments, start.Read.ConvertAll(part => part.Text)) is { } off)
        {
            return off;
        }

        if (start.HasSettings || isJudged(syntax, arguments))
        {
            return null;
        }

        return isJudged(syntax, [.. run.AddedFlags]) ? $"{WithoutSettings}: {UnusedVariable}" : WithoutSettings;
    }

    private bool IsNamedAsMember(ContainerRun run) => NamedServices.Contains(run.Mounts.Entry.Key);

    // One timeout is in effect if it comes last. Of several settings, an earlier file can have those that are missing.
    private bool CanReadOtherFile(ProgramStart start)
    {
        if (_format is not TimeoutFormat timeout)
        {
            return start.HasUnseen || (!_format.Files.MergesFiles && start.Paths is { Count: > 1 });
        }

        var isInFlag = ProofSearch.OverridesFile(timeout, start.Arguments, start.Paths);
        var isInFile = !start.HasLaterUnseen && start.Read.SelectMany(part => part.Members).Any(timeout.HasSettings);
        return start.HasUnseen && !isInFlag && !isInFile;
    }

    private bool IsEntrypointKnown(ContainerRun run)
    {
        var entries = run.Mounts.Entry.Entries.Concat(run.Mounts.Entry.ItemsOf("lifecycle"));
        var keys = entries.Select(entry => entry.Key).ToList();
        var image = $"/{run.Container.ImageName}";
        var isProgram = !keys.Contains("build")
            && syntax.Images.Any(known => image.EndsWith($"/{known}", StringComparison.Ordinal));
        return !keys.Exists(key => key is "extends" or "volumes_from" or "postStart" or "post_start")
            && (run.Container.HasEntrypoint || run.Image.Length > 0 || isProgram);
    }

    private bool IsPlain(ContainerRun run) => run.Files.Commands.TrueForAll(command => IsPlain(run, command));

    private bool IsPlain(ContainerRun run, ShellCommand command)
    {
        var words = command.Words.SkipWhile(word => word == "exec").ToList();
        if (command.FollowsBranch || words is [] || command.Output?.Contains(ConfigurationScanner.Unknown) == true)
        {
            return false;
        }

        var name = ShellCommand.NameOf(words[0]);
        var operands = words.Skip(1).Where(word => word is not ['-', ..]).ToList();
        return name switch
        {
            "sh" or "bash" => words.Exists(word => word is ['-', not '-', ..] && word.Contains('c'))
                || (operands is [var script, ..] && run.Files.Has(script)),
            "cp" => operands.SkipLast(1).All(run.Files.Has)
                && !operands.Exists(word => word.Contains(ConfigurationScanner.Unknown)),
            _ => PlainCommands.Concat(syntax.Names).Concat(_format.Files.Preparers).Contains(name)
                || run.Files.Has(words[0]) || (run.Image.Length > 0 && ProgramArguments.IsOfImage(words[0])),
        };
    }

    // Kubernetes reads YAML 1.1, in which "yes" is a Boolean. For Compose it is a string.
    [GeneratedRegex(@"^(?:[-+]?[0-9]+(?:\.[0-9]*)?|true|false|yes|no|on|off)$",
        RegexOptions.NonBacktracking | RegexOptions.IgnoreCase)]
    private static partial Regex NonString();

    // A variable with a default or a replacement, for which only one case is computed.
    [GeneratedRegex(@"\$\{\w+:?[-+]", RegexOptions.NonBacktracking)]
    private static partial Regex Substitution();
}
