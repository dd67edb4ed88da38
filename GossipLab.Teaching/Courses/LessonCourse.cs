using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Teaching.Courses;

/// <summary>How the steps of a lesson are played.</summary>
public sealed record LessonOptions
{
    /// <summary>Whether a step that is done has no answer and no explanation, as in a graded exercise.</summary>
    public bool HidesResults { get; init; }

    /// <summary>Whether a step that compares several runs shows only its own, as a shared lab does.</summary>
    public bool ShowsOneRun { get; init; }

    /// <summary>Where runs with other seeds are stored, and their watch; null to simulate none.</summary>
    public (LessonCatalog Catalog, JobWatch Watch)? OtherSeeds { get; init; }

    /// <summary>Returns the stored answers of other seeds for a step, or null; null if none are stored.</summary>
    public Func<CoursePosition, LessonBand?>? FindBand { get; init; }
}

/// <summary>
/// The steps of a lesson. The stage waits at the start of a step while its question is open, and never plays past the
/// moment that answers it. A question that compares several runs shows them in turn.
/// </summary>
internal sealed class LessonCourse(Lesson lesson, LessonOptions options) : Course(lesson)
{
    private LessonAttempt _attempt = null!; // A cursor opens a step first.
    private Slide _question = null!; // The texts that do not change during the step.

    protected internal override string Button => LessonText.PlayRun;

    protected internal override IReadOnlyList<string> SceneNames =>
        _attempt.SceneNames.Count > 1 && !options.ShowsOneRun ? _attempt.SceneNames : [];

    protected internal override void Open(CoursePosition position)
    {
        var step = Lesson.Steps[position.Step];
        var (scenario, title) = position switch
        {
            { Variation: { } index } =>
                (step.Variations[index].Scenario, $"{step.Title}: {step.Variations[index].Text}"),
            { Seed: { } seed } when options.HidesResults =>
                (step.Scenario with { Seed = seed }, LessonText.WithOwnSeed(step.Title, seed)),
            { Seed: { } seed } => (step.Scenario with { Seed = seed }, LessonText.WithSeed(step.Title, seed)),
            _ => (step.Scenario, step.Title),
        };
        var attempt = new LessonAttempt(step, scenario)
        {
            Band = options.FindBand?.Invoke(position) ?? LessonBand.Empty,
        };
        _attempt = attempt;
        _question = new Slide(Lesson, position, SlidePhase.Waiting)
        {
            Title = title,
            Text = attempt.Text,
            Question = attempt.QuestionText,
            Options = attempt.Plot is null
                ? [.. step.Question.Options.Select((_, option) => attempt.OptionText(option))] : [],
        };
        if (options.OtherSeeds is var (catalog, watch))
        {
            attempt.FollowBand(catalog, watch, Subscribers.Notify); // Runs while the reader thinks.
        }
    }

    protected internal override ulong? FindNextSeed() =>
        _attempt.Step.HasOtherRuns ? LessonVerifier.FindNextSeed(_attempt.Step, _attempt.Scenario.Seed) : null;

    protected internal override void Begin(LessonAnswer? prediction) => _attempt.Play(prediction);

    protected internal override Scene SceneAt(int index) =>
        SceneNames.Count > 0 ? _attempt.SceneAt(index) : _attempt.OwnScene;

    protected internal override Slide Describe(Slide slide)
    {
        var asked = slide with
        {
            Chapter = slide.Index,
            Title = _question.Title,
            Text = _question.Text,
            Question = _question.Question,
            Options = _question.Options,
            Attempt = _attempt,
        };
        if (options.HidesResults)
        {
            return asked;
        }

        return slide.Phase == SlidePhase.Done ? AddResult(asked) : asked with { Plot = PlotSoFar(slide) };
    }

    private Slide AddResult(Slide slide) => slide with
    {
        Plot = _attempt.Plot,
        Answer = _attempt.AnswerText,
        OtherAnswers = _attempt.BandText,
        Result = _attempt.Explanation,
    };

    // Each of several runs adds its point when the stage has shown its end.
    private LessonCurvePlot? PlotSoFar(Slide slide)
    {
        var ended = slide.SceneIndex + (slide.HasSceneEnded ? 1 : 0);
        var shown = SceneNames.Count > 0 ? ended : 0;
        return _attempt.Plot is { } plot ? plot with { Run = [.. plot.Run.Take(shown)], Band = [] } : null;
    }
}
