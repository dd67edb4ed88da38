using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Checkpoints;

namespace GossipLab.Labs.Playback;

/// <summary>
/// Advances the virtual time of a run: plays, steps and seeks, within a budget of wall-clock time per tick.
/// </summary>
public sealed class LabPlayer
{
    private const int MaxStrides = 10_000;

    private static readonly TimeSpan FarthestSeek = TimeSpan.FromHours(1);

    private readonly LabRun _run;
    private readonly Stack<Stride> _strides = new();
    private readonly Queue<(int Branch, Destination To)> _jumps = new();
    private Stride? _stride;
    private Func<bool>? _seeks;
    private Instant _seekEnd;
    private Instant _playEnd = Instant.Max;

    /// <summary>Creates a player for a run.</summary>
    public LabPlayer(LabRun run, LabStart start)
    {
        _run = run;
        Pace = start.Pace;
        IsPlaying = start.IsPlaying && !start.IsManual && (start.PauseAt is null || start.PlaysOn);
        IsManual = start.IsManual;
        if (start.Subject is { } subject)
        {
            run.Narrator.Choice = (subject, null);
        }

        _playEnd = start.RepeatsAfter ?? start.PlaysTo ?? Instant.Max;
        WaitsForStage = start.WaitsForStage && start.RepeatsAfter is null; // A repeating run may have viewers.
        if (start.Saved?.Playback is { } saved)
        {
            // A branch of a scenario opens when its parent passes the fork, and parents come first.
            (IsPlaying, Pace) = (saved.IsPlaying && !IsManual, saved.Pace);
            _jumps = new(saved.Edges.Index().Append((Index: saved.Branch, Item: saved.Position))
                .Select(stop => (stop.Index, stop.Item.ToDestination())));
            BeginNextJump();
        }
        else if (start.PauseAt is { } moment)
        {
            Seek(moment, () => !(run.Cluster.EventCount >= start.PauseAtEvent) || run.Cluster.NextDue < moment);
        }
    }

    /// <summary>Whether time runs.</summary>
    public bool IsPlaying { get; set; }

    /// <summary>Whether time advances by steps only.</summary>
    public bool IsManual { get; }

    /// <summary>The requested pace.</summary>
    public Pace Pace { get; set; }

    /// <summary>Whether the caption needs time. A watchable pace then slows down.</summary>
    public CaptionState Caption { get; set; }

    /// <summary>Whether a step, a run to a condition or a jump is in progress.</summary>
    public bool IsSeeking => _seeks is not null || IsTraveling;

    /// <summary>Whether a jump is in progress; the cluster is then at an intermediate moment.</summary>
    public bool IsTraveling => _run.History.IsTraveling;

    /// <summary>
    /// Whether time ran when the visitor last left the end of the branch, so that it runs again after the return.
    /// </summary>
    public bool WasPlaying { get; private set; }

    /// <summary>Seconds of virtual time per second of wall-clock time, averaged over the last ticks.</summary>
    public double CurrentSpeed { get; private set; }

    /// <summary>Whether the machine is too slow for the requested pace.</summary>
    public bool IsCpuLimited { get; private set; }

    /// <summary>Whether the last tick was part of a step, a run to a condition or a jump.</summary>
    public bool Jumped { get; private set; }

    /// <summary>Whether time waits until a stage shows the lab. A stage reports that only once.</summary>
    public bool WaitsForStage { get; private set; }

    /// <summary>Reports that a stage shows the run, so time no longer waits for one.</summary>
    public void StopWaitingForStage() => WaitsForStage = false;

    /// <summary>Pauses the run, and cancels a step or a run to a condition at the moment it has reached.</summary>
    public void Pause()
    {
        IsPlaying = false;
        CancelSeek();
    }

