using System.Collections.Concurrent;

namespace GossipLab.Tests.TestKit;

/// <summary>The folder into which tests unpack the programs that a machine lacks. All checkouts share it.</summary>
/// <param name="folder">The folder. It is created when the first package is fetched.</param>
/// <param name="fetchSetting">The value of <see cref="FetchVariable"/>: "on", "off", or null for "on".</param>
internal sealed class ProgramCache(string folder, string? fetchSetting)
{
    /// <summary>The environment variable that turns fetching off.</summary>
    public const string FetchVariable = "GOSSIPLAB_TEST_FETCH";

    /// <summary>The reason why a program is missing while fetching is off.</summary>
    public const string FetchingIsOff = $"{FetchVariable} is off";

    private const string CompleteMarker = ".complete";

    private readonly ConcurrentDictionary<string, Lazy<Task<string?>>> _attempts = new();

    /// <summary>The cache in the user's cache folder.</summary>
    public static ProgramCache OfUser { get; } = new(
        Path.Combine(UserCacheFolder(), "gossiplab", "test-programs"),
        Environment.GetEnvironmentVariable(FetchVariable));

    /// <summary>Whether tests may download programs.</summary>
    /// <exception cref="FormatException">The setting has an unknown value.</exception>
    public bool CanFetch => fetchSetting switch
    {
        null or "" or "on" => true,
        "off" => false,
        _ => throw new FormatException($"{FetchVariable} must be on or off. It is \"{fetchSetting}\"."),
    };

    /// <summary>Returns the folders with the programs of a package. Incomplete copies are left out.</summary>
    public IEnumerable<string> FoldersOf(IProgramPackage package) => Directory.Exists(folder)
        ? Directory.GetDirectories(folder, $"{package.Id}_*")
            .Where(copy => File.Exists(Path.Combine(copy, CompleteMarker)))
            .Select(copy => Path.Combine(copy, "bin"))
        : [];

    /// <summary>Downloads and unpacks a package, at most once per test run.</summary>
    /// <returns>Null, or the reason why that was not possible.</returns>
    public Task<string?> FetchAsync(IProgramPackage package) => CanFetch
        ? _attempts.GetOrAdd(package.Id, _ => new(() => UnpackAsync(package))).Value
        : Task.FromResult<string?>(FetchingIsOff);

    // Each attempt has a folder of its own, so simultaneous test runs need no lock.
    private async Task<string?> UnpackAsync(IProgramPackage package)
    {
        var copy = Path.Combine(folder, $"{package.Id}_{Guid.NewGuid().ToString()[..8]}");
        try
        {
            Directory.CreateDirectory(folder);
            await package.UnpackAsync(copy);
            await File.WriteAllTextAsync(Path.Combine(copy, CompleteMarker), "");
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (Directory.Exists(copy))
            {
                Directory.Delete(copy, recursive: true);
            }

            return failure.Message;
        }
    }

    private static string UserCacheFolder()
    {
        var home = Environment.GetFolderPath(Environment.SpecialFolder.UserProfile);
        return Environment.GetEnvironmentVariable("XDG_CACHE_HOME") is { } set && Path.IsPathRooted(set) ? set
            : OperatingSystem.IsWindows() ? Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData)
            : OperatingSystem.IsMacOS() ? Path.Combine(home, "Library", "Caches")
            : Path.Combine(home, ".cache");
    }
}
