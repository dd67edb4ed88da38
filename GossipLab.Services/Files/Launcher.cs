namespace GossipLab.Services.Files;

/// <summary>The command <c>gossiplab</c>, as the dashboard that it starts and its own messages know it.</summary>
public static class Launcher
{
    /// <summary>The environment variable in which the dashboard gets <see cref="Command"/>.</summary>
    public const string Variable = "GOSSIPLAB_LAUNCHER";

    /// <summary>The header in which such a dashboard names its version, so that a second start finds it.</summary>
    public const string VersionHeader = "GossipLab-Version";

    private const string Name = "gossiplab";

    /// <summary>The command that has started this dashboard; null if it was started in another way.</summary>
    public static string? Parent => Environment.GetEnvironmentVariable(Variable) is [_, ..] command ? command : null;

    /// <summary>What a user types to start this copy of <c>gossiplab</c>, in any folder.</summary>
    public static string Command =>
        Parent ?? CommandOf(Environment.ProcessPath ?? Name, Environment.GetEnvironmentVariable("PATH") ?? "");

    /// <summary>Returns the short name if the search path leads to the executable, and otherwise its path.</summary>
    internal static string CommandOf(string executable, string searchPath)
    {
        if (Path.GetFileNameWithoutExtension(executable) == "dotnet")
        {
            return $"{Quote(executable)} {Quote(Path.Combine(AppContext.BaseDirectory, $"{Name}.dll"))}";
        }

        var first = searchPath.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => new FileInfo(Path.Combine(folder, Name + Path.GetExtension(executable))))
            .FirstOrDefault(file => file.Exists);
        return first is not null && TargetOf(first) == executable ? Name : Quote(executable);
    }

    private static string? TargetOf(FileInfo file)
    {
        try
        {
            return (file.ResolveLinkTarget(returnFinalTarget: true) ?? file).FullName;
        }
        catch (IOException)
        {
            return null; // A link that leads to itself.
        }
    }

    private static string Quote(string path) =>
        path.All(letter => char.IsLetterOrDigit(letter) || @"/\:._-".Contains(letter, StringComparison.Ordinal))
            ? path : $"\"{path}\"";
}
