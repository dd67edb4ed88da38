using System.Globalization;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Tune;
using Microsoft.AspNetCore.WebUtilities;

namespace GossipLab.Web.Pages.Operate;

/// <summary>Links from a watched cluster to the lab and to the search for settings, with what was observed.</summary>
internal static class WatchLinks
{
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
            Selected = CommandValidator.NodeOf(view.Outages[0].Command),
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
    public static Scenario ScenarioOf(RealClusterView view) => new()
    {
        Name = "watched",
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
