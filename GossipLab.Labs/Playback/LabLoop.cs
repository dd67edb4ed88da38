using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Labs.Playback;

/// <summary>
/// What the pump of a lab does in its turns: it passes requests and ticks to the <see cref="PlaybackQueue"/>, and then
/// publishes frames and views. Other threads may use only the members that say so.
/// </summary>
internal sealed class LabLoop : IPlaybackHost, IDisposable
{
    // The end of a repeating run stays visible for this time.
    private static readonly TimeSpan RepeatPause = TimeSpan.FromSeconds(4);

    // A stage that is scrolled out of view, or whose connection is blocked, never reports a first picture.
    private static readonly TimeSpan MaxWaitForStage = TimeSpan.FromSeconds(8);

    // A reload or a short loss of the connection takes less.
    private static readonly TimeSpan MaxAbsence = TimeSpan.FromSeconds(2);

    // A lab whose tick takes longer does not play on for a visitor who is away, even if it keeps up.
    private static readonly TimeSpan MaxCheapTick = TimeSpan.FromMilliseconds(2);

    private readonly LabHost _host;
    private readonly VisitorId? _owner;
    private readonly long _bornAt;
    private readonly bool _repeats;
    private readonly bool _waitsForOwner;
    private readonly LabScript _script;
    private readonly LabMemory.Allocation _memory;
    private readonly CaptionWriter _captionWriter = new();
    private readonly PlaybackQueue _queue;
    private readonly List<Action> _answers = []; // Given after the next view, which shows their effect.
    private LabViewBuilder _views = new();
    private volatile LabView _view;
    private TimeSpan _viewedAt;
    private TimeSpan _seenAt;
    private TimeSpan _movedAt;
    private TimeSpan _restsUntil;
    private TimeSpan? _visibleSince;
    private string? _memoryError;
    private bool _isDirty = true;
    private bool _isBusy;
    private bool _isCostly;

    public LabLoop(Scene scene, LabStart start, LabHost host)
    {
        _host = host;
        _bornAt = host.Time.GetTimestamp();
        _repeats = start.Repeats;
        _owner = start.Owner;
        _waitsForOwner = start.WaitsForOwner;
        _script = new LabScript(host.Scripts, new ScriptOwner(_owner?.Text ?? "", () => HasOwnerLeft));
        Viewers = new FrameViewers(host.Limits.MaxViewers);
        var scenario = _script.Start(scene.Scenario);
        var run = new LabRun(scenario, start.Saved is null ? null : start.Saved.Played with { Node = scenario.Node });
        _queue = new PlaybackQueue(new LabPlayer(run, scene, start), this);
        _queue.Continue(RequestBudget);
        _captionWriter.Update(run.Narrator, Wall, isPaused: true);
        _view = _views.Build(Player, _captionWriter, _queue.Epoch, isParked: false);
        _memory = host.Memory.Register();
    }

    /// <summary>The viewers of the stage. Any thread may add one.</summary>
    public FrameViewers Viewers { get; }

    /// <summary>The pages that show the views. Any thread may add one.</summary>
    public ViewSubscribers Subscribers { get; } = new();

    /// <summary>The latest view. Any thread may read it.</summary>
    public LabView View => _view;

    /// <summary>The log of the latest view. Any thread may read it.</summary>
    public LogCopy Log => _views.Log;

    /// <inheritdoc cref="Lab.Unwatched"/>
    public TimeSpan Unwatched => IsWatched ? TimeSpan.Zero : Wall - _seenAt;

    /// <inheritdoc cref="Lab.IsParked"/>
    public bool IsParked => Unwatched > _host.Limits.ParkAfter;

    public LabPlayer Player => _queue.Player;

    /// <summary>Whether the lab needs ticks without a request.</summary>
    public bool IsActive =>
        _queue.HasPending || (!IsParked && (Player.IsPlaying || Player.IsMoving || _isDirty || _repeats));

    private TimeSpan Wall => _host.Time.GetElapsedTime(_bornAt);

    private bool IsWatched => Viewers.Count > 0 || Subscribers.IsAnyConnected;

    private bool HasOwnerLeft => _owner is not null && Unwatched > MaxAbsence;

    // A lab that cannot keep up rests: for the other labs of its visitor, and while that visitor is away.
    private bool IsResting => (_isBusy && Wall < _restsUntil) || ((_isCostly || _waitsForOwner) && HasOwnerLeft);

    private WorkBudget RequestBudget => WorkBudget.Of(_host.Limits.RequestBudget);

    /// <summary>Notes that somebody has watched or used the lab until now. Any thread may call it.</summary>
    public void NoteSeen() => _seenAt = Wall;

    /// <summary>Passes requests to the queue, and publishes their effect so far.</summary>
    public bool Send(IReadOnlyList<PlaybackRequest> requests, TaskCompletionSource<PlaybackResult> answer) =>
        Change(_ =>
        {
            _queue.Send(requests, result => _answers.Add(() => answer.SetResult(result)), RequestBudget);
            return true;
        });

    /// <summary>Calls a function that changes the player or its run, and publishes the effect.</summary>
    public T Change<T>(Func<LabPlayer, T> change)
    {
        var result = change(Player);
        _isDirty = true;
        NoteSeen();
        ShowView();
        return result;
    }

    /// <summary>Tells the pages that the lab is closed. Called only after the pump has ended.</summary>
    public void ShowClosed()
    {
        _view = _view with { Status = LabStatus.Paused, IsPlaying = false, Problem = LabPump.ClosedText };
        Subscribers.Notify();
    }

