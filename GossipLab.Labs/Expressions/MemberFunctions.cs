using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Labs.Expressions.FunctionTable;

namespace GossipLab.Labs.Expressions;

/// <summary>
/// The functions for the beliefs of the nodes about each other, and for the actual state of the nodes.
/// </summary>
internal static class MemberFunctions
{
    public static IReadOnlyList<ExpressionFunction> All { get; } =
    [
        new("up", [OneNode], ExpressionType.Truth, "Whether a node is running. Other nodes cannot know this for sure.",
            (run, given) => ExpressionValue.Of(run.Cluster.Condition(run.Node(given[0])).IsUp)),
        new("belief", [new("observer", ExpressionType.Node, []), new("subject", ExpressionType.Node, [])],
            ExpressionType.Text,
            "The belief of a node about another node: 'alive', 'suspect', 'dead', 'left' or 'unknown'.",
            (run, given) => ExpressionValue.Of(run.Belief(run.Node(given[0]), run.Node(given[1])))),
        Count("suspicions", "Number of pairs of a running node and a member that it suspects.",
            run => run.Beliefs.Suspicions),
        Count("deaths", "Number of pairs of a running node and a member that it believes dead.",
            run => run.Beliefs.Deaths),
        Count("false_suspicions", "Number of false suspicions of running nodes; overlapping ones count once.",
            run => run.Beliefs.FalseSuspicions),
        Count("false_deaths", "Number of times a running node was believed dead; overlapping ones count once.",
            run => run.Beliefs.FalseDeaths),
        Count("refutations", "Number of refutations by all nodes.", run => run.Beliefs.Refutations),
        OfNode("suspecting", "Number of running nodes that suspect a node.", (run, node) =>
            run.Beliefs.Suspecting(run.Node(node))),
        OfNode("burying", "Number of running nodes that believe a node dead.", (run, node) =>
            run.Beliefs.BelievingDead(run.Node(node))),
        OfNode("incarnation", "The incarnation of a node; 0 without a failure detector.", (run, node) =>
            run.Cluster.Node(run.Node(node)).Disk.Incarnation.Number),
        OfNode("live_members", "Number of members that a node believes alive, including itself.", (run, node) =>
        {
            var roster = run.Cluster.Node(run.Node(node)).Roster;
            var live = 0;
            for (var place = 0; place < roster.PlaceCount; place++)
            {
                if (roster[place] is { IsValid: true } id && roster.IsLive(id))
                {
                    live++;
                }
            }

            return live;
        }),
        Count("leaders", "Number of nodes that any node regards as leader: the lowest id that it believes alive.",
            run => run.Leaders),
        OfNode("detection_time", "Seconds from the last crash of a node until another node believed it dead.",
            (run, node) => run.DetectionTime(run.Node(node))),
        Count("disagreement", "Share of pairs of running nodes whose views of the members differ, 0 to 1.",
            run => run.Disagreement),
        Count("false_beliefs", "Share of pairs (running node, other node) with a false belief, 0 to 1.",
            run => run.FalseBeliefs),
        OfNode("health", "Local health score of a node; 0 is healthy. Probe timeouts grow by a factor of score + 1.",
            (run, node) => run.Cluster.Node(run.Node(node)).Swim?.View().Health ?? 0),
        new("suspicion_time", [Whole("confirmations", 0, Scenario.MaxNodes)], ExpressionType.Number,
            "Seconds until a suspicion times out with this number of confirmations.",
            (run, given) => new ExpressionValue(run.Cluster.Scenario.Node.Membership
                .SuspicionTime(run.Cluster.NodeCount, (int)given[0].Number).TotalSeconds)),
        new("strength", [OneOf("state", StatementStrength.States), Whole("incarnation", 1, 2)], ExpressionType.Number,
            "Number of the six statements (alive, suspect, dead at incarnation 1 or 2) that this one overrides.",
            (_, given) => new ExpressionValue(StatementStrength.Of(given[0].Text ?? "", (uint)given[1].Number))),
        Count("probe_interval", "Seconds between two probes of a node.",
            run => run.Cluster.Scenario.Node.Membership.ProbeInterval.TotalSeconds),
        Count("sync_interval", "Seconds between two push/pull synchronizations of a node; 0 if disabled.",
            run => run.Cluster.Scenario.Node.Membership.SyncInterval.TotalSeconds),
        Count("reconnect_interval", "Seconds between two attempts of a node to reach a dead member; 0 if disabled.",
            run => run.Cluster.Scenario.Node.Membership.ReconnectInterval.TotalSeconds),
        Count("helpers", "Number of members that a node asks for an indirect probe: k in the SWIM paper.",
            run => run.Cluster.Scenario.Node.Membership.IndirectChecks),
        Count("loss", "Present share of messages that the network loses at random, 0 to 1.",
            run => run.Cluster.Network.Loss.Value),
    ];
}
