using System.Diagnostics;

namespace GossipLab.Tests.TestKit;

/// <summary>A package with programs that can be unpacked into a folder without special rights.</summary>
internal interface IProgramPackage
{
    /// <summary>Name of the package, with its version if that is fixed. It is a valid file name.</summary>
    string Id { get; }

    /// <summary>The command with which a person installs the package.</summary>
    string InstallCommand { get; }

    /// <summary>Downloads the package and creates a folder that has the programs in "bin".</summary>
    /// <exception cref="IOException">That was not possible. The message says why.</exception>
    Task UnpackAsync(string folder);
}

/// <summary>Runs package managers.</summary>
internal static class PackageTool
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    /// <summary>Runs a tool to its end. Several tests wait for it, so no single test can cancel it.</summary>
    /// <exception cref="IOException">The tool failed or took too long.</exception>
    public static async Task RunAsync(ProcessStartInfo start)
    {
        var name = Path.GetFileName(start.FileName);
        try
        {
            if (await ExternalProcess.RunAsync(start, Limit, CancellationToken.None) is (not 0, var output))
            {
                throw new IOException($"{name} failed: {output.TrimEnd().Split('\n')[^1]}");
            }
        }
        catch (OperationCanceledException late)
        {
            throw new IOException($"{name} took more than {Limit.TotalMinutes} minutes", late);
        }
    }
}
