using GossipLab.Labs.Playback;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using static GossipLab.Teaching.Courses.CourseRequest;

namespace GossipLab.Teaching.Courses;

/// <summary>
/// The place of a reader in a course, and the only code that decides what a request does there. It has no lab and no
/// clock: it returns what the stage has to do, and is told when a scene has ended. Not thread-safe.
/// </summary>
/// <param name="course">The steps. None is open before the first <see cref="GoTo"/>.</param>
public sealed class CourseCursor(Course course)
{
    private CoursePosition _position = new(0);
    private SlidePhase _shown = SlidePhase.Waiting;
    private int _sceneIndex;
    private bool _hasSceneEnded;

    /// <summary>The run that the stage has to show; null for none.</summary>
    public Scene? Scene { get; private set; }

    private SlidePhase Phase => course.PhaseOf(_shown);

    private int LastScene => Math.Max(0, course.SceneNames.Count - 1);

    /// <summary>Returns what is shown now.</summary>
    public Slide Describe()
    {
        var position = _position with { Choices = course.Choices, HasBegun = Phase > SlidePhase.Waiting };
        return course.Describe(new Slide(course.Lesson, position, Phase)
        {
            Scene = Scene,
            SceneNames = course.SceneNames,
            SceneIndex = _sceneIndex,
            HasSceneEnded = _hasSceneEnded,
            Next = FindNext(),
        });
    }

    /// <summary>Carries out a request.</summary>
    /// <returns>The requests for the stage. If the last one is a jump, it leads to the end of the scene.</returns>
    public IReadOnlyList<PlaybackRequest> Apply(CourseRequest request)
    {
        var waits = Phase == SlidePhase.Waiting;
        switch (request)
        {
            case GoTo goTo:
                return Open(goTo.Position);
            case Next next when FindNext() is { } action && action.Id == next.ActionId:
                return Do(action.Kind);
            case Back:
                return Open(new CoursePosition(waits || course.Button is null ? _position.Step - 1 : _position.Step));
            case Answer answer when waits:
                return Begin(answer.Prediction);
            case Choose choose when waits:
                course.Choose(choose.Node);
                return [];
            case ChooseScene choose when course.SceneNames.Count > 0:
                return Show(Math.Clamp(choose.Index, 0, LastScene));
            case Toggle:
                return waits ? Begin(null) : [new TogglePlay()];
            case Skip when !waits:
                return SkipStep();
            case TryAgain when Phase == SlidePhase.Done && course.FindNextSeed() is { } seed:
                return Open(new CoursePosition(_position.Step) { Seed = seed });
            default:
                return [];
        }
    }

    /// <summary>Notes whether the stage shows the end of a scene. The end of the last one completes the step.</summary>
    /// <param name="scene">The scene on the stage. One that is no longer <see cref="Scene"/> is ignored.</param>
    /// <param name="hasEnded">Whether the stage shows its end.</param>
    public void Note(Scene? scene, bool hasEnded)
    {
        if (scene is null || !ReferenceEquals(scene, Scene))
        {
            return;
        }

        _hasSceneEnded = hasEnded;
        if (hasEnded && _shown == SlidePhase.Running && _sceneIndex == LastScene)
        {
            _shown = SlidePhase.Done;
        }
    }

    private SlideAction? FindNext()
    {
        var isLastStep = _position.Step + 1 == course.Lesson.StepCount;
        return Phase switch
        {
            SlidePhase.Waiting => ActionOf(SlideActionKind.Begin, course.Button ?? LessonText.PlayRun),
            SlidePhase.Running when _hasSceneEnded && _sceneIndex < LastScene =>
                ActionOf(SlideActionKind.NextScene, LessonText.SceneLabel(course.SceneNames[_sceneIndex + 1])),
            SlidePhase.Running when Scene is not null => ActionOf(SlideActionKind.SkipScene, LessonText.Skip),
            SlidePhase.Done or SlidePhase.Failed when !isLastStep =>
                ActionOf(SlideActionKind.NextStep, LessonText.NextStep),
            _ => null,
        };
    }

    private SlideAction ActionOf(SlideActionKind kind, string label)
    {
        var run = FormattableString.Invariant($"{_position.Step}/{_position.Variation}/{_position.Seed}");
        return new(kind, FormattableString.Invariant($"{run}/{_sceneIndex}/{kind}"), label);
    }

    private List<PlaybackRequest> Do(SlideActionKind action) => action switch
    {
        SlideActionKind.Begin => Begin(null),
        SlideActionKind.SkipScene => JumpToEnd(),
        SlideActionKind.NextScene => Show(_sceneIndex + 1),
        _ => Open(new CoursePosition(_position.Step + 1)),
    };

    private List<PlaybackRequest> Open(CoursePosition position)
    {
        if (position.Choices is { } choices)
        {
            course.Choices = choices;
        }

        _position = position with { Step = Math.Clamp(position.Step, 0, course.Lesson.StepCount - 1) };
        _shown = SlidePhase.Waiting;
        Scene = null;
        course.Open(_position);
        if (position.HasBegun || (course.Button is null && !position.Waits))
        {
            var begun = Begin(null);
            return position.HasBegun ? [.. begun, .. SkipStep()] : begun;
        }

        if (course.Previous is not { } previous)
        {
            return Show(0);
        }

        Scene = previous;
        _sceneIndex = 0;
        _hasSceneEnded = false;
        return [new ShowScene(previous), .. JumpToEnd()];
    }

    // A scene that is on the stage already plays on, so that the reader's selection stays.
    private List<PlaybackRequest> Begin(LessonAnswer? prediction)
    {
        course.Begin(prediction);
        _shown = SlidePhase.Running;
        return Scene is not null && ReferenceEquals(Scene, course.SceneAt(0))
            ? [new Play(Scene.End) { WaitsForStage = true }] : Show(0);
    }

    private List<PlaybackRequest> Show(int index)
    {
        _sceneIndex = index;
        _hasSceneEnded = false;
        Scene = course.SceneAt(index);
        return Scene is null ? [new Pause()] : [new ShowScene(Scene, Plays: _shown != SlidePhase.Waiting)];
    }

    private List<PlaybackRequest> SkipStep() =>
        _sceneIndex < LastScene ? [.. Show(LastScene), .. JumpToEnd()] : JumpToEnd();

    private List<PlaybackRequest> JumpToEnd() => Scene?.End is { } end ? [new JumpTo(end)] : [];
}
