using System.Threading.Channels;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.RealClusters.Joining;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.SimulatedBaseline;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Operations.RealClusters;

/// <summary>
/// One cluster of real nodes, of GossipLab or of another program: the observations of their state, and the simulated
/// baseline for comparison. It outlives circuits, and nodes that this server started never outlive it.
/// </summary>
public sealed class RealCluster : IClusterSession, IAsyncDisposable
{
    private const int MaxWaiting = 16_384;
    private const int MaxPerTick = 4_096;

    private static readonly TimeSpan ViewEvery = TimeSpan.FromMilliseconds(250);

    private readonly TimeProvider _time;
    private readonly long _bornAt;
    private readonly ObservedCluster _observed;
    private readonly Channel<NodeObservation> _observations = Channel.CreateBounded<NodeObservation>(MaxWaiting);
    private readonly IClusterReader _reader;
    private readonly StagePublisher _stage;
    private readonly RealClusterViewBuilder _views;
    private readonly CaptionWriter _caption = new();
    private readonly BaselineService _spread;
    private readonly BaselineService _death;
    private readonly LabPump _pump;
    private readonly ViewSubscribers _subscribers = new();
    private volatile RealClusterView _view;
    private TimeSpan _viewedAt;
    private TimeSpan _seenAt;
    private Instant? _simulatedSet;
    private DeathCurve? _simulatedDeath;

    /// <summary>Creates a cluster; <see cref="StartAsync"/> starts its nodes.</summary>
    public RealCluster(string id, RealClusterOptions options, RealClusterHost host)
    {
        Id = id;
        Options = options;
        _time = host.Time;
        _bornAt = _time.GetTimestamp();
        _observed = new ObservedCluster(options.Nodes, options.Watched?.Words);
        _observed.Narration.TieBreak = options.Watched is null ? options.TieBreak : null;
        _reader = options.Watched?.Open(
            _observations.Writer, NodeReach.ForExternalNodes(new AllowedNetworks(host.Limits.Networks), _time))
            ?? new NodeFleet(new FleetOptions(id, options, _time.GetUtcNow()), host.Starter, _observations.Writer);
        Member = options.Watched?.Joining is not { } joining ? null
            : new JoinedMember(JoinedMember.NameOf(id), joining, _observations.Writer, _time);
        _stage = new StagePublisher(_observed, host.Limits.MaxViewers);
        _views = new RealClusterViewBuilder(options, _time);
        _spread = new BaselineService(host.Runs, options.Owner);
        _death = new BaselineService(host.Runs, options.Owner);
        _view = _views.Build(_observed, _caption, _spread, _death);
        var rate = options.Watched is { HasValues: false } ? host.ListRate : host.Rate;
        _pump = new LabPump(_ => Tick(), static () => true, rate, _time, host.Logger);
    }

    /// <summary>The id of the cluster in links.</summary>
    public string Id { get; }

    /// <summary>The settings with which the cluster was started.</summary>
    public RealClusterOptions Options { get; }

    string IClusterSession.WatchId => Id;

    /// <summary>
    /// Returns whether a visitor may control the cluster: the visitor who started it, or any signed-in visitor. All
    /// others can only watch.
    /// </summary>
    public bool CanBeControlledBy(Visitor visitor) => visitor.Id == Options.Owner || visitor.IsSignedIn;

    /// <summary>GossipLab as a member of the cluster, if a visitor wants it; null if it cannot join.</summary>
    public JoinedMember? Member { get; }

    /// <summary>The data of the panels; replaced at most four times per second and after each command.</summary>
    public RealClusterView View => _view;

    ClusterView IClusterSession.View => _view;

    /// <inheritdoc/>
    public IReadOnlyList<TraceEntry> Log => _views.Log.Entries;

    /// <inheritdoc/>
    public long LogVersion => _views.Log.Version;

    /// <inheritdoc/>
    public long RemovedLogEntries => _views.Log.Removed;

    /// <summary>The file with the token that clients need for a set; null for nodes started elsewhere.</summary>
    public string? TokenFile => (_reader as INodeFleet)?.TokenFile;

    /// <summary>Time since the cluster was last watched; zero while it is watched.</summary>
    public TimeSpan Unwatched => IsWatched ? TimeSpan.Zero : Wall - _seenAt;

