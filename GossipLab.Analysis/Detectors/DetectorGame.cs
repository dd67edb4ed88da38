using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols.Akka;
using GossipLab.Simulation.Protocols.Manual;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Detectors;

/// <summary>Why a member falls silent.</summary>
public enum GameFaultKind
{
    /// <summary>Its process is killed.</summary>
    Kill,

    /// <summary>Its process is paused for some seconds.</summary>
    Pause,

    /// <summary>Its link to the player is cut for some seconds.</summary>
    CutLink,
}

/// <summary>A fault of a game.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Member">The member that falls silent.</param>
/// <param name="At">The time in the game.</param>
/// <param name="Length">How long a pause or a cut lasts; zero for a kill.</param>
public sealed record GameFault(GameFaultKind Kind, NodeId Member, Instant At, TimeSpan Length);

/// <summary>
/// "You are the detector": for one minute the player decides for n0 which members are dead, and failure detectors get
/// the same faults. A game is a scenario, and the decisions are its commands.
/// </summary>
/// <param name="Seed">Chooses the faults. The same seed gives the same faults.</param>
public sealed record DetectorGame(ulong Seed)
{
    /// <summary>Number of nodes. Redis still has a majority after three kills.</summary>
    public const int Nodes = 7;

    /// <summary>The name of the scenario of a game.</summary>
    public const string ScenarioName = "you-are-the-detector";

    // The slowest rival needs about 10 s for a kill, and a pause or a cut is over before the next fault.
    private const int FirstFaultMs = 3_000, BetweenFaultsMs = 13_000, JitterMs = 3_000;
    private const int MinLengthMs = 3_000, MaxLengthMs = 9_000;

    // The rivals learn the usual intervals before their game begins.
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(20);

    private static readonly LatencyOptions Latency =
        new() { Base = TimeSpan.FromMilliseconds(20), Spread = TimeSpan.FromMilliseconds(20) };

    /// <summary>The end of a game: 60 s.</summary>
    public static Instant End { get; } = Instant.FromMilliseconds(60_000);

    /// <summary>The node for which the player decides.</summary>
    public static NodeId Player => ManualProtocol.Player;

    /// <summary>
    /// The detectors that get the same faults. Akka's split-brain resolver waits until after the game: with its default
    /// it would take four faults in a minute for an unstable cluster, and end all processes.
    /// </summary>
    public static IReadOnlyList<ComparedDetector> Rivals { get; } =
    [
        ComparedDetector.Swim,
        ComparedDetector.Redis5,
        ComparedDetector.Akka with
        {
            Node = AkkaProtocol.StableAfter.With(ComparedDetector.Akka.Node, TimeSpan.FromMinutes(10)),
        },
    ];

    /// <summary>Four faults of different members, in order of time. Each kind occurs.</summary>
    public IReadOnlyList<GameFault> Faults => DrawFaults();

    /// <summary>The run before any decision of the player.</summary>
    public Scenario Scenario => ScenarioOf(new() { MembershipKind = ManualProtocol.Definition }, TimeSpan.Zero);

    /// <inheritdoc cref="ManualProtocol.AskFriend"/>
    public static ClusterCommand AskFriend(NodeId member) => ManualProtocol.AskFriend(member);

    /// <inheritdoc cref="ManualProtocol.DeclareDead"/>
    public static ClusterCommand DeclareDead(NodeId member) => ManualProtocol.DeclareDead(member);

    /// <summary>Returns what the player may see of a run; empty if it is no game.</summary>
    /// <param name="cluster">The run.</param>
    public static IReadOnlyList<MemberContact> ReadContacts(SimulatedCluster cluster) =>
        (cluster.Node(Player).Protocol as ManualNode)?.ReadContacts(cluster.Now) ?? [];

    /// <summary>Plays the run of the player again, and returns its score.</summary>
    /// <param name="played"><see cref="Scenario"/> with the decisions of the player.</param>
    public GameScore Score(Scenario played) => Play(played, TimeSpan.Zero);

    /// <summary>Plays the same faults with a failure detector, and returns the score of its n0.</summary>
    /// <param name="rival">The detector.</param>
    public GameScore Score(ComparedDetector rival) => Play(ScenarioOf(rival.Node, WarmUp), WarmUp);

    private static IEnumerable<TimedCommand> CommandsOf(GameFault fault, Instant at) => fault.Kind switch
    {
        GameFaultKind.Kill => [new(at, new KillNode(fault.Member))],
        GameFaultKind.Pause => [new(at, new PauseNode(fault.Member, fault.Length))],
        _ => [new(at, new CutLink(Player, fault.Member, BothWays: true)), new(at + fault.Length, new HealNetwork())],
    };

    private static T TakeAny<T>(List<T> items, ref Rng rng)
    {
        var place = rng.Below(items.Count);
        var item = items[place];
        items.RemoveAt(place);
        return item;
    }

    private List<GameFault> DrawFaults()
    {
        var rng = new KeyedRandom(Seed, Player.Index).Draw(DrawPurpose.Scenario, Instant.Zero);
        var members = Enumerable.Range(1, Nodes - 1).Select(index => new NodeId(index)).ToList();
        var kinds = Enum.GetValues<GameFaultKind>().ToList();
        kinds.Add(kinds[rng.Below(kinds.Count)]);
        var faults = new List<GameFault>();
        while (kinds.Count > 0)
        {
            var kind = TakeAny(kinds, ref rng);
            var member = TakeAny(members, ref rng);
            var at = Instant.FromMilliseconds(FirstFaultMs + faults.Count * BetweenFaultsMs + rng.Below(JitterMs));
            var length = TimeSpan.FromMilliseconds(MinLengthMs + rng.Below(MaxLengthMs - MinLengthMs));
            faults.Add(new GameFault(kind, member, at, kind == GameFaultKind.Kill ? TimeSpan.Zero : length));
        }

        return faults;
    }

    private Scenario ScenarioOf(GossipNodeOptions node, TimeSpan warmUp) => new()
    {
        Name = ScenarioName,
        Seed = Seed,
        Nodes = Nodes,
        Node = node,
        Network = new NetworkOptions { Latency = Latency },
        Commands = [.. Faults.SelectMany(fault => CommandsOf(fault, fault.At + warmUp))],
    };

    private GameScore Play(Scenario scenario, TimeSpan warmUp)
    {
        var watch = new VerdictWatch(warmUp);
        new SimulatedCluster(scenario, watch).RunUntil(End + warmUp);
        return new GameScore(Faults, watch.Verdicts);
    }

    private sealed class VerdictWatch(TimeSpan warmUp) : IClusterObserver
    {
        public List<GameVerdict> Verdicts { get; } = [];

        public bool UsesEventNumbers => false;

        public void OnCommand(in TraceStamp stamp, ClusterCommand command)
        {
            // The faults are known.
        }

        public void OnReported(in TraceStamp stamp, in NodeEvent what)
        {
            if (stamp.Node != Player || what.Kind != NodeEventKind.BeliefChanged)
            {
                return;
            }

            var member = what.Subject;
            var standing = Verdicts.FindIndex(verdict => verdict.Member == member && !verdict.IsRetracted);
            if (what.State == MemberState.Dead && standing < 0)
            {
                Verdicts.Add(new GameVerdict(member, stamp.At - warmUp));
            }
            else if (what.State is MemberState.Alive or MemberState.Suspect && standing >= 0)
            {
                Verdicts[standing] = Verdicts[standing] with { IsRetracted = true };
            }
        }
    }
}
