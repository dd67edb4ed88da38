using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Checkpoints;
using static GossipLab.Labs.Playback.PlaybackState;

namespace GossipLab.Labs.Playback;

/// <summary>
/// Advances the virtual time of one run: plays, steps and jumps, within a budget per turn. It has no clock or thread.
/// <see cref="PlaybackQueue"/> decides when a request reaches it.
/// </summary>
public sealed class LabPlayer
{
    private static readonly TimeSpan MaxTickLength = TimeSpan.FromMinutes(1);

    private readonly StepLog _steps;
    private readonly Jump? _hiddenJump;

    // Whether time ran when the end of the branch was last left, so that it runs again after the return.
    private bool _wasPlaying;

    /// <summary>Creates a run, and begins the jump to the start of its scene.</summary>
    /// <exception cref="ArgumentException">The scenario is invalid.</exception>
    public LabPlayer(Scene scene, LabStart start)
        : this(new LabRun(scene.Scenario), scene, start)
    {
    }

    /// <summary>Begins the jump to the start of a scene, or to the position of a saved lab.</summary>
    /// <param name="run">The run of the scene, at its start.</param>
    /// <param name="scene">The span that is shown.</param>
    /// <param name="start">The initial settings.</param>
    public LabPlayer(LabRun run, Scene scene, LabStart start)
    {
        Run = run;
        Scene = scene;
        Pace = scene.Pace;
        IsManual = start.IsManual;
        WaitsForStage = start.WaitsForStage && !start.Repeats; // A repeating run may have viewers.
        _steps = new StepLog(run);
        run.Cue = scene.Cue;
        run.Lens = scene.Lens;
        run.Selected = scene.Selected;
        run.Narration.WantsExchange = scene.ShowsExchange;
        if (scene.Subject is { } subject)
        {
            run.Narrator.Choice = (subject, null);
        }

        var plays = start.IsPlaying;
        if (start.Saved is { } saved)
        {
            plays = saved.Playback.IsPlaying;
            Pace = saved.Playback.Pace;
            Begin(saved.Playback.RestoreIn(run));
        }
        else if (scene.Start is { } moment)
        {
            var jump = Jump.Beyond(run.History, moment, scene.StartEvent);
            _hiddenJump = start.ReplacesRun ? jump : null;
            Begin(jump);
        }

        if (plays)
        {
            ChangeTo(PlayingUntil(scene.End));
        }
    }

    /// <summary>Called when a jump has ended, or has replaced the cluster by that of another moment.</summary>
    public Action? Arrived { get; set; }

    /// <summary>The run.</summary>
    public LabRun Run { get; }

    /// <summary>The span of the run that is shown.</summary>
    public Scene Scene { get; }

    /// <summary>Whether time runs, or will run at the destination of the present jump.</summary>
    public bool IsPlaying => State is Playing or Jumping { Then: Playing };

    /// <summary>Whether a step, a run to a condition or a jump is in progress.</summary>
    public bool IsMoving => State is Jumping or Stepping;

    /// <summary>Whether a jump is in progress.</summary>
    public bool IsJumping => State is Jumping;

    /// <summary>Whether a jump replays the history.</summary>
    public bool IsReplaying => Run.History.IsJumping;

    /// <summary>
    /// Whether the cluster is at a moment that nobody should see: in a replay, or on its way to the start of a scene
    /// that replaces another. There it would look like a past of the scene before.
    /// </summary>
    public bool IsHidden => IsReplaying || (State is Jumping jumping && jumping.Jump == _hiddenJump);

    /// <summary>Whether the run has arrived at the end of its scene, or is beyond it.</summary>
    public bool HasEnded => !IsMoving && Run.Cluster.Now >= Scene.End;

    /// <summary>Whether time advances by steps only.</summary>
    public bool IsManual { get; }

    /// <summary>The requested pace.</summary>
    public Pace Pace { get; set; }

    /// <summary>Whether the caption needs time. A watchable pace then slows down.</summary>
    public CaptionState Caption { get; set; }