    private bool IsWatched => _stage.ViewerCount > 0 || _subscribers.IsAnyConnected;

    private TimeSpan Wall => _time.GetElapsedTime(_bornAt);

    /// <summary>Starts all nodes. Each node is shown as running as soon as it replies.</summary>
    public async Task StartAsync()
    {
        await _pump.AskAsync(() =>
        {
            foreach (var node in _observed.Nodes.ToArray())
            {
                _observed.SetProcessState(node.Id, Options.Watched is null ? ProcessState.Starting
                    : ProcessState.Unknown);
                _observed.SetName(node.Id, Options.Watched?.Members[node.Id.Index].Name);
                _observed.SetAddress(node.Id, _reader.AddressOf(node.Id), null);
            }

            return true;
        }).ConfigureAwait(false);
        _reader.StartAll();
    }

    /// <inheritdoc/>
    public IDisposable Subscribe(Func<Task> changed, Visitor? visitor = null) => _subscribers.Add(changed, visitor);

    /// <inheritdoc/>
    public IAsyncEnumerable<byte[]> FramesAsync(CancellationToken cancel) => _stage.WatchAsync(_pump.Wake, cancel);

    /// <inheritdoc/>
    public async ValueTask<Refusal?> PostAsync(ClusterCommand command)
    {
        var (error, life) = await _pump.AskAsync(() => Accept(command)).ConfigureAwait(false);
        if (error is not null)
        {
            return new Refusal(RefusalKind.Invalid, error);
        }

        return _reader is INodeFleet fleet ? await ExecuteAsync(fleet, command, life).ConfigureAwait(false) : null;
    }

    /// <summary>Returns the host and port of a node, also of a spare one; null if there is no such node.</summary>
    public string? AddressOf(NodeId node) =>
        node.Index >= 0 && node.Index < Options.MaxNodes ? _reader.AddressOf(node) : null;

    /// <summary>Asks a node that this server started for its value, as any client would.</summary>
    /// <returns>The value; null if the node does not answer with one.</returns>
    public Task<long?> ReadValueAsync(NodeId node) => _reader is INodeFleet fleet && AddressOf(node) is not null
        ? fleet.ReadValueAsync(node) : Task.FromResult<long?>(null);

    /// <inheritdoc/>
    public async ValueTask<BeliefSnapshot> ReadBeliefsAsync() =>
        await _pump.AskAsync(_observed.CopyBeliefs).ConfigureAwait(false);

    /// <inheritdoc/>
    public ValueTask SetLensAsync(NodeId? observer) => DoAsync(() => { _observed.Lens = Known(observer); });

    /// <inheritdoc/>
    public ValueTask SelectAsync(NodeId? node) => DoAsync(() => { _views.Selected = Known(node); });

    /// <inheritdoc/>
    public ValueTask SetSubjectAsync(StageSubject? subject) => DoAsync(() =>
    {
        _observed.Narration.Narrator.Choose(subject);
        _caption.Skip(_observed.Narration.Narrator);
    });

    /// <summary>Cancels the running simulations. Their results so far are kept.</summary>
    public ValueTask CancelBaselineAsync() => DoAsync(() =>
    {
        _spread.Cancel();
        _death.Cancel();
    });

    /// <summary>Runs the canceled simulations again.</summary>
    public ValueTask ResumeBaselineAsync() => DoAsync(() =>
    {
        _spread.Resume();
        _death.Resume();
    });

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (Member is not null)
        {
            await Member.DisposeAsync().ConfigureAwait(false);
        }

