using System.Diagnostics;

namespace GossipLab.Tests.TestKit;

/// <summary>
/// A package of Debian or Ubuntu. apt-get downloads it from the sources of this system and checks their signatures.
/// </summary>
/// <param name="name">Name of the package.</param>
/// <param name="programs">Paths of the executables in the package or in those that it depends on.</param>
internal sealed class DebianPackage(string name, params string[] programs) : IProgramPackage
{
    private static readonly SemaphoreSlim Apt = new(1);

    public string Id => name;

    public string InstallCommand => $"apt-get install {name} (as root)";

    /// <summary>Packages that it depends on and that contain some of the programs.</summary>
    public string[] Parts { get; init; } = [];

    /// <summary>Also unpacks the libraries that this system lacks. No script of a package runs.</summary>
    public async Task UnpackAsync(string folder)
    {
        if (OperatingSystem.IsWindows() || RequiredProgram.FindInPath("apt-get") is null)
        {
            throw new IOException("this system has no apt-get");
        }

        var downloads = Path.Combine(folder, "downloads");
        await RunExclusiveAsync(() => DownloadAsync(downloads));
        var root = Path.Combine(folder, "root");
        foreach (var file in Directory.GetFiles(Path.Combine(downloads, "archives"), "*.deb"))
        {
            await PackageTool.RunAsync(new ProcessStartInfo("dpkg-deb", ["--extract", file, root]));
        }

        Directory.Delete(downloads, recursive: true);
        var bin = Directory.CreateDirectory(Path.Combine(folder, "bin")).FullName;
        foreach (var program in programs)
        {
            var launcher = Path.Combine(bin, Path.GetFileName(program));
            await File.WriteAllTextAsync(launcher, LauncherOf(program, root));
            File.SetUnixFileMode(launcher, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
    }

    /// <summary>Installs a package in the system. Only root can do that.</summary>
    /// <returns>Null, or the reason why that was not possible.</returns>
    public static async Task<string?> InstallAsync(string package)
    {
        if (RequiredProgram.FindInPath("apt-get") is null)
        {
            return "this system has no apt-get";
        }

        try
        {
            await RunExclusiveAsync(async () =>
            {
                await AptAsync("update");
                await AptAsync("install", "-o", "DPkg::Lock::Timeout=300", "--no-install-recommends", package);
            });
            return null;
        }
        catch (IOException failure)
        {
            return failure.Message;
        }
    }

    /// <summary>Runs one use of apt-get at a time. During an installation it finds unmet dependencies.</summary>
    public static async Task RunExclusiveAsync(Func<Task> use)
    {
        await Apt.WaitAsync();
        try
        {
            await use();
        }
        finally
        {
            Apt.Release();
        }
    }

    // With its own package lists and without the hooks of the system, apt-get writes only to this folder.
    private async Task DownloadAsync(string folder)
    {
        Directory.CreateDirectory(Path.Combine(folder, "lists", "partial"));
        Directory.CreateDirectory(Path.Combine(folder, "archives", "partial"));
        var settings = Path.Combine(folder, "apt.conf");
        await File.WriteAllTextAsync(settings, $"""
            #clear APT::Update;
            Dir::State::Lists "{folder}/lists";
            Dir::State::extended_states "{folder}/extended_states";
            Dir::Cache "{folder}";
            Dir::Cache::Archives "{folder}/archives";
            Dir::Log "{folder}";
            Debug::NoLocking "true";

            """);
        try
        {
            await AptAsync("update", "-c", settings);
        }
        catch (IOException) when (Directory.GetFiles(Path.Combine(folder, "lists"), "*_Packages*").Length > 0)
        {
            // One source is broken, but the others may have the package.
        }

        await AptAsync(
            ["install", "-c", settings, "--download-only", "--reinstall", "--no-install-recommends", name, .. Parts]);
    }

    // With "exec" the program keeps the process id, to which tests send signals.
    private static string LauncherOf(string program, string root)
    {
        var libraries = Directory.EnumerateFiles(root, "lib*.so*",
                new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint })
            .Select(library => $"$root/{Path.GetDirectoryName(Path.GetRelativePath(root, library))}")
            .Distinct().DefaultIfEmpty("$root/usr/lib");
        return $"""
            #!/bin/sh
            root=$(dirname "$0")/../root
            export LD_LIBRARY_PATH="{string.Join(':', libraries)}"
            # A browser on a system without fonts uses the unpacked ones.
            [ -d /etc/fonts ] || export FONTCONFIG_PATH="$root/etc/fonts" XDG_DATA_HOME="$root/usr/share"
            exec "$root/{program}" "$@"

            """;
    }

    private static Task AptAsync(params string[] arguments) => PackageTool.RunAsync(
        new ProcessStartInfo("apt-get", ["--quiet", "--yes", .. arguments])
        {
            Environment = { ["DEBIAN_FRONTEND"] = "noninteractive" },
        });
}
