using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>
/// One lab: a run, its wall clock and its viewers. It outlives circuits. All methods queue requests for the pump of the
/// lab, and the views are immutable. Everything that changes the cluster becomes a command of the scenario.
/// </summary>
public sealed partial class Lab : IClusterSession, IAsyncDisposable
{
    private const int WatchIdBytes = 9;

    private readonly LabLimits _limits;
    private readonly TimeProvider _time;
    private readonly DrawingRate _rate;
    private readonly LabMemory.Allocation _memory;
    private readonly FrameViewers _viewers;
    private readonly ViewSubscribers _subscribers = new();
    private readonly CaptionWriter _captionWriter = new();
    private readonly LabPump _pump;
    private readonly long _bornAt;
    private readonly TimeSpan _maxIntentTime;
    private readonly LabScript _script;
    private LabRun _run;
    private LabPlayer _player;
    private LabViewBuilder _views = new();
    private volatile LabView _view;
    private TimeSpan _viewedAt;
    private TimeSpan _seenAt;
    private string? _full;
    private bool _isDirty = true;
    private int _epoch = 1;

    /// <summary>Opens a lab with a run.</summary>
    public Lab(string id, Scenario scenario, LabStart start, LabHost host)
    {
        Id = id;
        WatchId = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(id)), 0, WatchIdBytes);
        (_limits, _rate, _time) = (host.Limits, host.Rate, host.Time);
        _bornAt = _time.GetTimestamp();
        _maxIntentTime = host.MaxIntentTime;
        _viewers = new FrameViewers(_limits.MaxViewers);
        _script = new LabScript(host.Scripts);
        scenario = _script.Start(scenario);
        _run = new LabRun(scenario, start.Saved is null ? null : start.Saved.Played with { Node = scenario.Node })
        {
            Cue = start.Cue,
        };
        _player = new LabPlayer(_run, start);
        _repeated = start.RepeatsAfter is null ? null : start;
        if (start.Saved is { } saved)
        {
            Restore(saved.Playback);
        }

        _player.ContinueSeek(_maxIntentTime);
        _captionWriter.Update(_run.Narrator, Wall, isPaused: true);
        _view = _views.Build(_run, _player, _captionWriter, _epoch, isParked: false);
        _memory = host.Memory.Register();
        _pump = new LabPump(Tick, () => IsMoving, _rate, _time, host.Logger);
    }

    /// <summary>The id of the lab in links. Everyone who knows it can control the lab.</summary>
    public string Id { get; }

    /// <summary>
    /// The id of the lab in links for watching only. It is a hash of <see cref="Id"/>, so it stays the same when the
    /// lab is restored, and does not reveal <see cref="Id"/>.
    /// </summary>
    public string WatchId { get; }

    /// <summary>The data of the panels; replaced at most four times per second and after each request.</summary>
    public LabView View => _view;

    ClusterView IClusterSession.View => _view;

    /// <inheritdoc/>
    public IReadOnlyList<TraceEntry> Log => _views.Log.Entries;

    /// <inheritdoc/>
    public long LogVersion => _views.Log.Version;

    /// <inheritdoc/>
    public long RemovedLogEntries => _views.Log.Removed;

    /// <summary>The run with all commands posted so far, to save and to share it.</summary>
    public Scenario CurrentScenario => _view.Scenario;

    /// <summary>Number of viewers of the stage.</summary>
    public int ViewerCount => _viewers.Count;

    /// <summary>The visitor who opened the lab; null where it belongs to no visitor.</summary>
    public VisitorId? Owner { get; init; }

    /// <summary>Whether the lab stays open while nobody watches it, until the one who opened it closes it.</summary>
    public bool IsKept { get; init; }

    /// <summary>Time since the lab was last watched; zero while it is watched.</summary>
    public TimeSpan Unwatched => IsWatched ? TimeSpan.Zero : Wall - _seenAt;

    /// <summary>
    /// Whether the lab is paused because nobody watches it. On a full server, parked labs are closed for new ones.
    /// </summary>
    public bool IsParked => Unwatched > _limits.ParkAfter;

    private TimeSpan Wall => _time.GetElapsedTime(_bornAt);

    private NodeId Prober => _run.FindNode(_views.Selected) ?? new NodeId(0);

    private bool IsWatched => ViewerCount > 0 || _subscribers.IsAnyConnected;

    private bool IsMoving => (_player.IsPlaying || _player.IsSeeking || _isDirty || IsShared) && !IsParked;

    /// <inheritdoc/>
    public IDisposable Subscribe(Func<Task> changed, Visitor? visitor = null)
    {
        var subscription = _subscribers.Add(changed, visitor, () => _seenAt = Wall);
        _pump.Wake();
        return subscription;
    }

    /// <inheritdoc/>
    public async IAsyncEnumerable<byte[]> FramesAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        try
        {
            await foreach (var frame in _viewers.WatchAsync(_pump.Wake, cancel).ConfigureAwait(false))
            {
                yield return frame;
            }
        }
        finally
        {
            _seenAt = Wall;
        }
    }

    /// <inheritdoc/>
    public ValueTask<string?> PostAsync(ClusterCommand command) =>
        IsShared ? new(SharedText) : DoAsync(() => Post(command));

    /// <inheritdoc/>
    public ValueTask BeginAsync() => DoAsync(() => _player.StopWaitingForStage());

    /// <summary>Starts time; during a jump, at its destination.</summary>
    public ValueTask PlayAsync() => DoAsync(() => _player.Play());

    /// <summary>Pauses the run.</summary>
    public ValueTask PauseAsync() => DoAsync(() => _player.Pause());

    /// <summary>Goes one step forward and pauses.</summary>
    public ValueTask StepAsync(StepKind kind) => DoAsync(() =>
    {
        if (kind is StepKind.Event or StepKind.Period && _run.Narrator.Subject == StageSubject.Value)
        {
            Choose(StageSubject.AllMessages); // Such a step often ends at a message that the value would hide.
        }

        _player.Step(kind, Prober);
        _player.ContinueSeek(_maxIntentTime);
    });

    /// <summary>Runs until all running nodes know the newest value.</summary>
    public ValueTask RunUntilInformedAsync() => DoAsync(() => _player.RunUntilInformed());

    /// <summary>Cancels a long step or run at the moment it has reached.</summary>
    public ValueTask CancelRunAsync() => DoAsync(() => _player.CancelSeek());

    /// <summary>Sets the pace.</summary>
    public ValueTask SetPaceAsync(Pace pace) => DoAsync(() => { _player.Pace = pace; });

    /// <inheritdoc/>
    public ValueTask SetLensAsync(NodeId? observer) => DoAsync(() => { _run.Lens = _run.FindNode(observer); });

    /// <inheritdoc/>
    public ValueTask SelectAsync(NodeId? node) => DoAsync(() => { _views.Selected = _run.FindNode(node); });

    /// <inheritdoc/>
    public ValueTask SetSubjectAsync(StageSubject? subject) => DoAsync(() => Choose(subject));

    /// <summary>Shows other names for the nodes of the present run. Its scenario stays as it is.</summary>
    /// <param name="names">The names by node; an empty one stands for the number of the node.</param>
    public ValueTask ShowNamesAsync(IReadOnlyList<string> names) => DoAsync(() => { _run.NodeNames = names; });

    /// <summary>Selects a message in flight.</summary>
    public ValueTask SelectFlightAsync(long? flight) => DoAsync(() => { _views.SelectedFlight = flight; });

    /// <inheritdoc/>
    public ValueTask<BeliefSnapshot> ReadBeliefsAsync() => ReadAsync(run => BeliefSnapshot.Of(run.Cluster));

    /// <summary>
    /// Reads data from the present run on the pump's thread. The result must be a copy that is safe to use elsewhere.
    /// </summary>
    public ValueTask<T> ReadAsync<T>(Func<LabRun, T> read) => new(_pump.AskAsync(() => read(_run)).AsTask());

    /// <summary>Starts another run in this lab.</summary>
    /// <exception cref="ArgumentException">The scenario is invalid; the present run continues.</exception>
    public ValueTask RestartAsync(Scenario scenario, LabStart start) => DoAsync(() =>
    {
        LabDirectory.Check(scenario, _limits);
        if (_memory.FindRefusal(scenario) is { } refusal)
        {
            throw new LabLimitException(refusal);
        }

        Begin(scenario, start);
    });

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _viewers.Close();
        await _pump.DisposeAsync().ConfigureAwait(false);
        _memory.Dispose();
        _script.Dispose();
    }

    private void Choose(StageSubject? subject)
    {
        _run.Narrator.Choose(subject);
        _captionWriter.Skip(_run.Narrator);
        _viewers.Restart(); // Other messages in flight are shown.
    }

    private void Begin(Scenario scenario, LabStart start)
    {
        var run = new LabRun(_script.Start(scenario)) { Cue = start.Cue };
        run.Rules.Inherit(_run.Rules);
        _run = run;
        _player = new LabPlayer(run, start with { WaitsForStage = _player.WaitsForStage });
        _player.ContinueSeek(_maxIntentTime); // Otherwise the panels would show time zero for a moment.
        _resumes = false;
        _views = new LabViewBuilder { Selected = _run.FindNode(_views.Selected) };
        _captionWriter.Skip(run.Narrator);
        _viewers.Restart();
        _epoch++;
    }

    private async ValueTask DoAsync(Action intent) => await DoAsync<bool>(() =>
    {
        intent();
        return true;
    }).ConfigureAwait(false);

    // A shared run ignores the requests of single visitors.
    private ValueTask<T> DoAsync<T>(Func<T> intent) => IsShared ? default : _pump.AskAsync(() =>
    {
        var result = intent();
        _isDirty = true;
        _seenAt = Wall;
        ShowView();
        return result;
    });

    private string? Post(ClusterCommand command)
    {
        if (_run.Cluster.ErrorOf(command) is { } error)
        {
            return error;
        }

        if (_run.FindCommandError() is { } limit)
        {
            return limit;
        }

        _player.CancelSeek();
        _run.Cue = null;
        _captionWriter.Skip(_run.Narrator);
        _run.RunWhile(_run.Post(command), static () => true);
        return null;
    }

    private void Tick(TimeSpan wall)
    {
        _seenAt = IsWatched ? Wall : _seenAt;
        var isParked = IsParked;
        var wasMoving = IsMoving;
        var wasTraveling = _player.IsTraveling;
        _player.Caption = _captionWriter.StateAt(_run.Narrator, Wall);
        var span = isParked ? PausedSpan() : _player.Advance(wall, _rate.Budget);
        if (_player.IsTraveling)
        {
            PublishProgress();
            return;
        }

        if (wasTraveling)
        {
            CompleteTravel();
        }

        WatchMemory(isParked);

        // Also publish when time stops in this tick, because the stage keeps showing the last frame.
        if (wasMoving || _player.Jumped || _isDirty || _viewers.HasWaitingViewer)
        {
            if (ViewerCount > 0)
            {
                _viewers.Publish(_run, StageScene.Of(_run, _epoch), span);
            }

            _run.Flights.Clear();
        }

        _isDirty = false;
        Repeat();
        var isDue = Wall - _viewedAt >= _rate.ViewInterval;
        var stopped = wasMoving && !IsMoving;
        if (stopped || (isDue && (IsMoving || isParked)))
        {
            ShowView();
        }
    }

    private FrameSpan PausedSpan() => new(_run.Cluster.Now, _run.Cluster.Now, 0, false, true);

    private void ShowView()
    {
        _captionWriter.Update(_run.Narrator, Wall, isPaused: !_player.IsPlaying || _player.IsSeeking);
        _view = _views.Build(_run, _player, _captionWriter, _epoch, IsParked) with { MemoryError = _full };
        _viewedAt = Wall;
        _subscribers.Notify();
    }
}