    /// <summary>Seconds of virtual time per second of wall-clock time, averaged over the last ticks.</summary>
    public double CurrentSpeed { get; private set; }

    /// <summary>Whether the machine is too slow for the requested pace.</summary>
    public bool IsCpuLimited { get; private set; }

    /// <summary>Whether time waits until a stage shows the lab, or a request starts it.</summary>
    public bool WaitsForStage { get; private set; }

    /// <inheritdoc cref="StepLog.Missed"/>
    public MissedGoal? Missed => _steps.Missed;

    internal PlaybackState State { get; private set; } = new Paused();

    // The moment to which a request refers: during a jump, its destination.
    private Instant Now => State is Jumping jumping ? jumping.Jump.At : Run.Cluster.Now;

    private bool IsAtEdge => State is Jumping jumping ? jumping.Jump.IsToEdge : Run.History.IsAtEdge;

    /// <summary>Reports that a stage shows the run, so time no longer waits for one.</summary>
    public void StopWaitingForStage() => WaitsForStage = false;

    /// <summary>Advances the run by one tick.</summary>
    /// <param name="wall">The wall-clock time since the last tick.</param>
    /// <param name="budget">The work that the tick may do.</param>
    /// <returns>The span of virtual time that passed.</returns>
    public FrameSpan Advance(TimeSpan wall, WorkBudget budget)
    {
        var from = Run.Cluster.Now;
        var wasMoving = IsMoving;
        if (wasMoving)
        {
            Continue(budget);
        }
        else if (State is Playing playing && !WaitsForStage)
        {
            PlayTick(wall, playing.Until, budget);
            Run.Narrator.Items?.Exchanges.Hold(wall, timeWaits: Pace.Kind is PaceKind.Watchable or PaceKind.Narrated);
            if (Run.Cluster.Now >= playing.Until || Run.Rules.ShouldPause)
            {
                Run.Rules.ConfirmPause();
                State = new Paused();
            }
        }

        var to = Run.Cluster.Now;
        var rate = wall > TimeSpan.Zero && !wasMoving ? (to - from) / wall : 0;
        CurrentSpeed = IsPlaying ? CurrentSpeed * 0.8 + rate * 0.2 : 0;
        return new FrameSpan(from, to, rate, State is Playing, wasMoving || !IsPlaying);
    }

    /// <summary>Continues a step or a jump until it has arrived or the budget is used up.</summary>
    public void Continue(WorkBudget budget)
    {
        if (IsMoving)
        {
            Run.Narrator.Items?.Exchanges.Release();
        }

        switch (State)
        {
            case Jumping jumping:
                ContinueJump(jumping, budget);
                break;
            case Stepping stepping:
                ContinueStep(stepping, budget);
                break;
        }
    }

    /// <summary>Carries out a request at once. <see cref="PlaybackQueue"/> knows which ones have to wait.</summary>
    internal void Apply(TimeRequest request)
    {
        if (request is not Play { WaitsForStage: true })
        {
            StopWaitingForStage();
        }

        switch (request)
        {
            case Play play:
                ChangeTo(PlayingUntil(play.Until));
                break;
            case Pause:
                ChangeTo(new Paused());
                break;
            case TogglePlay:
                Toggle();
                break;
            case JumpTo jump:
                JumpInBranch(jump);
                break;
            case JumpToLive:
                ReturnToLive();
                break;
            case JumpToBranch { Id: var id } when Run.FindBranch(id) is { } branch:
                Begin(branch, ClosestIn(branch));
                break;
            case StepForward step:
                State = _steps.Forward(step.Kind);
                break;
            case StepBack step:
                Begin(Run.History.Branch, _steps.Back(step.Kind));
                break;
            case RunUntil until:
                State = _steps.Until(until.Condition);
                break;
            case RunUntilInformed:
                State = _steps.UntilInformed();
                break;
            case Cancel:
                Stop();
                break;
        }
    }

    /// <summary>Begins a jump to a destination in any branch, and pauses there.</summary>
    internal void Begin(Branch branch, Destination to)
    {
        NoteDeparture();
        Begin(Jump.Through(Run.History, to.At, () => Run.History.BeginJump(branch, to)));
    }

