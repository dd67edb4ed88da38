using System.Reflection;
using System.Runtime.Loader;

namespace GossipLab.Benchmarks;

/// <summary>
/// Loads another build of the simulator beside the current one, with its own benchmarks: ours may call types that it
/// does not have.
/// </summary>
internal sealed class OtherBuild : AssemblyLoadContext
{
    private readonly string _folder;

    private OtherBuild(string folder)
        : base("other build") => _folder = Path.GetFullPath(folder);

    /// <summary>The file that the folder of a build must contain.</summary>
    public static string RequiredFile { get; } = typeof(Workloads).Assembly.GetName().Name + ".dll";

    /// <summary>Returns <see cref="Workloads.Measure"/> for another build.</summary>
    /// <param name="folder">The folder with the other build's <see cref="RequiredFile"/>.</param>
    public static Func<string, int, (TimeSpan Cpu, long Bytes, long Result)> Measure(string folder)
    {
        var build = new OtherBuild(folder);
        var benchmarks = build.LoadFromAssemblyPath(Path.Combine(build._folder, RequiredFile));
        var method = benchmarks.GetType(typeof(Workloads).FullName!, throwOnError: true)!
            .GetMethod(nameof(Workloads.Measure))!; // Every build has this type and method.
        return method.CreateDelegate<Func<string, int, (TimeSpan, long, long)>>();
    }

    /// <inheritdoc/>
    protected override Assembly? Load(AssemblyName assemblyName) =>
        assemblyName.Name?.StartsWith("GossipLab.", StringComparison.Ordinal) == true
            ? LoadFromAssemblyPath(Path.Combine(_folder, assemblyName.Name + ".dll")) : null;
}
