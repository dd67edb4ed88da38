using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.Lessons;

/// <summary>
/// A lesson presented to an audience: question, run, answer, next question. The audience answers aloud, so no answer is
/// entered here.
/// </summary>
public sealed class PresentedLesson : IPresentable
{
    // Several windows of one presentation may act at the same time, and a step's evaluator is not thread-safe.
    private readonly Lock _gate = new();
    private readonly Lesson _lesson;
    private readonly Lab _lab;
    private readonly LessonCatalog _catalog;
    private readonly JobWatch _watch;
    private LessonPlayer _player = null!; // Set by Prepare.

    /// <summary>Creates the presentation of a lesson; <see cref="GoToAsync"/> shows its run.</summary>
    /// <param name="lesson">The lesson.</param>
    /// <param name="lab">The lab that shows the runs.</param>
    /// <param name="catalog">Stores the results of runs with other seeds.</param>
    /// <param name="watch">Watches the runs with other seeds.</param>
    /// <param name="index">The index of the first step, from 0.</param>
    public PresentedLesson(Lesson lesson, Lab lab, LessonCatalog catalog, JobWatch watch, int index)
    {
        ArgumentNullException.ThrowIfNull(lesson);
        (_lesson, _lab, _catalog, _watch) = (lesson, lab, catalog, watch);
        Prepare(Math.Clamp(index, 0, lesson.Steps.Count - 1));
    }

    /// <inheritdoc/>
    public event EventHandler? Changed;

    /// <summary>The texts that are shown.</summary>
    public LessonSlide Slide { get; private set; } = null!; // Set by Prepare.

    /// <summary>The answers of runs with other seeds so far, in words.</summary>
    public string BandText => _player.Attempt.BandText;

    /// <summary>The curves, for a question about a curve; the run's curve and the band only after the run.</summary>
    public LessonCurvePlot? Plot => _player.Plot;

    /// <summary>The name of the run on the stage, if the step has several; otherwise empty.</summary>
    public string SceneName => _player.Attempt.SceneNames[_player.SceneIndex];

    /// <summary>The slug of the lesson, used in addresses.</summary>
    public string Slug => _lesson.Slug;

    /// <inheritdoc/>
    public string Title => _lesson.Title;

    /// <inheritdoc/>
    public string Position => LessonText.PresenterPlace(Slide.Index + 1, _lesson.Steps.Count);

    /// <inheritdoc/>
    public string NextLabel => Slide.Phase switch
    {
        LessonPhase.Predict => LessonText.PresenterRunIt,
        LessonPhase.Run when _player is { IsAtEnd: true, HasNextScene: true } =>
            LessonText.PresenterNextRun(_player.Attempt.SceneNames[_player.SceneIndex + 1]),
        LessonPhase.Run => LessonText.PresenterSkip,
        _ => Slide.Index + 1 < _lesson.Steps.Count ? LessonText.PresenterNextStep : LessonText.PresenterEnd,
    };

    /// <inheritdoc/>
    public IReadOnlyList<SpeakerNote> Notes { get; private set; } = [];

    /// <inheritdoc/>
    public IReadOnlyList<string> Chapters => [.. _lesson.Steps.Select(step => step.Title)];

    /// <inheritdoc/>
    public int Chapter => Slide.Index;

    /// <inheritdoc/>
    public async Task GoToAsync(int chapter)
    {
        Prepare(Math.Clamp(chapter, 0, _lesson.Steps.Count - 1));
        await _player.ShowAsync(0);
        Show(Slide);
    }

    /// <inheritdoc/>
    public Task TogglePlayAsync() => Slide.Phase == LessonPhase.Predict ? RunAsync() : _player.TogglePlayAsync();

    /// <inheritdoc/>
    public Task NextAsync() => Slide.Phase switch
    {
        LessonPhase.Predict => RunAsync(),
        LessonPhase.Run => _player is { IsAtEnd: true, HasNextScene: true }
            ? _player.ShowAsync(_player.SceneIndex + 1) : _player.SkipSceneAsync(),
        _ => Slide.Index + 1 < _lesson.Steps.Count ? GoToAsync(Slide.Index + 1) : Task.CompletedTask,
    };

