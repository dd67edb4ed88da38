using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>The files that a compose file holds under "configs". A service gets each at a path of its own.</summary>
internal static class ComposeConfigs
{
    /// <summary>What to say about the line that <see cref="FindUnused"/> returns.</summary>
    public const string Warning = "this service does not start with the file that was read. Give the one that it reads";

    /// <summary>Returns the line of the first service if none gets a config with the settings; or null.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static int? FindUnused(IReadOnlyList<FoundConfiguration> members)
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
        var services = root.ItemsOf("services").ToList();
        return read.Count == 0 || services is [] || services.Exists(service => Gets(service, read))
            ? null : whole.PlaceOf(services[0].KeyAt).Line;
    }

    /// <summary>Returns the names of the services that get a config with the settings.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static HashSet<string> UsersOf(IReadOnlyList<FoundConfiguration> members)
    {
        if (ConfigurationFinder.ReadYaml(TemplateMask.Apply(members[0].Text.Whole)) is not { } root)
        {
            return [];
        }

        var read = NamesOf(members, root);
        return [.. root.ItemsOf("services").Where(service => Gets(service, read)).Select(service => service.Key)];
    }

    /// <summary>Returns the services that can be members; empty for a template.</summary>
    /// <param name="files">The configurations that are files; at least one.</param>
    /// <param name="members">All configurations that are judged.</param>
    public static IEnumerable<Pod> ServicesOf(List<FoundConfiguration> files, IReadOnlyList<FoundConfiguration> members)
    {
        var whole = files[0].Text.Whole;
        if (TemplateMask.HasDirectives(whole)
            || ConfigurationFinder.ReadYaml(TemplateMask.Apply(whole)) is not { } root)
        {
            return [];
        }

        var configs = FilesOf(root, whole, files);
        var shown = configs.Select(config => config.Path).ToHashSet();
        var read = NamesOf(files, root);
        var images = root.ItemsOf("services").Where(IsUser).Select(ImageOf).ToHashSet();

        // A service with the image of a member needs the settings too, unless it has its own. One without an image is
        // only a part of a service.
        return
            from service in root.ItemsOf("services")
            let container = new ContainerMounts(service, 0, [.. MountsOf(service, shown)])
            let isAlike = images.Contains(ImageOf(service)) && !members.Any(container.Holds)
            where IsUser(service) || isAlike || (IsWhole(service) && files.Exists(container.Holds))
            select new Pod(service.KeyAt)
            {
                Containers = [container],
                Files = configs,
                IsOptional = isAlike && !IsUser(service),
            };

        bool IsUser(ConfigurationEntry service) => Gets(service, read);
    }

    /// <summary>Returns every service of a compose file; empty for another text.</summary>
    /// <param name="whole">The whole text.</param>
    /// <param name="files">The configurations that are judged and are files.</param>
    public static IEnumerable<Pod> AllServicesOf(string whole, List<FoundConfiguration> files)
    {
        if (ConfigurationFinder.ReadYaml(TemplateMask.Apply(whole)) is not { } root
            || !root.ItemsOf("services").Any(IsWhole))
        {
            return [];
        }

        var configs = FilesOf(root, whole, files);
        var shown = configs.Select(config => config.Path).ToHashSet();
        return
            from service in root.ItemsOf("services")
            let counts = service.Named("deploy").SelectMany(one => one.Named("replicas")).Concat(service.Named("scale"))
            let isZero = counts.Any(count => IsZero(whole.Substring(count.Start, count.Length)))
            let container = new ContainerMounts(service, 0, [.. MountsOf(service, shown)]) { IsScaledToZero = isZero }
            select new Pod(service.KeyAt) { Containers = [container], Files = configs };
    }

    private static List<(string Path, TextFile File)> FilesOf(
        ConfigurationEntry root, string whole, List<FoundConfiguration> files) =>
    [
        .. from config in root.ItemsOf("configs")
           from content in config.Named("content")
           let file = TextFile.Of(content, 0, whole, files)
           select ($"/{config.Key}", file with { Text = file.Text.Replace("$$", "$", StringComparison.Ordinal) }),
    ];

    private static HashSet<string> NamesOf(IReadOnlyList<FoundConfiguration> members, ConfigurationEntry root) =>
    [
        .. members.Select(member => root.PathTo(member.Place)).Where(path => path is ["configs", _, ..])
            .Select(path => path[1]),
    ];

    // The number, or the default of a variable.
    private static bool IsZero(string count) => count.Trim('"', '\'') is "0" or ['$', '{', .., '-', '0', '}'];

    private static bool IsWhole(ConfigurationEntry service) =>
        service.Entries.Any(key => key.Key is "image" or "build" or "extends");

    private static string ImageOf(ConfigurationEntry service) =>
        service.Named("image").LastOrDefault()?.Value.Split(':')[0] ?? "";

    private static bool Gets(ConfigurationEntry service, HashSet<string> read) =>
        ConfigsOf(service).Any(config => read.Contains(config.Name));

    // Without a target, the file has the name of the config, in the root folder.
    private static IEnumerable<(string Name, string Target)> ConfigsOf(ConfigurationEntry service) =>
        from item in service.ItemsOf("configs")
        let name = item.ValueOf("source") ?? item.Value
        select (name, item.ValueOf("target") ?? $"/{name}");

    // No config can have the name that stands for the volumes.
    private static IEnumerable<Mount> MountsOf(ConfigurationEntry service, HashSet<string> shown) =>
    [
        .. ConfigsOf(service).Select(one => new Mount(one.Target, one.Name, shown.Contains($"/{one.Name}"))),
        .. service.ItemsOf("volumes").Select(item =>
            new Mount(item.ValueOf("target") ?? item.Value.Split(':').Take(2).Last(), "a volume", IsShown: false)),
    ];
}