    /// <summary>Advances the run by one tick.</summary>
    /// <param name="wall">The wall-clock time since the last tick.</param>
    /// <param name="budget">
    /// Processor time that the tick may take. It limits how far the run gets, not what happens in it.
    /// </param>
    /// <returns>The span of virtual time that passed.</returns>
    public FrameSpan Advance(TimeSpan wall, TimeSpan budget)
    {
        var from = _run.Cluster.Now;
        Jumped = IsSeeking;
        if (IsSeeking)
        {
            ContinueSeek(budget);
        }
        else if (IsPlaying && !WaitsForStage)
        {
            Play(wall, budget);
            if (_run.Cluster.Now >= _playEnd)
            {
                ResetPlayback();
            }

            if (_run.Rules.ShouldPause)
            {
                _run.Rules.ConfirmPause();
                IsPlaying = false;
            }
        }

        var to = _run.Cluster.Now;
        var rate = wall > TimeSpan.Zero ? (to - from) / wall : 0;
        CurrentSpeed = IsPlaying ? CurrentSpeed * 0.8 + rate * 0.2 : 0;
        return new FrameSpan(from, to, rate, IsPlaying && !IsSeeking, Jumped || !IsPlaying);
    }

    /// <summary>Starts a step. The step is complete when <see cref="IsSeeking"/> is false.</summary>
    public void Step(StepKind kind, NodeId prober)
    {
        ResetPlayback();
        var history = _run.History;
        _stride = new Stride(kind, history.Position, default);
        switch (kind)
        {
            case StepKind.Event:
                var events = history.Cluster.EventCount;
                SeekWhile(() => history.Cluster.EventCount == events);
                break;
            case StepKind.Round:
                Seek(Pacing.EndOfRound(history.Cluster.Now, Interval, InLockStep), static () => true);
                break;
            case StepKind.Period:
                var probes = history.ProbesOf(prober);
                Seek(LatestProbeOf(prober), () => history.ProbesOf(prober) == probes);
                break;
            default:
                var changes = history.Changes;
                SeekWhile(() => history.Changes == changes);
                break;
        }
    }

    /// <summary>
    /// Starts a step back. If a step forward of the same kind led to the present position, it returns to the start of
    /// that step.
    /// </summary>
    public void StepBack(StepKind kind, NodeId prober)
    {
        ResetPlayback();
        var history = _run.History;
        while (_strides.TryPop(out var stride))
        {
            if (stride.Kind == kind && stride.To == history.Position && stride.From <= history.Branch.Edge)
            {
                history.BeginTravel(history.Branch, Destination.To(stride.From));
                return;
            }
        }

        history.BeginTravel(history.Branch, kind switch
        {
            StepKind.Event => Destination.To(history.EventBefore()),
            StepKind.Round => Destination.To(Pacing.EndOfRoundBefore(history.Cluster.Now, Interval, InLockStep)),
            StepKind.Period => Destination.To(history.ProbeBefore(prober)),
            _ => Destination.To(history.ChangeBefore()),
        });
    }

    /// <summary>Starts a jump to another position. An earlier jump is canceled.</summary>
    public void Travel(Branch branch, Destination to)
    {
        WasPlaying = IsPlaying || (WasPlaying && !_run.History.IsAtEdge);
        ResetPlayback();
        _run.History.BeginTravel(branch, to);
    }

    /// <summary>Starts to run until all running nodes know the newest value.</summary>
    public void RunUntilInformed()
    {
        ResetPlayback();
        SeekWhile(() => !_run.IsConverged);
    }

    /// <summary>Lets time run. A step is canceled. A jump ends first, because it passes arbitrary moments.</summary>
    public void Play()
    {
        StopWaitingForStage();
        (_seeks, _stride) = (null, null);
        IsPlaying = !IsManual;
    }

    /// <summary>Plays as <see cref="Play()"/> does, but only up to a moment, and pauses there.</summary>
    public void PlayTo(Instant end, Pace pace)
    {
        Play();
        (Pace, _playEnd) = (pace, end);
        IsPlaying = IsTraveling || _run.Cluster.Now < end;
    }

    /// <summary>
    /// Starts to run until a condition holds. A condition that cannot be evaluated yet counts as false.
    /// </summary>
    public void RunUntil(Func<bool> holds)
    {
        ResetPlayback();
        SeekWhile(() => !holds());
    }

    /// <summary>Cancels a step, a jump or a run to a condition at the moment it has reached.</summary>
    public void CancelSeek()
    {
        _seeks = null;
        _stride = null;
        _jumps.Clear();
        _run.History.EndTravel();
    }

