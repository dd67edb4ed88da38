using GossipLab.Labs.Visitors;
using GossipLab.Operations.Storytelling;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.Lessons;

/// <summary>
/// A lesson or story presented to an audience. One key of the remote presses its buttons and turns its pages. The
/// audience answers aloud, so no answer is entered here.
/// </summary>
/// <param name="player">Plays the lesson or story.</param>
public sealed class PresentedCourse(CoursePlayer player) : IPresentable
{
    private StepNotes? _answers;

    /// <summary>Plays the lesson or story.</summary>
    public CoursePlayer Player => player;

    /// <inheritdoc/>
    public string Title => Lesson.Title;

    /// <inheritdoc/>
    public string Position => Lesson.Story is null
        ? LessonText.PresenterPlace(Chapter + 1, Lesson.StepCount) : $"{Chapter + 1} {Chapters[Chapter]}";

    /// <inheritdoc/>
    public string NextLabel => player.Slide.Next?.Label ?? LessonText.PresenterEnd;

    /// <inheritdoc/>
    public string NextId => player.Slide.Next?.Id ?? "";

    /// <inheritdoc/>
    public IReadOnlyList<SpeakerNote> Notes
    {
        get
        {
            var slide = player.Slide;
            var titles = Lesson.Story?.Steps.Select(step => step.Title) ?? Lesson.Chapters;
            var then = titles.ElementAtOrDefault(slide.Index + 1) ?? Lesson.Takeaway;
            return [.. Lesson.Story is null ? AnswersOf(slide) : NotesOf(slide), new(LessonText.PresenterThen, then)];
        }
    }

    /// <inheritdoc/>
    public IReadOnlyList<string> Chapters => Lesson.Chapters;

    /// <inheritdoc/>
    public int Chapter => player.Slide.Chapter;

    private Lesson Lesson => player.Slide.Lesson;

    /// <inheritdoc/>
    public Task GoToAsync(int chapter) =>
        player.SendAsync(new CourseRequest.GoTo(new CoursePosition(Lesson.FirstStepOf(chapter))));

    /// <inheritdoc/>
    public Task TogglePlayAsync() => player.SendAsync(new CourseRequest.Toggle());

    /// <inheritdoc/>
    public Task NextAsync(string id) => player.SendAsync(new CourseRequest.Next(id));

    /// <inheritdoc/>
    public Task BackAsync() => player.SendAsync(new CourseRequest.Back());

    /// <inheritdoc/>
    public Task UpdateAsync() => player.UpdateAsync();

    /// <inheritdoc/>
    public IDisposable Subscribe(Func<Task> changed, Visitor visitor) => player.Subscribe(changed, visitor);

    private static IEnumerable<SpeakerNote> NotesOf(Slide slide) => TerminalLines.Of(slide).Take(1)
        .Select(line => new SpeakerNote(LessonText.Stories.Terminal, line.Command))
        .Prepend(new SpeakerNote(slide.Title, slide.Text));

    // The notes contain the answer in advance, from an attempt of their own.
    private IReadOnlyList<SpeakerNote> AnswersOf(Slide slide)
    {
        var shown = slide.Attempt!; // Every step of a lesson has one.
        if (_answers is { } known && known.Shown == shown)
        {
            return known.Notes;
        }

        var attempt = new LessonAttempt(shown.Step, shown.Scenario);
        attempt.Play(null);
        IReadOnlyList<SpeakerNote> notes =
        [
            new(LessonText.Step, slide.Title),
            new(LessonText.PresenterQuestion, slide.Question),
            new(LessonText.PresenterAnswer, attempt.AnswerText),
            new(LessonText.PresenterWhy, attempt.Explanation),
            .. attempt.Misconceptions.Select(wrong =>
                new SpeakerNote(LessonText.PresenterIfSomebodySays(Phrase.FormatNumber(wrong.Answer)), wrong.Text)),
        ];
        _answers = new StepNotes(shown, notes);
        return notes;
    }

    private sealed record StepNotes(LessonAttempt Shown, IReadOnlyList<SpeakerNote> Notes);
}
