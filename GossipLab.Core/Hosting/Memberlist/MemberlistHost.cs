using System.Runtime.ExceptionServices;
using System.Text;
using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// A full member of a cluster that programs with HashiCorp's memberlist form, such as Serf and Consul. The rules are
/// those of <see cref="SwimMembership"/>, which the simulator uses too. This class adds the names, the clock and what
/// Serf needs. All inputs pass through one queue.
/// </summary>
public sealed class MemberlistHost : IAsyncDisposable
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

    // The simulator spreads its value with this kind of timer. Here, the tokens tell its uses apart.
    private static readonly Protocol.Timer ContactTimer = Protocol.Timer.Of(TimerKind.ValueTick, 1);

    private readonly HostLoop _loop;
    private readonly HostedMember _self;
    private readonly BatchWaiters _waiters;
    private readonly SerfQueries _queries;
    private readonly MessageReceiver _receiver;
    private readonly Participation _participation;
    private readonly MessageSender _sender;
    private readonly MemberEvents _events;
    private readonly MemberMemory? _memory;
    private bool _hasLostContact;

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
        time ??= TimeProvider.System;
        _loop = new HostLoop(MaxWaiting, time)
        {
            Fire = Fire, EndBatch = Publish, Ended = CancelWaiting, Schedule = options.Schedule,
        };
        _self = new HostedMember(options, transport, time, _loop)
        {
            Sent = Send,
            Reported = Report,
            Dropped = (reason, detail) => Dropped?.Invoke(reason, detail),
        };
        _waiters = new BatchWaiters(_loop);
        _queries = new SerfQueries(_self.Serf, _self.Peers, options.Keyring ?? new Keyring([]), _self.Find)
        {
            Received = query => QueryReceived?.Invoke(query), Dropped = _self.Drop,
        };
        _receiver = new MessageReceiver(_self, _queries)
        {
            MembersMentioned = NoteAccusation,
            MessageReceived = (from, payload) => MessageReceived?.Invoke(from, payload),
        };
        _participation = new Participation(_self, _receiver, _waiters)
        {
            Refused = problem => JoinRefused?.Invoke(problem),
            Accused = accusation => Accused?.Invoke(accusation),
        };
        _sender = new MessageSender(_self, _receiver, _participation, Fail);
        _events = new MemberEvents(_self) { LeaveSpread = _participation.NoteLeaveSpread };
        _self.Serf.Member.LeaveAnnounced = _events.NoteLeave;
        _self.Serf.Member.EventReceived = (sent, isOwn) => EventReceived?.Invoke(sent, isOwn);
        if (options.MemberFile is { } file)
        {
            _memory = new MemberMemory(
                file, _self.Book, _self.Swim, member => _participation.RejoinAsync(member).Observe(Fail));
        }
    }

    /// <summary>The name of the member.</summary>
    public string Name => _self.Name;

    /// <summary>Whether another member has listed the node as alive; also true if there are no contacts.</summary>
    public bool HasJoined => _participation.Joined.IsCompletedSuccessfully;

    /// <summary>Whether the programs of the cluster use Serf, which passes on events and queries.</summary>
    public bool IsSerf => _self.IsSerf;

    /// <summary>Whether the node leaves, has left or has ended.</summary>
    public bool HasEnded => _participation.IsLeaving || Completion.IsCompleted;

    /// <summary>
    /// Whether the node is a member, and another one has answered it within 10 probe intervals. Also true for the only
    /// member of a cluster in which none has failed.
    /// </summary>
    public bool IsInContact => HasJoined && !HasEnded && _self.Contact.IsInContact;

    /// <summary>Reason why the cluster does not accept the node at present; null if there is none.</summary>
    public string? JoinProblem => _participation.Problem;

    /// <summary>Time since another member last answered the node; null if none did.</summary>
    public TimeSpan? Silence => _self.Contact.Silence;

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
    public ListedMember? Find(string name) => _self.Find(name);

    /// <summary>Starts the member. May be called once.</summary>
    public void Start() => _loop.Start(Begin);

    /// <summary>Waits until another member lists the node as alive, and the members were reported.</summary>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="InvalidOperationException">
    /// The node left before it joined. Or a contact answers but does not list the node, which stops trying. Or another
    /// member uses the name: the node continues to try, and after it has joined, the method succeeds.
    /// </exception>
    public Task WaitForJoinAsync(CancellationToken cancel = default) => _participation.Joined.WaitAsync(cancel);

    /// <summary>Makes one attempt to join the cluster of a member, in addition to the present one.</summary>
    /// <param name="contact">The host and port of the member.</param>
    /// <param name="cancel">Cancels the attempt.</param>
    /// <returns>Null, or the reason why the contact does not list the node.</returns>
    public Task<string?> JoinAsync(string contact, CancellationToken cancel = default) =>
        _participation.JoinAsync(contact, cancel);

    /// <summary>
    /// Leaves the cluster, so that the other members list the node as left and not as failed. Completes when the
    /// announcement has spread, or after <see cref="MembershipOptions.LeaveTimeout"/>.
    /// </summary>
    /// <param name="cancel">Cancels the waiting.</param>
    public Task LeaveAsync(CancellationToken cancel = default) => _participation.LeaveAsync(cancel);

    /// <summary>Handles the messages of a received packet.</summary>
    /// <param name="from">The IP address and port of the sender.</param>
    /// <param name="messages">The messages.</param>
    /// <returns>False if the queue is full and the packet is dropped.</returns>
    public bool Receive(string from, IReadOnlyList<MemberlistMessage> messages) =>
        _loop.TryPost(() => _receiver.TakePacket(from, messages));

    /// <summary>Handles a message of a connection.</summary>
    /// <param name="message">The message.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <returns>The answer; null if the connection is closed without one.</returns>
    public Task<MemberlistMessage?> AnswerAsync(MemberlistMessage message, CancellationToken cancel = default) =>
        _loop.AskAsync(() => _sender.Answer(message), cancel);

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
        Task waiting = open.Complete.Task.WaitAsync(open.Query.Timeout, _self.Time, cancel);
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
        return _self.Transport.TellAsync(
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
        await _waiters.DoAsync(() => _self.Serf.TellAll(_self.Serf.Member.ForceLeave(name, isPruned)), cancel)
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
        return _loop.DoAsync(() => _self.Announce(meta), cancel);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _loop.DisposeAsync();

    /// <summary>Returns all listed members. Call only from a handler.</summary>
    internal ListedMember[] ListMembers() => _self.ListMembers();

    private async Task SendAsync(SerfUserEvent sent, CancellationToken cancel)
    {
        await RequireSerfAsync("events", cancel).ConfigureAwait(false);
        var done = _loop.CreateSource<bool>();
        await _loop.PostAsync(() => _self.Serf.Enqueue(sent, done, cancel), cancel).ConfigureAwait(false);
        await _loop.WaitAsync(done, cancel).ConfigureAwait(false);
    }

    private async Task RequireSerfAsync(string feature, CancellationToken cancel)
    {
        await WaitForJoinAsync(cancel).ConfigureAwait(false);
        if (!IsSerf || _participation.IsLeaving)
        {
            throw new InvalidOperationException(IsSerf
                ? "The member has left the cluster." : $"This cluster has no {feature}: its programs do not use Serf.");
        }
    }

    private void Begin()
    {
        _participation.Begin();
        TickContact();
    }

    private void Fire(Protocol.Timer timer)
    {
        if (timer == ContactTimer)
        {
            TickContact();
        }
        else if (timer == SerfGossip.GossipTimer)
        {
            _self.Serf.Tick();
        }
        else
        {
            _self.RunTurn((in turn) => _self.Swim.Fire(turn, timer));
        }
    }

    private void TickContact()
    {
        _loop.Timers.Add(_self.Swim.Options.ProbeInterval, ContactTimer);
        if (!_participation.IsMember)
        {
            return;
        }

        _self.Contact.Tick();
        if (_hasLostContact == _self.Contact.IsInContact)
        {
            _hasLostContact = !_hasLostContact;
            ContactChanged?.Invoke(!_hasLostContact);
        }
    }

    private void Publish()
    {
        ForgetOldest();
        _memory?.EndBatch(_loop.Timers.Now);
        _events.Publish(what => EventReported?.Invoke(what));
        _self.Book.RemoveUnused();
        _self.Serf.SendWaiting(_self.Contact.IsAnswered);
        _waiters.ReleaseAll();
    }

    // A quarter more than necessary is removed, so that not every batch has to sort.
    private void ForgetOldest()
    {
        if (_self.Swim.CountOf(MemberState.Dead) + _self.Swim.CountOf(MemberState.Left) > MaxGone)
        {
            _self.RunTurn((in turn) => _self.Swim.KeepNewestGone(turn, MaxGone * 3 / 4));
        }

        if (_self.Swim.FailedCount is > MaxFailed and var failed)
        {
            _self.Swim.KeepNewestFailed(MaxFailed * 3 / 4);
            var forgotten = failed - _self.Swim.FailedCount;
            _self.Drop(DropReason.FailedMembersForgotten,
                $"{failed} members have failed; the oldest {forgotten} are no longer asked to return");
        }
    }

    // The parts that make these calls are created before the parts that handle them.
    private void Send(NodeId to, Message message) => _sender.Send(to, message);

    private void Report(NodeEvent what)
    {
        _events.Add(what);
        _memory?.Note(what);
    }

    private void NoteAccusation(MemberlistMessage message) => _participation.NoteAccusation(message);

    private void CancelWaiting() => _participation.CancelWaiting();
}