    /// <summary>Advances the run by some wall-clock time, and publishes a frame and perhaps a view.</summary>
    public void Tick(TimeSpan wall)
    {
        if (IsWatched)
        {
            NoteSeen();
        }

        LimitWaitForStage();
        var isParked = IsParked;
        if (IsResting && !isParked && IsActive && (!_isDirty || Player.IsHidden))
        {
            return;
        }

        var wasActive = IsActive;
        var wasMoving = Player.IsMoving;
        var span = Advance(wall, isParked);
        if (Player.IsReplaying)
        {
            ShowView();
            return;
        }

        WatchMemory(isParked);
        if (Player.IsHidden)
        {
            Player.Run.Flights.Clear();
            ShowView();
            return;
        }

        // Also publish when time stops in this tick, because the stage keeps showing the last frame.
        if (wasActive || _isDirty || Viewers.HasWaitingViewer)
        {
            if (Viewers.Count > 0)
            {
                Viewers.Publish(Player.Run, StageScene.Of(Player.Run, _queue.Epoch), span);
            }

            Player.Run.Flights.Clear();
        }

        _isDirty = false;
        Repeat();
        var isDue = Wall - _viewedAt >= _host.Rate.ViewInterval && (IsActive || isParked);
        var hasStopped = (wasActive && !IsActive) || (wasMoving && !Player.IsMoving);
        if (isDue || hasStopped || _answers.Count > 0 || HasNewCaption())
        {
            ShowView();
        }
    }

    public void Dispose()
    {
        _memory.Dispose();
        _script.Dispose();
    }

    Refusal? IPlaybackHost.FindRefusal(Scenario scenario)
    {
        if (ScenarioValidator.Validate(scenario) is [var error, ..])
        {
            return new Refusal(RefusalKind.Invalid, error.ToString());
        }

        var limit = _host.Limits.FindRefusal(scenario) ?? _memory.FindRefusal(scenario);
        return limit is null ? null : new Refusal(RefusalKind.Full, limit);
    }

    LabRun IPlaybackHost.CreateRun(Scenario scenario)
    {
        _views = new LabViewBuilder();
        return new LabRun(_script.Start(scenario));
    }

    void IPlaybackHost.OnCommand() => _captionWriter.Skip(Player.Run.Narrator);

    // Every viewer needs a snapshot, because what its stage has drawn belongs to another moment.
    void IPlaybackHost.OnPictureReplaced()
    {
        Player.Run.Flights.Clear();
        Viewers.Restart();
        _captionWriter.Skip(Player.Run.Narrator);
        _isDirty = true;
    }

    // A tab that was opened in the background waits until somebody looks at it.
    private void LimitWaitForStage()
    {
        if (!Player.WaitsForStage || !Subscribers.IsAnyVisible)
        {
            _visibleSince = null;
            return;
        }

        _visibleSince ??= Wall;
        if (Wall - _visibleSince >= MaxWaitForStage)
        {
            Player.StopWaitingForStage();
        }
    }

    private FrameSpan Advance(TimeSpan wall, bool isParked)
    {
        if (isParked)
        {
            _queue.Abandon(); // Otherwise their senders would wait until somebody watches the lab again.
            var now = Player.Run.Cluster.Now;
            return new FrameSpan(now, now, 0, IsPlaying: false, IsJump: true);
        }

        Player.Caption = _captionWriter.StateAt(Player.Run.Narrator, Wall);
        var began = Wall;
        var budget = WorkBudget.Of(_host.Rate.Budget);
        var span = _queue.Advance(wall, budget);
        _isBusy = budget.IsUsedUp;
        _isCostly = _isBusy || Wall - began > MaxCheapTick;
        if (_isBusy && _owner is { } owner)
        {
            _restsUntil = Wall + _host.Busy.FindRest(this, owner, Wall - began);
        }

        return span;
    }

    // A parked lab needs no history; evicted checkpoints are recomputed when they are needed.
    private void WatchMemory(bool isParked)
    {
        Player.Run.History.MaxCheckpointBytes = isParked ? 0 : _memory.HistoryBytes;
        _memoryError = _memory.Use(RunSize.Of(Player.Run) + _script.Bytes);
        if (_memoryError is not null)
        {
            _queue.Stop();
        }
    }

    private void Repeat()
    {
        if (!_repeats || Player.IsPlaying)
        {
            _movedAt = Wall;
        }
        else if (Wall - _movedAt > RepeatPause)
        {
            _queue.Send([new ShowScene(Player.Scene, Plays: true)], static _ => { }, RequestBudget);
        }
    }

    private void ShowView()
    {
        _view = Player.IsHidden ? ProgressView() : BuildView();
        _viewedAt = Wall;
        Subscribers.Notify();
        _answers.ForEach(answer => answer());
        _answers.Clear();
    }

    // A caption must not outlast its truth until the next view is due.
    private bool HasNewCaption() =>
        Player.IsPlaying && !Player.IsMoving && _captionWriter.Update(Player.Run.Narrator, Wall, isPaused: false);

    private LabView BuildView()
    {
        _captionWriter.Update(Player.Run.Narrator, Wall, isPaused: !Player.IsPlaying || Player.IsMoving);
        return _views.Build(Player, _captionWriter, _queue.Epoch, IsParked) with { Problem = _memoryError };
    }

    // The cluster is at an intermediate moment. The view keeps the old state and shows the progress.
    private LabView ProgressView() => _view with
    {
        Status = LabStatus.Moving,
        IsPlaying = Player.IsPlaying,
        Pace = Player.Pace,
        HasEnded = false,
        Timeline = _view.Timeline with { Progress = Player.Run.History.Progress },
    };
}
