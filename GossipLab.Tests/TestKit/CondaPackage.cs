using System.Diagnostics;

namespace GossipLab.Tests.TestKit;

/// <summary>
/// A package of conda-forge, for a program that Debian does not have. The package manager in PATH fetches it, with the
/// mirrors that the user has configured.
/// </summary>
/// <param name="name">Name of the package.</param>
/// <param name="version">Its exact version.</param>
internal sealed class CondaPackage(string name, string version) : IProgramPackage
{
    private static readonly SemaphoreSlim Downloads = new(1); // All packages share one folder for downloads.

    public string Id => $"{name}-{version}";

    public string InstallCommand => $"micromamba install -c conda-forge {name}={version}";

    public async Task UnpackAsync(string folder)
    {
        var tool = RequiredProgram.FindInPath("micromamba", "mamba", "conda")
            ?? throw new IOException("this system has neither micromamba nor conda");
        var start = new ProcessStartInfo(tool,
        [
            "create", "--yes", "--prefix", folder, "--override-channels", "--channel", "conda-forge",
            $"{name}={version}",
        ]);

        // The downloads stay in the cache too, so deleting it frees all space.
        start.Environment["CONDA_PKGS_DIRS"] = Path.GetFullPath(Path.Combine(folder, "..", "conda-downloads"));
        await Downloads.WaitAsync();
        try
        {
            await PackageTool.RunAsync(start);
        }
        finally
        {
            Downloads.Release();
        }
    }
}
