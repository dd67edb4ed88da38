using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Analysis.Programs;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;

namespace GossipLab.Analysis.Detectors;

/// <summary>
/// The settings of the failure detector that some members of a text share. One of them, the timeout, decides which
/// pauses a member survives. <see cref="GossipConfiguration"/> finds them.
/// </summary>
public sealed partial class DetectorConfiguration
{
    private readonly TimeoutFormat _format;
    private readonly List<Member> _all; // Of the whole text.
    private readonly List<Member> _own;
    private readonly int? _unreadLine;
    private readonly string? _doubt;
    private readonly FileUse _use;

    private DetectorConfiguration(List<Member> all, List<Member> own, int? unreadLine, string? doubt, FileUse use)
    {
        _format = (TimeoutFormat)own[0].Found.Format;
        _all = all;
        _own = own;
        _unreadLine = unreadLine;
        _doubt = doubt;
        _use = use;
        Error = _format.FindUnsimulated(own[0].Found)
            ?? all.Select(member => member.Error).FirstOrDefault(error => error is not null);
        if (unreadLine is { } line && all.TrueForAll(member => member.Timeout is null))
        {
            Error ??= $"Line {line} is not understood. Give it as a line of {_format.FileName}: "
                + $"{Key}{_format.Separator}<value>";
        }
    }

    /// <summary>The text of the file.</summary>
    public string Text => _own[0].Found.Text.Whole;

    /// <summary>The name of the program.</summary>
    public string Program => ProgramCatalog.Of(_format).Title;

    /// <summary>The usual name of the file.</summary>
    public string FileName => _own[0].Found is { Text.IsWhole: true, Syntax: not ConfigurationSyntax.Flags }
        ? _format.FileName : "gossip.txt";

    /// <summary>The protocol with the settings of the file, and defaults for the others.</summary>
    public GossipNodeOptions Node => _own[0].Node;

    /// <summary>Why the text cannot be judged, such as a value and its range; null if it can.</summary>
    public string? Error { get; }

    /// <summary>What can make the real cluster differ from a simulation with <see cref="Node"/>.</summary>
    public IReadOnlyList<string> Notes => field ??= [.. FindNotes()];

    /// <summary>Whether all that can set the timeout was read. Otherwise another value can be in effect.</summary>
    public bool IsComplete => CanBeChecked && _use.Doubt is null;

    /// <summary>Whether the timeout that was read is only the default of a variable of the environment.</summary>
    public bool IsVariable => VariablesOf(_own).Any();

    /// <summary>Whether the timeout has no effect, unless the cluster is turned on outside of the text.</summary>
    public bool IsTurnedOff => _format.IsTurnedOff(CommentMask.Apply(Text));

    /// <summary>Sentences that begin every answer, because the text can make it false; often none.</summary>
    public IEnumerable<string> Caveats
    {
        get
        {
            if (_unreadLine is { } line)
            {
                yield return $"Line {line} may set another value.";
            }

            if (_own.Exists(HasLaterInclude))
            {
                yield return "An included file may set another value: check it too, or "
                    + $"set {Key} after the last include.";
            }

            if ((_doubt ?? Describe(_use.Doubt)) is { } doubt)
            {
                yield return doubt;
            }

            foreach (var name in IsComplete ? VariablesOf(_own) : [])
            {
                yield return $"This is for the default of the variable {name}. Where {name} is set, its value "
                    + "is in effect, and must be checked and changed there.";
            }

            if (_format.FindFailoverObstacle(CommentMask.Apply(Text)) is { } obstacle)
            {
                yield return obstacle;
            }
        }
    }

    /// <summary>Whether nothing in the text keeps a replica from taking over by itself.</summary>
    public bool AllowsFailover => _format.FindFailoverObstacle(CommentMask.Apply(Text)) is null;

    /// <summary>Whether the text creates its cluster without replicas.</summary>
    public bool LacksReplicas => _format.LacksReplicas(CommentMask.Apply(Text));

    /// <summary>The name of the timeout in the file.</summary>
    public string Key => _format.Key;

    /// <summary>The word for the nodes that count.</summary>
    public string Members => _format.Members;

