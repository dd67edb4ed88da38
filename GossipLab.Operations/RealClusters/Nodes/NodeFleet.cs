using System.Globalization;
using System.Threading.Channels;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// Starts, controls and stops the nodes of one cluster, and receives their events. All observations go through one
/// bounded queue; while it is full, the event streams are not read.
/// </summary>
internal sealed class NodeFleet : INodeFleet
{
    private const int MaxContacts = 3;

    private readonly FleetOptions _options;
    private readonly NodeStarter _starter;
    private readonly ChannelWriter<NodeObservation> _observations;
    private readonly NodeClient _client;
    private readonly IReadOnlyList<int> _ports;
    private readonly string[] _addresses;
    private readonly (string Name, string Address)[] _founders;
    private readonly FleetSecret _secret;
    private readonly FleetSecret _token;
    private readonly NodeSlot[] _slots;
    private readonly SemaphoreSlim _starting;
    private readonly ClusterFolder _folder;
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _allStarted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly bool _isInProcess;
    private volatile NetworkFaults _faults = new();
    private volatile int _count; // The nodes that exist; the other slots are spare.
    private int _started;

    /// <summary>Creates a fleet with reserved ports; no node is started yet.</summary>
    /// <exception cref="InvalidOperationException">There are not enough free ports.</exception>
    public NodeFleet(FleetOptions order, NodeStarter starter, ChannelWriter<NodeObservation> heard)
    {
        _options = order;
        _starter = starter;
        _observations = heard;
        _ports = starter.Ports.Reserve(order.Options.MaxNodes);
        _addresses = [.. _ports.Select(port => string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}"))];
        _count = order.Options.Nodes;
        _founders = [.. _addresses.Take(_count).Select((address, index) => (new NodeId(index).ToString(), address))];
        _slots = [.. Enumerable.Range(0, order.Options.MaxNodes).Select(index => new NodeSlot(new NodeId(index)))];
        _starting = new SemaphoreSlim(order.Options.Kind == NodeKind.Processes ? Environment.ProcessorCount : 16);
        _isInProcess = order.Options.Kind == NodeKind.InProcess;
        _folder = ClusterFolder.Create(order.ClusterId);
        _secret = FleetSecret.Create(Path.Combine(_folder.Path, "secret"));
        _token = FleetSecret.Create(Path.Combine(_folder.Path, "token"));
        _client = new NodeClient(_secret.Text, new NodeReportMapper(NumberOf), order.BornAt, NodeReach.ForOwnNodes());
    }

    /// <inheritdoc/>
    public string TokenFile => _token.File;

    /// <summary>Returns the address at which a node listens.</summary>
    public string AddressOf(NodeId id) => _addresses[id.Index];

    /// <summary>Starts all nodes for the first time.</summary>
    public void StartAll()
    {
        foreach (var slot in _slots.Take(_count))
        {
            Start(slot.Id, life: 1, keepsData: true);
        }
    }

    /// <inheritdoc/>
    public void Add(NodeId id, NodeId contact)
    {
        _count = id.Index + 1;
        _slots[id.Index].Contact = contact;
        Start(id, life: 1, keepsData: true);
    }

    /// <inheritdoc/>
    public Task<long?> ReadValueAsync(NodeId id) => _client.ReadValueAsync(EndpointOf(id), _stop.Token);

    /// <summary>Starts a node again after its previous process has ended.</summary>
    public void Start(NodeId id, int life, bool keepsData)
    {
        var slot = _slots[id.Index];
        slot.Life = RunAfterAsync(slot, slot.Life, life, keepsData);
    }

    /// <summary>Kills a node immediately.</summary>
    public void Kill(NodeId id) => _slots[id.Index].Runner?.Kill();

    /// <summary>Pauses a node.</summary>
    /// <returns>Null, or the reason why the node cannot be paused.</returns>
    public Refusal? Pause(NodeId id) =>
        _slots[id.Index].Runner?.Pause() is { } reason ? new Refusal(RefusalKind.Failed, reason) : null;

    /// <summary>Resumes a paused node.</summary>
    public void Resume(NodeId id) => _slots[id.Index].Runner?.Resume();

    /// <summary>Asks a node to leave the cluster and exit.</summary>
    public void Leave(NodeId id)
    {
        _slots[id.Index].IsLeaving = true;
        _slots[id.Index].Runner?.Leave();
    }

    /// <summary>Sets the value of a node.</summary>
    /// <returns>Null, or the reason why the value was not set.</returns>
    public Task<Refusal?> SetValueAsync(NodeId id, long value) =>
        _client.SetValueAsync(EndpointOf(id), value, _stop.Token);

    /// <summary>
    /// Applies the injected network faults to all running nodes. Nodes that start later get them at their start.
    /// </summary>
    /// <returns>Null, or the error of the first node that could not be configured.</returns>
    public async Task<Refusal?> ApplyNetworkFaultsAsync(NetworkFaults faults)
    {
        _faults = faults;
        var answers = await Task.WhenAll(_slots.Where(slot => slot.Runner is { Ended.IsCompleted: false })
            .Select(slot => SendFaultsAsync(slot.Id))).ConfigureAwait(false);
        return answers.FirstOrDefault(answer => answer is not null);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        foreach (var slot in _slots)
        {
            slot.Runner?.Kill();
        }

        await Task.WhenAll(_slots.Select(slot => slot.Life)).ConfigureAwait(false);
        _starter.Ports.Release(_ports);
        _client.Dispose();
        _starting.Dispose();
        _stop.Dispose();
        _folder.Dispose();
    }

    private async Task RunAfterAsync(NodeSlot slot, Task before, int life, bool keepsData)
    {
        await before.ConfigureAwait(false);
        slot.IsLeaving = false;
        try
        {
            await RunAsync(slot, life, keepsData).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The cluster is being stopped.
        }
        catch (Exception fault) when (fault is InvalidOperationException or IOException or UnauthorizedAccessException)
        {
            await PublishAsync(new NodeEnded(slot.Id, life, HasLeft: false, fault.Message)).ConfigureAwait(false);
        }
    }

    private async Task RunAsync(NodeSlot slot, int life, bool keepsData)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        var listening = Task.CompletedTask;
        try
        {
            await _starting.WaitAsync(_stop.Token).ConfigureAwait(false);
            try
            {
                var isFounder = _isInProcess && life == 1 && slot.Contact is null;
                var settings = SettingsOf(slot.Id, keepsData);
                var ready = Task.CompletedTask;
                if (isFounder)
                {
                    settings = settings with { Join = [], Founders = _founders };
                    ready = _allStarted.Task;
                }

                slot.Runner = await _starter.StartAsync(
                    settings, _isInProcess ? null : (_secret.File, _token.File), ready, _stop.Token)
                    .ConfigureAwait(false);
                listening = await ListenAsync(slot, slot.Runner, life, over.Token).ConfigureAwait(false);
            }
            finally
            {
                _starting.Release();
                NoteStarted();
            }

            await SendFaultsAsync(slot.Id).ConfigureAwait(false);
            var end = await slot.Runner.Ended.WaitAsync(_stop.Token).ConfigureAwait(false);
            await over.CancelAsync().ConfigureAwait(false);
            await PublishAsync(new NodeEnded(slot.Id, life, slot.IsLeaving && end.Code is 0 or null, DescribeEnd(end)))
                .ConfigureAwait(false);
        }
        finally
        {
            await over.CancelAsync().ConfigureAwait(false);
            await listening.ConfigureAwait(false);
            await EndAsync(slot).ConfigureAwait(false);
        }
    }

