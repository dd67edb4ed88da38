namespace GossipLab.Tests.TestKit;

/// <summary>The repository from which the tests were built.</summary>
internal static class Repository
{
    private static readonly string[] MadeByTools =
        ["bin", "obj", ".git", ".vs", ".idea", "node_modules", "TestResults", "artifacts"];

    // Bundles with few long lines; their README describes how they are built.
    private static readonly string[] MadeByOthers = ["signalr.mjs", "codemirror.mjs", "minisearch.mjs"];

    /// <summary>The folder that contains the solution.</summary>
    public static string Root { get; } = FindRoot();

    /// <summary>The folders of all projects. A renamed project can leave a folder with only its build output.</summary>
    public static IReadOnlyList<string> Projects { get; } =
    [
        .. Directory.GetDirectories(Root, "GossipLab.*").Where(path => Directory.GetFiles(path, "*.csproj").Length > 0)
            .Select(RelativeToRoot).Order(StringComparer.Ordinal),
    ];

    /// <summary>Returns the path of a file or folder.</summary>
    public static string PathOf(params string[] parts) => Path.Combine([Root, .. parts]);

    /// <summary>Returns the text of a file.</summary>
    public static string Read(params string[] parts) => File.ReadAllText(PathOf(parts));

    /// <summary>
    /// Returns all files below a folder that are not generated, as paths from the root with forward slashes.
    /// </summary>
    public static IEnumerable<string> FilesBelow(string folder) =>
        Walk(PathOf(folder)).SelectMany(Directory.EnumerateFiles)
            .Where(path => !MadeByOthers.Contains(Path.GetFileName(path)))
            .Select(RelativeToRoot).Order(StringComparer.Ordinal);

    /// <summary>Returns a folder and all folders below it that contain files that are not generated.</summary>
    public static IEnumerable<string> FoldersBelow(string folder) =>
        Walk(PathOf(folder)).Where(path => Walk(path).Any(below => Directory.EnumerateFiles(below).Any()))
            .Select(RelativeToRoot).Order(StringComparer.Ordinal);

    private static IEnumerable<string> Walk(string folder) =>
        Directory.EnumerateDirectories(folder)
            .Where(child => !MadeByTools.Contains(Path.GetFileName(child)) && child != Path.Combine(Root, "site"))
            .SelectMany(Walk)
            .Prepend(folder);

    private static string RelativeToRoot(string path) => Path.GetRelativePath(Root, path).Replace('\\', '/');

    private static string FindRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (folder is not null && !File.Exists(Path.Combine(folder.FullName, "GossipLab.sln")))
        {
            folder = folder.Parent;
        }

        return folder?.FullName
            ?? throw new InvalidOperationException($"No GossipLab.sln above {AppContext.BaseDirectory}.");
    }
}
