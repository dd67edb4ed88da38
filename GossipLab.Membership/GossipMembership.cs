using System.Diagnostics.Metrics;
using System.Net;
using GossipLab.Core.Hosting;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace GossipLab.Membership;

/// <summary>
/// A member of a cluster that programs on HashiCorp's memberlist form, such as Serf and Consul. It knows the other
/// members, answers their probes and exchanges events with them. In a hosted program,
/// <see cref="GossipMembershipServices"/> starts it and lets it leave at shutdown.
/// </summary>
public sealed partial class GossipMembership : IAsyncDisposable
{
    private readonly GossipMembershipOptions _options;
    private readonly MemberEnvironment _environment;
    private readonly MembershipLog _log;
    private readonly MembershipMetrics _metrics;
    private readonly MemberDirectory _directory;
    private readonly Keyring _keyring;

    // A start and a disposal can come from different threads.
    private readonly Lock _gate = new();
    private IMemberTransport? _transport;
    private MemberlistHost? _host;
    private MemberFile? _memberFile;
    private bool _isDisposed;

    /// <summary>Creates a member that has not started.</summary>
    /// <param name="options">The settings.</param>
    /// <param name="meters">Creates the meter; null for a meter without a factory.</param>
    /// <param name="logger">Receives each refusal and loss, at most once in 10 s per reason; null for no log.</param>
    /// <exception cref="OptionsValidationException">A setting is invalid; the message names all errors.</exception>
    /// <exception cref="IOException">The keyring file cannot be read.</exception>
    public GossipMembership(GossipMembershipOptions options, IMeterFactory? meters = null, ILogger? logger = null)
        : this(options, meters, logger,
            new MemberEnvironment(coder => MemberlistTransport.Open(options, coder), TimeProvider.System))
    {
    }

    internal GossipMembership(
        GossipMembershipOptions options, IMeterFactory? meters, ILogger? logger, MemberEnvironment environment)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (GossipOptionsValidator.ErrorsIn(options).ToList() is { Count: > 0 } errors)
        {
            throw new OptionsValidationException(nameof(GossipMembershipOptions), options.GetType(), errors);
        }

