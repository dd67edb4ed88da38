using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// A full member of a cluster that programs with HashiCorp's memberlist form, such as Serf and Consul. The rules are
/// those of <see cref="SwimMembership"/>, which the simulator uses too. This class adds the names, the clock and what
/// Serf needs. All inputs pass through one queue.
/// </summary>
public sealed partial class MemberlistHost : IAsyncDisposable
{
    /// <summary>Maximum number of queued inputs; further packets are dropped.</summary>
    public const int MaxWaiting = 4096;

    private readonly HostLoop _loop;
    private readonly MemberlistHostOptions _options;
    private readonly IMemberlistTransport _transport;
    private readonly TimeProvider _time;
    private readonly KeyedRandom _random;
    private readonly AddressBook _book;
    private readonly MemberlistTranslator _translator;
    private readonly SwimMembership _swim;
    private readonly SerfMember _serf;
    private volatile TaskCompletionSource _joined = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _left = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Creates the member; <see cref="Start"/> starts it.</summary>
    /// <param name="options">The settings.</param>
    /// <param name="transport">Sends the messages. The caller disposes of it.</param>
    /// <param name="time">The clock; the system clock by default.</param>
    /// <exception cref="ArgumentException">A name, an address or a setting is invalid.</exception>
    public MemberlistHost(MemberlistHostOptions options, IMemberlistTransport transport, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.Contacts.Count, NodeHostOptions.MaxContacts);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(options.Meta.Length, MemberMeta.MaxBytes);
        (_options, _transport, _time) = (options, transport, time ?? TimeProvider.System);
        _loop = new HostLoop(MaxWaiting, _time) { Fire = Fire, EndBatch = Publish, Ended = CancelWaiting };
        _random = NodeHost.RandomFor(options.Name, options.Seed);
        _book = new AddressBook(options.Name, options.Address, MemberlistCodec.MaxMembers, allowsAnyName: true);
        _nonMember = _book.AddContact("0.0.0.0:1"); // Replaced with each use.
        _translator = new MemberlistTranslator(_book, AddressOf);
        _swim = new SwimMembership(AddressBook.Self, NodeAddress.Of(AddressBook.Self),
            Protocol(options.Membership ?? MembershipOptions.Lan));
        _serf = new SerfMember(options.Name)
        {
            EventReceived = (sent, isOwn) => EventReceived?.Invoke(sent, isOwn),
            LeaveAnnounced = NoteLeave,
        };
        _book.IsNeeded = id => _swim.Remembers(id) || _book.IsContact(id);
        _book.RecordedAddress = _swim.AddressOf;
    }

    /// <summary>The name of the member.</summary>
    public string Name => _options.Name;

    /// <summary>
    /// All members that the node lists, itself included. A new list replaces it after each change. Members that failed
    /// or left are listed for <see cref="MembershipOptions.GossipToTheDeadTime"/>.
    /// </summary>
    public IReadOnlyList<ListedMember> Members { get; private set; } = [];

    /// <summary>Whether another member has listed the node as alive; also true if there are no contacts.</summary>
    public bool HasJoined => _hasJoined;

    /// <summary>
    /// Completes when the loop ends: after disposal, or with an exception that indicates a bug, perhaps in a handler.
    /// </summary>
    public Task Completion => _loop.Completion;

    /// <summary>Called in the loop for every event of the protocol. The handler must be fast.</summary>
    public Action<HostEvent>? EventReported { get; set; }

    /// <summary>
    /// Called in the loop with each event that a user sent to all members, and whether this node sent it. The handler
    /// must be fast.
    /// </summary>
    public Action<SerfUserEvent, bool>? EventReceived { get; set; }

    /// <summary>
    /// Called in the loop with each question of a user that this node may answer with <see cref="RespondAsync"/>. The
    /// handler must be fast.
    /// </summary>
    public Action<SerfQuery>? QueryReceived { get; set; }

    /// <summary>Returns a listed member; null if there is none. Call only from a handler of events.</summary>
    /// <param name="name">The name of the member.</param>
    public ListedMember? Find(string name) => Find(_book.Find(name));

    /// <summary>Starts the member. May be called once.</summary>
    public void Start() => _loop.Start(Begin);

    /// <summary>Handles the messages of a received packet.</summary>
    /// <param name="from">The IP address and port of the sender.</param>
    /// <param name="messages">The messages.</param>
    /// <returns>False if the queue is full and the packet is dropped.</returns>
    public bool Receive(string from, IReadOnlyList<MemberlistMessage> messages) =>
        _loop.TryPost(() => Take(from, messages));

    /// <summary>Handles a message of a connection.</summary>
    /// <param name="message">The message.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <returns>The answer; null if the connection is closed without one.</returns>
    public Task<MemberlistMessage?> AnswerAsync(MemberlistMessage message, CancellationToken cancel = default) =>
        _loop.AskAsync(() => Answer(message), cancel);

    /// <summary>Waits until another member lists the node as alive.</summary>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="InvalidOperationException">
    /// A contact answers but does not list the node, which stops trying. Or another member uses the name: the node
    /// continues to try, and after it has joined, the method succeeds.
    /// </exception>
    public Task WaitForJoinAsync(CancellationToken cancel = default) => _joined.Task.WaitAsync(cancel);

    /// <summary>Sends an event to all members, as "serf event" does. Waits for the join first.</summary>
    /// <param name="name">The name of the event.</param>
    /// <param name="payload">The content of the event.</param>
    /// <param name="isCoalesced">Whether members may skip older events of the same name.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">Name and payload together are larger than the limit.</exception>
    /// <exception cref="InvalidOperationException">
    /// The join was refused, another member uses the name of this one, or the cluster has no events.
    /// </exception>
    public Task SendEventAsync(
        string name, ReadOnlyMemory<byte> payload, bool isCoalesced = false, CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        if (System.Text.Encoding.UTF8.GetByteCount(name) + payload.Length is > SerfUserEvent.MaxBytes and var bytes)
        {
            throw new ArgumentException(
                $"The name and the payload of an event must have at most {SerfUserEvent.MaxBytes} bytes together, "
                    + $"not {bytes}.", nameof(payload));
        }

        return SendAsync(new SerfUserEvent(Time: 0, name, payload, isCoalesced), cancel);
    }

    /// <summary>Answers a question of a user.</summary>
    /// <param name="query">The question, from <see cref="QueryReceived"/>.</param>
    /// <param name="answer">The answer.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">The answer is larger than the limit.</exception>
    public Task RespondAsync(SerfQuery query, ReadOnlyMemory<byte> answer, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(query);
        var response = SerfCodec.Write(new SerfQueryResponse(query.Time, query.Id, Name, Flags: 0, answer));
        if (response.Length > SerfQueryResponse.MaxBytes)
        {
            throw new ArgumentException(
                $"The answer must have at most {answer.Length - response.Length + SerfQueryResponse.MaxBytes} bytes, "
                    + $"not {answer.Length}.", nameof(answer));
        }

        return _loop.DoAsync(() => SendSerf(query.Source, response), cancel);
    }

    /// <summary>Changes the data that the member announces about itself.</summary>
    /// <param name="meta">The new data; at most 512 bytes.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    public Task AnnounceAsync(ReadOnlyMemory<byte> meta, CancellationToken cancel = default)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(meta.Length, MemberMeta.MaxBytes);
        return _loop.DoAsync(() => RunTurn((in turn) => _swim.Announce(turn, ToMeta(meta))), cancel);
    }

    /// <summary>
    /// Leaves the cluster, so that the other members list the node as left and not as failed. Completes when the
    /// announcement has spread, or after <see cref="MembershipOptions.LeaveTimeout"/>.
    /// </summary>
    /// <param name="cancel">Cancels the waiting.</param>
    public async Task LeaveAsync(CancellationToken cancel = default)
    {
        await _loop.DoAsync(BeginLeave, cancel).ConfigureAwait(false);
        await _left.Task.WaitAsync(cancel).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _loop.DisposeAsync();

    private async Task SendAsync(SerfUserEvent sent, CancellationToken cancel)
    {
        await WaitForJoinAsync(cancel).ConfigureAwait(false);
        if (!IsSerf)
        {
            throw new InvalidOperationException("This cluster has no events: its programs do not use Serf.");
        }

        await _loop.DoAsync(() =>
        {
            _serf.Send(sent.Name, sent.Payload, sent.IsCoalesced);
            ScheduleSerfTick();
        }, cancel).ConfigureAwait(false);
    }
}

/// <summary>Settings of a member of a memberlist cluster.</summary>
public sealed record MemberlistHostOptions
{
    /// <summary>Unique name of the member: 1 to 128 printable characters without spaces.</summary>
    public required string Name { get; init; }

    /// <summary>IP address and port at which the other members reach it.</summary>
    public required string Address { get; init; }

    /// <summary>
    /// Addresses of members of the cluster, host and port, which are asked in turn until one answers; at most 16.
    /// Default: none, so that the member waits for others.
    /// </summary>
    public IReadOnlyList<string> Contacts { get; init; } = [];

    /// <summary>
    /// Data that the member announces about itself, such as <see cref="Wire.Memberlist.SerfTags"/>; at most 512 bytes.
    /// Default: none.
    /// </summary>
    public ReadOnlyMemory<byte> Meta { get; init; }

    /// <summary>
    /// Settings of the protocol; the same as those of the other members. Default null: from the join on, the
    /// <see cref="ClusterProgram.MemberOptions"/> of the recognized program, and before it memberlist's LAN profile.
    /// </summary>
    public MembershipOptions? Membership { get; init; }

    /// <summary>Seed of the random numbers; null for a random seed.</summary>
    public ulong? Seed { get; init; }
}