    /// <summary>The timeout as a setting of the simulator.</summary>
    public RunSetting<GossipNodeOptions> Timeout => _format.Settings[0].Setting;

    /// <summary>The difference between two values of the timeout that are worth trying.</summary>
    public decimal Step => _format.Step;

    /// <summary>What the text proves about the timeout in effect. It matters if it <see cref="IsComplete"/>.</summary>
    public SettingsProof Proof => Search?.Result ?? SettingsProof.Unevaluated;

    /// <summary>Whether it <see cref="IsComplete"/>, or only lacks the proof that the members read the file.</summary>
    internal bool CanBeChecked => _unreadLine is null && !_all.Exists(HasLaterInclude) && _doubt is null;

    /// <summary>Whether the text sets up replicas, but no cluster.</summary>
    internal bool IsReplication => _format.IsReplication(CommentMask.Apply(Text));

    /// <summary>The numbers of replicas per primary that the text names.</summary>
    internal IEnumerable<int> NamedReplicas => _format.ReplicasIn(CommentMask.Apply(Text));

    /// <summary>Why a container may not read the file with the timeout; null if nothing suggests that.</summary>
    internal Doubt? FileDoubt => _use.Doubt;

    /// <summary>The line of each member with these settings.</summary>
    internal IReadOnlyList<int> Lines => _own.ConvertAll(member => member.Timeout is { } entry
        ? member.Found.Text.PlaceOf(entry.KeyAt).Line : member.Found.Line);

    /// <summary>The configuration of the first member with these settings.</summary>
    internal FoundConfiguration Found => _own[0].Found;

    private ProofSearch? Search { get; init; }

    /// <summary>Returns the timeout of some settings as it is written in the file.</summary>
    /// <param name="node">The settings.</param>
    public string ValueOf(GossipNodeOptions node) => Timeout.Get(node) switch
    {
        TimeSpan span => _format.Write(span),
        var number => string.Create(CultureInfo.InvariantCulture, $"{number}"),
    };

    /// <summary>Returns the line that sets the timeout of some settings.</summary>
    /// <param name="node">The settings.</param>
    public string LineOf(GossipNodeOptions node) => $"{Key}{_format.Separator}{ValueOf(node)}";

    /// <summary>Says what to add where, to set the timeout; null if each of these members sets it already.</summary>
    /// <param name="node">The settings with the timeout.</param>
    public string? FindAddition(GossipNodeOptions node)
    {
        if (_own.Find(member => member.Timeout is null)?.Found is not { } found)
        {
            return null;
        }

        var unset = IsComplete && Proof != SettingsProof.Unevaluated
            ? $"{Key} is not set, so it has its default, {ValueOf(Node)}. To set it, add"
            : $"No value of {Key} was read, so its default, {ValueOf(Node)}, was assumed. To set it, add";
        return found.Syntax == ConfigurationSyntax.Flags ? $"{unset} this to the command line: --{LineOf(node)}"
            : $"{unset} this line to {found.Section ?? _format.FileTitle}: {LineOf(node)}";
    }

    /// <summary>Returns how a running cluster gets the timeout of some settings.</summary>
    /// <param name="node">The settings.</param>
    public string RollOut(GossipNodeOptions node)
    {
        var steps = _format.RollOut(ValueOf(node), CommentMask.Apply(Text));
        var hasLonger = _all.Except(_own).Any(member => NumberOf(member.Node) > NumberOf(node));
        return hasLonger ? $"{steps} Leave out those that have a longer timeout." : steps;
    }

