using GossipLab.Benchmarks.Trust;
using GossipLab.Web.Features.Classes;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Benchmarks.Classes;

/// <summary>
/// A dashboard in a process of its own, and a teacher who has started a class on it in a real browser.
/// </summary>
public sealed class Classroom(IBrowser browser) : IAsyncDisposable
{
    public const float PatienceMs = 90_000;

    private readonly ServerFolder _folder = new();
    private readonly List<IBrowserContext> _profiles = [];
    private readonly List<string> _errors = [];
    private DashboardProcess? _server;

    public DashboardProcess Server => _server ?? throw new InvalidOperationException("the class has not started");

    public IPage Teacher { get; private set; } = null!; // Set by StartAsync.

    /// <summary>The file of the class.</summary>
    public string Journal => Path.Combine(_folder.Path, "gossiplab-classes", $"{Code}.jsonl");

    public string Code { get; private set; } = "";

    /// <summary>The errors of scripts on all pages.</summary>
    public IReadOnlyList<string> Errors => _errors;

    public ILocator Screen => Teacher.GetByTestId("class");

    /// <summary>The size of the stored classes in bytes.</summary>
    public long StoredBytes => new DirectoryInfo(Path.Combine(_folder.Path, "gossiplab-classes")).EnumerateFiles()
        .Sum(file => file.Length);

    /// <summary>Starts the server, and a class from the page with a path.</summary>
    public async Task StartAsync(string path, params string[] settings)
    {
        _server = await DashboardProcess.StartAsync([_folder.Argument, .. settings]);
        Teacher = await OpenAsync(1440, 900);
        await Teacher.GotoAsync(new Uri(Server.Address, path).ToString());
        await Teacher.Locator("main[data-interactive]").WaitForAsync();
        await Teacher.GetByTestId("class-start").ClickAsync();
        Code = (await Teacher.GetByTestId("class-code").InnerTextAsync()).Replace(" ", "", StringComparison.Ordinal);
    }

    /// <summary>Lifts the limits per address, as the teacher of a large class behind one router does.</summary>
    public async Task ShareAddressAsync()
    {
        await Teacher.GetByTestId(ClassTestIds.ShowStudents).ClickAsync();
        await Teacher.GetByLabel(TeacherText.SharesAddress).ClickAsync();
        await Expect(Teacher.GetByLabel(TeacherText.SharesAddress)).ToBeCheckedAsync();
        await Teacher.GetByTestId(ClassTestIds.ShowRun).ClickAsync();
        await Expect(Teacher.GetByLabel(TeacherText.SharesAddress)).ToHaveCountAsync(0);
    }

    /// <summary>Kills the server, does something while it is down, and starts it again.</summary>
    public async Task RestartAsync(Func<Task> meanwhile)
    {
        var address = Server.Address;
        await Teacher.EvaluateAsync("document.body.dataset.old = ''");
        Server.Dispose();
        _server = null;
        await meanwhile();
        _server = await DashboardProcess.StartAsync(_folder.Argument, $"--urls={address}");
        await Teacher.Locator("body:not([data-old]) [data-testid=class]").WaitForAsync();
    }

    /// <summary>Opens a page in a profile of its own.</summary>
    public async Task<IPage> OpenAsync(int width, int height)
    {
        var profile = await browser.NewContextAsync(
            new() { ViewportSize = new() { Width = width, Height = height }, HasTouch = width < 600 });
        _profiles.Add(profile);
        profile.SetDefaultTimeout(PatienceMs);
        var page = await profile.NewPageAsync();
        page.PageError += (_, error) => _errors.Add(error);
        return page;
    }

    /// <summary>Chooses an entry of one of the teacher's lists.</summary>
    public async Task ChooseAsync(string testId, string value)
    {
        await Teacher.Locator($".field:has([data-testid={testId}])").ClickAsync();
        await Teacher.Locator($".mud-popover-open [data-value='{value}']").Last.ClickAsync();
    }

    /// <summary>Presses the button that goes on within the step, and waits for a phase.</summary>
    public async Task AdvanceAsync(string phase)
    {
        await Teacher.GetByTestId("class-action").ClickAsync();
        await Expect(Screen).ToHaveAttributeAsync("data-phase", phase);
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_profiles.Select(profile => profile.CloseAsync()));
        _server?.Dispose();
        _folder.Dispose();
    }
}
