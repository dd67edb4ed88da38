using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Protocols.Heartbeat;
using GossipLab.Simulation.Scenarios;
using Microsoft.AspNetCore.WebUtilities;

namespace GossipLab.Web.Features.Compare;

/// <summary>One of two compared runs.</summary>
/// <param name="Name">The label that distinguishes the run from the other one.</param>
/// <param name="Scenario">The scenario of the run.</param>
public sealed record ComparedSide(string Name, Scenario Scenario);

/// <summary>
/// Two runs with the same seed and the same commands that differ in one setting. Random draws are keyed, so both runs
/// are identical until that setting has an effect.
/// </summary>
/// <param name="Key">The identifier used in links.</param>
/// <param name="Title">The title shown in menus.</param>
/// <param name="Question">The question that the comparison answers.</param>
/// <param name="First">The run on the left.</param>
/// <param name="Second">The run on the right.</param>
/// <param name="Until">The simulated time at which the comparison ends.</param>
public sealed record ComparePair(
    string Key, string Title, string Question, ComparedSide First, ComparedSide Second, Instant Until)
{
    /// <summary>Maximum number of nodes in a comparison. Both runs are drawn node by node.</summary>
    public const int MaxNodes = 64;

    private static readonly DisseminationOptions Rounds = new() { Phase = TickPhase.LockStep, FanOut = 1 };

    /// <summary>The built-in comparisons.</summary>
    public static IReadOnlyList<ComparePair> BuiltIn { get; } =
    [
        PushAgainstExchange(), HeartbeatsAgainstSwim(), Suspicion(), Lifeguard(), Article(),
    ];

    /// <summary>The part of an address that names the parameter and its values; empty for a built-in pair.</summary>
    public string ValuesQuery { get; private init; } = "";

    /// <summary>The query of an address that reproduces this comparison.</summary>
    public string Query => FormattableString.Invariant($"pair={Key}&seed={First.Scenario.Seed}{ValuesQuery}");

    /// <summary>Returns the comparison that the query of an address names. Invalid parts get their defaults.</summary>
    public static ComparePair Read(string query)
    {
        var values = QueryHelpers.ParseQuery(query);
        string Text(string key) => values.GetValueOrDefault(key).ToString();
        var pair = Find(Text("pair"));
        if (Text("pair") == "custom" && ScenarioLibrary.Find(Text("s")) is { } run
            && SweepAxis.Parameters.Any(setting => $"{setting}" == Text("x"))
            && int.TryParse(Text("first"), out var first) && int.TryParse(Text("second"), out var second)
            && new SweepAxis(Text("x"), [first, second]) is var axis && FindError(run.Scenario, axis) is null)
        {
            pair = OfValues(run.Scenario, axis);
        }

        return ulong.TryParse(Text("seed"), out var seed) ? pair.WithSeed(seed) : pair;
    }

    /// <summary>Returns why a run cannot be compared with two values of a parameter; null if it can.</summary>
    public static string? FindError(Scenario scenario, SweepAxis axis)
    {
        if (axis.FindError() is { } error)
        {
            return error;
        }

        var sides = axis.Values.Select((_, index) => axis.Apply(scenario, index)).ToList();
        return sides.Exists(side => side.Nodes > MaxNodes)
            ? CompareText.TooMany(MaxNodes) : sides.SelectMany(ScenarioValidator.Validate).FirstOrDefault()?.ToString();
    }

    /// <summary>Returns the built-in comparison with the given key, or the first one if there is none.</summary>
    public static ComparePair Find(string? key) => BuiltIn.FirstOrDefault(pair => pair.Key == key) ?? BuiltIn[0];

    /// <summary>Returns the same comparison with another seed for both runs.</summary>
    public ComparePair WithSeed(ulong seed) => this with
    {
        First = First with { Scenario = First.Scenario with { Seed = seed } },
        Second = Second with { Scenario = Second.Scenario with { Seed = seed } },
    };

    /// <summary>Creates a comparison of one run with two values of a parameter.</summary>
    /// <param name="scenario">The scenario of both runs.</param>
    /// <param name="axis">The parameter and its two values.</param>
    public static ComparePair OfValues(Scenario scenario, SweepAxis axis)
    {
        ComparedSide Side(int index) => new(
            CompareText.Value(axis.Parameter.LabelWithUnit, axis.TextOf(index)),
            axis.Apply(scenario, index));
        var seconds = scenario.LastCommandAt.Seconds + 20;
        return new ComparePair(
            "custom", CompareText.Custom, CompareText.CustomQuestion(scenario.Name), Side(0), Side(1),
            Instant.FromMilliseconds(Math.Min(seconds, 60) * 1000))
        {
            ValuesQuery = FormattableString.Invariant(
                $"&s={scenario.Name}&x={axis.Parameter}&first={axis.Values[0]}&second={axis.Values[1]}"),
        };
    }

    private static ComparePair PushAgainstExchange() => Pair("push-pull", 24,
        new Scenario
        {
            Nodes = 32, Seed = 5, Network = Fast, Commands = [At(400, new SetValue(new NodeId(0), 7))],
            Node = new GossipNodeOptions { Dissemination = Rounds },
        },
        node => node with { Dissemination = Rounds with { Mode = DisseminationMode.PushPull } });

    private static ComparePair HeartbeatsAgainstSwim() => Pair("heartbeat-swim", 20,
        new Scenario
        {
            Nodes = 32, Seed = 9, Network = Fast, Commands = [At(3_000, new KillNode(new NodeId(3)))],
            Node = new GossipNodeOptions { MembershipKind = HeartbeatProtocol.Definition },
        },
        node => node with { MembershipKind = MembershipKind.Swim });

    private static ComparePair Suspicion() => Pair("suspicion", 20,
        new Scenario
        {
            Nodes = 32, Seed = 17, Network = Fast,
            Commands = [At(4_000, new PauseNode(new NodeId(3), TimeSpan.FromSeconds(2.5)))],
            Node = WithMembers(options => options with { UseSuspicion = false }),
        },
        _ => GossipNodeOptions.Swim);

    private static ComparePair Lifeguard() => Pair("lifeguard", 30,
        new Scenario
        {
            Nodes = 32, Seed = 23, Network = Fast,
            Commands =
            [
                At(5_000, new SlowNode(new NodeId(7), TimeSpan.FromMilliseconds(700))),
                At(25_000, new SlowNode(new NodeId(7), TimeSpan.Zero)),
            ],
            Node = WithMembers(options => options with
            {
                HealthAwareProbe = false, DynamicSuspicion = false, BuddySystem = false,
            }),
        },
        _ => GossipNodeOptions.Swim);

    // The closures in the article's code capture one loop variable, so both pushes go to the same peer.
    private static ComparePair Article() => Pair("article", 30,
        new Scenario
        {
            Nodes = 16, Seed = 4, Network = Fast, Commands = [At(3_000, new SetValue(new NodeId(1), 8))],
            Node = GossipNodeOptions.Article with
            {
                Dissemination = GossipNodeOptions.Article.Dissemination with { Peers = PeerSelection.SamePeerTwice },
            },
        },
        _ => GossipNodeOptions.Article);

    private static ComparePair Pair(
        string key, int seconds, Scenario first, Func<GossipNodeOptions, GossipNodeOptions> otherwise)
    {
        var (title, question, left, right) = CompareText.BuiltIn(key);
        first = first with { Name = key };
        return new ComparePair(
            key, title, question, new ComparedSide(left, first),
            new ComparedSide(right, first with { Node = otherwise(first.Node) }),
            Instant.FromMilliseconds(seconds * 1000));
    }

    private static NetworkOptions Fast => new()
    {
        Latency = new LatencyOptions
        {
            Kind = LatencyKind.Uniform,
            Base = TimeSpan.FromMilliseconds(20),
            Spread = TimeSpan.FromMilliseconds(30),
        },
    };

    private static GossipNodeOptions WithMembers(Func<MembershipOptions, MembershipOptions> change) =>
        GossipNodeOptions.Swim with { Membership = change(MembershipOptions.Lan) };

    private static TimedCommand At(int milliseconds, ClusterCommand command) =>
        new(Instant.FromMilliseconds(milliseconds), command);
}
