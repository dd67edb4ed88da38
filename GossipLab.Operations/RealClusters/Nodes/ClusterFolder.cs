namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// The temporary folder of one cluster, with its secret and the data of its nodes. Only the user who runs this program
/// can read it. A lock file beside the folder stays open while this process runs. The next start can therefore remove
/// folders that a crash left behind, without touching those of another running dashboard.
/// </summary>
internal sealed class ClusterFolder : IDisposable
{
    private const string Prefix = "gossiplab-";
    private const string LockEnding = ".lock";

    private readonly FileStream _lock;

    private ClusterFolder(string path)
    {
        Path = path;
        _lock = Lock(path + LockEnding, FileMode.CreateNew);
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(path);
        }
        else
        {
            Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
    }

    /// <summary>The path of the folder.</summary>
    public string Path { get; }

    /// <summary>Creates the folder of a cluster.</summary>
    /// <param name="clusterId">The id of the cluster.</param>
    /// <param name="parent">The parent folder; null for the system's temporary folder.</param>
    public static ClusterFolder Create(string clusterId, string? parent = null) =>
        new(System.IO.Path.Combine(parent ?? System.IO.Path.GetTempPath(), Prefix + clusterId));

    /// <summary>Removes the folders of clusters whose dashboard no longer runs.</summary>
    /// <param name="mayRemove">Returns whether a folder may be removed; null to remove all.</param>
    /// <param name="parent">The parent folder; null for the system's temporary folder.</param>
    /// <returns>The number of folders removed.</returns>
    public static int RemoveAbandoned(Predicate<string>? mayRemove = null, string? parent = null)
    {
        var removed = 0;
        foreach (var file in Directory.EnumerateFiles(
            parent ?? System.IO.Path.GetTempPath(), Prefix + "*" + LockEnding))
        {
            try
            {
                using (Lock(file, FileMode.Open))
                {
                    var folder = file[..^LockEnding.Length];
                    if (mayRemove?.Invoke(folder) == false)
                    {
                        continue;
                    }

                    Delete(folder);
                }

                File.Delete(file);
                removed++;
            }
            catch (Exception used) when (used is IOException or UnauthorizedAccessException)
            {
                // Another dashboard is running, or the folder belongs to another user.
            }
        }

        return removed;
    }

    /// <summary>Deletes a folder with its contents. A missing folder is not an error.</summary>
    /// <param name="path">The path of the folder.</param>
    public static void Delete(string path)
    {
        try
        {
            Directory.Delete(path, recursive: true);
        }
        catch (DirectoryNotFoundException)
        {
            // The folder does not exist.
        }
    }

    /// <summary>Deletes the folder and releases its lock.</summary>
    public void Dispose()
    {
        Delete(Path);
        _lock.Dispose();
        File.Delete(_lock.Name);
    }

    // On Linux and macOS, only FileShare.None takes an exclusive lock.
    private static FileStream Lock(string path, FileMode mode) =>
        new(path, mode, FileAccess.ReadWrite, FileShare.None);
}