    /// <summary>
    /// Returns the file in which every member with a shorter timeout has a new one. It is read again, and must differ
    /// in nothing else.
    /// </summary>
    /// <param name="node">Settings with the new timeout.</param>
    /// <returns>Null unless the text <see cref="IsComplete"/>, and has a safe place for each timeout.</returns>
    public string? Write(GossipNodeOptions node)
    {
        var wanted = _all.ConvertAll(member => NumberOf(member.Node) < NumberOf(node)
            ? Timeout.With(member.Node, Timeout.Get(node)) : member.Node);
        var edits = _all.Where((member, index) => member.Node != wanted[index])
            .Select(member => FindEdit(member, node)).ToList();
        if (!IsComplete || edits.Contains(null) || Proof.LacksMember)
        {
            return null;
        }

        var text = EmbeddedText.Of(Text).With(edits.OfType<TextEdit>());
        var found = ConfigurationFinder.Find(text, _own[0].Found.Choice with { Format = _format }, out _);
        var members = MemberSelection.Of(found);
        var again = members.Except(ProgramFiles.Of(members).Unused).Select(Read).ToList();
        var isRight = again.TrueForAll(member => member.Error is null)
            && again.Select(member => member.Node).SequenceEqual(wanted) && FindOverride(again) is null
            && FindDetachedFlags(again[0].Found) is null;
        return isRight ? text : null;
    }

    /// <summary>Names the member that prevents <see cref="Write"/>; null unless it is one of several.</summary>
    /// <param name="node">Settings with the new timeout.</param>
    public string? FindUnwritable(GossipNodeOptions node) => _all.Count < 2 ? null
        : _all.Find(member => NumberOf(member.Node) < NumberOf(node) && FindEdit(member, node) is null)?.Found.Label;

    /// <summary>Says why writes do not resume after a failover with so many replicas; null if they do.</summary>
    internal string? FindWriteObstacle(int replicas) => _format.FindWriteObstacle(CommentMask.Apply(Text), replicas);

    /// <summary>Returns the members with equal settings together, those with the shortest timeout first.</summary>
    /// <param name="found">The configurations of one program in one text; at least one.</param>
    internal static List<DetectorConfiguration> GroupsOf(List<FoundConfiguration> found)
    {
        var use = ProgramFiles.Of(found);
        List<FoundConfiguration> members = [.. found.Except(use.Unused)];
        var all = members.ConvertAll(Read);
        var unread = FindUnreadLine(found);
        var doubt = members[0].IsAssumed ? "The text has no setting of this cluster: give the file that its nodes read."
            : ((TimeoutFormat)members[0].Format).FindDoubt(members) ?? FindSetVariable(all) ?? FindCondition(all)
                ?? FindDetachedFlags(members[0]) ?? FindUnusedFile(members, use) ?? FindReplacement(all)
                ?? Describe(ScriptCalls.FindUnread(found));
        if (doubt is null && FindOverride(all) is { } difference)
        {
            doubt = difference.IsCertain ? Describe(difference) : null;
            use = use with { Doubt = difference };
        }

        use = OtherPrograms.AddTo(use, found);
        var search = new ProofSearch(members, GossipPool.Lan, all.DistinctBy(member => member.Node).Count(),
            other => other.Detector is { Error: null } read && all.Exists(member => member.Node == read.Node));
        return
        [
            .. all.GroupBy(member => member.Node)
                .Select(group => new DetectorConfiguration(all, [.. group], unread, doubt, use) { Search = search })
                .OrderBy(group => group.NumberOf(group.Node)),
        ];
    }

    private static string? Describe(Doubt? doubt) => doubt is null ? null : $"Line {doubt.Line}: {doubt.Warning}.";

    private static IEnumerable<string> VariablesOf(List<Member> members) => members
        .Select(member => member.Found.Root.Named(((TimeoutFormat)member.Found.Format).Key).LastOrDefault())
        .OfType<ConfigurationEntry>()
        .Select(entry => IsOptional(entry) ? entry.Value[3..].TrimEnd('}') : VariableOf(entry)?.Groups["name"].Value)
        .OfType<string>().Distinct();

    private static string? FindSetVariable(List<Member> members)
    {
        var names = VariablesOf(members).ToHashSet();
        var whole = members[0].Found.Text.Whole;
        var set = names.Count == 0 ? null
            : Word().Matches(CommentMask.Apply(whole)).FirstOrDefault(word => names.Contains(word.Value));
        return set is null ? null : $"Line {EmbeddedText.Of(whole).PlaceOf(set.Index).Line} may set the variable "
            + $"{set.Value}, of which only the default is read.";
    }

