using System.Runtime.ExceptionServices;
using System.Text;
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

    /// <summary>Maximum number of names that the node knows; further members are refused.</summary>
    public const int MaxNames = 2 * MemberlistCodec.MaxMembers;

    /// <summary>Maximum number of dead and left members that are listed; the oldest are removed early.</summary>
    public const int MaxGone = 4096;

    /// <summary>Maximum number of failed members that are asked to return; the oldest are forgotten.</summary>
    public const int MaxFailed = 1024;

    /// <summary>Maximum size of a message to one member, in bytes.</summary>
    public const int MaxMessageBytes = 1 << 16;

    private readonly HostLoop _loop;
    private readonly MemberlistHostOptions _options;
    private readonly IMemberlistTransport _transport;
    private readonly TimeProvider _time;
    private readonly KeyedRandom _random;
    private readonly AddressBook _book;
    private readonly MemberlistTranslator _translator;
    private readonly SwimMembership _swim;
    private readonly ClusterPeers _peers;
    private readonly ContactMonitor _contact;
    private readonly SerfGossip _serf;
    private readonly SerfQueries _queries;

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
        _options = options;
        _transport = transport;
        _time = time ?? TimeProvider.System;
        _loop = new HostLoop(MaxWaiting, _time)
        {
            Fire = Fire, EndBatch = Publish, Ended = CancelWaiting, Schedule = options.Schedule,
        };
        _joined = _loop.CreateSource<bool>();
        _left = _loop.CreateSource<bool>();
        _random = NodeHost.RandomFor(options.Name, options.Seed);
        _book = new AddressBook(options.Name, options.Address, MaxNames, allowsAnyName: true);
        _nonMember = _book.AddContact("0.0.0.0:1"); // Replaced with each use.
        _translator = new MemberlistTranslator(_book, AddressOf) { Dropped = Drop };
        _swim = new SwimMembership(AddressBook.Self, NodeAddress.Of(AddressBook.Self),
            Protocol(options.Membership ?? MembershipOptions.Lan));
        _peers = new ClusterPeers(_swim, _translator, transport, _random.Draw(DrawPurpose.Reconnect, Instant.Max));
        _contact = new ContactMonitor(_peers, _time);
        var member = new SerfMember(options.Name)
        {
            EventReceived = (sent, isOwn) => EventReceived?.Invoke(sent, isOwn),
            LeaveAnnounced = NoteLeave,
            IsKnown = name => _swim.Remembers(_book.Find(name)),
            Dropped = Drop,
        };
        _serf = new SerfGossip(member, _peers, _loop.Timers);
        _queries = new SerfQueries(_serf, _peers, options.Keyring ?? new Keyring([]), Find)
        {
            Received = query => QueryReceived?.Invoke(query), Dropped = Drop,
        };
        _book.IsNeeded = id => _swim.Remembers(id) || _book.IsContact(id);
        _book.RecordedAddress = _swim.AddressOf;
    }

    /// <summary>The name of the member.</summary>
    public string Name => _options.Name;

    /// <summary>Whether another member has listed the node as alive; also true if there are no contacts.</summary>
    public bool HasJoined => _joined.Task.IsCompletedSuccessfully;

    /// <summary>Whether the programs of the cluster use Serf, which passes on events and queries.</summary>
    public bool IsSerf => _translator.Program.IsStated;

    /// <summary>Whether the node leaves, has left or has ended.</summary>
    public bool HasEnded => _isLeaving || Completion.IsCompleted;

    /// <summary>
    /// Whether the node is a member, and another one has answered it within 10 probe intervals. Also true for the only
    /// member of a cluster in which none has failed.
    /// </summary>
    public bool IsInContact => HasJoined && !HasEnded && _contact.IsInContact;

    /// <summary>Time since another member last answered the node; null if none did.</summary>
    public TimeSpan? Silence => _contact.Silence;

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

    /// <summary>Called in the loop with the sender, if it is known, and the content of each message.</summary>
    public Action<string?, ReadOnlyMemory<byte>>? MessageReceived { get; set; }

    /// <summary>Called in the loop with each new <see cref="JoinProblem"/>.</summary>
    public Action<string>? JoinRefused { get; set; }

    /// <summary>Called in the loop when the node learns that others suspected it or declared it dead.</summary>
    public Action<Accusation>? Accused { get; set; }

    /// <summary>Called in the loop when the node has lost the contact (false) or has it again (true).</summary>
    public Action<bool>? ContactChanged { get; set; }

    /// <summary>Called in the loop with each refusal or loss, and with details that others may have chosen.</summary>
    public Action<DropReason, string>? Dropped { get; set; }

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

    /// <summary>Ends the member because of an unexpected error, which <see cref="Completion"/> then has.</summary>
    /// <param name="error">The error.</param>
    public void Fail(Exception error) =>
        _loop.PostAsync(() => ExceptionDispatchInfo.Throw(error), default).Observe(static _ => { }); // It has ended.

    /// <summary>
    /// Sends an event to all members, as "serf event" does. Waits for the join, while earlier events are still being
    /// spread, and while no other member answers.
    /// </summary>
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
        if (Encoding.UTF8.GetByteCount(name) + payload.Length is > SerfUserEvent.MaxBytes and var bytes)
        {
            throw new ArgumentException(
                $"The name and the payload of an event must have at most {SerfUserEvent.MaxBytes} bytes together, "
                    + $"not {bytes}.", nameof(payload));
        }

        return SendAsync(new SerfUserEvent(Time: 0, name, payload.ToArray(), isCoalesced), cancel);
    }

    /// <summary>Asks all members, as "serf query" does. Waits for the join first.</summary>
    /// <param name="draft">The query. Its time, number and source are replaced; a timeout of zero means Serf's.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <returns>The answers by name, and the listed members that satisfy the filters and did not answer.</returns>
    /// <exception cref="InvalidOperationException">The node is no member, or the cluster has no queries.</exception>
    public async Task<(IReadOnlyList<SerfQueryResponse> Answers, IReadOnlyList<string> Silent)> AskAsync(
        SerfQuery draft, CancellationToken cancel = default)
    {
        await RequireSerfAsync("queries", cancel).ConfigureAwait(false);
        var open = await _loop.AskAsync(() => _queries.Ask(draft, _loop.CreateSource<bool>()), CancellationToken.None)
            .ConfigureAwait(false);
        Task waiting = open.Complete.Task.WaitAsync(open.Query.Timeout, _time, cancel);
        await waiting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var answers = await _loop.AskAsync(() => _queries.Close(open), CancellationToken.None).ConfigureAwait(false);
        cancel.ThrowIfCancellationRequested();
        return (answers, [.. open.Asked.Except(answers.Select(answer => answer.From)).Order(StringComparer.Ordinal)]);
    }

    /// <summary>Sends a message to one member over a connection.</summary>
    /// <param name="address">The IP address and port of the member.</param>
    /// <param name="payload">The content; at most <see cref="MaxMessageBytes"/>.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <returns>Whether the member has read the message.</returns>
    public Task<bool> TellAsync(string address, ReadOnlyMemory<byte> payload, CancellationToken cancel = default)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(payload.Length, MaxMessageBytes);
        return _transport.TellAsync(
            address, new UserMessage(IsSerf ? SerfCodec.Write(new SerfDirectMessage(Name, payload)) : payload), cancel);
    }

    /// <summary>Makes all members list a failed one as left, as "serf force-leave" does.</summary>
    /// <param name="name">The name of the member. A running one contradicts.</param>
    /// <param name="isPruned">Whether they also remove it from their lists at once.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="InvalidOperationException">The node is no member, or the cluster does not use Serf.</exception>
    public async Task ForceLeaveAsync(string name, bool isPruned, CancellationToken cancel = default)
    {
        await RequireSerfAsync("forced leaves", cancel).ConfigureAwait(false);
        await DoAndPublishAsync(() => _serf.TellAll(_serf.Member.ForceLeave(name, isPruned)), cancel)
            .ConfigureAwait(false);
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

        var copy = answer.ToArray();
        return _loop.DoAsync(() => _queries.Respond(query, copy), cancel);
    }

    /// <summary>Changes the data that the member announces about itself.</summary>
    /// <param name="meta">The new data; at most 512 bytes.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    public Task AnnounceAsync(ReadOnlyMemory<byte> meta, CancellationToken cancel = default)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(meta.Length, MemberMeta.MaxBytes);
        return _loop.DoAsync(() => RunTurn((in turn) => _swim.Announce(turn, ToMeta(meta))), cancel);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _loop.DisposeAsync();

    private async Task SendAsync(SerfUserEvent sent, CancellationToken cancel)
    {
        await RequireSerfAsync("events", cancel).ConfigureAwait(false);
        var done = _loop.CreateSource<bool>();
        await _loop.PostAsync(() => _serf.Enqueue(sent, done, cancel), cancel).ConfigureAwait(false);
        await _loop.WaitAsync(done, cancel).ConfigureAwait(false);
    }

    private async Task RequireSerfAsync(string feature, CancellationToken cancel)
    {
        await WaitForJoinAsync(cancel).ConfigureAwait(false);
        if (!IsSerf || _isLeaving)
        {
            throw new InvalidOperationException(IsSerf
                ? "The member has left the cluster." : $"This cluster has no {feature}: its programs do not use Serf.");
        }
    }

    // The caller then sees the changes of members.
    private async Task DoAndPublishAsync(Action act, CancellationToken cancel)
    {
        var published = _loop.CreateSource<bool>();
        await _loop.PostAsync(() =>
        {
            act();
            _afterBatch.Add(published);
        }, cancel).ConfigureAwait(false);
        await _loop.WaitAsync(published, cancel).ConfigureAwait(false);
    }
}
