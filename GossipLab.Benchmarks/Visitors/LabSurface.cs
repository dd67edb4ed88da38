using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>The largest labs play at full speed, while a visitor steps through the rounds of a small one.</summary>
internal sealed class LabSurface() : Surface("lab", PageRoutes.Lab, PageRoutes.Home, PageRoutes.Compare,
    PageRoutes.Game, PageRoutes.Present, PageRoutes.WatchedLab, PageRoutes.StageHub)
{
    private const int Steps = 20;

    private Tab? _tab;

    internal override async Task AttackAsync(Guest hostile)
    {
        var tabs = new List<Tab>();
        for (var number = 0; number < Tabs; number++)
        {
            var tab = await hostile.OpenAsync($"/lab?{Links.Heavy(number)}&play=0");
            await tab.ClickAsync($"{Tab.Id("speed-menu")} button");
            await tab.ClickAsync(Tab.Id("max-speed"));
            tabs.Add(tab);
        }

        await Task.WhenAll(tabs.Select(tab => tab.ClickAsync(Tab.Id("play"))));
    }

    internal override async Task<TimeSpan> VisitAsync(Guest honest, int round)
    {
        var lab = Tab.Id("lab");
        _tab ??= await honest.OpenAsync("/lab?s=hello&membership=swim&nodes=64&play=0");
        await _tab.SeeAsync(lab);
        return await Tab.TimeAsync(async () =>
        {
            for (var step = 0; step < Steps; step++)
            {
                var before = await _tab.Page.GetAttributeAsync(lab, "data-t");
                await _tab.ClickAsync(Tab.Id("step-round"));
                await _tab.SeeAsync($"{lab}[data-status=paused]:not([data-t='{before}'])");
            }
        });
    }
}
