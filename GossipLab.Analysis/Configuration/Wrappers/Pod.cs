using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>Containers that share their volumes: a pod of Kubernetes, or one service of a compose file.</summary>
/// <param name="Place">Its position in the whole text.</param>
internal sealed record Pod(int Place)
{
    /// <summary>The containers that run first, one after the other.</summary>
    public List<ContainerMounts> InitContainers { get; init; } = [];

    /// <summary>The other containers; empty if a template or an anchor hides them.</summary>
    public List<ContainerMounts> Containers { get; init; } = [];

    /// <summary>The files of the text on its volumes. A path begins with the name of the volume.</summary>
    public List<(string Path, TextFile File)> Files { get; init; } = [];

    /// <summary>The keys of the objects of its volumes that a list of items leaves out.</summary>
    public List<TextFile> LeftOut { get; init; } = [];

    /// <summary>Whether it needs the settings only if it is seen to start the program, as a job does.</summary>
    public bool IsOptional { get; init; }

    /// <summary>Whether it mounts an object whose settings the text has only for another namespace.</summary>
    public bool IsInOtherNamespace { get; init; }

    /// <summary>Returns the pod of a workload.</summary>
    /// <param name="pod">The specification of the pod.</param>
    /// <param name="offset">Position of its object in the whole text.</param>
    /// <param name="space">The namespace of its object; null if the text does not name it.</param>
    /// <param name="stored">The keys of each ConfigMap or Secret, by its name.</param>
    public static Pod Of(ConfigurationEntry pod, int offset, string? space, ILookup<string, StoredFile> stored)
    {
        var sources = (
            from volume in pod.ItemsOf("volumes").Take(ContainerFiles.MaxPaths)
            from holder in volume.Named("projected").SelectMany(all => all.ItemsOf("sources")).DefaultIfEmpty(volume)
            let source = holder.Named("configMap").Concat(holder.Named("secret")).LastOrDefault() ?? holder
            let name = source == holder ? null : source.ValueOf("name") ?? source.ValueOf("secretName")
            let named = name is null ? [] : stored[name]
            let keys = named.Where(file => file.IsIn(space)).Take(ContainerFiles.MaxFiles + 1)
            select (Volume: volume.ValueOf("name") ?? "", Entry: source, Keys: keys, Named: named)).ToList();
        var empty = sources.Where(source => source.Entry.Named("emptyDir").Any()).Select(source => source.Volume)
            .ToHashSet();
        var files =
            from source in sources
            from key in source.Keys
            from path in PathsOf(source.Entry, key.Key)
            select (Mount.Normalize($"{source.Volume}/{path}"), key.File);
        var leftOut =
            from source in sources
            from key in source.Keys
            where !PathsOf(source.Entry, key.Key).Any()
            select key.File;
        var shown = sources.GroupBy(source => source.Volume).Where(volume => volume.All(source => source.Keys.Any()))
            .Select(volume => volume.Key).ToHashSet();
        return new(offset + pod.KeyAt)
        {
            InitContainers = [.. pod.ItemsOf("initContainers").Select(ContainerOf)],
            Containers = [.. pod.ItemsOf("containers").Select(ContainerOf)],
            Files = [.. files.Take(ContainerFiles.MaxFiles + 1)],
            LeftOut = [.. leftOut],
            IsOptional = pod.ValueOf("restartPolicy") is "Never" or "OnFailure",
            IsInOtherNamespace = sources.Exists(source => !source.Keys.Any(HasSettings)
                && source.Named.Any(file => HasSettings(file) && !file.IsIn(space))),
        };

        static bool HasSettings(StoredFile stored) => stored.File.Members.Count > 0;

        ContainerMounts ContainerOf(ConfigurationEntry container) =>
            new(container, offset, [.. container.ItemsOf("volumeMounts").Select(MountOf)]);

        Mount MountOf(ConfigurationEntry mount)
        {
            var volume = mount.ValueOf("name") ?? "";
            var part = mount.Named("subPathExpr").Any() ? $"{ConfigurationScanner.Unknown}" : mount.ValueOf("subPath");
            return new(mount.ValueOf("mountPath") ?? "", $"{volume}/{part}", shown.Contains(volume))
            {
                IsEmpty = empty.Contains(volume),
            };
        }
    }

    // A list of items renames keys, and leaves the others out.
    private static IEnumerable<string?> PathsOf(ConfigurationEntry source, string key) => source.ItemsOf("items").Any()
        ? source.ItemsOf("items").Where(item => item.ValueOf("key") == key).Select(item => item.ValueOf("path"))
        : [key];
}

