using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;

namespace GossipLab.Core.Hosting;

/// <summary>
/// A <see cref="GossipNode"/> with the names of its members and a real clock. It runs the turns of the node and
/// collects their effects. Only the loop of the host uses it.
/// </summary>
internal sealed class HostedNode
{
    private readonly TimerQueue _timers;
    private readonly KeyedRandom _random;

    /// <param name="options">The settings of the node.</param>
    /// <param name="book">The result of <see cref="CreateBook"/>.</param>
    /// <param name="saved">The state on the disk; null for a new node.</param>
    /// <param name="timers">The clock and the timers of the loop.</param>
    public HostedNode(NodeHostOptions options, AddressBook book, PersistedState? saved, TimerQueue timers)
    {
        Options = options;
        Book = book;
        _timers = timers;
        _random = HostRandom.For(options.Name, options.Seed);
        LoadedDisk = saved is { } state ? DiskOf(state) : null;
        Node = new GossipNode(AddressBook.Self, ProtocolOptions(), new StaticRoster(options.Voters.Count), LoadedDisk);
        book.RecordedAddress = id => Node.Swim?.AddressOf(id) ?? default;
    }

    public delegate void TurnAct(in Turn<Effects> turn);

    public NodeHostOptions Options { get; }

    public AddressBook Book { get; }

    public GossipNode Node { get; }

    /// <summary>The state with which the node was created; null for a new node.</summary>
    public NodeDisk? LoadedDisk { get; }

    public HostCounters Counters { get; } = new();

    public PendingOutput Output { get; } = new();

    public Instant Now => _timers.Now;

    /// <summary>Creates the address book with the voters and the founders.</summary>
    /// <exception cref="ArgumentException">A name or an address is invalid.</exception>
    public static AddressBook CreateBook(NodeHostOptions options)
    {
        var book = new AddressBook(options.Name, options.Address, options.MaxMembers);
        if (!TryAddVoters(book, options))
        {
            throw new ArgumentException(
                "majority writes need voters with different valid names, this node among them, and no sum",
                nameof(options));
        }

        foreach (var (name, address) in options.Founders)
        {
            if (name != options.Name && !book.TryAdd(name, address, out _))
            {
                throw new ArgumentException(
                    $"invalid member name or address: \"{name}\", \"{address}\"", nameof(options));
            }
        }

        return book;
    }

    /// <summary>Starts the node, and asks its contacts to let it join.</summary>
    public void Start() => RunTurn((in turn) =>
    {
        var founders = Enumerable.Range(0, Book.Count).Select(index => new NodeId(index)).Where(IsFounder).ToArray();
        Node.Start(turn, founders, together: Options.Founders.Count > 0, VoterCheck.MetaOf(Options.Voters));
        foreach (var contact in Options.Contacts)
        {
            if (contact != Options.Address && Book.AddContact(contact) is { IsValid: true } id)
            {
                Node.Join(turn, id, Book.GetOrAddAddress(contact));
            }
        }
    });

    /// <summary>Asks a member of the previous run to let the node join. A node with another name refuses.</summary>
    public void AskToJoin(RememberedMember member)
    {
        if (Book.TryAdd(member.Name, member.Address, out var id))
        {
            RunTurn((in turn) => Node.Swim?.AskFormerMember(turn, id));
        }
    }

    public void RunTurn(TurnAct act)
    {
        var effects = new Effects(this);
        act(new Turn<Effects>(AddressBook.Self, Now, _random, ref effects));
    }

