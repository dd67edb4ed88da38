namespace GossipLab.Tests.TestKit;

/// <summary>A program that tests need and that a new machine may not have. CONTRIBUTING.md lists them.</summary>
/// <param name="Name">The file name to look for in the folders of PATH.</param>
/// <param name="Package">The package that contains the program.</param>
internal sealed record RequiredProgram(string Name, IProgramPackage Package)
{
    private static readonly DebianPackage RedisPackage =
        new("redis-server", "usr/bin/redis-server", "usr/bin/redis-cli") { Parts = ["redis-tools"] };

    public static RequiredProgram Serf { get; } = new("serf", new DebianPackage("serf", "usr/bin/serf"));

    public static RequiredProgram RedisServer { get; } = new("redis-server", RedisPackage);

    public static RequiredProgram RedisCli { get; } = new("redis-cli", RedisPackage);

    public static RequiredProgram Consul { get; } = new("consul", new CondaPackage("consul", "1.7.3"));

    public static RequiredProgram Nomad { get; } = new("nomad", new CondaPackage("nomad", "1.11.3"));

    public static RequiredProgram NodeJs { get; } = new("node", new CondaPackage("nodejs", "26.10.0"));

    /// <summary>The compiler that checks the types of our scripts. Its package also contains Node.js.</summary>
    public static RequiredProgram TypeScript { get; } =
        new("tsc", new CondaPackage("typescript", "5.9.3")) { NeedsExactVersion = true };

    public static RequiredProgram Python { get; } = new("python3", new CondaPackage("python", "3.15.1"));

    public static RequiredProgram Promtool { get; } =
        new("promtool", new DebianPackage("prometheus", "usr/bin/promtool"));

    /// <summary>Chromium without windows. Debian has this package, Ubuntu has not.</summary>
    public static RequiredProgram HeadlessShell { get; } = new("chromium-headless-shell",
        new DebianPackage("chromium-headless-shell", "usr/lib/chromium/chromium-headless-shell")
        {
            Parts = ["chromium-common"], // It must lie beside the program, also if the system has it.
        });

    /// <summary>Where the package is unpacked. Default: the user's cache folder.</summary>
    public ProgramCache Cache { get; init; } = ProgramCache.OfUser;

    /// <summary>Whether a missing program fails the test instead of skipping it. Default: CI=true.</summary>
    public bool IsMandatory { get; init; } = Environment.GetEnvironmentVariable("CI") == "true";

    /// <summary>Whether only the version of the package will do, so that PATH is not searched. Default false.</summary>
    public bool NeedsExactVersion { get; init; }

    private static string[] PathFolders => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns the path of the first of these programs that is in PATH, or null.</summary>
    public static string? FindInPath(params string[] names) =>
        names.Select(name => FindIn(PathFolders, name)).FirstOrDefault(path => path is not null);

    /// <summary>Returns the path of the program in PATH or in the cache, or null.</summary>
    public string? Find()
    {
        var inPath = NeedsExactVersion ? null : FindInPath(Name);
        return inPath ?? FindIn(Cache.FoldersOf(Package), Name);
    }

    /// <summary>
    /// Returns the path of the program, and fetches it if it is missing. If that is not possible, the calling test is
    /// skipped with the reason, or fails if the program is mandatory.
    /// </summary>
    public async Task<string> FindOrSkipAsync()
    {
        if (Find() is { } present)
        {
            return present;
        }

        var problem = await Cache.FetchAsync(Package);
        if (Find() is { } fetched)
        {
            return fetched;
        }

        var reason = $"This test needs {Name}: {problem ?? $"the package {Package.Id} does not contain it"}.";
        if (!NeedsExactVersion)
        {
            reason += $" Install it with: {Package.InstallCommand}";
        }

        Assert.SkipUnless(IsMandatory, reason);
        throw new InvalidOperationException(reason);
    }

    private static string? FindIn(IEnumerable<string> folders, string name) => folders
        .Select(folder => Path.Combine(folder, OperatingSystem.IsWindows() ? $"{name}.exe" : name))
        .FirstOrDefault(File.Exists);
}
