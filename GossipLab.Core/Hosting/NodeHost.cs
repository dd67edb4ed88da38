using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;

namespace GossipLab.Core.Hosting;

/// <summary>
/// Runs one <see cref="GossipNode"/> in real time. A single loop handles messages, requests and timers one at a time,
/// then saves the state, and only then sends messages and answers. No other node or client therefore learns of a change
/// that a crash could still undo. The number of queued inputs is limited; further inputs are dropped, as on a network.
/// </summary>
public sealed class NodeHost : IAsyncDisposable
{
    /// <summary>Maximum number of queued inputs.</summary>
    public const int MaxWaiting = 8_192;

    /// <summary>Maximum size of all queued messages, in bytes.</summary>
    public const long MaxWaitingBytes = 64 << 20;

    /// <summary>Maximum number of sets that wait for earlier majority writes; further sets are refused.</summary>
    public const int MaxQueuedSets = 256;

    private readonly HostLoop _loop;
    private readonly TimeProvider _time;
    private readonly HostedNode _hosted;
    private readonly NodeMessenger _messenger;
    private readonly CatchUp _catchUp;
    private readonly StateSaver _saver;
    private readonly LocalSets _localSets;
    private readonly MajoritySets _majoritySets;
    private readonly VoterCheck _voterCheck;
    private readonly MemberMemory? _memory;
    private readonly TaskCompletionSource _left = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _waitingBytes;
    private volatile NamedValue? _published;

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

        var book = HostedNode.CreateBook(options);
        var found = store?.Load() ?? new StoreLoadResult(null);
        _time = time ?? TimeProvider.System;
        _loop = new HostLoop(MaxWaiting, _time) { Fire = Fire, EndBatch = Commit, TakeDeferred = TakeWaitingSet };
        _hosted = new HostedNode(options, book, found.State, _loop.Timers);
        _messenger = new NodeMessenger(_hosted, transport);
        _catchUp = new CatchUp(_hosted, found);
        _saver = new StateSaver(_hosted, _catchUp, store, found) { ErrorChanged = why => StoreChanged?.Invoke(why) };
        _voterCheck = new VoterCheck(_hosted);
        _localSets = new LocalSets(_hosted, _catchUp, _saver, _voterCheck);
        _majoritySets = new MajoritySets(_hosted, _catchUp, _saver, _voterCheck);
        if (options.MemberFile is { } file && _hosted.Node.Swim is { } swim)
        {
            _memory = new MemberMemory(file, book, swim, _hosted.AskToJoin);
        }

