using System.Diagnostics;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Deploy;

/// <summary>
/// Runs the build commands of the Dockerfile on the files of its build context, in a temporary folder: the complete
/// build except for the container engine.
/// </summary>
public sealed class PublishedImages : IAsyncLifetime
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(15);

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-images-").FullName;

    internal ImageRecipe Recipe { get; } = ImageRecipe.Read();

    /// <summary>Returns the local path for a path in the images.</summary>
    public string PathOf(string path) => Path.Join(_folder, path);

    /// <inheritdoc/>
    public async ValueTask InitializeAsync()
    {
        var source = PathOf("source");
        foreach (var (word, arguments) in Recipe.Steps("build"))
        {
            if (word == "COPY" && arguments.Split(' ') is [.. var paths, var folder])
            {
                Array.ForEach(paths, path => Copy(Repository.PathOf(path), Path.Join(source, folder)));
            }
            else if (word == "RUN" && arguments.Split(' ', 2) is ["dotnet", var command])
            {
                var (code, said) = await RunAsync("dotnet", command.Replace("/app/", PathOf("app/")), source);
                Assert.True(code == 0, $"dotnet {command}\n{said}");
            }
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync()
    {
        Directory.Delete(_folder, recursive: true);
        return ValueTask.CompletedTask;
    }

    /// <summary>Runs a program until it ends.</summary>
    internal static Task<(int Code, string Output)> RunAsync(string program, string arguments, string folder)
    {
        var start = new ProcessStartInfo(program, arguments) { WorkingDirectory = folder };
        start.Environment["CompressionEnabled"] = "false"; // Compressed copies of the files for browsers take long.
        start.Environment["PublishReadyToRun"] = "false"; // So does precompiling.
        return ExternalProcess.RunAsync(start, Patience, TestContext.Current.CancellationToken);
    }

    private static HashSet<string> Ignored() => Repository.Read("deploy", "Dockerfile.dockerignore")
        .ReplaceLineEndings("\n").Split('\n').Where(line => line.Length > 0 && line[0] != '#').ToHashSet();

    private static void Copy(string path, string to)
    {
        if (File.Exists(path))
        {
            File.Copy(path, Path.Join(Directory.CreateDirectory(to).FullName, Path.GetFileName(path)));
        }
        else
        {
            Copy(new DirectoryInfo(path), to, Ignored());

            // A line with "!" names a file that is copied although its folder is ignored.
            foreach (var kept in Ignored().Where(line => line[0] == '!').Select(line => line[1..])
                .Where(file => File.Exists(Path.Join(path, file))))
            {
                Copy(Path.Join(path, kept), Path.Join(to, Path.GetDirectoryName(kept)));
            }
        }
    }

    private static void Copy(DirectoryInfo from, string to, HashSet<string> ignored, bool isTop = true)
    {
        Directory.CreateDirectory(to);
        foreach (var one in from.EnumerateFileSystemInfos()
            .Where(one => !ignored.Contains($"**/{one.Name}") && !(isTop && ignored.Contains(one.Name))))
        {
            switch (one)
            {
                case DirectoryInfo folder:
                    Copy(folder, Path.Join(to, folder.Name), ignored, isTop: false);
                    break;
                case FileInfo file:
                    file.CopyTo(Path.Join(to, file.Name), overwrite: true);
                    break;
            }
        }
    }
}
