using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using System.Security.Cryptography;
using System.Text;

namespace GossipLab.Services.Files;

/// <summary>
/// Large libraries that few users need. A published <c>gossiplab</c> has a list of their files instead of the files,
/// which <c>Publishing.targets</c> of GossipLab.Cli writes. All other builds contain them.
/// </summary>
/// <param name="Name">The name in the command <c>gossiplab add</c>.</param>
/// <param name="Files">The files for this system that the program lacks; empty if it contains the part.</param>
/// <param name="Folder">The folder of the user that has the files once they are added.</param>
public sealed record OptionalPart(string Name, IReadOnlyList<PartFile> Files, string Folder)
{
    /// <summary>The name of Wasmtime, which runs .wasm files.</summary>
    public const string Wasm = "wasm";

    /// <summary>The name of Orleans, which connects machines.</summary>
    public const string Workers = "workers";

    private const string ListName = "optional-parts.txt";

    private static readonly HashSet<string> LoadedFolders = [];

    /// <summary>The address of the NuGet feed with which the program was built; null if there was none.</summary>
    public string? Source { get; init; }

    /// <summary>Whether the program contains the part, or it has been added.</summary>
    public bool IsPresent => Files.All(file => File.Exists(Path.Combine(Folder, file.Name)));

    /// <summary>Returns a part of this program.</summary>
    /// <param name="name"><see cref="Wasm"/> or <see cref="Workers"/>.</param>
    public static OptionalPart Named(string name)
    {
        var list = Path.Combine(AppContext.BaseDirectory, ListName);
        var data = Environment.GetFolderPath(
            Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        return Read(name, File.Exists(list) ? File.ReadAllLines(list) : [], Path.Combine(data, "gossiplab", "parts"));
    }

    /// <summary>Lets this process use the part. Call it before any method that names one of its types.</summary>
    /// <returns>Null, or the end of a sentence that says how to add the part.</returns>
    public string? Load()
    {
        if (!IsPresent)
        {
            return $"needs the optional part \"{Name}\". Add it once with: {Launcher.Command} add {Name}";
        }

        lock (LoadedFolders)
        {
            if (Files.Count > 0 && LoadedFolders.Add(Folder))
            {
                AssemblyLoadContext.Default.Resolving += LoadAssembly;
                AssemblyLoadContext.Default.ResolvingUnmanagedDll += (_, library) => LoadLibrary(library);
            }
        }

        return null;
    }

    /// <summary>
    /// Reads a part from lines with five words: part, package, version, path in it, and SHA-256. One line has the word
    /// "source" and the feed.
    /// </summary>
    internal static OptionalPart Read(string name, string[] lines, string parent)
    {
        List<PartFile> files =
        [
            .. from line in lines.Order(StringComparer.Ordinal)
               let words = line.Split(' ')
               where words[0] == name && IsForThisSystem(words[3])
               select new PartFile(words[1], words[2], words[3], words[4]),
        ];

        // Versions of GossipLab that need the same files share the folder, and no others do.
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(string.Concat(files.Select(file => file.Sha256))));
        return new OptionalPart(name, files, Path.Combine(parent, $"{name}-{Convert.ToHexStringLower(hash, 0, 6)}"))
        {
            Source = lines.Select(line => line.Split(' ')).FirstOrDefault(words => words is ["source", [_, ..]])?[1],
        };
    }

    // The tool package lists the native libraries of all systems. A distribution's own .NET has a runtime identifier
    // such as ubuntu.24.04-x64, which no package uses.
    private static bool IsForThisSystem(string path)
    {
        var system = (OperatingSystem.IsWindows(), OperatingSystem.IsMacOS()) switch
        {
            (true, _) => "win",
            (_, true) => "osx",
            _ => "linux",
        };
        var own = $"runtimes/{system}-{RuntimeInformation.ProcessArchitecture}/";
        return !path.StartsWith("runtimes/", StringComparison.Ordinal)
            || path.StartsWith(own, StringComparison.OrdinalIgnoreCase);
    }

    private Assembly? LoadAssembly(AssemblyLoadContext context, AssemblyName wanted) =>
        FindFile($"{wanted.Name}.dll") is { } path ? context.LoadFromAssemblyPath(path) : null;

    private nint LoadLibrary(string name) =>
        FindFile($"lib{name}.so", $"lib{name}.dylib", $"{name}.dll") is { } path ? NativeLibrary.Load(path) : 0;

    private string? FindFile(params string[] names) =>
        Files.FirstOrDefault(file => names.Contains(file.Name)) is { } found ? Path.Combine(Folder, found.Name) : null;
}

/// <summary>A file of an optional part, as the program was built with it.</summary>
/// <param name="Package">The id of its NuGet package.</param>
/// <param name="Version">The version of the package.</param>
/// <param name="PathInPackage">Its path in the package, with forward slashes.</param>
/// <param name="Sha256">The hash of its content, in hexadecimal digits.</param>
public sealed record PartFile(string Package, string Version, string PathInPackage, string Sha256)
{
    /// <summary>The name of the file.</summary>
    public string Name => Path.GetFileName(PathInPackage);
}
