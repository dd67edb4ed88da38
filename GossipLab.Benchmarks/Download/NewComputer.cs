using System.Diagnostics;
using System.Formats.Tar;
using System.IO.Compression;

namespace GossipLab.Benchmarks.Download;

/// <summary>
/// A user who has only the download: an empty home folder, and a search path with nothing but a link to
/// <c>gossiplab</c>. The browser is a script that notes its address.
/// </summary>
internal sealed class NewComputer : IDisposable
{
    /// <summary>What the command prints before the address of a new dashboard.</summary>
    public const string Running = "GossipLab is running at ";

    private const string Name = "gossiplab";

    private readonly string _root = Directory.CreateTempSubdirectory("gossiplab-download-").FullName;

    /// <param name="download">A .tar.gz of a release, or the executable of an installed tool.</param>
    public NewComputer(FileInfo download)
    {
        Directory.CreateDirectory(Home);
        Directory.CreateDirectory(PathOf("bin"));
        var executable = download.FullName;
        if (download.Extension == ".gz")
        {
            using var file = download.OpenRead();
            using var archive = new GZipStream(file, CompressionMode.Decompress);
            var downloads = Directory.CreateDirectory(PathOf("My downloads"));
            TarFile.ExtractToDirectory(archive, downloads.FullName, overwriteFiles: false);
            Unpacked = downloads.GetDirectories().Single();
            executable = Path.Combine(Unpacked.FullName, Name);
        }

        File.CreateSymbolicLink(PathOf($"bin/{Name}"), executable);
        File.WriteAllText(PathOf("browser"), $"#!/bin/sh\necho \"$1\" >> '{PathOf("opened")}'\n");
        File.WriteAllText(PathOf("opened"), "");
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(PathOf("browser"), UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }
    }

    /// <summary>The folder from the archive; null for a tool.</summary>
    public DirectoryInfo? Unpacked { get; }

    /// <summary>The home folder, in which all commands start.</summary>
    public string Home => PathOf("home");

    /// <summary>The addresses that the browser was asked to open.</summary>
    public string[] Opened => File.ReadAllLines(PathOf("opened"));

    /// <summary>Starts <c>gossiplab</c>.</summary>
    public StartedProgram Start(params string[] words)
    {
        var start = new ProcessStartInfo(PathOf($"bin/{Name}"), words) { WorkingDirectory = Home };
        start.Environment.Clear();
        start.Environment["HOME"] = Home;
        start.Environment["PATH"] = PathOf("bin");
        start.Environment["BROWSER"] = PathOf("browser");
        return new StartedProgram(start);
    }

    /// <summary>Runs <c>gossiplab</c>, and returns its output if it ends with the code.</summary>
    public async Task<string> RunAsync(int code, params string[] words)
    {
        using var program = Start(words);
        return await program.EndAsync(code);
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);

    private string PathOf(string name) => Path.Combine(_root, name);
}
