using System.Text;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// The state of the member that a <see cref="MemberlistHost"/> runs: SWIM, Serf and the names of the members.
/// It runs the turns of SWIM. Only the loop of the host changes it.
/// </summary>
internal sealed class HostedMember
{
    private readonly KeyedRandom _random;

    public HostedMember(MemberlistHostOptions options, IMemberlistTransport transport, TimeProvider time, HostLoop loop)
    {
        Options = options;
        Transport = transport;
        Time = time;
        Loop = loop;
        _random = HostRandom.For(options.Name, options.Seed);
        Book = new AddressBook(options.Name, options.Address, MemberlistHost.MaxNames, allowsAnyName: true);
        NonMember = Book.AddContact("0.0.0.0:1"); // Replaced with each use.
        Translator = new MemberlistTranslator(Book, AddressOf) { Dropped = Drop };
        Swim = new SwimMembership(AddressBook.Self, NodeAddress.Of(AddressBook.Self),
            ProtocolOptions(options.Membership ?? MembershipOptions.Lan));
        Peers = new ClusterPeers(Swim, Translator, transport, _random.Draw(DrawPurpose.Reconnect, Instant.Max));
        Contact = new ContactMonitor(Peers, time);
        var serfMember = new SerfMember(options.Name)
        {
            IsKnown = name => Swim.Remembers(Book.Find(name)),
            Dropped = Drop,
        };
        Serf = new SerfGossip(serfMember, Peers, loop.Timers);
        Book.IsNeeded = id => Swim.Remembers(id) || Book.IsContact(id);
        Book.RecordedAddress = Swim.AddressOf;
    }

    public delegate void TurnAct(in Turn<Effects> turn);

    /// <summary>Called with each message that SWIM sends.</summary>
    public required Action<NodeId, Message> Sent { get; init; }

    /// <summary>Called with each event that SWIM reports.</summary>
    public required Action<NodeEvent> Reported { get; init; }

    /// <summary>Called with each refusal or loss.</summary>
    public required Action<DropReason, string> Dropped { get; init; }

    public MemberlistHostOptions Options { get; }

    public IMemberlistTransport Transport { get; }

    public TimeProvider Time { get; }

    public HostLoop Loop { get; }

    public AddressBook Book { get; }

    /// <summary>The number that all senders share which are no members. It has the address of the last one.</summary>
    public NodeId NonMember { get; }

    public MemberlistTranslator Translator { get; }

    public SwimMembership Swim { get; }

    public ClusterPeers Peers { get; }

    public ContactMonitor Contact { get; }

    public SerfGossip Serf { get; }

    public string Name => Options.Name;

    /// <summary>Whether the programs of the cluster use Serf.</summary>
    public bool IsSerf => Translator.Program.IsStated;

    public void RunTurn(TurnAct act)
    {
        var effects = new Effects(this);
        act(new Turn<Effects>(AddressBook.Self, Loop.Timers.Now, _random, ref effects));
    }

    public void Start() => RunTurn((in turn) =>
        Swim.Start(turn, [], last: default, together: false, ToMeta(Options.Meta)));

    public void Receive(NodeId from, Message message) => RunTurn((in turn) => Swim.Receive(turn, from, message));

    public void Announce(ReadOnlyMemory<byte> meta) => RunTurn((in turn) => Swim.Announce(turn, ToMeta(meta)));

    public void Leave() => RunTurn((in turn) => Swim.Leave(turn));

    /// <summary>Takes over the settings of the program that forms the cluster.</summary>
    public void Adopt(MembershipOptions options) => Swim.Options = ProtocolOptions(options);

    public void Drop(DropReason reason, string detail) => Dropped(reason, detail);

    public string? AddressOf(NodeId id) => Book.TextOf(Swim.AddressOf(id)) ?? Book.AddressOf(id);

    /// <summary>Returns the live member that has an address, or else <see cref="NonMember"/>.</summary>
    public NodeId MemberAt(string address)
    {
        var home = Book.GetOrAddAddress(address);
        for (var place = 0; place < Swim.Roster.PlaceCount; place++)
        {
            if (Swim.TryFind(Swim.Roster[place], out var member) && member.Address == home && !member.IsGone)
            {
                return member.Id;
            }
        }

        Book.SetAddress(NonMember, home);
        return NonMember;
    }

    /// <summary>Returns a listed member; null if there is none.</summary>
    public ListedMember? Find(string name) => Find(Book.Find(name));

    public ListedMember[] ListMembers() =>
    [
        .. Enumerable.Range(0, Swim.Roster.PlaceCount).Select(place => Find(Swim.Roster[place]))
            .OfType<ListedMember>(),
    ];

    /// <summary>The death of a member that said that it leaves is no failure, whoever reports it.</summary>
    public MemberState StateOf(string member, MemberState state) =>
        state == MemberState.Dead && Serf.Member.IsLeaving(member) ? MemberState.Left : state;

    /// <summary>Returns what Serf adds to a member list; nothing in other clusters.</summary>
    public byte[] SerfState()
    {
        if (!IsSerf)
        {
            return [];
        }

        var left = ListMembers().Where(member => member.State == MemberState.Left).Select(member => member.Name);
        return SerfCodec.Write(Serf.Member.State([.. left]));
    }

    private static MembershipOptions ProtocolOptions(MembershipOptions options) => options with
    {
        MaxMembers = MemberlistHost.MaxNames,
        Rejoin = true,

        // With memberlist's 100 %, nacks arrive too late with its LAN settings.
        NackAtShareOfTimeout = Ratio.Percent(80),
    };

    private static MemberMeta ToMeta(ReadOnlyMemory<byte> meta) =>
        new(meta.IsEmpty ? null : Encoding.Latin1.GetString(meta.Span));

    private ListedMember? Find(NodeId id) =>
        Peers.Find(id) is { } listed ? listed with { State = StateOf(listed.Name, listed.State) } : null;

    /// <summary>The side effects of the protocol.</summary>
    public readonly struct Effects(HostedMember self) : IEffects
    {
        public void Send(NodeId to, in Message message) => self.Sent(to, message);

        public void After(TimeSpan delay, in Timer timer) => self.Loop.Timers.Add(delay, timer);

        public void Report(in NodeEvent what) => self.Reported(what);
    }
}