    private static async Task EndAsync(NodeSlot slot)
    {
        if (slot.Runner is { } runner)
        {
            slot.Runner = null;
            await runner.DisposeAsync().ConfigureAwait(false);
        }
    }

    // Returns after the first reply of the node, so that not too many nodes start at the same time.
    private async Task<Task> ListenAsync(NodeSlot slot, INodeRunner runner, int life, CancellationToken over)
    {
        var answered = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await PublishAsync(new NodePlaced(slot.Id, life, AddressOf(slot.Id), runner.ProcessId)).ConfigureAwait(false);
        var listening = _client.ListenAsync(
            new NodeEndpoint(slot.Id, life, AddressOf(slot.Id)), heard => ObserveAsync(heard, answered), over);
        if (!_isInProcess)
        {
            await Task.WhenAny(answered.Task, runner.Ended).WaitAsync(_stop.Token).ConfigureAwait(false);
        }

        return listening;
    }

    private void NoteStarted()
    {
        if (Interlocked.Increment(ref _started) == _founders.Length)
        {
            _allStarted.TrySetResult();
        }
    }

    private async ValueTask ObserveAsync(NodeObservation heard, TaskCompletionSource answered)
    {
        if (heard is StreamOpened && answered.TrySetResult())
        {
            await PublishAsync(new NodeAnswered(heard.Node, heard.Life)).ConfigureAwait(false);
        }

        // Connection failures before the first reply are expected while the node starts, and are not reported.
        if (answered.Task.IsCompleted)
        {
            await PublishAsync(heard).ConfigureAwait(false);
        }
    }

