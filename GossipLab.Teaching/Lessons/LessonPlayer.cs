using GossipLab.Labs.Expressions;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Teaching.Lessons;

/// <summary>
/// Shows the runs of a lesson step in a lab. The lab waits at the start of the step while the question is open, and
/// never plays past the moment that answers it. A question that compares several runs shows them in turn.
/// </summary>
/// <param name="lab">The lab.</param>
/// <param name="attempt">The learner's work on the step.</param>
public sealed class LessonPlayer(Lab lab, LessonAttempt attempt)
{
    private Evaluator? _evaluator; // Used only by the pump of the lab.
    private int _epoch = int.MaxValue;

    /// <summary>The lab.</summary>
    public Lab Lab => lab;

    /// <summary>The learner's work on the step.</summary>
    public LessonAttempt Attempt => attempt;

    /// <summary>The index of the run that is shown, in <see cref="LessonAttempt.SceneNames"/>.</summary>
    public int SceneIndex { get; private set; }

    /// <summary>Whether the step has several runs. A lab that several visitors share shows only one.</summary>
    public bool HasScenes => attempt.SceneNames.Count > 1 && !lab.IsShared;

    /// <summary>The run that is shown.</summary>
    public LessonScene Scene => HasScenes ? attempt.SceneAt(SceneIndex) : attempt.OwnScene;

    /// <summary>Whether another run follows the one that is shown.</summary>
    public bool HasNextScene => HasScenes && SceneIndex + 1 < attempt.SceneNames.Count;

    /// <summary>Whether the lab shows the end of the run.</summary>
    public bool IsAtEnd => lab.View is var view && view.Epoch >= _epoch && view.Now >= Scene.End;

    /// <summary>The curves of a question about a curve, as far as the stage has shown them; otherwise null.</summary>
    public LessonCurvePlot? Plot => attempt is { Phase: not LessonPhase.Compare, Plot: { } plot }
        ? plot with { Run = HasScenes ? [.. plot.Run.Take(SceneIndex + (IsAtEnd ? 1 : 0))] : [], Band = [] }
        : attempt.Plot;

    /// <summary>Starts a run of the step with its view. It plays once there is an answer.</summary>
    /// <param name="scene">The index of the run.</param>
    /// <exception cref="LabLimitException">The server has no room for the run.</exception>
    public async Task ShowAsync(int scene)
    {
        (SceneIndex, _epoch) = (Math.Clamp(scene, 0, attempt.SceneNames.Count - 1), int.MaxValue);
        var (shown, plays, view) = (Scene, attempt.Phase != LessonPhase.Predict, attempt.Step.View);
        await lab.RestartAsync(shown.Scenario, new LabStart
        {
            IsPlaying = plays,
            PauseAt = shown.Start.Microseconds == 0 ? null : shown.Start,
            PlaysOn = plays,
            PlaysTo = shown.End,
            Pace = shown.Pace,
            Subject = view.Subject,
        });
        _epoch = ReferenceEquals(Scene, shown) ? lab.View.Epoch : _epoch;
        await lab.SetLensAsync(view.Lens);
        await lab.SelectAsync(view.Node);
    }

    /// <summary>Stores the prediction and plays the first run.</summary>
    /// <param name="prediction">The learner's answer; null for "I don't know".</param>
    public Task RunAsync(LessonAnswer? prediction)
    {
        attempt.Play(prediction);
        return SceneIndex > 0 ? ShowAsync(0) : lab.PlayToAsync(Scene.End, Scene.Pace).AsTask();
    }

    /// <summary>Goes to the end of the run that is shown.</summary>
    public Task SkipSceneAsync() => lab.PlayToAsync(Scene.End, Pace.Max).AsTask();

    /// <summary>Goes to the end of the last run.</summary>
    public async Task SkipAsync()
    {
        if (HasNextScene)
        {
            await ShowAsync(attempt.SceneNames.Count - 1);
        }

        await SkipSceneAsync();
    }

    /// <summary>Pauses the run, or plays it on. At its end, plays it again.</summary>
    public Task TogglePlayAsync() => lab.View.Status is LabStatus.Live or LabStatus.Parked ? lab.PauseAsync().AsTask()
        : IsAtEnd ? ShowAsync(SceneIndex) : lab.PlayToAsync(Scene.End, Scene.Pace).AsTask();

    /// <summary>Returns the counters at the moment that the lab shows; a dash for an undefined one.</summary>
    public async Task<IReadOnlyList<(string Label, string Number)>> ReadCountersAsync() =>
        attempt.Step.View.Counters is not { Count: > 0 } counters ? []
            : await lab.ReadAsync(run => counters.Select(one => (one.Label, Measure(one, run))).ToList());

    private string Measure(LessonCounter counter, LabRun run)
    {
        try
        {
            return Phrase.FormatNumber((_evaluator ??= new()).GetValue(counter.Number, run.Observations).Number);
        }
        catch (ExpressionException)
        {
            return "–";
        }
    }
}