    /// <summary>
    /// Continues a step, a jump or a run to a condition until it is complete or the budget is used up.
    /// </summary>
    public void ContinueSeek(TimeSpan budget)
    {
        var clock = new TimeBudget(budget);
        while (IsTraveling && _run.History.ContinueTravel(() => clock.HasTime))
        {
            _run.Rules.ConfirmPause(); // A violation on the way is no reason to pause later.
            BeginNextJump();
        }

        var seeks = _seeks;
        if (seeks is null || IsTraveling)
        {
            return;
        }

        if (_run.RunWhile(_seekEnd, () => seeks() && clock.HasTime) || !seeks() || _run.Rules.ShouldPause)
        {
            _run.Rules.ConfirmPause();
            _seeks = null;
            StoreStep();
        }
    }

    private TimeSpan Interval => _run.Options.Node.Dissemination.Interval;

    private bool InLockStep => _run.Options.Node.Dissemination.Phase == TickPhase.LockStep;

    // Even the least healthy node starts its next probe within this time. If the node cannot probe, the step lasts one
    // period.
    private Instant LatestProbeOf(NodeId prober)
    {
        var (cluster, node) = (_run.Cluster, _run.Options.Node);
        var canProbe = node.MembershipKind == MembershipKind.Swim && prober.Index < cluster.NodeCount
            && cluster.Condition(prober) is { IsUp: true, IsPaused: false };
        return cluster.Now + node.Membership.ProbeInterval * (canProbe ? node.Membership.HealthMaxMultiplier : 1);
    }

    private void BeginNextJump()
    {
        while (!IsTraveling && _jumps.TryDequeue(out var jump))
        {
            if (_run.History.Branches.FirstOrDefault(branch => branch.ScenarioNumber == jump.Branch) is { } branch)
            {
                _run.History.BeginTravel(branch, jump.To);
            }
        }
    }

    // Stores a completed step forward, so that a step back can return to its start.
    private void StoreStep()
    {
        if (_stride is { } stride && _strides.Count < MaxStrides)
        {
            _strides.Push(stride with { To = _run.History.Position });
        }

        _stride = null;
    }

    private void ResetPlayback()
    {
        StopWaitingForStage();
        Pause();
        _playEnd = Instant.Max;
    }

    private void SeekWhile(Func<bool> goesOn) => Seek(_run.Cluster.Now + FarthestSeek, goesOn);

    private void Seek(Instant end, Func<bool> goesOn)
    {
        _seekEnd = end;
        _seeks = goesOn;
    }

    private void Play(TimeSpan wall, TimeSpan budget)
    {
        var clock = new TimeBudget(budget);
        if (Pace.Kind == PaceKind.Max)
        {
            var farthest = _run.Cluster.Now + FarthestSeek / 60;
            _run.RunWhile(farthest < _playEnd ? farthest : _playEnd, () => clock.HasTime);
            IsCpuLimited = false;
            return;
        }

        var isWatchable = Pace.Kind == PaceKind.Watchable;
        var speed = isWatchable ? Pacing.SpeedFor(ReadState(), _run.WatchedFlights()) : Pace.Speed;
        var end = _run.Cluster.Now + Pacing.Advance(wall, speed);
        end = end < _playEnd ? end : _playEnd;

        // The tick ends early when there is a reason to slow down, but not between two events of one moment.
        var (hadWatched, notable) = (_run.SendCauses.HasWatched, _run.Narrator.Log.LastNotable);
        bool IsCalm() => (hadWatched || !_run.SendCauses.HasWatched) && _run.Narrator.Log.LastNotable == notable;
        var reached = _run.RunWhile(
            end, () => clock.HasTime && (!isWatchable || IsCalm() || _run.Cluster.NextDue == _run.Cluster.Now));
        IsCpuLimited = !reached && !clock.HasTime;
    }

    private PaceState ReadState()
    {
        var (narrator, now) = (_run.Narrator, _run.Cluster.Now);
        return new PaceState
        {
            Caption = Caption,
            IsOpen = narrator.IsOpen,
            HasTimer = narrator.HasTimer,
            HasPlan = _playEnd < Instant.Max || (_run.History.Branch.Commands is [.., var last] && last.At > now),
            IsLarge = _run.Cluster.NodeCount > FrameBuilder.MaxLabelled,
            Silence = now - narrator.Log.ChangedAt,
        };
    }

    private readonly record struct Stride(StepKind Kind, RunPosition From, RunPosition To);
}
