namespace GossipLab.Cli.Challenges;

/// <summary>What one student has handed in: a file, or a folder with one.</summary>
/// <param name="Entry">The file or the folder.</param>
internal sealed record Submission(FileSystemInfo Entry)
{
    private static readonly string[] MainNames = ["run", "main", "solution", "index", "node"];

    /// <summary>The name of the folder, or of the file without its ending.</summary>
    public string Student => Entry is FileInfo ? Path.GetFileNameWithoutExtension(Entry.Name) : Entry.Name;

    /// <summary>Returns the submissions in a folder, by name. Hidden entries and a README are none.</summary>
    /// <exception cref="FormatException">The folder does not exist, or has none.</exception>
    public static List<Submission> FindAll(string folder)
    {
        if (!Directory.Exists(folder))
        {
            throw new FormatException($"--grade: {folder}: folder not found");
        }

        List<Submission> all =
        [
            .. new DirectoryInfo(folder).EnumerateFileSystemInfos().Where(IsHandedIn)
                .OrderBy(entry => entry.Name, StringComparer.Ordinal).Select(entry => new Submission(entry)),
        ];
        return all.Count > 0 ? all : throw new FormatException($"--grade: {folder}: has no submissions");
    }

    /// <summary>Returns whether the system can execute a file.</summary>
    public static bool IsExecutable(string file) => OperatingSystem.IsWindows()
        ? Path.GetExtension(file) is ".exe" or ".cmd" or ".bat"
        : File.GetUnixFileMode(file).HasFlag(UnixFileMode.UserExecute);

    /// <summary>Returns the node in a file of a submission. A process runs in the folder of its file.</summary>
    /// <param name="file">The result of <see cref="FindMain"/>.</param>
    /// <param name="needsNodeJs">Whether JavaScript runs under Node.js, and not in the interpreter.</param>
    /// <param name="forcesRealTime">Whether Node.js and Python also run in real time.</param>
    public static UserCodeSource Open(FileInfo file, bool needsNodeJs, bool forcesRealTime)
    {
        var python = OperatingSystem.IsWindows() ? "python" : "python3";
        return file.Extension switch
        {
            ".wasm" => new UserCodeSource(file.FullName),
            ".js" or ".cjs" when !needsNodeJs => new UserCodeSource(file.FullName),
            ".js" or ".cjs" or ".mjs" => new(["node", file.FullName], forcesRealTime, file.DirectoryName),
            ".py" => new UserCodeSource([python, file.FullName], forcesRealTime, file.DirectoryName),
            _ => new UserCodeSource([file.FullName], forcesRealTime, file.DirectoryName),
        };
    }

    /// <summary>Returns the file of the node.</summary>
    /// <exception cref="FormatException">The submission has no node, or several.</exception>
    public FileInfo FindMain()
    {
        var files = Entry is DirectoryInfo folder ? folder.GetFiles() : [(FileInfo)Entry];
        var nodes = Array.FindAll(files, IsNode);
        var named = MainNames
            .Select(name => Array.FindAll(nodes, file => Path.GetFileNameWithoutExtension(file.Name) == name))
            .FirstOrDefault(found => found.Length > 0);
        return (named ?? nodes) switch
        {
            [var only] => only,
            [] => throw new FormatException(
                "Its top level has no executable and no file that ends in .js, .wasm or .py. Nothing is compiled."),
            _ => throw new FormatException("The submission has several programs. Name one of them run or main."),
        };
    }

    private static bool IsHandedIn(FileSystemInfo entry) => entry.Name is not (['.', ..] or "__MACOSX")
        && !(entry is FileInfo && Path.GetFileNameWithoutExtension(entry.Name) == "README");

    // An archive from Windows makes every file executable.
    private static bool IsNode(FileInfo file) => file.Extension switch
    {
        ".js" or ".cjs" or ".mjs" or ".wasm" or ".py" => true,
        ".md" or ".txt" or ".pdf" or ".json" or ".go" or ".rs" or ".mod" or ".sum" or ".toml" => false,
        _ => file.Name is not ("README" or "LICENSE" or "Makefile") && IsExecutable(file.FullName),
    };
}
