using System.Diagnostics;
using System.Runtime.InteropServices;

namespace GossipLab.UserNodes.Scripts;

/// <summary>Starts another program of GossipLab with the runtime of this process.</summary>
public static class OwnProgram
{
    /// <summary>Returns how to start a program, whether .NET is installed or is part of the download.</summary>
    /// <param name="assembly">The path of the program's .dll file.</param>
    /// <param name="arguments">The arguments of the program.</param>
    public static ProcessStartInfo StartOf(string assembly, IEnumerable<string> arguments) =>
        StartOf(assembly, arguments, RuntimeEnvironment.GetRuntimeDirectory());

    internal static ProcessStartInfo StartOf(string assembly, IEnumerable<string> arguments, string runtimeFolder)
    {
        var ending = OperatingSystem.IsWindows() ? ".exe" : null;

        // A self-contained program has the runtime in its own folder, and an executable instead of dotnet.
        if (Path.GetDirectoryName(assembly) == Path.TrimEndingDirectorySeparator(runtimeFolder))
        {
            return new ProcessStartInfo(Path.ChangeExtension(assembly, ending), arguments);
        }

        var name = $"dotnet{ending}";
        var installed = Path.GetFullPath(Path.Combine(runtimeFolder, "..", "..", "..", name));
        return new ProcessStartInfo(File.Exists(installed) ? installed : name, [assembly, .. arguments]);
    }
}
