using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Expressions;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>
/// One lab: a run, its wall clock and its viewers. It outlives circuits. Only its pump touches the run, and the views
/// are immutable. Everything that changes the cluster becomes a command of the scenario.
/// </summary>
public sealed class Lab : IClusterSession, IAsyncDisposable
{
    private const int WatchIdBytes = 9;

    private static readonly Refusal Shared = new(RefusalKind.NotAllowed,
        "This run is shown to several visitors, so nobody can change it. Open a lab of your own when there is room.");

    private readonly LabPump _pump;
    private readonly LabLoop _loop;

    /// <summary>Opens a lab with a run.</summary>
    /// <exception cref="ArgumentException">The scenario is invalid.</exception>
    public Lab(string id, Scene scene, LabStart start, LabHost host)
    {
        Id = id;
        WatchId = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(id)), 0, WatchIdBytes);
        IsShared = start.Repeats;
        Owner = start.Owner;
        _loop = new LabLoop(scene, start, host);
        _pump = new LabPump(_loop.Tick, () => _loop.IsActive, host.Rate, host.Time, host.Logger);
    }

    /// <summary>The id of the lab in links. Everyone who knows it can control the lab.</summary>
    public string Id { get; }

    /// <summary>
    /// The id of the lab in links for watching only. It is a hash of <see cref="Id"/>, so it stays the same when the
    /// lab is restored, and does not reveal <see cref="Id"/>.
    /// </summary>
    public string WatchId { get; }

    /// <summary>
    /// Whether this lab repeats one run for all visitors without a lab of their own. Nobody can change it.
    /// </summary>
    public bool IsShared { get; }

    /// <summary>The data of the panels; replaced at most four times per second and after each request.</summary>
    public LabView View => _loop.View;

    ClusterView IClusterSession.View => View;

    /// <inheritdoc/>
    public IReadOnlyList<TraceEntry> Log => _loop.Log.Entries;

    /// <inheritdoc/>
    public long LogVersion => _loop.Log.Version;

    /// <inheritdoc/>
    public long RemovedLogEntries => _loop.Log.Removed;

    /// <summary>The run with all commands posted so far, to save and to share it.</summary>
    public Scenario CurrentScenario => View.Scenario;

    /// <summary>Number of viewers of the stage.</summary>
    public int ViewerCount => _loop.Viewers.Count;

    /// <summary>The visitor who opened the lab; null where it belongs to no visitor.</summary>
    public VisitorId? Owner { get; }

    /// <summary>Whether the lab stays open while nobody watches it, until the one who opened it closes it.</summary>
    public bool IsKept { get; init; }

    /// <summary>Time since the lab was last watched; zero while it is watched.</summary>
    public TimeSpan Unwatched => _loop.Unwatched;

    /// <summary>
    /// Whether the lab is paused because nobody watches it. On a full server, parked labs are closed for new ones.
    /// </summary>
    public bool IsParked => _loop.IsParked;

    /// <inheritdoc/>
    public IDisposable Subscribe(Func<Task> changed, Visitor? visitor = null)
    {
        var subscription = _loop.Subscribers.Add(changed, visitor, _loop.NoteSeen);
        _pump.Wake();
        return subscription;
    }

    /// <inheritdoc/>
    public async IAsyncEnumerable<byte[]> FramesAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        try
        {
            await foreach (var frame in _loop.Viewers.WatchAsync(_pump.Wake, cancel).ConfigureAwait(false))
            {
                yield return frame;
            }
        }
        finally
        {
            _loop.NoteSeen();
        }
    }

    /// <summary>
    /// Carries out requests in their order, without those of another sender between them. It completes when the lab has
    /// arrived and <see cref="View"/> shows that, however long a jump or a step takes.
    /// </summary>
    /// <param name="requests">The requests; none to wait until the lab has arrived.</param>
    /// <returns>Done, superseded or refused. A lab that is parked for lack of viewers supersedes them.</returns>
    public async Task<PlaybackResult> SendAsync(params IReadOnlyList<PlaybackRequest> requests)
    {
        if (IsShared)
        {
            return PlaybackResult.Refused(Shared);
        }

        var result = new TaskCompletionSource<PlaybackResult>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            await _pump.AskAsync(() => _loop.Send(requests, result)).ConfigureAwait(false);
        }
        catch (LabLimitException)
        {
            // The pump has ended.
        }

        if (await Task.WhenAny(result.Task, _pump.Completion).ConfigureAwait(false) == result.Task)
        {
            return await result.Task.ConfigureAwait(false);
        }

        _loop.ShowClosed();
        return PlaybackResult.Refused(new Refusal(RefusalKind.Closed, LabPump.ClosedText));
    }

    /// <inheritdoc/>
    public async ValueTask<Refusal?> PostAsync(ClusterCommand command) =>
        (await SendAsync(new PostCommand(command)).ConfigureAwait(false)).Refusal;

    /// <inheritdoc/>
    public async ValueTask BeginAsync() => await ChangeAsync(player =>
    {
        player.StopWaitingForStage();
        return true;
    }).ConfigureAwait(false);

    /// <inheritdoc/>
    public ValueTask SetLensAsync(NodeId? observer) => new(SendAsync(new SetLens(observer)));

    /// <inheritdoc/>
    public ValueTask SelectAsync(NodeId? node) => new(SendAsync(new SelectNode(node)));

    /// <inheritdoc/>
    public ValueTask SetSubjectAsync(StageSubject? subject) => new(SendAsync(new SetSubject(subject)));

    /// <summary>Adds a custom rule.</summary>
    /// <param name="text">The condition that should always hold.</param>
    /// <returns>The error in the condition, or null.</returns>
    public ValueTask<ExpressionError?> AddRuleAsync(string text) => ChangeAsync(player => player.Run.Rules.Add(text));

    /// <summary>Removes a custom rule.</summary>
    public async ValueTask RemoveRuleAsync(string name) => await ChangeAsync(player =>
    {
        player.Run.Rules.Remove(name);
        return true;
    }).ConfigureAwait(false);

    /// <summary>Sets whether the run pauses when a rule is violated for the first time.</summary>
    public async ValueTask SetPauseOnViolationAsync(bool pauses) => await ChangeAsync(player =>
    {
        player.Run.Rules.PausesOnViolation = pauses;
        return true;
    }).ConfigureAwait(false);

    /// <inheritdoc/>
    public ValueTask<BeliefSnapshot> ReadBeliefsAsync() => ReadAsync(run => BeliefSnapshot.Of(run.Cluster));

    /// <summary>
    /// Reads data from the present run on the pump's thread; during a jump into the past, at its destination. The
    /// result must be a copy that is safe to use elsewhere.
    /// </summary>
    /// <exception cref="LabLimitException">The lab is closed.</exception>
    public async ValueTask<T> ReadAsync<T>(Func<LabRun, T> read)
    {
        StrongBox<T>? ReadIfShown() => _loop.Player.IsHidden ? null : new StrongBox<T>(read(_loop.Player.Run));
        while (true)
        {
            if (await _pump.AskAsync(ReadIfShown).ConfigureAwait(false) is { } box)
            {
                return box.Value!; // It is what the function returned.
            }

            await SendAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Returns the run with the commands of all its branches, to save it; also if the lab is closed.</summary>
    public async ValueTask<Scenario> ToScenarioAsync()
    {
        try
        {
            return await _pump.AskAsync(() => _loop.Player.Run.History.ToScenario()).ConfigureAwait(false);
        }
        catch (LabLimitException)
        {
            return _loop.Player.Run.History.ToScenario(); // The pump no longer touches the run.
        }
    }

    /// <summary>Returns what is needed to open the lab again; null during a jump, and if the lab is closed.</summary>
    public async ValueTask<SavedLab?> SaveAsync()
    {
        try
        {
            return await _pump.AskAsync(() => _loop.Player.IsJumping ? null : SavedLab.Of(_loop.Player))
                .ConfigureAwait(false);
        }
        catch (LabLimitException)
        {
            return null;
        }
    }

    /// <summary>Returns the runs of a branch and of its parent; null for the first branch or a closed lab.</summary>
    public async ValueTask<BranchPair?> PairAsync(int id)
    {
        try
        {
            return await ReadAsync(run => BranchPair.Of(run, id)).ConfigureAwait(false);
        }
        catch (LabLimitException)
        {
            _loop.ShowClosed();
            return null;
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _loop.Viewers.Close();
        await _pump.DisposeAsync().ConfigureAwait(false);
        _loop.Dispose();
    }

    // A shared run ignores the requests of single visitors. A closed one says so in its view.
    private async ValueTask<T?> ChangeAsync<T>(Func<LabPlayer, T?> change)
    {
        if (IsShared)
        {
            return default;
        }

        try
        {
            return await _pump.AskAsync(() => _loop.Change(change)).ConfigureAwait(false);
        }
        catch (LabLimitException)
        {
            _loop.ShowClosed();
            return default;
        }
    }
}