        book.IsNeeded = id => _hosted.Uses(id) || _saver.Value.Writer == id;
        PublishValue();
    }

    /// <summary>The name of the node.</summary>
    public string Name => Options.Name;

    /// <summary>The settings of the node.</summary>
    public NodeHostOptions Options => _hosted.Options;

    /// <summary>The counters of the host.</summary>
    public HostCounters Counters => _hosted.Counters;

    /// <summary>
    /// The last published value; null while the node does not know it, because its disk lost it. Can be read without
    /// waiting for the loop.
    /// </summary>
    public NamedValue? Value => _published;

    /// <summary>Description of the damage found on the disk at the start of the node; null if there was none.</summary>
    public string? StoreDamage => _saver.Damage;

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
    public void Start() => _loop.Start(_hosted.Start);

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
    public Task<SetOutcome> SetAsync(long value, long? expected = null, CancellationToken cancel = default)
    {
        if (Options.Voters.Count > 0)
        {
            return SetByMajorityAsync(value, expected, cancel);
        }

        return AskAsync<SetOutcome>(() =>
        {
            var outcome = _localSets.Set(value, expected);
            return () => _localSets.AfterSave(outcome);
        }, cancel, waits: true);
    }

    /// <summary>Handles a value offered by a program that uses the article's protocol.</summary>
    /// <param name="value">The value.</param>
    /// <param name="generation">Its generation.</param>
    /// <param name="notifier">The name that the program gives; it is used only if a member has this name.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    public Task OfferAsync(long value, long generation, string notifier, CancellationToken cancel = default) =>
        AskAsync<bool>(() =>
        {
            var offered = new VersionedValue(value, new Generation(generation), NodeId.None);
            Receive(_hosted.Book.Find(notifier), Message.Push(offered));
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
        AskAsync<bool>(() => () => _hosted.Node.Swim?.IsJoining ?? false, cancel);

    /// <summary>
    /// Leaves the cluster, so that other members do not consider the node failed. Completes when the announcement has
    /// spread.
    /// </summary>
    /// <param name="cancel">Cancels the waiting for the announcement to spread.</param>
    public async Task LeaveAsync(CancellationToken cancel = default)
    {
        await AskAsync<bool>(() =>
        {
            _catchUp.HandOverValue();
            _hosted.RunTurn((in turn) => _hosted.Node.Leave(turn));
            return () => _hosted.Node.Swim is null && _left.TrySetResult();
        }, cancel).ConfigureAwait(false);
        await _left.Task.WaitAsync(cancel).ConfigureAwait(false);
    }

    /// <summary>
    /// Converts an event to a form with names instead of numbers. Call only from <see cref="EventReported"/>, in the
    /// loop.
    /// </summary>
    /// <param name="what">The event.</param>
    public HostEvent ToHostEvent(in NodeEvent what) => HostEvent.Of(what, _hosted.Book, _time) with
    {
        BlockedJoin = what.Rule == Rule.JoinBlocked ? _hosted.FindBlockedJoin() : null,
    };

    /// <summary>
    /// Returns whether a member announces other voters than the node has. Call only from <see cref="EventReported"/>.
    /// </summary>
    /// <param name="member">The subject of an event.</param>
    public bool HasOtherVoters(NodeId member) => _voterCheck.Differs(member);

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
            _hosted.Output.Answers.Add(() => answer.TrySetResult(found()));
        }

        Action input = waits ? () => _catchUp.WhenCaughtUp(Input, cancel) : Input;
        await _loop.PostAsync(input, cancel).ConfigureAwait(false);
        return await _loop.WaitAsync(answer, cancel).ConfigureAwait(false);
    }

    private async Task<SetOutcome> SetByMajorityAsync(long value, long? expected, CancellationToken cancel)
    {
        var answer = new TaskCompletionSource<SetOutcome>(TaskCreationOptions.RunContinuationsAsynchronously);
        await AskAsync<bool>(() =>
        {
            _majoritySets.Enqueue(value, expected, answer, cancel);
            return static () => true;
        }, cancel, waits: true).ConfigureAwait(false);
        return await _loop.WaitAsync(answer, cancel).ConfigureAwait(false);
    }

    private void Fire(Protocol.Timer timer) => _hosted.RunTurn((in turn) => _hosted.Node.Fire(turn, timer));

    private Action? TakeWaitingSet() => _catchUp.TakeWaitingSet();

    private WireError Take(ReadOnlyMemory<byte> bytes)
    {
        Interlocked.Add(ref _waitingBytes, -bytes.Length);
        var error = _messenger.TryRead(bytes.Span, out var envelope);
        if (error == WireError.None)
        {
            Receive(envelope.From, envelope.Message);
        }

        return error;
    }

    private void Receive(NodeId from, Message message)
    {
        if (!_voterCheck.Admits(from, message))
        {
            return;
        }

        _hosted.RunTurn((in turn) => _hosted.Node.Receive(turn, from, message));
        _catchUp.NoteReceived(from, message);
        if (_voterCheck.TakeHeldVote(from) is { } vote)
        {
            Receive(from, vote);
        }
    }

    // Ends a batch. A change is published only after it is saved.
    private void Commit()
    {
        _majoritySets.BeginNext();
        var wasLost = _catchUp.Status == OwnValueStatus.Lost;
        _saver.Save();
        _catchUp.EndBatch(_saver.IsSaved);
        PublishValue();
        _majoritySets.CheckRunning();
        if (_catchUp.HasDecidableSets || _majoritySets.CanBeginNext)
        {
            _loop.Wake();
        }

        _hosted.CountMembers();
        RememberMembers();
        ReleaseOutput(wasLost);
        _hosted.Book.RemoveUnused();
    }

    private void RememberMembers()
    {
        if (_memory is null)
        {
            return;
        }

        foreach (var what in _hosted.Output.Events)
        {
            _memory.Note(what);
        }

        _memory.EndBatch(_hosted.Now);
    }

    private void PublishValue()
    {
        var value = _hosted.Node.Store.Current;
        var shown = _published;
        if (_catchUp.Status == OwnValueStatus.Lost)
        {
            _published = null;
        }
        else if (shown is null || value.Value != shown.Value || value.Generation.Number != shown.Generation
            || _hosted.Book.NameOf(value.Writer) != shown.Writer)
        {
            _published = _hosted.Named(value);
        }
    }

    private void ReleaseOutput(bool wasLost)
    {
        var output = _hosted.Output;
        foreach (var what in output.Events)
        {
            EventReported?.Invoke(what);
            if (what.Rule == Rule.LeaveSpread)
            {
                output.Answers.Add(() => _left.TrySetResult());
            }
        }

        output.Events.Clear();
        foreach (var (to, message) in output.Messages)
        {
            // An outdated value must not be sent, even if the current one arrived later in the same batch.
            if (!wasLost || !message.CarriesValue)
            {
                _messenger.Send(to, message);
            }
        }

        output.Messages.Clear();
        foreach (var answer in output.Answers)
        {
            answer();
        }

        output.Answers.Clear();
    }

    private HostReport Report()
    {
        var view = _hosted.Node.View();
        var siblings = view.Siblings.Where(value => value != view.Value).Select(_hosted.Named);
        var members = (view.Membership?.Members ?? []).Select(row => row.Member).ToArray();
        var disagreeing = members.Where(member => !member.IsGone && _voterCheck.Differs(member.Id));
        return new HostReport
        {
            Name = Name,
            Value = _published,
            Siblings = _published is null ? [] : [.. siblings],
            Unconfirmed = _hosted.FindUnconfirmed(),
            Incarnation = view.Membership?.Incarnation.Number,
            Health = view.Membership?.Health,
            IsJoining = view.Membership?.IsJoining ?? false,
            BlockedJoin = _hosted.FindBlockedJoin(),
            IsCatchingUp = _catchUp.Status == OwnValueStatus.Unconfirmed,
            StoreFault = _saver.Error,
            StoreDamage = _saver.Damage,
            IsLeaving = view.Membership?.IsLeaving ?? false,
            MembersWithOtherVoters = [.. disagreeing.Select(member => _hosted.Named(member).Name)],
            Members = [.. members.Select(_hosted.Named)],
        };
    }
}