    /// <summary>Continues a jump in the next turns, and pauses at its destination.</summary>
    internal void Begin(Jump jump) => State = new Jumping(jump, new Paused());

    /// <summary>Pauses where the run is, also in the middle of a step or a jump.</summary>
    internal void Stop()
    {
        var wasJumping = IsJumping;
        State = new Paused();
        Run.History.EndJump();
        Run.Rules.ConfirmPause();
        if (wasJumping)
        {
            Arrived?.Invoke();
        }
    }

    private void ChangeTo(PlaybackState next) =>
        State = State is Jumping jumping ? jumping with { Then = next } : next;

    private PlaybackState PlayingUntil(Instant? until)
    {
        var sceneEnd = Scene.End > Now ? Scene.End : null;
        var end = until ?? sceneEnd ?? Instant.Max;
        return IsManual || end <= Now ? new Paused() : new Playing(end);
    }

    private void Toggle()
    {
        if (IsPlaying)
        {
            ChangeTo(new Paused());
            return;
        }

        if (Now >= Scene.End)
        {
            JumpInBranch(new JumpTo(Scene.Start ?? Instant.Zero));
        }

        ChangeTo(PlayingUntil(Scene.End));
    }

    private void JumpInBranch(JumpTo request)
    {
        NoteDeparture();
        var history = Run.History;
        var limit = request.ExtendsBranch ? Instant.Max : Scene.End ?? Instant.Zero;
        var at = request.At < limit ? request.At : limit;
        Begin(at > history.Branch.Edge.At ? Jump.Beyond(history, at) : Jump.Within(history, request.At));
    }

    private void ReturnToLive()
    {
        NoteDeparture();
        Begin(Jump.Within(Run.History, Instant.Max));
        if (_wasPlaying)
        {
            ChangeTo(PlayingUntil(Scene.End));
        }
    }

    private void NoteDeparture() => _wasPlaying = IsPlaying || (_wasPlaying && !IsAtEdge);

    private Destination ClosestIn(Branch branch)
    {
        if (Now < BranchView.Of(branch).Edge)
        {
            return Destination.To(Now);
        }

        return branch.Edge.At >= branch.ForkedAt ? Destination.To(branch.Edge) : Destination.To(branch.ForkedAt);
    }

    private void ContinueJump(Jumping jumping, WorkBudget budget)
    {
        var wasReplaying = IsReplaying;
        if (!jumping.Jump.Replay(budget))
        {
            return;
        }

        var hasArrived = jumping.Jump.Extend(budget);
        if (hasArrived)
        {
            Run.Rules.ConfirmPause(); // A violation on the way is no reason to pause later.
            State = jumping.Then;
        }

        if (hasArrived || wasReplaying)
        {
            Arrived?.Invoke();
        }
    }

    private void ContinueStep(Stepping step, WorkBudget budget)
    {
        var isAtLimit = Run.RunWhile(step.Limit, () => step.GoesOn() && budget.TryTake());
        if (isAtLimit || !step.GoesOn() || Run.Rules.ShouldPause)
        {
            Run.Rules.ConfirmPause();
            State = new Paused();
            step.Arrived?.Invoke();
        }
    }

    private void PlayTick(TimeSpan wall, Instant until, WorkBudget budget)
    {
        if (Pace.Kind == PaceKind.Max)
        {
            var farthest = Run.Cluster.Now + MaxTickLength;
            Run.RunWhile(farthest < until ? farthest : until, budget.TryTake);
            IsCpuLimited = false;
            return;
        }

        var end = Run.Cluster.Now + Pacing.Advance(wall, Pace.Speed);
        var stop = end < until ? end : until;
        var reached = Pace.Kind == PaceKind.Fixed
            ? Run.RunWhile(stop, budget.TryTake)
            : new PacedTick(Run, Pace, Caption, until).Play(wall, budget.TryTake);
        IsCpuLimited = !reached && budget.IsUsedUp;
    }
}
