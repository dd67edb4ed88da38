using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Configuration;

/// <summary>
/// Keeps an invariant for all programs on memberlist: a text passes a check, or is written, only if no setting in it
/// was left unread, and if it does not show that members have their settings from elsewhere.
/// </summary>
internal static partial class UnreadSettings
{
    private const int MaxLines = 8;

    /// <summary>Returns a warning for each sign that members run with other settings than were read.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    /// <param name="others">The further files of the text.</param>
    /// <param name="use">What the containers of the text do with its files.</param>
    /// <param name="difference">The result of <see cref="FindOverride"/>.</param>
    public static List<ConfigurationNote> Find(
        List<SettingReading> members, List<SettingReading> others, FileUse use, Doubt? difference)
    {
        if (members[0].Found is { IsAssumed: true, Choice.IsOwnFile: false })
        {
            return [Warn(1, "", "the text has no setting of this program. Give the file that its members read")];
        }

        var rules = members[0].Rules;
        var plain = CommentMask.Apply(members[0].Found.Text.Whole);
        var lines = plain.Split('\n');
        var unused = use.Unused.Select(found => ProgramReader.Read(found, members[0].Pool));
        var read = members.Concat(others).Concat(unused).SelectMany(reading => reading.ReadLines).ToHashSet();
        var keys = Enum.GetValues<ConfigurationSyntax>()
            .SelectMany(names => rules.SettingsOf(names, members[0].Pool).Keys).Select(key => key.Name).ToHashSet();
        var settings =
            from word in WordsOf(lines)
            where keys.Contains(word.Text) && !read.Contains(word.Line)
            let reason = rules.ExplainUnread(lines[word.Line - 1])
                ?? "is not read, but can override or add to the settings that are. Keep all gossip settings in one "
                + "place"
            select Warn(word.Line, word.Text, reason);
        var hasFile = members.Concat(others).Any(reading => !rules.IsOnCommandLine(reading.Found));
        var isReadAgain = ComposeAliases.AreResolved(plain) && difference is not { IsCertain: true };
        string[] marks = hasFile || isReadAgain ? []
            : [.. rules.FileMarks.Append(FindFlagVariable(plain)).OfType<string>()];
        var files =
            from line in lines.Index()
            from mark in marks
            where line.Item.Contains(mark, StringComparison.Ordinal) && !use.ShownLines.Contains(line.Index + 1)
            select Warn(line.Index + 1, mark, "names further configuration, which is not read. Give that instead, "
                + "or add it");
        var services = FindOtherMembers(members, others, use);
        var workloads =
            from line in Manifests.FindUnconfigured(
                members.ConvertAll(one => one.Found), others.ConvertAll(one => one.Found))
            where members[0].Pool == GossipPool.Lan
            select Warn(line, "", "this workload does not get the settings that were read. Give all members the same");
        if (Manifests.FindUnused(members.ConvertAll(one => one.Found)) is { } unnamed)
        {
            workloads = workloads.Append(Warn(unnamed, "", Manifests.UnusedWarning));
        }

        // The value of a flag within escaped quotes is read as code.
        if (members.Exists(one => rules.IsOnCommandLine(one.Found) || one.Syntax == ConfigurationSyntax.Code)
            && ProgramArguments.FindLost(members[0].Found.Text.Whole, rules) is { } detached)
        {
            settings = settings.Prepend(Warn(detached.Line, "", detached.Warning));
        }

        var set = WordsOf(lines).Where(word => keys.Contains(word.Text)).Select(word => word.Line).ToHashSet();
        var templates = FindUnrendered(members, plain, set);
        return
        [
            .. settings.Take(MaxLines), .. files.Take(1), .. services.Take(1), .. templates.Take(1),
            .. workloads.Take(1), .. FindUnconfigured(members), .. FindMerged(members).Take(1),
            .. difference is { IsCertain: true } ? [Warn(difference)] : Array.Empty<ConfigurationNote>(),
        ];
    }

    /// <summary>Returns a warning if a text configures a second program, and nobody has said which is meant.</summary>
    /// <param name="all">All configurations in the order of preference; at least one.</param>
    public static IEnumerable<ConfigurationNote> FindOtherPrograms(IReadOnlyList<FoundConfiguration> all) =>
        all.Where(found => !all[0].Format.Reads(found.Format)).Take(1).Select(found => Warn(found.Line, "",
            $"this configures {ProgramCatalog.Of(found.Format).Title}, which is not judged. Name the program"));

    /// <summary>Returns the name of a variable for further flags that a text uses but does not set; or null.</summary>
    public static string? FindFlagVariable(string plain) => FlagVariable().Matches(plain).Take(MaxLines)
        .Select(found => found.Groups["name"].Value)
        .FirstOrDefault(name => !plain.Contains($"{name}=", StringComparison.Ordinal));

