using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Tests.TestKit;

/// <summary>
/// The membership protocol of a single node. The test acts as all other nodes. Sent messages and reported events are
/// recorded in lists. Periodic timers fire only when the test triggers them, unless <see cref="IsTicking"/> is set; all
/// other timers fire when they are due.
/// </summary>
internal sealed class NodeRig
{
    private readonly PriorityQueue<Timer, (Instant Due, long Order)> _timers = new();
    private readonly List<(TimeSpan Delay, Timer Timer)> _asked = [];
    private readonly KeyedRandom _random;
    private long _timersAsked;

    /// <summary>Creates a node that has started together with the nodes it knows.</summary>
    public NodeRig(
        int self = 0, MembershipOptions? options = null, int[]? known = null, ulong seed = 1, bool isTicking = false)
        : this(self, options ?? MembershipOptions.Lan, seed)
    {
        IsTicking = isTicking;
        var ids = Array.ConvertAll(known ?? [], index => new NodeId(index));
        Act((node, turn) => node.Start(turn, ids, Incarnation.Zero, together: true));
    }

    private NodeRig(int self, MembershipOptions options, ulong seed)
    {
        Self = new NodeId(self);
        Node = new SwimMembership(Self, NodeAddress.Of(Self), options);
        _random = new KeyedRandom(seed, self);
    }

    private delegate void Verb(SwimMembership node, Turn<RecordingEffects> turn);

    public NodeId Self { get; }

    public SwimMembership Node { get; }

    public bool IsTicking { get; private init; }

    public Instant Now { get; private set; }

    public List<Sending> Sent { get; } = [];

    public List<NodeEvent> Reports { get; } = [];

    public Instant NextDue => _timers.TryPeek(out _, out var key) ? key.Due : Instant.Max;

    /// <summary>The queued updates, in the order in which they will be sent.</summary>
    public IReadOnlyList<Rumor> Rumors => Node.View().Rumors;

    public int Health => Node.View().Health;

    /// <summary>Creates a node with a stored incarnation that starts alone or together with others.</summary>
    public static NodeRig Fresh(
        int self = 0, uint last = 0, bool isTicking = false, Instant now = default, int[]? known = null)
    {
        var rig = new NodeRig(self, MembershipOptions.Lan, seed: 1) { Now = now, IsTicking = isTicking };
        var ids = Array.ConvertAll(known ?? [], index => new NodeId(index));
        rig.Act((node, turn) => node.Start(turn, ids, new Incarnation(last), together: known is not null));
        return rig;
    }

    /// <summary>Creates a node that restarts with a stored incarnation, alone or together with others.</summary>
    public static NodeRig Restarted(uint last, MembershipOptions options, int[]? known = null)
    {
        var rig = new NodeRig(0, options, seed: 1);
        var ids = Array.ConvertAll(known ?? [], index => new NodeId(index));
        rig.Act((node, turn) => node.Start(turn, ids, new Incarnation(last), together: known is not null));
        return rig;
    }

    /// <summary>Creates a node whose probe order starts with the given member.</summary>
    public static NodeRig WhoProbesFirst(int subject, int[] known, MembershipOptions? options = null)
    {
        for (var seed = 1ul; ; seed++)
        {
            var scout = new NodeRig(0, options, known, seed);
            scout.Tick(TimerKind.ProbeTick);
            if (scout.Node.View().Probe is { } probe && probe.Subject.Index == subject)
            {
                return new NodeRig(0, options, known, seed);
            }
        }
    }

    public void StartAgain() => Act((node, turn) => node.Start(turn, [], Incarnation.Zero, together: true));

    public Member Member(int id) =>
        Node.TryFind(new NodeId(id), out var member) ? member : throw new ArgumentException($"n{id} is unknown");

    public MemberState? StateOf(int id) => Node.StateOf(new NodeId(id));

    /// <summary>Returns the rules under which events about a member were reported.</summary>
    public Rule[] RulesAbout(int id) =>
        [.. Reports.Where(what => what.Subject.Index == id).Select(what => what.Rule)];

    public Sending[] SentOf(MessageKind kind) => [.. Sent.Where(sending => sending.Kind == kind)];

    /// <summary>Clears the recorded messages and events.</summary>
    public void Clear()
    {
        Sent.Clear();
        Reports.Clear();
    }

    /// <summary>Clears the queued updates.</summary>
    public void ClearRumors() => Node.Rumors.Prune(0);

    public void Receive(int from, Message message) =>
        Act((node, turn) => node.Receive(turn, new NodeId(from), message));

    /// <summary>Delivers gossip from a node that is not part of the test.</summary>
    public void Hear(params MemberUpdate[] updates) => Receive(99, Message.Gossip(MemberUpdates.Of(updates)));

    public void Join(int contact) => Act((node, turn) => node.Join(turn, new NodeId(contact)));

    /// <summary>Joins through a contact of which only the address is known.</summary>
    public void Join(int contact, NodeAddress address) =>
        Act((node, turn) => node.Join(turn, new NodeId(contact), address));

    public void Leave() => Act((node, turn) => node.Leave(turn));

    public void Announce(string meta) => Act((node, turn) => node.Announce(turn, new MemberMeta(meta)));

    /// <summary>Fires a periodic timer now.</summary>
    public void Tick(TimerKind kind) => Act((node, turn) => node.Fire(turn, Timer.Of(kind)));

    /// <summary>Continues probing until it is a member's turn. All other members reply immediately.</summary>
    public void Probe(int subject)
    {
        for (var tries = 0; tries < 100; tries++)
        {
            Tick(TimerKind.ProbeTick);
            var ping = Sent.Last(sending => sending.Kind == MessageKind.Ping);
            if (ping.To.Index == subject)
            {
                return;
            }

            Receive(ping.To.Index, Message.Ack(ping.Message.Sequence));
        }

        throw new InvalidOperationException($"n{subject} is never probed");
    }

    /// <summary>Advances the time and executes all due events.</summary>
    public void Run(double milliseconds) => RunUntil(Now + TimeSpan.FromMilliseconds(milliseconds));

    public void RunUntil(Instant end)
    {
        while (NextDue <= end)
        {
            FireNext();
        }

        Now = end;
    }

    public void FireNext()
    {
        _timers.TryDequeue(out var timer, out var key);
        Now = key.Due;
        Act((node, turn) => node.Fire(turn, timer));
    }

    /// <summary>Sets the clock without executing any events.</summary>
    public void StandAt(Instant now) => Now = now;

    private static bool IsPeriodic(TimerKind kind) => kind is TimerKind.ProbeTick or TimerKind.GossipTick
        or TimerKind.SyncTick or TimerKind.ReconnectTick;

    private void Act(Verb verb)
    {
        var effects = new RecordingEffects(Sent, _asked, Reports);
        verb(Node, new Turn<RecordingEffects>(Self, Now, _random, ref effects));
        foreach (var (delay, timer) in _asked)
        {
            if (IsTicking || !IsPeriodic(timer.Kind))
            {
                _timers.Enqueue(timer, (Now + delay, _timersAsked++));
            }
        }

        _asked.Clear();
    }
}
