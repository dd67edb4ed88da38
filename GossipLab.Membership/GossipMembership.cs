using System.Collections.Immutable;
using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Sockets;
using GossipLab.Core.Hosting;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using Microsoft.Extensions.Options;

namespace GossipLab.Membership;

/// <summary>
/// A member of a cluster that programs on HashiCorp's memberlist form, such as Serf and Consul. It knows the other
/// members, answers their probes and exchanges events with them. In a hosted program,
/// <see cref="GossipMembershipServices"/> starts it and lets it leave at shutdown.
/// </summary>
public sealed class GossipMembership : IAsyncDisposable
{
    private readonly GossipMembershipOptions _options;
    private readonly MembershipMetrics _metrics;
    private readonly Subscriptions<GossipMemberChange> _changes;
    private readonly Subscriptions<GossipEvent> _events;
    private readonly Subscriptions<GossipQuery> _queries;
    private MemberlistTransport? _transport;
    private MemberlistHost? _host;
    private bool _isDisposed;
    private volatile ImmutableSortedDictionary<string, GossipMember> _members =
        ImmutableSortedDictionary.Create<string, GossipMember>(StringComparer.Ordinal);

    /// <summary>Creates a member that has not started.</summary>
    /// <param name="options">The settings.</param>
    /// <param name="meters">Creates the meter; null for a meter without a factory.</param>
    /// <exception cref="OptionsValidationException">A setting is invalid; the message names all errors.</exception>
    public GossipMembership(GossipMembershipOptions options, IMeterFactory? meters = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (GossipOptionsValidator.ErrorsIn(options).ToList() is { Count: > 0 } errors)
        {
            throw new OptionsValidationException(nameof(GossipMembershipOptions), options.GetType(), errors);
        }

        _options = options;
        _changes = new(CountDropped);
        _events = new(CountDropped);
        _queries = new(CountDropped);
        _metrics = new MembershipMetrics(meters, () => _members.Values, () => _transport?.Counters);
    }

    /// <summary>The name of this member.</summary>
    public string Name => _options.Name;

    /// <summary>The address at which other members reach this one; null before the start.</summary>
    public IPEndPoint? Address { get; private set; }

    /// <summary>
    /// All listed members by name, this one included. Members that failed or left are listed for a while. The
    /// dictionary does not change; read the property again for later members.
    /// </summary>
    public IReadOnlyDictionary<string, GossipMember> Members => _members;

    /// <summary>Whether a contact has listed this member as alive; also true if there are no contacts.</summary>
    public bool HasJoined => _host?.HasJoined ?? false;

    /// <summary>
    /// Whether the cluster passes on events and queries. Clusters of programs that use memberlist without Serf do not.
    /// </summary>
    public bool HasEvents => _host?.IsSerf ?? false;

    /// <summary>Reason why the cluster does not accept this member at present; null if there is none.</summary>
    public string? JoinProblem => _host?.JoinProblem;

    /// <summary>Called with each new <see cref="JoinProblem"/>. Must be fast. Set it before the start.</summary>
    public Action<string>? JoinRefused { get; set; }

    /// <summary>Whether this member has joined, and has neither left nor ended.</summary>
    internal bool IsPresent =>
        HasJoined && !Completion.IsCompleted && _members[Name].State is MemberState.Alive or MemberState.Suspect;

    /// <summary>Completes when the member ends: after disposal, or with an error.</summary>
    internal Task Completion => Host.Completion;

    private MemberlistHost Host => _host ?? throw new InvalidOperationException("The membership has not started.");