    /// <summary>Returns a doubt if a service of a compose file may not get the settings that were read.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static Doubt? FindOverride(List<SettingReading> members)
    {
        var first = members[0].Found;
        return ComposeAliases.FindDifference(
            first, resolved => GossipConfiguration.Read(resolved, members[0].Pool, first.Choice), IsSame);

        bool IsSame(GossipConfiguration other) => other is { IsValid: true, CanBeChecked: true }
            && other.Groups.Select(one => one.Options).ToHashSet().SetEquals(members.Select(one => one.Options));
    }

    /// <summary>Returns the warning for a doubt.</summary>
    public static ConfigurationNote Warn(Doubt doubt) => Warn(doubt.Line, "", doubt.Warning);

    // Services, containers and calls that do not get the settings.
    private static IEnumerable<ConfigurationNote> FindOtherMembers(
        List<SettingReading> members, List<SettingReading> others, FileUse use)
    {
        List<FoundConfiguration> all = [.. members.Concat(others).Select(one => one.Found)];
        foreach (var service in MemberParts.FindWithoutCommand(all))
        {
            yield return Warn(service.PlaceOf(0).Line, "", "this service has the image of a member, but no command, so "
                + "it would keep the default settings. Give it a command like that of the others");
        }

        if (ComposeConfigs.FindUnused(members.ConvertAll(one => one.Found)) is { } mounting)
        {
            yield return Warn(mounting, "", ComposeConfigs.Warning);
        }

        if (use.Doubt is { IsCertain: true } container)
        {
            yield return Warn(container);
        }

        if (MemberParts.FindExtending(all) is { } extending)
        {
            yield return Warn(extending, "", MemberParts.ExtendsWarning);
        }

        if (ScriptCalls.FindUnread(all) is { } further)
        {
            yield return Warn(further);
        }
    }

    // A member that gets several sets of settings runs with none of them.
    private static IEnumerable<ConfigurationNote> FindMerged(List<SettingReading> members)
    {
        if (members.TrueForAll(member => member.Options == members[0].Options))
        {
            return [];
        }

        return
            from sources in ProgramFiles.FindSources(members.ConvertAll(member => member.Found))
            let read = members.Where(member => sources.Contains(member.Found)).DistinctBy(one => one.Options).ToList()
            where read.Count > 1
            select Warn(read[1].Found.Line, "", "one member gets these gossip settings and those at line "
                + $"{read[0].Found.Line}, and the result is not computed. Keep all gossip settings in one place");
    }

    // The rules of a program can name the cause more exactly.
    private static List<ConfigurationNote> FindUnconfigured(List<SettingReading> members)
    {
        var notes = members[0].Rules.FindUnconfigured(members).ToList();
        if (notes is [] && ChartValues.FindDisabled(members.ConvertAll(one => one.Found)) is { } disabled)
        {
            notes.Add(Warn(disabled, "enabled", "is false, so the chart deploys no member with these settings. Give "
                + "the configuration of the members that run"));
        }

        return notes;
    }

    // The text that the program gets can differ from the one that is read.
    private static IEnumerable<ConfigurationNote> FindUnrendered(
        List<SettingReading> members, string plain, HashSet<int> set)
    {
        foreach (var (index, _) in plain.Split('\n').Index().Where(line => Insertion().IsMatch(line.Item)))
        {
            yield return Warn(index + 1, "", "a template inserts flags or settings here. Render it first");
        }

        if (TemplateMask.FindConditional(plain, set) is { } conditional)
        {
            yield return Warn(conditional, "", "a template can leave this line out. Render it first");
        }

        if (FoldedFiles.Find(members.Select(one => one.Found)) is { } folded)
        {
            yield return Warn(folded, "", FoldedFiles.Warning);
        }

        if (Conditions.Find(plain, set) is { } skipped)
        {
            yield return Warn(skipped, "", Conditions.Warning);
        }
    }

    private static IEnumerable<(int Line, string Text)> WordsOf(string[] lines) =>
        lines.SelectMany((line, index) => Word().Matches(line).Select(word => (index + 1, word.Value)));

    private static ConfigurationNote Warn(int line, string key, string text) =>
        new(line, 1, ConfigurationNoteKind.Warning, key, text);

    // The letter of an escaped line break is no part of the next word.
    [GeneratedRegex(@"\\[nrt]|\w[\w.-]*", RegexOptions.NonBacktracking)]
    private static partial Regex Word();

    // The name of a flag, a list of flags, or a whole line.
    [GeneratedRegex(@"[\s""']--?\{\{|\{\{[^}]*\.extraArgs|^\s*\$\{\w*config\w*\}\s*$", RegexOptions.NonBacktracking)]
    private static partial Regex Insertion();

    [GeneratedRegex(@"\s\$\{?(?<name>\w*(?:ARGS|OPTS|OPTIONS|FLAGS))\b", RegexOptions.NonBacktracking)]
    private static partial Regex FlagVariable();
}