/// <summary>A key of a ConfigMap or a Secret.</summary>
/// <param name="Owner">The name of the object.</param>
/// <param name="Namespace">The namespace of the object; null if the text does not name it.</param>
/// <param name="Key">The key.</param>
/// <param name="File">Its value.</param>
internal sealed record StoredFile(string Owner, string? Namespace, string Key, TextFile File)
{
    /// <summary>Returns whether it can be in a namespace. Null stands for any.</summary>
    public bool IsIn(string? space) => space is null || Namespace is null || space == Namespace;
}

/// <summary>The places at which a container gets files.</summary>
/// <param name="Entry">The container of a pod, or the service of a compose file.</param>
/// <param name="Offset">Position in the whole text from which the entry counts.</param>
/// <param name="Mounts">Its mounts.</param>
internal sealed record ContainerMounts(ConfigurationEntry Entry, int Offset, List<Mount> Mounts)
{
    /// <summary>Whether its workload or its service has 0 replicas. Default false.</summary>
    public bool IsScaledToZero { get; init; }

    /// <summary>Returns whether a configuration stands in the command or the variables of the container.</summary>
    public bool Holds(FoundConfiguration found) =>
        found.Place - Offset > Entry.KeyAt && found.Place - Offset < EndOf(Entry);

    private static int EndOf(ConfigurationEntry entry) => entry.Entries is [.., var last] ? EndOf(last) : entry.End;
}

/// <summary>A file whose content stands in the text.</summary>
/// <param name="Text">The content.</param>
/// <param name="Members">The configurations in it.</param>
internal sealed record TextFile(string Text, List<FoundConfiguration> Members)
{
    /// <summary>Stands for content that the text does not show.</summary>
    public static TextFile Unseen { get; } = new("", []);

    /// <summary>Whether a command has added it to a file whose last line had no line break. Default false.</summary>
    public bool ContinuesLine { get; init; }

    /// <summary>Returns the file that is the value of a key in YAML.</summary>
    /// <param name="entry">The key.</param>
    /// <param name="offset">Position in the whole text from which it counts.</param>
    /// <param name="whole">The whole text.</param>
    /// <param name="members">The configurations that are judged.</param>
    public static TextFile Of(ConfigurationEntry entry, int offset, string whole, List<FoundConfiguration> members)
    {
        var start = offset + entry.Start;
        var value = whole.Substring(start, entry.Length).ReplaceLineEndings("\n");
        var text = string.Concat(YamlValue.Read(value).Items);

        // A block at the end of the whole text has a last line break only if that text has one.
        var lacksBreak = start + entry.Length == whole.Length && value is ['|' or '>', .., not '\n'];
        return new(lacksBreak ? text.TrimEnd('\n') : text,
            [.. members.Where(member => member.Place >= start && member.Place < start + entry.Length)]);
    }
}

/// <summary>A file or folder that a container gets from outside of its image.</summary>
/// <param name="Path">Its path in the container.</param>
/// <param name="Source">The name of its volume, and the path on that.</param>
/// <param name="IsShown">Whether the text has all files of the volume.</param>
internal sealed record Mount(string Path, string Source, bool IsShown)
{
    /// <summary>Its normalized path in the container.</summary>
    public string Path { get; } = Normalize(Path);

    /// <summary>The name of its volume and the path on that, normalized.</summary>
    public string Source { get; } = Normalize(Source);

    /// <summary>Whether its volume has only the files that commands of the text write. Default false.</summary>
    public bool IsEmpty { get; init; }

    /// <summary>The name of its volume.</summary>
    public string Volume => Source.Split('/').ElementAtOrDefault(1) ?? "";

    /// <summary>Returns whether a normalized path lies on it, or is a folder above it.</summary>
    public bool Overlaps(string path) => IsWithin(path, Path) || IsWithin(Path, path);

    /// <summary>Returns a path with one slash before each name, and without "." and "..". The root is empty.</summary>
    public static string Normalize(string path)
    {
        var names = new Stack<string>();
        foreach (var name in path.Split('/').Where(name => name is not ("" or ".")))
        {
            if (name == "..")
            {
                names.TryPop(out _);
            }
            else
            {
                names.Push($"/{name}");
            }
        }

        return string.Concat(names.Reverse());
    }

    /// <summary>Returns whether a normalized path is another one, or lies below it.</summary>
    public static bool IsWithin(string path, string folder) =>
        path.StartsWith(folder, StringComparison.Ordinal) && path.AsSpan(folder.Length) is [] or ['/', ..];
}
