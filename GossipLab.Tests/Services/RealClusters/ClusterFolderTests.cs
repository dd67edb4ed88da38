using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>The temporary folders of clusters, which contain secrets.</summary>
public sealed class ClusterFolderTests : IDisposable
{
    private readonly string _parent = Directory.CreateTempSubdirectory("gossiplab-tests-").FullName;

    public void Dispose() => Directory.Delete(_parent, recursive: true);

    [Fact]
    public void A_folder_is_removed_with_its_cluster_and_only_its_user_reads_it()
    {
        using (var folder = ClusterFolder.Create("one", _parent))
        {
            FleetSecret.Create(Path.Combine(folder.Path, "secret"));
            Assert.True(OperatingSystem.IsWindows() || File.GetUnixFileMode(folder.Path)
                == (UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute));
        }

        Assert.Empty(Directory.EnumerateFileSystemEntries(_parent));
    }

    [Fact]
    public void Folders_left_by_a_crash_are_removed_and_those_in_use_are_kept()
    {
        using var used = ClusterFolder.Create("used", _parent);
        var left = Directory.CreateDirectory(Path.Combine(_parent, "gossiplab-left")).FullName;
        File.WriteAllText(Path.Combine(left, "secret"), "a secret that outlived its dashboard");
        File.WriteAllText(left + ".lock", "");

        var removed = ClusterFolder.RemoveAbandoned(parent: _parent);

        Assert.Equal(1, removed);
        Assert.True(Directory.Exists(used.Path));
        Assert.Equal(2, Directory.EnumerateFileSystemEntries(_parent).Count());
    }
}
