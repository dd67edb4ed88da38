using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>The files that a compose file holds under "configs". A service gets each at a path of its own.</summary>
internal static partial class ComposeConfigs
{
    /// <summary>What to say about the line that <see cref="FindOtherFile"/> returns.</summary>
    public const string Warning = "this service does not start with the file that was read. Give the one that it reads";

    /// <summary>Returns the line of a service that runs a member with a file outside of the text; or null.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static int? FindOtherFile(IReadOnlyList<FoundConfiguration> members)
    {
        var whole = EmbeddedText.Of(members[0].Text.Whole);
        var plain = CommentMask.Apply(whole.Text);

        // A file with aliases is checked once they are resolved.
        if (!plain.Contains("configs:", StringComparison.Ordinal) || ComposeAliases.AreIn(plain)
            || ConfigurationFinder.ReadYaml(TemplateMask.Apply(whole.Text)) is not { } root)
        {
            return null;
        }

        var read = NamesOf(members, root);
        var services = root.Named("services").SelectMany(block => block.Entries).ToList();
        var users = services.FindAll(service => TargetsOf(service, read).Any());
        var images = users.Select(ImageOf).ToHashSet();
        var other = users.Count == 0 ? services.FirstOrDefault()
            : services.Find(service => images.Contains(ImageOf(service)) && ReadsOtherFile(service, read));
        return read.Count == 0 || other is null ? null : whole.PlaceOf(other.KeyAt).Line;
    }

    /// <summary>Returns the mounts of each service; empty for a template and for a text with aliases.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static IEnumerable<ContainerMounts> MountsOf(IReadOnlyList<FoundConfiguration> members)
    {
        var whole = members[0].Text.Whole;
        if (ComposeAliases.AreResolved(whole) || TemplateMask.HasDirectives(whole)
            || ConfigurationFinder.ReadYaml(TemplateMask.Apply(whole)) is not { } root)
        {
            return [];
        }

        var read = NamesOf(members, root);
        return
            from service in root.ItemsOf("services")
            let volumes = service.ItemsOf("volumes").Select(item =>
                new Mount(item.ValueOf("target") ?? item.Value.Split(':').Take(2).Last(), []))
            select new ContainerMounts(service, 0, [.. ConfigsOf(service, read), .. volumes])
            {
                ExpectsFile = TargetsOf(service, read).Any(),
            };
    }

    private static HashSet<string> NamesOf(IReadOnlyList<FoundConfiguration> members, ConfigurationEntry root) =>
    [
        .. members.Select(member => root.PathTo(member.Place)).Where(path => path is ["configs", _, ..])
            .Select(path => path[1]),
    ];

    private static string ImageOf(ConfigurationEntry service) =>
        service.Named("image").LastOrDefault()?.Value.Split(':')[0] ?? "";

    // A command that names no file can be that of a tool, or use the default path of its image.
    private static bool ReadsOtherFile(ConfigurationEntry service, HashSet<string> read)
    {
        var words = service.Named("entrypoint").Concat(service.Named("command")).SelectMany(WordsOf).ToList();
        var files = words.SelectMany(word => File().Matches(word)).Select(found => found.Value)
            .Where(file => !file.EndsWith("nodes.conf", StringComparison.Ordinal)).ToList();
        var isSentinel = words.Exists(word => word.Contains("sentinel", StringComparison.Ordinal));
        return files.Count > 0 && !isSentinel && !TargetsOf(service, read).Intersect(files).Any();
    }

    private static IEnumerable<string> WordsOf(ConfigurationEntry entry) =>
        entry.Entries.SelectMany(WordsOf).Prepend(entry.Value);

    private static IEnumerable<string> TargetsOf(ConfigurationEntry service, HashSet<string> read) =>
        ConfigsOf(service, read).SelectMany(mount => mount.Files);

    // Without a target, the file has the name of the config, in the root folder.
    private static IEnumerable<Mount> ConfigsOf(ConfigurationEntry service, HashSet<string> read) =>
        from item in service.ItemsOf("configs")
        let name = item.ValueOf("source") ?? item.Value
        let target = item.ValueOf("target") ?? $"/{name}"
        select new Mount(target, read.Contains(name) ? [target] : []);

    [GeneratedRegex(@"/[\w./-]+\.(?:conf|ya?ml|hcl|json)\b", RegexOptions.NonBacktracking)]
    private static partial Regex File();
}
