using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Routes;
using GossipLab.Site.Pages;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Recordings;
using GossipLab.Views.Links;
using GossipLab.Views.Stage;
using GossipLab.Views.Texts;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Site.Files;

/// <summary>The beginning of a page, which js/site/preview.mjs shows until the engine has loaded.</summary>
/// <param name="Page">The first page.</param>
/// <param name="Stages">The frames of its stages: one each if the page waits for the reader.</param>
internal sealed record SitePreview(JsonElement Page, IReadOnlyList<PreviewStage> Stages)
{
    /// <summary>The page while the recording is paused; null if it does not play.</summary>
    public JsonElement? PausedPage { get; init; }

    /// <summary>Wall-clock time between two frames.</summary>
    public double FrameMs { get; } = Recorder.FrameInterval.TotalMilliseconds;
}

/// <summary>The frames for the lab with an id.</summary>
internal sealed record PreviewStage(string Source, IReadOnlyList<PreviewFrame> Frames);

/// <summary>A frame with its virtual time, also in words and on the slider, and what has changed with it.</summary>
internal sealed record PreviewFrame(double Ms, string Clock, double Share, ReadOnlyMemory<byte> Bytes)
{
    public string? Scene { get; init; }

    public PlainSentence? Sentence { get; init; }
}

/// <summary>Opens each screen as the engine will, and records its beginning.</summary>
internal static class SitePreviews
{
    // 15 s. The engine loads within that time at 2 Mbit/s.
    private const int MaxFrames = 150;

    public static async Task AddAsync(
        SiteFiles assets, IEnumerable<ScreenPage> screens, IEnumerable<Lesson> lessons, CancellationToken cancel)
    {
        var embedded = from lesson in lessons
                       from step in Enumerable.Range(0, lesson.StepCount)
                       let address = PageRoutes.LessonOn(PageRoutes.Embed, lesson.Slug, new CoursePosition(step))
                       select ($"embed-{lesson.Slug}-{step + 1}", address);
        var pages = screens.Where(screen => screen.Preview is not null).Select(one => (one.Preview, one.Address));
        foreach (var (name, address) in pages.Concat(embedded!).Distinct()) // A name may be null, and these are not.
        {
            cancel.ThrowIfCancellationRequested();
            var preview = await RecordAsync(new ScreenHost(assets.ReadAsync, TimeProvider.System, NullLogger.Instance),
                ScreenRouter.AddressOf(address));
            assets.Add($"previews/{name}.json", JsonSerializer.Serialize(preview, LiveClass.Json));
        }
    }

    private static async Task<SitePreview> RecordAsync(ScreenHost host, Uri address)
    {
        await using var screen = await ScreenRouter.OpenAsync(host, address);
        var page = await screen.DescribeAsync();
        var labs = screen.LabsOf(page);
        if (labs is not [{ View.IsPlaying: true } playing])
        {
            return new SitePreview(ToJson(page), [.. labs.Select(lab => Record(lab, StillOf(lab.View), maxFrames: 1))]);
        }

        var stage = Record(playing, playing.View.Scene, MaxFrames);
        var paused = await HoldAsync(screen, stage.Frames[0]);

        // The legend names the values that are set during the recording.
        var last = await HoldAsync(screen, stage.Frames[^1]);
        var legend = last.Run.OfType<StageBlock>().Single().Legend;
        JsonElement WithLegend(SitePage shown) => ToJson(shown with
        {
            Run = [.. shown.Run.Select(block => block is StageBlock own ? own with { Legend = legend } : block)],
        });
        return new SitePreview(WithLegend(page), [stage]) { PausedPage = WithLegend(paused) };
    }

    private static async Task<SitePage> HoldAsync(SiteScreen screen, PreviewFrame frame)
    {
        await screen.ActAsync(new SiteRequest(SiteAction.Hold) { Number = frame.Ms });
        return await screen.DescribeAsync();
    }

    private static Scene StillOf(LabView view) => view.Scene with { Start = view.Now, StartEvent = view.Event };

    private static PreviewStage Record(Lab lab, Scene scene, int maxFrames)
    {
        var frames = new Recorder(static () => false).RecordStart(scene, maxFrames).Select((frame, index) =>
        {
            var now = new Instant((long)Math.Round(frame.Ms * 1_000));
            var share = new MomentTrack(lab.View with { Now = now }).Share;
            return new PreviewFrame(frame.Ms, TimeText.Of(now), share, index == 0 ? frame.Snapshot : frame.Delta)
            {
                Scene = frame.Scene,
                Sentence = frame.Sentence is { Lead: [] } ? new PlainSentence([], CaptionText.Quiet) : frame.Sentence,
            };
        });
        return new PreviewStage(lab.Id, [.. frames]);
    }

    private static JsonElement ToJson(SitePage page) =>
        JsonSerializer.SerializeToElement(page, SiteJson.Default.SitePage);
}