    private async Task<Refusal?> SendFaultsAsync(NodeId id) => _faults.IsEmpty && _slots[id.Index].HadNoFaults
        ? null : await SendChangedFaultsAsync(id).ConfigureAwait(false);

    private async Task<Refusal?> SendChangedFaultsAsync(NodeId id)
    {
        var faults = _faults;
        _slots[id.Index].HadNoFaults = faults.IsEmpty;
        return await _client.SetFaultsAsync(EndpointOf(id), NodeFaults.Of(faults, id, _addresses), _stop.Token)
            .ConfigureAwait(false);
    }

    private NodeSettings SettingsOf(NodeId id, bool keepsData)
    {
        var folder = Path.Combine(_folder.Path, id.ToString());
        if (!keepsData)
        {
            ClusterFolder.Delete(folder);
        }

        _slots[id.Index].HadNoFaults = true;
        return _options.Options.ForNode with
        {
            Name = id.ToString(),
            Port = _ports[id.Index],
            Secret = _secret.Text,
            Join = _slots[id.Index].Contact is { } contact ? [AddressOf(contact)]
                : [.. _addresses.Take(_count).Where((_, other) => other != id.Index).Take(MaxContacts)],
            DataFolder = _options.Options.KeepsData ? folder : null,
        };
    }

    private NodeId? NumberOf(string name) => name is ['n', .. var digits]
        && int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
        && index < _slots.Length ? new NodeId(index) : null;

    private static string DescribeEnd(NodeEnd end) => end switch
    {
        { Code: null or 0 } => "",
        { Code: 137 or -1 } => "killed",
        _ => string.Create(CultureInfo.InvariantCulture, $"exited with code {end.Code}: {end.LastOutput}"),
    };

    private NodeEndpoint EndpointOf(NodeId id) => new(id, Life: 0, AddressOf(id));

    private async ValueTask PublishAsync(NodeObservation heard)
    {
        try
        {
            await _observations.WriteAsync(heard, _stop.Token).ConfigureAwait(false);
        }
        catch (ChannelClosedException)
        {
            // The cluster is being stopped, and nothing reads the queue any more.
        }
    }

    private sealed class NodeSlot(NodeId id)
    {
        public NodeId Id => id;

        public INodeRunner? Runner { get; set; }

        public Task Life { get; set; } = Task.CompletedTask;

        /// <summary>The node through which a spare node joins; null for the first nodes.</summary>
        public NodeId? Contact { get; set; }

        public bool IsLeaving { get; set; }

        public bool HadNoFaults { get; set; } = true;
    }
}
