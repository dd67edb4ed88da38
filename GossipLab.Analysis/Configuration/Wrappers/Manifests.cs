using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>The workloads in manifests of Kubernetes. Each gets only the files of the objects that it names.</summary>
internal static partial class Manifests
{
    /// <summary>What to say about the line that <see cref="FindUnused"/> returns.</summary>
    public const string UnusedWarning = "no workload here names the object with this file. Give the one that the "
        + "members mount";

    /// <summary>Returns the first line of each workload that runs members, but has none of their settings.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    /// <param name="others">The further files of the text.</param>
    public static IEnumerable<int> FindUnconfigured(List<FoundConfiguration> members, List<FoundConfiguration> others)
    {
        var whole = EmbeddedText.Of(members[0].Text.Whole);
        var objects = ObjectsOf(whole.Text);
        var configured = objects.FindAll(part => members.Exists(part.Contains));
        var further = objects.FindAll(part => others.Exists(part.Contains));
        if (configured.Exists(part => part.Name.Length == 0))
        {
            return []; // A template computes the name.
        }

        return objects.Where(part => Kind().IsMatch(part.Text) && !configured.Exists(part.Uses))
            .Where(part => further.Exists(part.Uses) || StartsMember(part.Text))
            .Select(part => whole.PlaceOf(part.Start + Kind().Match(part.Text).Index).Line);

        bool StartsMember(string text) =>
            members[0].Format.FindInCommand(EmbeddedText.Of(text), text, FlagReader.Read(text)).Any();
    }

    /// <summary>Returns the line of a configuration that no workload beside it names; null for none.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static int? FindUnused(IReadOnlyList<FoundConfiguration> members)
    {
        var objects = ObjectsOf(members[0].Text.Whole);
        var workloads = objects.FindAll(part => Kind().IsMatch(part.Text));
        if (workloads.Count == 0)
        {
            return null;
        }

        var files = objects.FindAll(part => part.Name.Length > 0 && Store().IsMatch(part.Text));
        return members.FirstOrDefault(member => !member.Text.IsWhole
            && files.Find(file => file.Contains(member)) is { } file
            && !workloads.Exists(workload => workload.Uses(file)))?.Line;
    }

    /// <summary>Returns where a later key or object replaces one around some settings; or null.</summary>
    /// <remarks>Helm 4.2 keeps the last of two equal keys in values, without a warning.</remarks>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static int? FindReplacement(List<FoundConfiguration> members)
    {
        var whole = members[0].Text.Whole;
        var objects = ObjectsOf(whole);
        var places =
            from member in members
            where member is not { Text.IsWhole: true, Root.Key: "" }
            from part in objects.Where(one => one.Start <= member.Place).TakeLast(1)
            where !LoneDash().IsMatch(part.Text)
            let root = Read(whole, part)
            where root is not null
            let later = objects.FindAll(other => other.Start > part.Start && !members.Exists(other.Contains))
            select part.Start + RepeatedKeys.FindAround(root, member.Place - part.Start)?.KeyAt
                ?? later.Find(other => Replaces(whole, other, part, root.PathTo(member.Place - part.Start)))?.Start;
        return places.FirstOrDefault(place => place is not null);
    }

    /// <summary>Returns the pods. One that is not written out has no containers, if it can have the settings.</summary>
    /// <param name="whole">The whole text.</param>
    /// <param name="members">The configurations that are judged and are files.</param>
    public static IEnumerable<Pod> PodsOf(string whole, List<FoundConfiguration> members)
    {
        var objects = ObjectsOf(whole);
        var configured = objects.FindAll(part => members.Exists(one => !one.Text.IsJsonOnly && part.Contains(one)));
        var stored = (
            from part in objects
            where Store().IsMatch(part.Text)
            let root = Read(whole, part)
            where root is not null
            let name = root.Named("metadata").LastOrDefault()?.ValueOf("name") ?? ""
            from key in root.ItemsOf("data").Concat(root.ItemsOf("stringData"))
            select new StoredFile(name, NamespaceOf(root), key.Key, TextFile.Of(key, part.Start, whole, members)))
            .ToLookup(file => file.Owner);
        foreach (var part in objects.Where(part => Containers().IsMatch(part.Text) && !Store().IsMatch(part.Text)))
        {
            if (IsWrittenOut(part) && Read(whole, part) is { } root && root.FindParent("containers") is { } pod)
            {
                var read = Pod.Of(pod, part.Start, NamespaceOf(root), stored);
                var isZero = root.Named("spec").LastOrDefault()?.ValueOf("replicas") == "0";
                var containers = read.Containers.ConvertAll(one => one with { IsScaledToZero = isZero });
                yield return read with { Containers = containers };
            }
            else if (!Job().IsMatch(part.Text) && configured.Exists(part.Uses))
            {
                yield return new Pod(part.Start + Containers().Match(part.Text).Index);
            }
        }
    }

