using GossipLab.Labs.Playback;
using GossipLab.Operations.Storytelling;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Storytelling;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.Lessons;

/// <summary>A story presented to an audience. One key of the remote presses its buttons and turns its pages.</summary>
public sealed class PresentedStory : IPresentable
{
    private readonly Lesson _lesson;

    /// <summary>Creates the presentation of a story; the player shows the first step.</summary>
    /// <param name="lesson">A lesson with a story.</param>
    /// <param name="lab">The lab that shows the run.</param>
    public PresentedStory(Lesson lesson, Lab lab)
    {
        ArgumentNullException.ThrowIfNull(lesson?.Story);
        _lesson = lesson;
        Player = new SimulatedStoryPlayer(lesson.Story, lab) { Changed = NotifyAsync };
    }

    /// <inheritdoc/>
    public event EventHandler? Changed;

    /// <summary>Plays the story.</summary>
    public SimulatedStoryPlayer Player { get; }

    /// <summary>The slug of the story, used in addresses.</summary>
    public string Slug => _lesson.Slug;

    /// <summary>The text of the step.</summary>
    public string Text => Player.Before.Fill(Player.Step.Text);

    /// <summary>What the step produced; empty until it has ended.</summary>
    public string Result => Player.Outcome is not { } outcome ? ""
        : outcome.Problem is { } problem ? LessonText.Stories.Failed(problem) : outcome.State.Fill(Player.Step.Result);

    /// <inheritdoc/>
    public string Title => _lesson.Title;

    /// <inheritdoc/>
    public string Position => $"{Chapter + 1} {Chapters[Chapter]}";

    /// <inheritdoc/>
    public string NextLabel => Player.Phase switch
    {
        StoryPhase.Waiting => Player.Before.Fill(Player.Step.Button ?? ""),
        StoryPhase.Running => LessonText.PresenterSkip,
        _ => IsLast ? LessonText.PresenterEnd : LessonText.PresenterNextStep,
    };

    /// <inheritdoc/>
    public IReadOnlyList<SpeakerNote> Notes =>
    [
        new(Player.Step.Title, Text),
        .. TerminalLines.Of(Player).Take(1).Select(line => new SpeakerNote(LessonText.Stories.Terminal, line.Command)),
        new(LessonText.PresenterThen, IsLast ? _lesson.Takeaway : Player.Story.Steps[Player.Index + 1].Title),
    ];

    /// <inheritdoc/>
    public IReadOnlyList<string> Chapters => Player.Story.Chapters;

    /// <inheritdoc/>
    public int Chapter => Player.Step.Chapter;

    private bool IsLast => Player.Index + 1 == _lesson.StepCount;

    /// <inheritdoc/>
    public Task GoToAsync(int chapter) => Player.GoToAsync(Player.Story.FirstStepOf(chapter));

    /// <inheritdoc/>
    public Task TogglePlayAsync() => Player.Phase == StoryPhase.Waiting ? Player.ActAsync() : Player.TogglePlayAsync();

    /// <inheritdoc/>
    public Task NextAsync() => Player.Phase switch
    {
        StoryPhase.Waiting => Player.ActAsync(),
        StoryPhase.Running => Player.SkipAsync(),
        _ => IsLast ? Task.CompletedTask : Player.GoToAsync(Player.Index + 1),
    };

    /// <inheritdoc/>
    public Task BackAsync() => Player.GoToAsync(Player.Index - 1);

    /// <inheritdoc/>
    public void Update()
    {
        // Nothing to do: the player reads its phase from the lab.
    }

    private Task NotifyAsync()
    {
        Changed?.Invoke(this, EventArgs.Empty);
        return Task.CompletedTask;
    }
}
