using GossipLab.Tests.TestKit;
using Microsoft.Playwright;

namespace GossipLab.Tests.Browser;

/// <summary>Starts the installed browser, and fetches one if there is none.</summary>
internal static class Chromium
{
    private const string PathVariable = "CHROMIUM_PATH";

    // The headless shell is a browser without windows. A new profile takes a sixth of the processor time there.
    private static readonly RequiredProgram Shell = RequiredProgram.HeadlessShell;

    private static readonly string[] Names =
        ["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "microsoft-edge", "msedge"];

    private static readonly string[] FixedPlaces =
    [
        "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        "/Applications/Chromium.app/Contents/MacOS/Chromium",
        @"C:\Program Files\Google\Chrome\Application\chrome.exe",
        @"C:\Program Files (x86)\Microsoft\Edge\Application\msedge.exe",
    ];

    private static readonly string[] Flags =
    [
        "--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
        "--disable-component-update", "--disable-sync",
    ];

    private static string? Told =>
        Environment.GetEnvironmentVariable(PathVariable) is { Length: > 0 } path ? path : null;

    public static async Task<IBrowser> LaunchAsync(IPlaywright playwright, params string[] moreFlags) =>
        await playwright.Chromium.LaunchAsync(
            new() { ExecutablePath = await FindOrFetchAsync(playwright), Args = [.. Flags, .. moreFlags] });

    private static async Task<string> FindOrFetchAsync(IPlaywright playwright)
    {
        if (Find(playwright) is { } present)
        {
            return await PreferShellAsync(present);
        }

        if (!Shell.Cache.CanFetch)
        {
            Assert.SkipUnless(Shell.IsMandatory, HowToInstall(ProgramCache.FetchingIsOff));
            throw new InvalidOperationException(HowToInstall(ProgramCache.FetchingIsOff));
        }

        var problem = Environment.IsPrivilegedProcess && OperatingSystem.IsLinux()
            ? await InstallAsRootAsync() : await UnpackAsync();
        return Find(playwright)
            ?? throw new InvalidOperationException(HowToInstall($"Playwright could not download one, and {problem}"));
    }

    private static string? Find(IPlaywright playwright) => Told ?? Shell.Find() ?? RequiredProgram.FindInPath(Names)
        ?? FixedPlaces.Append(playwright.Chromium.ExecutablePath).FirstOrDefault(File.Exists);

    // Browser tests take nearly twice as long with a full browser. It serves if the shell cannot be fetched.
    private static async Task<string> PreferShellAsync(string present)
    {
        if (Told is not null || Shell.Find() is not null)
        {
            return present;
        }

        await Shell.Cache.FetchAsync(Shell.Package);
        return Shell.Find() ?? present;
    }

    // Debian's package comes first, because it brings the libraries that this system lacks.
    private static async Task<string?> UnpackAsync() =>
        await Shell.Cache.FetchAsync(Shell.Package) is { } problem && !await DownloadAsync() ? problem : null;

    private static async Task<string?> InstallAsRootAsync()
    {
        if (await DownloadAsync())
        {
            // For other users, Playwright would ask for a password.
            await DebianPackage.RunExclusiveAsync(() => PlaywrightAsync("install-deps", "chromium"));
            return null;
        }

        return await DebianPackage.InstallAsync(Shell.Name) is null
            ? null : await DebianPackage.InstallAsync("chromium");
    }

    // Playwright unpacks it into its own folder in the user's cache.
    private static Task<bool> DownloadAsync() => PlaywrightAsync("install", "--no-shell", "chromium");

    private static Task<bool> PlaywrightAsync(params string[] arguments) =>
        Task.Run(() => Microsoft.Playwright.Program.Main(arguments) == 0);

    private static string HowToInstall(string problem) => $"""
        The browser tests found no Chromium, Chrome or Edge. {problem}.
        Install one:
          apt-get install chromium     (Debian, as root)
          pwsh {Path.Combine(AppContext.BaseDirectory, "playwright.ps1")} install --with-deps chromium     (anywhere)
        or set {PathVariable} to the executable of one you have.
        """;
}
