using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Six embedded runs play a busy script, while a visitor checks a solution.</summary>
internal sealed class EmbedSurface() : BuildSurface("embed", PageRoutes.Embed)
{
    private const int Nodes = 5;

    internal override async Task AttackAsync(Guest hostile)
    {
        var setup = new UserNodeOptions("echo", Nodes) { Script = $"createNode(); {BusyTimer}" };
        var query = Links.Pack(UserNodeProtocol.Attach(new Scenario { Name = "busy", Nodes = Nodes }, setup));
        for (var number = 0; number < Tabs; number++)
        {
            var tab = await hostile.OpenAsync($"/embed?{query}&t=3600000&play=1");

            // Older builds do not ask.
            await tab.ClickAsync($"{Tab.Id("run-script")}, {Tab.Id("embed")}");
            await tab.SeeAsync(Tab.Id("embed"));
        }
    }
}
