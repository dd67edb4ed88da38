using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Six of the largest drawings with a forecast are open, while a visitor waits for a small one's.</summary>
internal sealed class DesignSurface() : Surface("/design", PageRoutes.Design)
{
    private Tab? _tab;

    internal override async Task AttackAsync(Guest hostile)
    {
        for (var number = 0; number < Tabs; number++)
        {
            await hostile.OpenAsync($"{PathOf(nodes: 1_000, number, crashMs: 3_600_000)}&lossPercent=30");
        }
    }

    internal override async Task<TimeSpan> VisitAsync(Guest honest, int round)
    {
        _tab ??= await honest.OpenAsync(PageRoutes.Design);
        await _tab.FollowAsync(PageRoutes.Messages);
        await _tab.SeeAsync(Tab.Id("diagnose-guide"));
        return await Tab.TimeAsync(async () =>
        {
            await _tab.FollowAsync(PathOf(nodes: 100, round, crashMs: 60_000));
            await _tab.SeeAsync(Tab.Id("design-forecast"), "of 21 seeds");
        });
    }

    private static string PathOf(int nodes, int seed, long crashMs) => "/design?" + Links.Pack(new Scenario
    {
        Name = "drawn",
        Nodes = nodes,
        Seed = 100 * (ulong)seed,
        Node = GossipNodeOptions.Swim,
        Commands = [new(Instant.FromMilliseconds(crashMs), new KillNode(new NodeId(1)))],
    });
}