    /// <summary>Returns whether each list of containers in a text is that of a workload which is written out.</summary>
    public static bool ShowsAllPods(string whole) => ObjectsOf(whole)
        .Where(part => AnyContainers().IsMatch(part.Text) && !Store().IsMatch(part.Text))
        .All(part => Workload().IsMatch(part.Text) && Containers().Count(part.Text) == 1 && IsWrittenOut(part)
            && Read(whole, part)?.FindParent("containers") is not null);

    // Objects are applied in order. Documents of values have no kind, and Helm merges them.
    private static bool Replaces(string whole, Part later, Part earlier, List<string> path)
    {
        if (Store().Match(earlier.Text) is { Success: true } kind)
        {
            return Store().Match(later.Text).Value == kind.Value && later.Name == earlier.Name
                && Read(whole, later) is { } other && Read(whole, earlier) is { } own
                && IsWrittenOut(later) && NamespaceOf(other) == NamespaceOf(own);
        }

        var entry = Read(whole, later);
        return entry?.Named("kind").Any() == false && path.Count > 0
            && path.Aggregate<string, ConfigurationEntry?>(entry, (block, key) => block?.Named(key).LastOrDefault())
                is not null;
    }

    private static bool IsWrittenOut(Part part) =>
        !Indirection().IsMatch(part.Text) && !TemplateMask.HasDirectives(part.Text);

    private static ConfigurationEntry? Read(string whole, Part part) =>
        ConfigurationFinder.ReadYaml(TemplateMask.Apply(whole.Substring(part.Start, part.Text.Length)));

    // Null if it is chosen when the object is applied, or by a template.
    private static string? NamespaceOf(ConfigurationEntry root) =>
        root.Named("metadata").LastOrDefault()?.ValueOf("namespace") is [_, ..] name
        && !name.AsSpan().ContainsAny('$', ConfigurationScanner.Unknown) ? name : null;

    private static List<Part> ObjectsOf(string whole)
    {
        var plain = CommentMask.Apply(whole);
        int[] starts = [0, .. Separator().Matches(plain).Select(separator => separator.Index)];
        var ends = starts.Skip(1).Append(plain.Length);
        return [.. starts.Zip(ends, (start, end) => new Part(start, plain[start..end]))];
    }

    [GeneratedRegex(@"^kind: +(?:ConfigMap|Secret)\b", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Store();

    [GeneratedRegex(@"\bcontainers:", RegexOptions.NonBacktracking)]
    private static partial Regex Containers();

    [GeneratedRegex("""\bcontainers["']?:""", RegexOptions.NonBacktracking)]
    private static partial Regex AnyContainers();

    [GeneratedRegex(@"^kind: +(?:Pod|Deployment|StatefulSet|DaemonSet|ReplicaSet|Job|CronJob)\b",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Workload();

    [GeneratedRegex(@"^kind: +(?:Cron)?Job\b", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Job();

    // An anchor, a name or a line that a template computes, or an item whose dash has a line of its own.
    [GeneratedRegex(@"[:-] +&\w|(?:[nN]ame|[pP]ath|key):.*[${]\{|^ *\{\{|^ *-\r?$",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Indirection();

    // The reader joins the items of a list whose dashes have lines of their own.
    [GeneratedRegex(@"^ *-\r?$", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex LoneDash();

    [GeneratedRegex("^---", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Separator();

    [GeneratedRegex(@"^kind: +(?:Deployment|StatefulSet|DaemonSet)\b",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Kind();

    [GeneratedRegex("""(?:^ +|\{ *)name: +["']?(?<name>[\w.-]*)""",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex ObjectName();

    [GeneratedRegex("""[nN]ame: +["']?(?<name>[\w.-]+)""", RegexOptions.NonBacktracking)]
    private static partial Regex Reference();

    /// <summary>One object of the manifests, with its position in the whole text.</summary>
    private sealed record Part(int Start, string Text)
    {
        public string Name => field ??= ObjectName()
            .Match(Text, Math.Max(0, Text.IndexOf("\nmetadata:", StringComparison.Ordinal))).Groups["name"].Value;

        private HashSet<string> References =>
            field ??= [.. Reference().Matches(Text).Select(found => found.Groups["name"].Value)];

        // The text of a command line can begin in an earlier object.
        public bool Contains(FoundConfiguration found) =>
            found.Place < Start + Text.Length && found.Text.SourceOf(found.Text.Text.TrimEnd().Length) > Start;

        public bool Uses(Part other) =>
            other.Start == Start || (References.Contains(other.Name) && !Kind().IsMatch(other.Text));
    }
}
