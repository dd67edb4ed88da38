using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Lessons.Stories;

namespace GossipLab.Teaching.Storytelling;

/// <summary>
/// Plays a story in a lab. Each step is simulated in advance, so the lab stops exactly at its goal, and the reader can
/// go to any step at once.
/// </summary>
/// <param name="story">The story.</param>
/// <param name="lab">The lab, whose run is replaced at every step. The page subscribes to it.</param>
public sealed class SimulatedStoryPlayer(Story story, Lab lab) : StoryPlayer(story)
{
    /// <summary>The port of n0 in a terminal; each further node has the next one.</summary>
    public const int FirstPort = 8080;

    private StoryScene? _before;
    private StoryScene? _scene;
    private int _epoch = int.MaxValue; // The run of the lab that shows the step.
    private bool _hasEnded;

    /// <summary>The lab.</summary>
    public Lab Lab => lab;

    /// <summary>The part of the run that belongs to the step, or to the previous one until this one starts.</summary>
    public StoryScene? Scene => _scene ?? _before;

    /// <inheritdoc/>
    public override IClusterSession? Session => Scene is null ? null : Lab;

    /// <inheritdoc/>
    public override StoryPhase Phase => _scene is not { } scene ? StoryPhase.Waiting
        : !HasEnded ? StoryPhase.Running
        : scene.Outcome.Problem is null ? StoryPhase.Done : StoryPhase.Failed;

    /// <inheritdoc/>
    public override StoryOutcome? Outcome => HasEnded ? _scene?.Outcome : null;

    /// <inheritdoc/>
    protected override StoryState StateBefore => _before?.Outcome.State ?? StoryState.Empty;

    // The result stays when the reader rewinds the step.
    private bool HasEnded => _hasEnded |= Lab.View is var view && view.Epoch >= _epoch && view.Now >= _scene?.End;

    /// <inheritdoc/>
    public override NodeAccess AccessTo(NodeId node) =>
        new(FormattableString.Invariant($"127.0.0.1:{FirstPort + node.Index}"));

    /// <summary>Pauses the step, or plays it on. At its end, plays it again.</summary>
    public Task TogglePlayAsync() =>
        Scene is not { } scene ? Task.CompletedTask
        : Lab.View.Status is LabStatus.Live or LabStatus.Parked ? Lab.PauseAsync().AsTask()
        : Lab.View.Now < scene.End ? Lab.PlayToAsync(scene.End, Pace.Watchable).AsTask()
        : Lab.RestartAsync(scene.Scenario, PlaybackOf(scene)).AsTask();

    /// <summary>Goes to the end of the step at once.</summary>
    public Task SkipAsync() => _scene is { } scene ? Lab.PlayToAsync(scene.End, Pace.Max).AsTask() : Task.CompletedTask;

    /// <inheritdoc/>
    protected override async Task ShowAsync()
    {
        Reset(Index);
        (_before, _scene, _hasEnded) = (Simulate(Index), null, false);
        if (Step.Button is null)
        {
            await StartAsync().ConfigureAwait(false);
            return;
        }

        var start = new LabStart { IsPlaying = false, PauseAt = _before?.End };
        await Lab.RestartAsync(_before?.Scenario ?? Step.NewCluster!, start).ConfigureAwait(false); // The first step.
        await NotifyAsync().ConfigureAwait(false);
    }

    /// <inheritdoc/>
    protected override async Task StartAsync()
    {
        var scene = Simulate(Index + 1)!; // The step that is shown is a part of the run.
        (_epoch, _scene) = (int.MaxValue, scene);
        await Lab.RestartAsync(scene.Scenario, PlaybackOf(scene)).ConfigureAwait(false);
        _epoch = ReferenceEquals(_scene, scene) ? Lab.View.Epoch : _epoch;
        await NotifyAsync().ConfigureAwait(false);
    }

    /// <inheritdoc/>
    protected override Task CloseAsync() => Task.CompletedTask;

    private static LabStart PlaybackOf(StoryScene scene) =>
        new() { PauseAt = scene.Start, PlaysOn = true, PlaysTo = scene.End };

    // Returns the last of the first steps; null if there are none.
    private StoryScene? Simulate(int count)
    {
        var run = new StoryRun();
        StoryScene? last = null;
        foreach (var index in Enumerable.Range(0, count).Where(IsTaken))
        {
            last = run.Play(Story.Steps[index], ChosenAt(index));
        }

        return last;
    }
}
