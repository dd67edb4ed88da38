using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Six sweeps of the largest clusters run, while a visitor runs the default one.</summary>
internal sealed class SweepSurface() : Surface("/sweep", PageRoutes.Sweep)
{
    /// <summary>Starts the sweep in the form of a page, and waits for a text about its progress.</summary>
    public static async Task StartAsync(Tab tab, string progress)
    {
        await tab.ClickAsync(Tab.Id("sweep-submit"));
        await tab.SeeAsync(Tab.Id("sweep-progress"), progress);
    }

    internal override async Task AttackAsync(Guest hostile)
    {
        var tabs = new List<Tab>();
        while (tabs.Count < Tabs)
        {
            tabs.Add(await hostile.OpenAsync($"/sweep?x=nodes&from=6000&to=10000&step=1000&seeds={2000 - tabs.Count}"));
        }

        await Task.WhenAll(tabs.Select(tab => StartAsync(tab, "")));
    }

    internal override async Task<TimeSpan> VisitAsync(Guest honest, int round)
    {
        var tab = await honest.OpenAsync($"/sweep?seeds={500 + round}");
        var time = await Tab.TimeAsync(() => StartAsync(tab, "Done"));
        await tab.Page.CloseAsync();
        return time;
    }
}