    private static string? FindCondition(List<Member> members)
    {
        var lines = new HashSet<int>();
        foreach (var member in members)
        {
            if (member.Timeout is { } entry)
            {
                lines.Add(member.Found.Text.PlaceOf(entry.KeyAt).Line);
            }
        }

        var plain = CommentMask.Apply(members[0].Found.Text.Whole);
        if (TemplateMask.FindConditional(plain, lines) is { } line)
        {
            return $"A template can leave line {line} out: render it first.";
        }

        return Conditions.Find(plain, lines) is { } skipped ? $"Line {skipped}: {Conditions.Warning}." : null;
    }

    private static string? FindUnusedFile(List<FoundConfiguration> members, FileUse use)
    {
        if (Manifests.FindUnused(members) is { } line)
        {
            return $"Line {line}: {Manifests.UnusedWarning}.";
        }

        if (FoldedFiles.Find(members) is { } folded)
        {
            return $"Line {folded}: {FoldedFiles.Warning}.";
        }

        if (MemberParts.FindExtending(members) is { } extending)
        {
            return $"Line {extending}: {MemberParts.ExtendsWarning}.";
        }

        if (use.Doubt is { IsCertain: true })
        {
            return Describe(use.Doubt);
        }

        return ComposeConfigs.FindUnused(members) is { } service
            ? $"Line {service}: {ComposeConfigs.Warning}." : null;
    }

    private static string? FindReplacement(List<Member> members)
    {
        var values = members.Select(member => member.Timeout?.Value.Trim('"', '\'')).ToHashSet();
        var whole = EmbeddedText.Of(members[0].Found.Text.Whole);
        var edit = Edit().Matches(CommentMask.Apply(whole.Text))
            .FirstOrDefault(command => Word().Matches(command.Value).Any(word => values.Contains(word.Value)));
        return edit is null ? null : $"Line {whole.PlaceOf(edit.Index).Line} may replace the value.";
    }

    private static string? FindDetachedFlags(FoundConfiguration found) =>
        found.Syntax == ConfigurationSyntax.Flags
        && ProgramArguments.FindLost(found.Text.Whole, found.Format) is { } lost
            ? $"Line {lost.Line}: {lost.Warning}." : null;

    private static Doubt? FindOverride(List<Member> members)
    {
        var first = members[0].Found;
        var choice = first.Choice with { Format = first.Format };
        return ComposeAliases.FindDifference(
            first, resolved => GossipConfiguration.Read(resolved, GossipPool.Lan, choice), IsSame);

        bool IsSame(GossipConfiguration read) => read is { Detector: { CanBeChecked: true, Error: null } other }
            && other._all.Select(one => one.Node).ToHashSet().SetEquals(members.Select(one => one.Node));
    }

    // The last line that sets a value wins.
    private static bool HasLaterInclude(Member member) => member.Found.Syntax != ConfigurationSyntax.Flags
        && Include().IsMatch(member.Found.Text.Text, member.Timeout?.End ?? 0);

    private decimal NumberOf(GossipNodeOptions node) => Timeout.GetNumber!(node); // A timeout is a number.

    private IEnumerable<string> FindNotes()
    {
        foreach (var (key, _) in _format.Settings)
        {
            if (_own.Exists(member => member.Found.Root.Named(key).Any(IsOptional)))
            {
                yield return $"A variable can replace {key}; it is not known here.";
            }
        }

        if (_unreadLine is { } line && Error is null)
        {
            yield return $"Line {line} names {Key} too, but is not read. So the text is not changed.";
        }

        if (_use.OtherProgram != _use.Doubt && Describe(_use.OtherProgram) is { } other)
        {
            yield return other;
        }

        foreach (var unused in _use.Unused)
        {
            yield return $"No node of the cluster reads the file at line {unused.Line}: it is not judged or changed.";
        }

        if (Include().IsMatch(Text))
        {
            yield return "Included files are not read.";
        }

        if (CommentMask.Apply(Text).Contains("livenessProbe", StringComparison.Ordinal))
        {
            yield return "A liveness probe can restart a node during such a pause: give it as much time.";
        }

        yield return _format.Limits;
    }