        _observations.Writer.TryComplete();
        await _reader.DisposeAsync().ConfigureAwait(false);
        _stage.Close();
        await _pump.DisposeAsync().ConfigureAwait(false);
        _spread.Cancel();
        _death.Cancel();
    }

    private (string? Error, int Life) Accept(ClusterCommand command)
    {
        if (RealNodeActions.ErrorOf(_observed, Options, command) is { } error)
        {
            return (error, 0);
        }

        _caption.Skip(_observed.Narration.Narrator);
        _observed.OnCommand(command);
        _observed.Network = RealNodeActions.Apply(_observed.Network, command);
        if (command is RestartNode restart)
        {
            _observed.SetProcessState(restart.Node, ProcessState.Starting);
        }
        else if (command is AddNode add && _reader is INodeFleet fleet)
        {
            // Started here, so that two commands at the same time cannot take the same spare node.
            var added = _observed.AddNode();
            _observed.SetAddress(added, _reader.AddressOf(added), null);
            fleet.Add(added, add.Contact);
        }

        ShowView();
        return (null, CommandValidator.NodeOf(command) is { IsValid: true } id ? _observed.Node(id).Starts : 0);
    }

    private async Task<Refusal?> ExecuteAsync(INodeFleet fleet, ClusterCommand command, int life)
    {
        switch (command)
        {
            case SetValue set:
                return await fleet.SetValueAsync(set.Node, set.Value).ConfigureAwait(false);
            case KillNode kill:
                fleet.Kill(kill.Node);
                return null;
            case RestartNode restart:
                fleet.Start(restart.Node, life, restart.KeepDisk);
                return null;
            case PauseNode pause:
                if (fleet.Pause(pause.Node) is { } refusal)
                {
                    return refusal;
                }

                await NoteAsync(pause.Node, life, ProcessState.Paused).ConfigureAwait(false);
                return null;
            case ResumeNode resume:
                fleet.Resume(resume.Node);
                await NoteAsync(resume.Node, life, ProcessState.Running).ConfigureAwait(false);
                return null;
            case AddNode:
                return null;
            case LeaveNode leave:
                fleet.Leave(leave.Node);
                return null;
            default:
                return await fleet.ApplyNetworkFaultsAsync(_observed.Network).ConfigureAwait(false);
        }
    }

    private ValueTask NoteAsync(NodeId id, int life, ProcessState state) => DoAsync(() =>
    {
        if (_observed.Node(id) is { IsUp: true } node && node.Starts == life)
        {
            _observed.SetProcessState(id, state);
        }
    });

    private NodeId? Known(NodeId? id) => id is { } node && node.Index >= 0 && node.Index < View.Nodes ? id : null;

    private async ValueTask DoAsync(Action intent) => await _pump.AskAsync(() =>
    {
        intent();
        ShowView();
        return true;
    }).ConfigureAwait(false);

    private void Tick()
    {
        if (IsWatched)
        {
            _seenAt = Wall;
        }

        _observed.AdvanceTo(Instant.Zero + Wall);
        for (var count = 0; count < MaxPerTick && _observations.Reader.TryRead(out var heard); count++)
        {
            ObservationReducer.Apply(_observed, heard);
        }

        _observed.Narration.Narrator.Settle(_observed.Now, isChanged: true);
        _stage.Publish();
        if (Wall - _viewedAt >= ViewEvery)
        {
            FollowBaselines();
            ShowView();
        }
        else if (_caption.Update(_observed.Narration.Narrator, Wall, isPaused: false))
        {
            ShowView();
        }
    }

    // A simulation uses the cluster as it was at the start of the event. Later changes affect only the next simulation.
    private void FollowBaselines()
    {
        if (Options.Watched is { HasValues: false, HasExpectation: true })
        {
            // All deaths of an outage are compared with one in the cluster as it was before.
            if ((_death.Plan is null || _view.Problems.Count == 0) && _view.ObservedNodes > 1
                && _view.NodeRows.All(node => node.IsObserved || node.Others is { Alive: 0 }))
            {
                _death.Follow(BaselinePlan.OfNextDeath(_observed, Options));
            }

            return;
        }

        if (_observed.SetAt is null || _observed.SetAt != _simulatedSet)
        {
            _simulatedSet = _observed.SetAt;
            _spread.Follow(BaselinePlan.Of(_observed, Options, isDeath: false));
        }

        if (_observed.Death != _simulatedDeath)
        {
            _simulatedDeath = _observed.Death;
            _death.Follow(BaselinePlan.Of(_observed, Options, isDeath: true));
        }
    }

    private void ShowView()
    {
        _caption.Update(_observed.Narration.Narrator, Wall, isPaused: false);
        _view = _views.Build(_observed, _caption, _spread, _death);
        _viewedAt = Wall;
        _subscribers.Notify();
    }
}
