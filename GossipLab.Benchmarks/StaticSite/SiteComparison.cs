using GossipLab.Benchmarks.Pictures;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Routes;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.StaticSite;

/// <summary>
/// Takes the same steps on the site in a browser and on the same screen in this process. The run in the browser must
/// have the same trace hash and texts, and its pixels must agree with the nodes that are simulated here.
/// </summary>
/// <param name="page">The page of the browser.</param>
/// <param name="server">The server of the site.</param>
/// <param name="patience">How long the browser may need to arrive.</param>
public sealed class SiteComparison(IPage page, SiteServer server, TimeSpan patience)
{
    private static readonly (int Width, int Height)[] Sizes = [(390, 844), (1440, 900)];

    private readonly List<string> _disagreements = [];

    /// <summary>The disagreements so far, each as a sentence.</summary>
    public IReadOnlyList<string> Disagreements => _disagreements;

    /// <summary>Number of runs whose trace hash was the same.</summary>
    public int Hashes { get; private set; }

    /// <summary>Number of pictures that agreed with their runs.</summary>
    public int Pictures { get; private set; }

    /// <summary>Compares the moment at which a link to the lab is paused.</summary>
    /// <param name="path">The path and query, as in the dashboard.</param>
    public async Task CompareLabAsync(string path)
    {
        await using var twin = await OpenAsync(path);
        await twin.LabsOf(await twin.DescribeAsync()).Single().SendAsync();
        await CompareAsync(twin);
    }

    /// <summary>Plays the first steps of a lesson or story, and compares the end of each.</summary>
    public async Task CompareCourseAsync(Lesson lesson, int steps)
    {
        ArgumentNullException.ThrowIfNull(lesson);
        await using var twin = await OpenAsync(LessonPath.AddressOf(lesson, 0));
        for (var step = 0; step < steps; step++)
        {
            await BeginAsync(twin);
            await twin.ActAsync(new SiteRequest(SiteAction.Skip));
            var end = page.Locator("body[data-phase$=-done]");
            await page.Locator("[data-testid$=-skip]").Or(end).First.WaitForAsync();
            await page.EvaluateAsync("() => document.querySelector('[data-testid$=-skip]')?.click()");
            await end.WaitForAsync();
            var next = (await CompareAsync(twin)).Footer.OfType<LinkBlock>().Last();
            if (step + 1 < steps)
            {
                await twin.TryShowAsync(ScreenRouter.AddressOf(next.Address));
                var heading = (await twin.DescribeAsync()).Side.OfType<TextBlock>().First(text => text.Level == 1);
                await page.GetByTestId(next.Id ?? "").ClickAsync();
                await page.GetByRole(AriaRole.Heading, new() { Name = heading.Pieces[0].Text, Exact = true })
                    .WaitForAsync();
            }
        }
    }

    private async Task<SiteScreen> OpenAsync(string path)
    {
        await page.GotoAsync(server.AddressOf(path));
        var host = new ScreenHost(server.ReadAssetAsync, TimeProvider.System, NullLogger.Instance);
        var twin = await ScreenRouter.OpenAsync(host, ScreenRouter.AddressOf(path));
        await page.Locator("body[data-engine=live]").WaitForAsync();
        return twin;
    }

    // A step of a story may begin by itself.
    private async Task BeginAsync(SiteScreen twin)
    {
        foreach (var block in (await twin.DescribeAsync()).Side)
        {
            switch (block)
            {
                case QuestionBlock { Question.Key: var key }:
                    await page.GetByRole(AriaRole.Button, new() { Name = LessonText.NoIdea }).ClickAsync();
                    await twin.ActAsync(new SiteRequest(SiteAction.Answer) { Text = key });
                    break;
                case ButtonBlock { Id: LessonTestIds.StoryAction } button:
                    await page.GetByTestId(LessonTestIds.StoryAction).ClickAsync();
                    await twin.ActAsync(button.Request);
                    break;
            }
        }
    }

    private async Task<SitePage> CompareAsync(SiteScreen twin)
    {
        var expected = await twin.DescribeAsync();
        var stage = expected.Run.OfType<StageBlock>().Single();
        var frame = page.Locator(FormattableString.Invariant($".frame[data-status=paused][data-t='{stage.TimeMs}']"));
        var hash = await frame.GetAttributeAsync("data-hash");
        if (hash == stage.TraceHash)
        {
            Hashes++;
        }
        else
        {
            _disagreements.Add($"{page.Url}: the trace hash is {hash}, and not {stage.TraceHash}");
        }

        var shown = await page.Locator(".side").TextContentAsync() ?? "";
        _disagreements.AddRange(
            from block in expected.Side.OfType<TextBlock>()
            let text = string.Concat(block.Pieces.Select(piece => piece.Text))
            where !shown.Contains(text, StringComparison.Ordinal)
            select $"{page.Url} does not say \"{text}\"");

        var lab = twin.LabsOf(expected).Single();
        var oracle = new PictureOracle(_ => lab, patience);
        foreach (var (width, height) in Sizes)
        {
            await page.SetViewportSizeAsync(width, height);
            _disagreements.AddRange(await oracle.FindDisagreementsAsync(page));
        }

        Pictures += oracle.Pictures;
        return expected;
    }
}
