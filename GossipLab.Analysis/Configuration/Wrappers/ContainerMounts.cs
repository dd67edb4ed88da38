using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>The places at which a container gets files.</summary>
/// <param name="Entry">The container of a pod, or the service of a compose file.</param>
/// <param name="Offset">Position in the whole text from which the entry counts.</param>
/// <param name="Mounts">Its mounts.</param>
internal sealed record ContainerMounts(ConfigurationEntry Entry, int Offset, List<Mount> Mounts)
{
    /// <summary>Whether the settings are meant for it: it has their config, or its pod has their volume.</summary>
    public bool ExpectsFile { get; init; }

    /// <summary>Whether another container of its pod has the settings, and can copy them.</summary>
    public bool SharesFile { get; init; }

    /// <summary>Returns the containers of a pod, without those that initialize it.</summary>
    /// <param name="pod">The specification of the pod.</param>
    /// <param name="offset">Position of its object in the whole text.</param>
    /// <param name="keys">The keys with settings, by the name of their ConfigMap or Secret.</param>
    public static IEnumerable<ContainerMounts> OfPod(ConfigurationEntry pod, int offset, ILookup<string, string> keys)
    {
        var sources = (
            from volume in pod.ItemsOf("volumes")
            from holder in volume.Named("projected").SelectMany(block => block.ItemsOf("sources")).Append(volume)
            from source in holder.Named("configMap").Concat(holder.Named("secret"))
            let name = source.ValueOf("name") ?? source.ValueOf("secretName") ?? ""
            from key in keys[name]
            select (Volume: volume.ValueOf("name") ?? "", Name: name, Key: key, Path: PathOf(source, key))).ToList();
        var files = sources.Where(one => one.Path.Length > 0).DistinctBy(one => (one.Volume, one.Name, one.Key))
            .ToLookup(one => one.Volume, one => one.Path);
        var holders = pod.ItemsOf("initContainers").Concat(pod.ItemsOf("containers"))
            .Where(container => MountsOf(container).Exists(mount => mount.Files.Count > 0)).ToList();
        return pod.ItemsOf("containers").Select(container => new ContainerMounts(container, offset, MountsOf(container))
        {
            ExpectsFile = sources.Count > 0,
            SharesFile = holders.Exists(other => other != container),
        });

        List<Mount> MountsOf(ConfigurationEntry container) =>
            [.. container.ItemsOf("volumeMounts").Select(mount => MountOf(mount, files[mount.ValueOf("name") ?? ""]))];
    }

    // A list of items renames keys, and leaves the others out.
    private static string PathOf(ConfigurationEntry source, string key) => source.ItemsOf("items").Any()
        ? source.ItemsOf("items").FirstOrDefault(item => item.ValueOf("key") == key)?.ValueOf("path") ?? "" : key;

    private static Mount MountOf(ConfigurationEntry mount, IEnumerable<string> files)
    {
        var path = mount.ValueOf("mountPath") ?? "";
        if (mount.ValueOf("subPathExpr") is not null)
        {
            return new(path, [.. files.Select(_ => $"{ConfigurationScanner.Unknown}")]);
        }

        var part = Mount.Normalize(mount.ValueOf("subPath") ?? "");
        var within = files.Select(Mount.Normalize).Where(file => Mount.IsWithin(file, part));
        return new(path, [.. within.Select(file => path + file[part.Length..])]);
    }
}

/// <summary>A file or folder that a container gets from outside of its image.</summary>
/// <param name="Path">Its path in the container.</param>
/// <param name="Files">The paths of those of its files that have the settings.</param>
internal sealed record Mount(string Path, List<string> Files)
{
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