    /// <summary>
    /// Returns whether a number is in use: the member votes, or the node knows it, asks it to join, or holds a value
    /// that it wrote.
    /// </summary>
    public bool Uses(NodeId id)
    {
        if (id.Index < Options.Voters.Count || Book.IsContact(id) || (Node.Swim?.Remembers(id) ?? true))
        {
            return true;
        }

        foreach (ref readonly var value in Node.Store.Siblings)
        {
            if (value.Writer == id)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns why a contact refuses the name of the node; null if none does.</summary>
    public BlockedJoin? FindBlockedJoin()
    {
        if (Node.Swim?.NameConflict is not { } conflict)
        {
            return null;
        }

        // The contact may need a little longer than estimated to free the name of a dead process.
        var left = conflict.IsDead && conflict.FreeAt <= Now ? TimeSpan.FromSeconds(1) : conflict.FreeAt - Now;
        return new BlockedJoin(Book.NameOf(conflict.Contact), Options.Name, Book.TextOf(conflict.Address), left);
    }

    /// <summary>Returns the value far ahead that waits for a confirmation; null if there is none.</summary>
    public UnconfirmedValue? FindUnconfirmed() => Node.TryFindUnconfirmed(Now, out var from, out var value)
        ? new UnconfirmedValue(Book.NameOf(from), value.Value, value.Generation.Number)
        : null;

    /// <summary>Copies the number of members in each state to the counters.</summary>
    public void CountMembers()
    {
        if (Node.Swim is { } swim)
        {
            for (var state = MemberState.Alive; state <= MemberState.Left; state++)
            {
                Counters.NoteMembers(state, swim.CountOf(state));
            }
        }
    }

    public NamedValue Named(VersionedValue value) =>
        new(value.Value, value.Generation.Number, Book.NameOf(value.Writer));

    public NamedMember Named(Member member) => new(
        Book.NameOf(member.Id) ?? member.Id.ToString(), Book.TextOf(member.Address), member.State,
        member.Incarnation.Number);

    // The voters get the first numbers, so that they are the fixed list of the node.
    private static bool TryAddVoters(AddressBook book, NodeHostOptions options)
    {
        var value = options.Node.Value;
        if (options.Voters.Count == 0)
        {
            return !value.NeedsMajority;
        }

        return value.NeedsMajority && value.TieBreak != TieBreak.Sum && options.Voters.Contains(options.Name)
            && options.Voters.All(name => book.GetOrAdd(name).IsValid) && book.Count == options.Voters.Count;
    }

    // Writers are ordered by name, because the numbers are valid on this node only.
    private GossipNodeOptions ProtocolOptions() => Options.Node with
    {
        Value = Options.Node.Value with { WriterOrder = Book, TwoPhaseWrites = true },
        Membership = Options.Node.Membership with
        {
            MaxMembers = Options.MaxMembers,
            ConfirmNewMembers = true,
            Rejoin = true,
        },
    };

    private NodeDisk DiskOf(PersistedState saved)
    {
        var writer = NodeId.None;
        if (saved.Writer is { } name)
        {
            Book.TryReadName(System.Text.Encoding.ASCII.GetBytes(name), out writer);
        }

        return new NodeDisk(
            new VersionedValue(saved.Value, new Generation(saved.Generation), writer),
            new Incarnation(saved.Incarnation));
    }

    private bool IsFounder(NodeId id) => id == AddressBook.Self
        || Options.Founders.Any(founder => founder.Name == Book.NameOf(id));

    private void Report(in NodeEvent what)
    {
        if (what.Rule == Rule.ValueFarAhead)
        {
            Counters.FarAhead++;
        }
        else if (what.Rule == Rule.IncarnationRefused)
        {
            Counters.RefusedIncarnations++;
        }

        Output.Events.Add(what);

        // A reconnect needs the address of a failed member, also of one that never sent to this node.
        if (what.Kind == NodeEventKind.BeliefChanged && Book.AddressOf(what.Subject) is null)
        {
            Book.SetAddress(what.Subject, Node.Swim?.AddressOf(what.Subject) ?? default);
        }
    }

    /// <summary>The side effects of the node.</summary>
    public readonly struct Effects(HostedNode hosted) : IEffects
    {
        public void Send(NodeId to, in Message message) => hosted.Output.Messages.Add((to, message));

        public void After(TimeSpan delay, in Timer timer) => hosted._timers.Add(delay, timer);

        public void Report(in NodeEvent what) => hosted.Report(what);
    }
}
