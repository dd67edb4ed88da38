using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Links open the largest labs a day ahead, while a visitor follows a link to the tenth minute.</summary>
internal sealed class LinkSurface() : Surface("link", PageRoutes.TuneRun("{id}", "{point:int}", "{run:int}"))
{
    private Tab? _tab;

    internal override async Task AttackAsync(Guest hostile)
    {
        for (var number = 0; number < Tabs; number++)
        {
            await hostile.OpenAsync($"/lab?{Links.Heavy(number)}&t=86400000");
        }
    }

    internal override async Task<TimeSpan> VisitAsync(Guest honest, int round)
    {
        _tab ??= await honest.OpenAsync(PageRoutes.Glossary);
        return await Tab.TimeAsync(async () =>
        {
            await _tab.FollowAsync($"/lab?s=hello&membership=swim&nodes=400&t=600000&seed={round}");
            await _tab.SeeAsync($"{Tab.Id("lab")}[data-seed='{round}'][data-t='600000']");
        });
    }
}
