using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;

namespace GossipLab.Core.Hosting;

/// <summary>
/// Runs one <see cref="GossipNode"/> in real time. A single loop handles messages, requests and timers one at a time,
/// then saves the state, and only then sends messages and answers. No other node or client therefore learns of a change
/// that a crash could still undo. The number of queued inputs is limited; further inputs are dropped, as on a network.
/// </summary>
public sealed partial class NodeHost : IAsyncDisposable
{
    /// <summary>Maximum number of queued inputs.</summary>
    public const int MaxWaiting = 8_192;

    /// <summary>Maximum size of all queued messages, in bytes.</summary>
    public const long MaxWaitingBytes = 64 << 20;

    private readonly HostLoop _loop;
    private readonly NodeHostOptions _options;
    private readonly TimeProvider _time;
    private readonly AddressBook _book;
    private readonly GossipNode _node;
    private readonly ITransport _transport;
    private readonly INodeStore? _store;
    private readonly TaskCompletionSource _left = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _waitingBytes;

    /// <summary>Creates the node; <see cref="Start"/> starts it.</summary>
    /// <param name="options">The settings of the node.</param>
    /// <param name="transport">Sends the messages of the node. The caller disposes of it.</param>
    /// <param name="store">Saves the state of the node, or null for no storage. The caller disposes of it.</param>
    /// <param name="time">The clock; the system clock by default.</param>
    /// <exception cref="ArgumentException">A name, an address or a setting is invalid.</exception>
    public NodeHost(
        NodeHostOptions options, ITransport transport, INodeStore? store = null, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.Contacts.Count, NodeHostOptions.MaxContacts);
        ArgumentOutOfRangeException.ThrowIfLessThan(options.MaxMembers, 2);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.MaxMembers, WireCodec.MaxUpdates);
        if (options.Node.MembershipKind is { IsBuiltIn: false } kind)
        {
            throw new ArgumentException($"the protocol {kind} runs only in the simulator", nameof(options));
        }

        _options = options;
        _transport = transport;
        _store = store;
        _time = time ?? TimeProvider.System;
        _loop = new HostLoop(MaxWaiting, _time)
        {
            Fire = timer => RunTurn((in turn) => _node!.Fire(turn, timer)), // It is created before the loop starts.
            EndBatch = Commit,
            TakeDeferred = () => CanDecideSets && _waitingSets.TryDequeue(out var set) ? set : null,
        };
        _book = new AddressBook(options.Name, options.Address, options.MaxMembers);
        AddVoters(options);
        AddFounders(options);
        _random = RandomFor(options.Name, options.Seed);
        var disk = ReadStore();
        _node = new GossipNode(AddressBook.Self, Protocol(options), new StaticRoster(options.Voters.Count), disk);
        _book.IsNeeded = IsNeeded;
        _book.RecordedAddress = id => _node.Swim?.AddressOf(id) ?? default;
        ShowFound(disk);
    }

    /// <summary>The name of the node.</summary>
    public string Name => _options.Name;

    /// <summary>The settings of the node.</summary>
    public NodeHostOptions Options => _options;

    /// <summary>The counters of the host.</summary>
    public HostCounters Counters { get; } = new();

    /// <summary>
    /// The last published value; null while the node does not know it, because its disk lost it. Can be read without
    /// waiting for the loop.
    /// </summary>
    public NamedValue? Value => _published;

    /// <summary>Description of the damage found on the disk at the start of the node; null if there was none.</summary>
    public string? StoreDamage => _found.Damage;

    /// <summary>
    /// Called in the loop for every event, after the state was saved. The handler must be fast and may call
    /// <see cref="ToHostEvent"/>.
    /// </summary>
    public Action<NodeEvent>? EventReported { get; set; }

    /// <summary>
    /// Called in the loop with the reason when the state can no longer be saved to disk, and with null when it can be
    /// saved again.
    /// </summary>
    public Action<string?>? StoreChanged { get; set; }

    /// <summary>Completes when the loop ends: after disposal, or with an exception that indicates a bug.</summary>
    public Task Completion => _loop.Completion;

    /// <summary>Number of queued inputs.</summary>
    public int Waiting => _loop.Waiting;

    /// <summary>Starts the node. May be called once.</summary>
    public void Start() => _loop.Start(Begin);

    /// <summary>Handles a received message.</summary>
    /// <param name="bytes">The encoded message; it must not change any more.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <returns>
    /// The reason why the message was refused, <see cref="WireError.None"/> if it was accepted, or null if the queue is
    /// full.
    /// </returns>
    public async ValueTask<WireError?> ReceiveAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancel = default)
    {
        var answer = new TaskCompletionSource<WireError>(TaskCreationOptions.RunContinuationsAsynchronously);
        if (Interlocked.Add(ref _waitingBytes, bytes.Length) > MaxWaitingBytes
            || !_loop.TryPost(() => answer.TrySetResult(Take(bytes))))
        {
            Interlocked.Add(ref _waitingBytes, -bytes.Length);
            Counters.CountOverflow();
            return null;
        }

        return await _loop.WaitAsync(answer, cancel).ConfigureAwait(false);
    }

    /// <summary>Sets the value for a client.</summary>
    /// <param name="value">The new value.</param>
    /// <param name="expected">The generation that the current value must have; null for any.</param>
    /// <param name="cancel">Cancels the waiting. The value may be set nonetheless.</param>
    /// <returns>The result, available after the state was saved; with voters, by a majority of them.</returns>
    public Task<SetOutcome> SetAsync(long value, long? expected = null, CancellationToken cancel = default) =>
        _options.Voters.Count > 0 ? SetByMajorityAsync(value, expected, cancel) : AskAsync<SetOutcome>(() =>
        {
            var outcome = Set(value, expected);
            return () => Kept(outcome);
        }, cancel, waits: true);

    /// <summary>Handles a value offered by a program that uses the article's protocol.</summary>
    /// <param name="value">The value.</param>
    /// <param name="generation">Its generation.</param>
    /// <param name="notifier">The name that the program gives; it is used only if a member has this name.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    public Task OfferAsync(long value, long generation, string notifier, CancellationToken cancel = default) =>
        AskAsync<bool>(() =>
        {
            var offered = new VersionedValue(value, new Generation(generation), NodeId.None);
            Receive(_book.Find(notifier), Message.Push(offered));
            return static () => true;
        }, cancel);

    /// <summary>Returns a snapshot of the node's state.</summary>
    /// <param name="cancel">Cancels the waiting.</param>
    public Task<HostReport> ReportAsync(CancellationToken cancel = default) =>
        AskAsync<HostReport>(() => Report, cancel);

    /// <summary>
    /// Evaluates a function on a snapshot. The function runs in the loop, so that no input is handled in the meantime.
    /// </summary>
    /// <param name="ask">The function.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    public Task<T> ReportAsync<T>(Func<HostReport, T> ask, CancellationToken cancel = default) =>
        AskAsync<T>(() => () => ask(Report()), cancel);

    /// <summary>Returns whether the node is joining and waits for an answer of a contact.</summary>
    /// <param name="cancel">Cancels the waiting.</param>
    public Task<bool> IsJoiningAsync(CancellationToken cancel = default) =>
        AskAsync<bool>(() => () => _node.Swim?.IsJoining ?? false, cancel);

    /// <summary>
    /// Leaves the cluster, so that other members do not consider the node failed. Completes when the announcement has
    /// spread.
    /// </summary>
    /// <param name="cancel">Cancels the waiting for the announcement to spread.</param>
    public async Task LeaveAsync(CancellationToken cancel = default)
    {
        await AskAsync<bool>(() =>
        {
            HandOverValue();
            RunTurn((in turn) => _node.Leave(turn));
            return () => _node.Swim is null && _left.TrySetResult();
        }, cancel).ConfigureAwait(false);
        await _left.Task.WaitAsync(cancel).ConfigureAwait(false);
    }

    /// <summary>
    /// Converts an event to a form with names instead of numbers. Call only from <see cref="EventReported"/>, in the
    /// loop.
    /// </summary>
    /// <param name="what">The event.</param>
    public HostEvent ToHostEvent(in NodeEvent what) => HostEvent.Of(what, _book, _time) with
    {
        BlockedJoin = what.Rule == Rule.JoinBlocked ? FindBlockedJoin() : null,
    };

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _loop.DisposeAsync().ConfigureAwait(false);
        await Completion.ConfigureAwait(false);
    }

    // The action runs in the loop. The answer is created after the changes were saved and reflects the state at that
    // time.
    private async Task<T> AskAsync<T>(Func<Func<T>> act, CancellationToken cancel, bool waits = false)
    {
        var answer = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        void Input()
        {
            var found = act();
            _answers.Add(() => answer.TrySetResult(found()));
        }

        await _loop.PostAsync(waits ? () => WhenCaughtUp(Input, cancel) : Input, cancel).ConfigureAwait(false);
        return await _loop.WaitAsync(answer, cancel).ConfigureAwait(false);
    }
}

/// <summary>Result of an attempt to set the value.</summary>
public enum SetResult
{
    /// <summary>The value is set, and saved if the node has a disk.</summary>
    Set,

    /// <summary>The generation is at its limit. Nothing changed.</summary>
    OutOfBounds,

    /// <summary>Another client set the value in the meantime. Nothing changed.</summary>
    Changed,

    /// <summary>The value could not be saved to disk. Nothing changed.</summary>
    NotKept,

    /// <summary>The node does not know the value of the cluster yet. Nothing changed.</summary>
    NotCaughtUp,

    /// <summary>No majority of the voters answered. Nothing changed.</summary>
    NoMajority,

    /// <summary>Too many sets wait for a majority, or this one has waited too long. Nothing changed.</summary>
    Busy,

    /// <summary>
    /// The node has set the value, but no majority of the voters confirmed it in time. It may spread or be replaced.
    /// </summary>
    Unknown,
}

/// <summary>Result of an attempt to set the value, with the value that the node holds afterwards.</summary>
/// <param name="Result">The result.</param>
/// <param name="Value">The value that the node holds.</param>
public sealed record SetOutcome(SetResult Result, NamedValue Value);