    /// <summary>
    /// Opens the port and begins to join; the request is repeated until a contact answers. Does not wait for an answer,
    /// but for DNS if <see cref="GossipMembershipOptions.AdvertiseAddress"/> must be found.
    /// </summary>
    /// <exception cref="IOException">The port is in use or the interface does not exist.</exception>
    public void Start()
    {
        if (_transport is not null)
        {
            throw new InvalidOperationException("The membership has already started.");
        }

        _transport = Open(new IPEndPoint(IPAddress.Parse(_options.BindAddress), _options.Port));
        string[] contacts = [.. _options.Contacts.Select(GossipOptionsValidator.WithPort)];
        Address = new IPEndPoint(AdvertisedAddress.Find(_options, contacts), _transport.Port);
        _members = _members.Add(Name, new GossipMember(Name, Address, MemberState.Alive, _options.Tags.AsReadOnly()));
        _host = new MemberlistHost(
            new MemberlistHostOptions
            {
                Name = Name,
                Address = Address.ToString(),
                Contacts = contacts,
                Meta = _options.Tags.Count == 0 ? default : GossipOptionsValidator.EncodeTags(_options.Tags),
                Membership = _options.Protocol,
            }, _transport)
        {
            EventReported = Take,
            EventReceived = (sent, isOwn) => _events.Publish(
                new GossipEvent(sent.Name, sent.Payload)
                {
                    IsOwn = isOwn, Time = sent.Time, IsCoalesced = sent.IsCoalesced,
                }),
            QueryReceived = query => _queries.Publish(new GossipQuery(query, Host)),
            JoinRefused = problem => JoinRefused?.Invoke(problem),
        };
        _transport.Start(_host, Address);
        _host.Start();
        _ = EndAsync(_host.Completion);
    }

    /// <summary>Waits until a contact lists this member as alive.</summary>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="InvalidOperationException">
    /// The join was refused: a contact answers but does not list this member, which stops trying. Or another member
    /// uses the name: this one continues to try, and after it has joined, the method succeeds.
    /// </exception>
    public Task WaitForJoinAsync(CancellationToken cancel = default) => Host.WaitForJoinAsync(cancel);

    /// <summary>
    /// Reads the changes of members, beginning with a <see cref="GossipMemberChangeKind.Joined"/> for each present
    /// member. Can be called several times. If an error ends this member, the reading ends with that error.
    /// </summary>
    /// <param name="cancel">Ends the reading.</param>
    public IAsyncEnumerable<GossipMemberChange> WatchAsync(CancellationToken cancel = default) => _changes.ReadAsync(
        () => _members.Values.Where(member => member.State is MemberState.Alive or MemberState.Suspect)
            .Select(member => new GossipMemberChange(GossipMemberChangeKind.Joined, member)), cancel);

    /// <summary>
    /// Reads the events that members send after the enumeration has begun, those of this member included.
    /// </summary>
    /// <param name="cancel">Ends the reading.</param>
    public IAsyncEnumerable<GossipEvent> ReadEventsAsync(CancellationToken cancel = default) =>
        _events.ReadAsync(() => [], cancel);

    /// <summary>
    /// Reads the questions that users and programs send after the enumeration has begun, for example with "serf query".
    /// </summary>
    /// <param name="cancel">Ends the reading.</param>
    public IAsyncEnumerable<GossipQuery> ReadQueriesAsync(CancellationToken cancel = default) =>
        _queries.ReadAsync(() => [], cancel);

    /// <summary>
    /// Sends an event to all members, after this one has joined. Event handlers of Serf agents receive it too.
    /// </summary>
    /// <param name="name">The name of the event.</param>
    /// <param name="payload">The content; at most 512 bytes together with the name.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">The event is too large.</exception>
    /// <exception cref="InvalidOperationException">
    /// The join was refused, another member uses the name of this one, or the cluster has no events.
    /// </exception>
    public Task SendEventAsync(
        string name, ReadOnlyMemory<byte> payload = default, CancellationToken cancel = default) =>
        SendEventAsync(new GossipEvent(name, payload), cancel);

    /// <summary>
    /// Sends an event to all members, after this one has joined. Event handlers of Serf agents receive it too.
    /// </summary>
    /// <param name="sent">The event; name and content have at most 512 bytes together. It gets the next time.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">The event is too large.</exception>
    /// <exception cref="InvalidOperationException">
    /// The join was refused, another member uses the name of this one, or the cluster has no events.
    /// </exception>
    public Task SendEventAsync(GossipEvent sent, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(sent);
        return Host.SendEventAsync(sent.Name, sent.Payload, sent.IsCoalesced, cancel);
    }

