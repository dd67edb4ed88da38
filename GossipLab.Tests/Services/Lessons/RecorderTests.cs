using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Recordings;
using GossipLab.Views.Links;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>Runs and stories as frames for a file.</summary>
public sealed class RecorderTests
{
    [Fact]
    public void The_story_is_recorded_with_the_texts_and_results_of_its_steps()
    {
        var recording = new Recorder(() => false).Record(RecordingPlan.Of(new LessonCatalog().Stories[0]));

        Assert.Equal(13, recording.Parts.Count(part => part.IsComplete));
        Assert.Equal("n3 answered no ping, so it is suspected.", recording.Parts[6].Result);
        Assert.Contains("kill n3", recording.Parts[6].Moments.Select(moment => moment.Label));
        Assert.All(recording.Parts, part => Assert.True(part.Frames[0] is { Scene: not null, Sentence: not null }));
    }

    /// <summary>While time runs, a sentence may wait until the previous one has been read.</summary>
    [Fact]
    public void A_jump_to_a_moment_of_a_recording_shows_the_sentence_about_that_moment()
    {
        var lesson = new LessonCatalog().Find("refutation")!; // In the library.
        var plan = RecordingPlan.Of(lesson, steps: [0], shown: new CoursePosition(0) { Variation = 0 });

        var part = Assert.Single(new Recorder(() => false).Record(plan).Parts);

        var moment = part.Moments.First(one => one.Label == "ping lost");
        var shown = part.Frames.Take(moment.Frame + 1).Last(frame => frame.PausedSentence is not null).PausedSentence;
        Assert.Contains(shown!.Lead, phrase => phrase.Text.Contains("gets no answer", StringComparison.Ordinal));
    }

    [Fact]
    public void The_variation_on_the_screen_is_also_in_its_recording_and_in_its_links()
    {
        var catalog = new LessonCatalog();
        var lesson = catalog.Find("killed-is-not-frozen")!; // In the library.
        var shown = new CoursePosition(0) { Choices = "", Variation = 0 };
        var address = new Uri("http://localhost" + PageRoutes.LessonOn(PageRoutes.Embed, lesson.Slug, shown));

        var parts = RecordingPlan.Of(lesson, shown: shown).Parts.Take(2).ToList();

        Assert.Equal("A crash: 30 primaries", parts[0].Title);
        Assert.Equal([30, 6], parts.Select(part => part.Scene.Scenario.Nodes));
        Assert.Equal(shown, LessonLink.Read(address, catalog)?.Position);
        Assert.Equal(shown with { Variation = null }, LessonLink.Read(new Uri($"{address}9"), catalog)?.Position);
    }

    [Theory]
    [InlineData(32 << 20)]
    [InlineData(400_000)]
    public void A_run_that_is_too_long_to_watch_is_recorded_at_a_higher_speed(int maxBytes)
    {
        var part = Assert.Single(new Recorder(() => false, maxBytes).Record(Plan(seconds: 600)).Parts);

        Assert.Equal((true, 600_000), (part.IsComplete, part.Frames[^1].Ms));
        Assert.InRange(part.Frames.Count, 10, Recorder.MaxFrames);
    }

    [Fact]
    public void A_recording_that_does_not_fit_says_that_it_ends_early() =>
        Assert.False(new Recorder(() => false, maxBytes: 100).Record(Plan(seconds: 30)).Parts[0].IsComplete);

    private static RecordingPlan Plan(int seconds) => new("run", "Run",
    [
        new RecordingPart("", "", new Scene(ScenarioLibrary.All[0].Scenario)
        {
            End = Instant.Zero + TimeSpan.FromSeconds(seconds),
            Pace = Pace.At(0.1),
            Subject = StageSubject.Value,
        }),
    ]);
}