    // The result counts positions in the whole text.
    private TextEdit? FindEdit(Member member, GossipNodeOptions node)
    {
        var text = member.Found.Text;
        if (member.Timeout is { } old && member.Found.Syntax != ConfigurationSyntax.Reply)
        {
            if (VariableOf(old)?.Groups["default"] is { } value)
            {
                return text.InWhole(new TextEdit(old.Start + value.Index, value.Length, ValueOf(node)));
            }

            var quote = old.Value is ['"' or '\'', ..] ? old.Value[..1] : "";
            return text.InWhole(new TextEdit(old.Start, old.Length, $"{quote}{ValueOf(node)}{quote}"));
        }

        if (member.Found is { Syntax: ConfigurationSyntax.Flags, Root.Entries: [var other, ..] })
        {
            return FlagInsertion.BeforePair(text.Text, other, Key, ValueOf(node)) is { } flag
                ? text.InWhole(flag) : null;
        }

        if (!_format.CanAppendTo(member.Found))
        {
            return null;
        }

        var end = YamlReader.EndOfFirstDocument(text.Text);
        var newline = Text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";
        return text.InWhole(new TextEdit(end, 0, $"{(end > 0 ? newline : "")}{LineOf(node)}"));
    }

    private static Member Read(FoundConfiguration found)
    {
        var format = (TimeoutFormat)found.Format;
        var node = format.Defaults;
        string? error = null;
        foreach (var (key, setting) in format.Settings)
        {
            if (Find(key) is not { } entry)
            {
                continue;
            }

            var variable = key == format.Key ? VariableOf(entry) : null;
            var value = variable?.Groups["default"].Value ?? entry.Value.Trim('"', '\'');
            var changed = DetectorValue.With(format, node, setting, value);
            if (changed is null)
            {
                error ??= $"{key} is \"{value[..Math.Min(value.Length, 40)]}\". "
                    + $"It must be {DetectorValue.Allowed(setting)}. {DetectorValue.HintFor(format, setting, value)}";
            }

            node = changed ?? node;
        }

        return new Member(found, node, Find(format.Key), error ?? format.FindSyntaxError(found));

        ConfigurationEntry? Find(string key) => found.Root.Named(key).LastOrDefault(one => !IsOptional(one));
    }

    // Returns the first line that names the timeout, but belongs to no member.
    private static int? FindUnreadLine(List<FoundConfiguration> members)
    {
        var key = ((TimeoutFormat)members[0].Format).Key;
        var read = members.SelectMany(found => found.Root.Named(key)
            .Select(entry => found.Text.PlaceOf(entry.KeyAt).Line)).ToHashSet();

        // A substitution only reads the timeout.
        var lines = CommentMask.Apply(members[0].Text.Whole).Replace($"${{{key}}}", "", StringComparison.Ordinal)
            .Split('\n');
        return Enumerable.Range(1, lines.Length)
            .Where(line => lines[line - 1].Contains(key, StringComparison.OrdinalIgnoreCase) && !read.Contains(line))
            .Select(line => (int?)line).FirstOrDefault();
    }

    private static bool IsOptional(ConfigurationEntry entry) => entry.Value.StartsWith("${?", StringComparison.Ordinal);

    private static Match? VariableOf(ConfigurationEntry? entry) =>
        entry is not null && Variable().Match(entry.Value) is { Success: true } match ? match : null;

    [GeneratedRegex(@"^[ \t]*include[ \t]",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex Include();

    [GeneratedRegex(@"\bsed\s.*", RegexOptions.NonBacktracking)]
    private static partial Regex Edit();

    // The use of a variable is one word with its sign.
    [GeneratedRegex(@"(\$\{?\??)?\w+", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Word();

    // A variable with a default, as in a shell or a compose file.
    [GeneratedRegex(@"^[""']?\$\{(?<name>\w+):?[-=](?<default>[0-9]+)\}[""']?$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Variable();

    private sealed record Member(
        FoundConfiguration Found, GossipNodeOptions Node, ConfigurationEntry? Timeout, string? Error);
}
