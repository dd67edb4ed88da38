using System.Text.Json;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Routes;
using GossipLab.Tests.Services.Classes;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Site;

/// <summary>A screen of the static site without a browser. Its lessons have no stored runs of other seeds.</summary>
internal sealed class SiteRig(SiteScreen screen, List<string> navigated) : IAsyncDisposable
{
    public SiteScreen Screen => screen;

    /// <summary>The addresses to which the screen has led.</summary>
    public IReadOnlyList<string> Navigated => navigated;

    /// <summary>Opens a screen on which no run starts by itself.</summary>
    public static async Task<SiteRig> OpenAsync(string path)
    {
        var navigated = new List<string>();
        var host = new ScreenHost(ReadAsync, TimeProvider.System, NullLogger.Instance)
        {
            PrefersStill = true,
            Navigate = navigated.Add,
        };
        var screen = await ScreenRouter.OpenAsync(host, ScreenRouter.AddressOf(path));
        await Task.WhenAll(screen.LabsOf(await screen.DescribeAsync()).Select(lab => lab.SendAsync()));
        return new SiteRig(screen, navigated);
    }

    public static async Task<SiteScreen> OpenScreenAsync(string path) => (await OpenAsync(path)).Screen;

    /// <summary>Returns all paragraphs and headings of a page, one in each line.</summary>
    public static string TextOf(SitePage page) =>
        string.Join('\n', page.ListBlocks().OfType<TextBlock>().Select(TextOf));

    /// <summary>Opens what a browser shows after a reload of this screen.</summary>
    public async Task<SiteRig> ReloadAsync()
    {
        var page = await PageAsync();
        var reloaded = await OpenAsync(page.Address ?? "");
        if (page.Restore is { } restore)
        {
            await reloaded.Screen.ActAsync(restore);
        }

        return reloaded;
    }

    public Task<SitePage> PageAsync() => screen.DescribeAsync();

    public async Task<string> TextAsync() => TextOf(await PageAsync());

    public async Task<string> TextAsync(string id) => TextOf(await FindAsync<TextBlock>(id));

    public async Task<StageBlock> StageAsync() => Assert.Single((await PageAsync()).Run.OfType<StageBlock>());

    public async Task<T> FindAsync<T>(string id)
        where T : PageBlock => Assert.Single((await PageAsync()).ListBlocks().OfType<T>(), block => block.Id == id);

    public async Task PressAsync(string id) => await screen.ActAsync((await FindAsync<ButtonBlock>(id)).Request);

    public Task ActAsync(SiteAction action, double number = 0, int? node = null) =>
        screen.ActAsync(new SiteRequest(action) { Number = number, Node = node });

    public ValueTask DisposeAsync() => screen.DisposeAsync();

    private static string TextOf(TextBlock block) => string.Concat(block.Pieces.Select(piece => piece.Text));

    private static Task<string?> ReadAsync(string path)
    {
        var lesson = ClassRig.Lessons.Find(Path.GetFileNameWithoutExtension(path));
        return Task.FromResult(lesson is null ? null
            : JsonSerializer.Serialize(new SiteLesson(lesson.File, Following: null, []), SiteJson.Default.SiteLesson));
    }
}
