namespace GossipLab.Benchmarks;

/// <summary>
/// A temporary folder for the keys, sign-ins and classes of a dashboard. Without one, a dashboard that is started for a
/// check shares them with all others of its user, and its classes count toward their limit.
/// </summary>
public sealed class ServerFolder : IDisposable
{
    /// <summary>The setting of the dashboard that takes <see cref="Path"/>.</summary>
    public const string Setting = "key-folder";

    /// <summary>The full path of the folder.</summary>
    public string Path { get; } = Directory.CreateTempSubdirectory("gossiplab-keys-").FullName;

    /// <summary>The command-line argument that gives the folder to a dashboard.</summary>
    public string Argument => $"--{Setting}={Path}";

    /// <summary>Deletes the folder with its content. Call it when its dashboards have ended.</summary>
    public void Dispose()
    {
        if (Directory.Exists(Path))
        {
            Directory.Delete(Path, recursive: true);
        }
    }
}
