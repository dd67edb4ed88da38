using System.Globalization;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Design;
using GossipLab.Web.Features.Tune;
using Microsoft.AspNetCore.WebUtilities;

namespace GossipLab.Web.Pages.Operate;

/// <summary>Links from a watched cluster to the lab and to the search for settings, with what was observed.</summary>
internal static class WatchLinks
{
    private const string ReplayName = "watched";

    private static readonly TimeSpan Before = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Returns a link to a simulated run in which the same nodes stop, pause and return at the same times as in the
    /// last ten minutes; null if nothing happened or if the simulator does not know the program's protocol.
    /// </summary>
    public static string? ToLab(RealClusterView view)
    {
        if (view.Options.Watched is not { IsSimulated: true } || view.Outages.Count == 0)
        {
            return null;
        }

        var scenario = ScenarioOf(view);
        return ScenarioValidator.Validate(scenario).Count > 0 ? null : LabLinkWriter.Share(new LabLink
        {
            Scenario = scenario,
            StandAt = Instant.Zero + OutageHistory.WarmUp - Before,
            Selected = CommandValidator.NodeOf(scenario.Commands[0].Command),
        });
    }

    /// <summary>
    /// Returns a link to the search for settings for a cluster of this size; null for other protocols.
    /// </summary>
    public static string? ToTune(RealClusterView view)
    {
        if (view.Options.Watched is not { UsesSwim: true })
        {
            return null;
        }

        // Members that are suspected although they answer are slow or overloaded.
        var slow = view.Problems.Count(one => one is { Problem: null, Belief: not ObservedBelief.Alive });
        return QueryHelpers.AddQueryString(PageRoutes.Tune, new Dictionary<string, string?>
        {
            [TuneForm.NodesKey] = view.Nodes.ToString(CultureInfo.InvariantCulture),
            [TuneForm.SlowKey] = slow.ToString(CultureInfo.InvariantCulture),
        });
    }

    /// <summary>Returns the simulated run with the members and the outages of a watched cluster.</summary>
    public static Scenario ScenarioOf(RealClusterView view)
    {
        var plain = WithoutRoles(view);
        var names = plain.NodeNames.ToList();
        if (view.Options.Watched?.Shards is not { } shards || !shards.Names.Order().SequenceEqual(names.Order()))
        {
            return plain;
        }

        var numbering = new NodeNumbering(plain.Nodes, [.. shards.Names.Select(name => names.IndexOf(name))]);
        var replicated = numbering.Apply(plain) with { NodeNames = shards.Names, Node = shards.Protocol };
        return ScenarioValidator.Validate(replicated).Count == 0 ? replicated : plain;
    }

    /// <summary>Returns whether a run was made from a watched cluster.</summary>
    public static bool IsReplay(Scenario scenario) => scenario.Name == ReplayName;

    private static Scenario WithoutRoles(RealClusterView view) => new()
    {
        Name = ReplayName,
        Nodes = view.Nodes,
        NodeNames = NamesOf(view),
        Node = view.Options.Watched?.Protocol ?? view.Options.Simulated with { MembershipKind = MembershipKind.Swim },
        Commands = view.Outages,
    };

    // A scenario allows fewer names than real programs do. The other nodes get their numbers.
    private static string[] NamesOf(RealClusterView view)
    {
        var used = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        return [.. view.Names.Full.Select(name => CommandValidator.IsName(name) && used.Add(name) ? name : "")];
    }
}
