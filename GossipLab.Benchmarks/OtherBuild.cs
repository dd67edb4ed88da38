using System.Reflection;
using System.Runtime.Loader;
using GossipLab.Simulation.Engine;

namespace GossipLab.Benchmarks;

/// <summary>
/// Loads another build of the simulator beside the current one, and a second copy of the benchmarks that uses it.
/// </summary>
internal sealed class OtherBuild : AssemblyLoadContext
{
    private readonly string _folder;

    private OtherBuild(string folder)
        : base("other build") => _folder = Path.GetFullPath(folder);

    /// <summary>The file that the folder of a build must contain.</summary>
    public static string SimulatorFile { get; } = typeof(SimulatedCluster).Assembly.GetName().Name + ".dll";

    /// <summary>Returns <see cref="ComparedWorkloads.Measure"/> for another build.</summary>
    /// <param name="folder">The folder with the other build's <see cref="SimulatorFile"/>.</param>
    public static Func<string, int, (TimeSpan Cpu, long Bytes, long Delivered)> Measure(string folder)
    {
        var benchmarks = new OtherBuild(folder).LoadFromAssemblyPath(typeof(ComparedWorkloads).Assembly.Location);
        var method = benchmarks.GetType(typeof(ComparedWorkloads).FullName!, throwOnError: true)!
            .GetMethod(nameof(ComparedWorkloads.Measure))!; // The copy has the same types and methods.
        return method.CreateDelegate<Func<string, int, (TimeSpan, long, long)>>();
    }

    /// <inheritdoc/>
    protected override Assembly? Load(AssemblyName assemblyName) =>
        assemblyName.Name is "GossipLab.Core" or "GossipLab.Simulation" or "GossipLab.Analysis"
            ? LoadFromAssemblyPath(Path.Combine(_folder, assemblyName.Name + ".dll")) : null;
}