    /// <inheritdoc/>
    public Task BackAsync() => GoToAsync(Slide.Phase == LessonPhase.Predict ? Slide.Index - 1 : Slide.Index);

    /// <inheritdoc/>
    public void Update()
    {
        if (Slide.Phase == LessonPhase.Run && _player is { IsAtEnd: true, HasNextScene: false })
        {
            _player.Attempt.Compare();
            Show(Slide with { Phase = LessonPhase.Compare });
        }
    }

    private async Task RunAsync()
    {
        Task started;
        lock (_gate)
        {
            if (Slide.Phase != LessonPhase.Predict)
            {
                return;
            }

            Slide = Slide with { Phase = LessonPhase.Run };
            started = _player.RunAsync(null);
        }

        Show(Slide);
        await started;
    }

    // The step is also answered here at once, so that the speaker notes contain the answer in advance.
    private void Prepare(int index)
    {
        lock (_gate)
        {
            var step = _lesson.Steps[index];
            var (attempt, answered) = (new LessonAttempt(step, step.Scenario), new LessonAttempt(step, step.Scenario));
            var options = attempt.Plot is not null ? []
                : step.Question.Options.Select((_, option) => attempt.OptionText(option)).ToList();
            answered.Play(null);
            _player = new LessonPlayer(_lab, attempt);
            Slide = new LessonSlide(index, step.Title, attempt.Text, attempt.QuestionText)
            {
                Options = options,
                Answer = answered.AnswerText,
                Explanation = answered.Explanation,
            };
            Notes = NotesOf(answered, Slide);
            attempt.FollowBand(_catalog, _watch, NotifyChanged); // Runs while the audience thinks.
        }
    }

    private List<SpeakerNote> NotesOf(LessonAttempt attempt, LessonSlide slide)
    {
        var run = attempt.Run!; // The attempt was played.
        var models = attempt.Question.Misconceptions
            .Where(model => run.Find(model.Expression) is not null).Select(model =>
            new SpeakerNote(
                LessonText.PresenterIfSomebodySays(Phrase.FormatNumber(run.Answer(model.Expression).Number)),
                run.FormatOrDash(model.Text)));
        var then = slide.Index + 1 < _lesson.Steps.Count ? _lesson.Steps[slide.Index + 1].Title : _lesson.Takeaway;
        return
        [
            new SpeakerNote(LessonText.PresenterQuestion, slide.Question),
            new SpeakerNote(LessonText.PresenterAnswer, slide.Answer),
            new SpeakerNote(LessonText.PresenterWhy, slide.Explanation),
            .. models,
            new SpeakerNote(LessonText.PresenterThen, then),
        ];
    }

    private Task NotifyChanged()
    {
        Changed?.Invoke(this, EventArgs.Empty);
        return Task.CompletedTask;
    }

    private void Show(LessonSlide slide)
    {
        Slide = slide;
        Changed?.Invoke(this, EventArgs.Empty);
    }
}

/// <summary>The texts of a lesson step as shown to an audience.</summary>
/// <param name="Index">The index of the step, from 0.</param>
/// <param name="Title">The title of the step.</param>
/// <param name="Text">The introduction before the question.</param>
/// <param name="Question">The text of the question.</param>
public sealed record LessonSlide(int Index, string Title, string Text, string Question)
{
    /// <summary>The options to choose from or to put in order; empty for other questions.</summary>
    public IReadOnlyList<string> Options { get; init; } = [];

    /// <summary>The current phase of the step.</summary>
    public LessonPhase Phase { get; init; }

    /// <summary>The answer of this run; shown after the run.</summary>
    public string Answer { get; init; } = "";

    /// <summary>The explanation of the answer; shown after the run.</summary>
    public string Explanation { get; init; } = "";
}