    /// <summary>Replaces the tags that this member announces about itself.</summary>
    /// <param name="tags">The new tags; at most 512 bytes together.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">The tags are too large.</exception>
    public Task SetTagsAsync(IReadOnlyDictionary<string, string> tags, CancellationToken cancel = default) =>
        Host.AnnounceAsync(GossipOptionsValidator.EncodeTags(tags), cancel);

    /// <summary>
    /// Leaves the cluster, so that the other members list this one as left and not as failed. Takes about a second.
    /// </summary>
    /// <param name="cancel">Cancels the waiting.</param>
    public Task LeaveAsync(CancellationToken cancel = default) => Host.LeaveAsync(cancel);

    /// <summary>Ends the member. Without <see cref="LeaveAsync"/>, the others list it as failed.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, true))
        {
            return;
        }

        if (_host is not null)
        {
            await _host.DisposeAsync().ConfigureAwait(false);
        }

        if (_transport is not null)
        {
            await _transport.DisposeAsync().ConfigureAwait(false);
        }

        await EndAsync(_host?.Completion ?? Task.CompletedTask).ConfigureAwait(false);
        _metrics.Dispose();
    }

    private async Task EndAsync(Task completion)
    {
        await completion.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var error = completion.Exception?.InnerException;
        _changes.End(error);
        _events.End(error);
        _queries.End(error);
    }

    private void CountDropped() => _transport?.Counters.CountDropped();

    private MemberlistTransport Open(IPEndPoint bind)
    {
        var access = new MemberlistAccess { Label = _options.Label, Keys = GossipOptionsValidator.KeysOf(_options) };
        try
        {
            return MemberlistTransport.Open(bind, access, _options.AllowsAddress);
        }
        catch (SocketException refused)
        {
            throw new IOException($"Cannot listen on {bind}: {refused.Message}", refused);
        }
    }

    private void Take(HostEvent what)
    {
        _metrics.Count(what);
        if (what.Kind != NodeEventKind.BeliefChanged || what.Subject is null || KindOf(what) is not { } kind)
        {
            return;
        }

        var member = _host?.Find(what.Subject) is { } listed
            ? ToMember(listed) with { State = what.State } : _members.GetValueOrDefault(what.Subject);
        if (member is not null)
        {
            var accuser = kind is GossipMemberChangeKind.Suspected or GossipMemberChangeKind.Failed ? what.From : null;
            _changes.Publish(new GossipMemberChange(kind, member, accuser), () => Note(kind, member));
        }
    }

    private void Note(GossipMemberChangeKind kind, GossipMember member) => _members =
        kind == GossipMemberChangeKind.Removed ? _members.Remove(member.Name) : _members.SetItem(member.Name, member);

    private static GossipMemberChangeKind? KindOf(HostEvent what) => what.Rule switch
    {
        Rule.MemberReaped => GossipMemberChangeKind.Removed,
        Rule.AliveJoined or Rule.AliveRevives => GossipMemberChangeKind.Joined,
        Rule.AliveClearsSuspect => GossipMemberChangeKind.Recovered,
        Rule.AliveAccepted => what.Value == 0 ? null : GossipMemberChangeKind.Updated, // 1 if the tags changed.
        _ => what.State switch
        {
            MemberState.Suspect => GossipMemberChangeKind.Suspected,
            MemberState.Left => GossipMemberChangeKind.Left,
            _ => GossipMemberChangeKind.Failed,
        },
    };

    private static GossipMember ToMember(ListedMember listed) => new(
        listed.Name, new IPEndPoint(new IPAddress(listed.Address.Span), listed.Port), listed.State,
        SerfTags.Read(listed.Meta).DistinctBy(tag => tag.Name).ToDictionary(tag => tag.Name, tag => tag.Value));
}