        _options = options;
        _environment = environment;
        _log = new MembershipLog(Name, logger ?? NullLogger.Instance, environment.Time);
        _keyring = new Keyring(KeyringFile.Read(options.KeyringFile)
            ?? (options.EncryptionKeys.Count == 0 ? [] : GossipOptionsValidator.ParseKeys(options.EncryptionKeys)))
        {
            Store = StoreKeys,
        };
        _directory = new MemberDirectory(Name,
            () => _log.Drop(DropReason.SlowReader, "a reader of changes is too slow"),
            isVirtual: environment.Schedule is not null);
        _events = Subscribe<GossipEvent>("events", (next, missed) => next with { Missed = missed });
        _queries = Subscribe<GossipQuery>("queries", (next, missed) => next.WithMissed(missed));
        _messages = Subscribe<GossipMessage>("messages", (next, missed) => next with { Missed = missed });
        _metrics = new MembershipMetrics(meters, this, _log);
    }

    /// <summary>The name of this member.</summary>
    public string Name => _options.Name;

    /// <summary>The address at which other members reach this one; null before the start.</summary>
    public IPEndPoint? Address { get; private set; }

    /// <summary>
    /// All listed members by name, this one included. Members that failed or left are listed for a while. The
    /// dictionary does not change; read the property again for later members.
    /// </summary>
    public IReadOnlyDictionary<string, GossipMember> Members => _directory.Members;

    /// <summary>Whether a contact has listed this member as alive; also true if there are no contacts.</summary>
    public bool HasJoined => _host?.HasJoined ?? false;

    /// <summary>
    /// Whether the cluster passes on events and queries. Clusters of programs that use memberlist without Serf do not.
    /// </summary>
    public bool HasEvents => _host?.IsSerf ?? false;

    /// <summary>Reason why the cluster does not accept this member at present; null if there is none.</summary>
    public string? JoinProblem => _host?.JoinProblem;

    /// <summary>
    /// Called with each new <see cref="JoinProblem"/>. Must be fast; an exception is logged. Set it before the start.
    /// </summary>
    public Action<string>? JoinRefused { get; set; }

    /// <summary>
    /// Whether this member has joined, has not left, and got an answer from another member within the last 10 probe
    /// intervals (10 s with the LAN profile). A member that is alone is in contact only if no other one has failed.
    /// </summary>
    public bool IsInContact => _host?.IsInContact ?? false;

    /// <summary>The present encryption keys in Base64; the first one encrypts. "serf keys" changes them.</summary>
    public IReadOnlyList<string> EncryptionKeys => [.. _keyring.Keys.Select(key => key.Export())];

    /// <summary>Time since another member last answered this one; null if none did.</summary>
    internal TimeSpan? Silence => _host?.Silence;

    /// <summary>Whether this member leaves, has left or has ended.</summary>
    internal bool HasEnded => _host?.HasEnded ?? false;

    /// <summary>The counters of refusals and losses.</summary>
    internal MembershipLog Log => _log;

    /// <summary>Completes when the member ends: after disposal, or with an error.</summary>
    internal Task Completion => Host.Completion;

    private MemberlistHost Host => _host ?? throw new InvalidOperationException("The membership has not started.");

    /// <summary>
    /// Opens the port and begins to join; the request is repeated until a contact answers. Does not wait for an answer,
    /// but for DNS if <see cref="GossipMembershipOptions.AdvertiseAddress"/> must be found.
    /// </summary>
    /// <exception cref="IOException">The port is in use or the interface does not exist.</exception>
    /// <exception cref="ObjectDisposedException">The member was disposed of.</exception>
    public void Start()
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            if (_transport is not null)
            {
                throw new InvalidOperationException("The membership has already started.");
            }

            _transport = _environment.Open(new MessageCoder(_options.Label, _keyring, _log));
            string[] contacts = [.. _options.Contacts.Select(GossipOptionsValidator.WithPort)];
            Address = new IPEndPoint(
                AdvertisedAddress.Find(_options, contacts), _options.AdvertisePort ?? _transport.Port);
            _directory.AddSelf(new GossipMember(Name, Address, MemberState.Alive, _options.Tags.ToDictionary()));
            _memberFile = OpenMemberFile();
            _host = CreateHost(_transport, Address, contacts);
            _transport.Start(_host, Address);
            _host.Start();
            _host.Completion.Observe(EndWithError);
            _log.NoteStart(Address);
        }
    }

    /// <summary>Waits until a contact lists this member as alive, and <see cref="Members"/> has its members.</summary>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="InvalidOperationException">
    /// The member left before it joined. Or the join was refused: a contact answers but does not list this member,
    /// which stops trying. Or another member uses the name: this one continues to try, and after it has joined, the
    /// method succeeds.
    /// </exception>
    public Task WaitForJoinAsync(CancellationToken cancel = default) => Host.WaitForJoinAsync(cancel);

    /// <summary>
    /// Joins the cluster of another member while this one runs, as "serf join" does; two clusters become one. Makes one
    /// attempt, and completes when the contact lists this member as alive.
    /// </summary>
    /// <param name="contact">The address of the other member, HOST or HOST:PORT.</param>
    /// <param name="cancel">Cancels the attempt.</param>
    /// <exception cref="ArgumentException">The address is invalid.</exception>
    /// <exception cref="IOException">The contact does not answer or list this member; the message says why.</exception>
    public async Task JoinAsync(string contact, CancellationToken cancel = default)
    {
        if (GossipOptionsValidator.ErrorInContact(contact) is { } error)
        {
            throw new ArgumentException(error, nameof(contact));
        }

        if (await Host.JoinAsync(GossipOptionsValidator.WithPort(contact), cancel).ConfigureAwait(false) is { } problem)
        {
            _log.NoteJoinProblem(problem);
            throw new IOException(problem);
        }
    }

    /// <summary>
    /// Reads the changes of members, beginning with a <see cref="GossipMemberChangeKind.Joined"/> for each present
    /// member. Can be called several times. A reader that falls 4,096 changes behind gets a
    /// <see cref="GossipMemberChangeKind.Reset"/>. If an error ends this member, the reading ends with that error.
    /// </summary>
    /// <param name="cancel">Ends the reading.</param>
    public IAsyncEnumerable<GossipMemberChange> WatchAsync(CancellationToken cancel = default) =>
        _directory.Changes.ReadAsync(_directory.Present, cancel);

    /// <summary>Replaces the encryption keys of this member only. "serf keys" changes those of all members.</summary>
    /// <param name="keys">1 to 16 keys in Base64; the first one encrypts, all of them are tried to decrypt.</param>
    /// <exception cref="ArgumentException">A key or their number is invalid.</exception>
    /// <exception cref="IOException">The keys are in use, but the keyring file cannot be written.</exception>
    public void SetEncryptionKeys(IEnumerable<string> keys)
    {
        if (_keyring.Replace(GossipOptionsValidator.ParseKeys(keys)) is { } problem)
        {
            throw new IOException(problem);
        }
    }

    /// <summary>
    /// Makes all members list a failed one as left and stop asking it to return, as "serf force-leave" does. A running
    /// member contradicts and stays.
    /// </summary>
    /// <param name="member">The name of the failed member.</param>
    /// <param name="prune">Whether the members also remove it from their lists at once. Default false.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">The name is empty, too long or that of this member.</exception>
    /// <exception cref="InvalidOperationException">This is no member, or the cluster does not use Serf.</exception>
    public Task ForceLeaveAsync(string member, bool prune = false, CancellationToken cancel = default) =>
        member is { Length: > 0 and <= 256 } && member != Name ? Host.ForceLeaveAsync(member, prune, cancel)
            : throw new ArgumentException("The name must have 1 to 256 characters, and be another.", nameof(member));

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
        lock (_gate)
        {
            if (_isDisposed)
            {
                return;
            }

            _isDisposed = true;
        }

        if (_host is not null)
        {
            await _host.DisposeAsync().ConfigureAwait(false);
        }

        if (_transport is not null)
        {
            await _transport.DisposeAsync().ConfigureAwait(false);
        }

        if (_memberFile is not null)
        {
            await _memberFile.DisposeAsync().ConfigureAwait(false);
        }

        EndReaders(_host?.Completion.Exception?.InnerException);
        _metrics.Dispose();
    }

    private MemberFile? OpenMemberFile()
    {
        if (_options.MemberFile is not { Length: > 0 } path)
        {
            return null;
        }

        return new MemberFile(path, _environment.Time, _log.NoteMemberFile)
        {
            WritesInLoop = _environment.Schedule is not null,
        };
    }

    private MemberlistHost CreateHost(IMemberTransport transport, IPEndPoint address, string[] contacts) => new(
        new MemberlistHostOptions
        {
            Name = Name,
            Address = address.ToString(),
            Contacts = contacts,
            MemberFile = _memberFile,
            Meta = _options.Tags.Count == 0 ? default : GossipOptionsValidator.EncodeTags(_options.Tags),
            Membership = _options.Protocol,
            Keyring = _keyring,
            Seed = _environment.Seed,
            Schedule = _environment.Schedule,
        }, transport, _environment.Time)
    {
        EventReported = what =>
        {
            _metrics.Count(what);
            _directory.Take(what, Host);
        },
        EventReceived = (sent, isOwn) => _events.Publish(new GossipEvent(sent.Name, sent.Payload)
        {
            IsOwn = isOwn, Time = sent.Time, IsCoalesced = sent.IsCoalesced,
        }),
        QueryReceived = query => _queries.Publish(new GossipQuery(query, Host)),
        MessageReceived = TakeMessage,
        JoinRefused = problem =>
        {
            _log.NoteJoinProblem(problem);
            _log.Call(nameof(JoinRefused), () => JoinRefused?.Invoke(problem));
        },
        Accused = accusation =>
        {
            _log.NoteAccusation(accusation);
            _directory.Take(accusation);
        },
        ContactChanged = _log.NoteContact,
        Dropped = _log.Drop,
    };

    private string? StoreKeys(IReadOnlyList<EncryptionKey> keys)
    {
        _log.NoteKeys(keys.Count);
        var problem = _options.KeyringFile is { } path ? KeyringFile.Write(path, keys) : null;
        if (problem is not null)
        {
            _log.NoteUnstoredKeys(problem);
        }

        return problem;
    }

    private void EndWithError(Exception error)
    {
        _log.NoteError(error);
        EndReaders(error);
    }

    private void EndReaders(Exception? error)
    {
        _directory.Changes.End(error);
        _events.End(error);
        _queries.End(error);
        _messages.End(error);
    }
}
