using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Six searches for the largest clusters run, while a visitor searches for a small one.</summary>
internal sealed class TuneSurface() : Surface("/tune", PageRoutes.Tune)
{
    internal override async Task AttackAsync(Guest hostile)
    {
        var tabs = new List<Tab>();
        while (tabs.Count < Tabs)
        {
            tabs.Add(await OpenAsync(hostile, nodes: 10_000 - tabs.Count, lossPercent: 5));
        }

        await Task.WhenAll(tabs.Select(StartAsync));
    }

    internal override async Task<TimeSpan> VisitAsync(Guest honest, int round)
    {
        var tab = await OpenAsync(honest, nodes: 8, lossPercent: 1 + round / 100m);
        var time = await Tab.TimeAsync(async () =>
        {
            await StartAsync(tab);
            await tab.SeeAsync($"{Tab.Id("tune")}[data-state=standing] {Tab.Id("tune-sentence")}");
        });
        await tab.Page.CloseAsync();
        return time;
    }

    private static async Task StartAsync(Tab tab)
    {
        await tab.ClickAsync(Tab.Id("tune-submit"));
        await tab.SeeAsync(Tab.Id("tune-progress"));
    }

    private static async Task<Tab> OpenAsync(Guest guest, int nodes, decimal lossPercent)
    {
        var tab = await guest.OpenAsync(PageRoutes.Tune);
        await tab.Page.FillAsync("[name=Nodes]", FormattableString.Invariant($"{nodes}"));
        await tab.Page.FillAsync("[name=LossPercent]", FormattableString.Invariant($"{lossPercent}"));
        await tab.Page.FillAsync("[name=SlowNodes]", "0");
        await tab.Page.Keyboard.PressAsync("Tab");
        return tab;
    }
}
