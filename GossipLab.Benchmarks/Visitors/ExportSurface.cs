using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>
/// Six tabs save long recordings and six connections fetch the files of a sweep, again and again, while a visitor saves
/// a short recording and fetches the same files once.
/// </summary>
internal sealed class ExportSurface() : Surface("export", PageRoutes.SweepFile("{id}", "{ending}"),
    PageRoutes.TuneFile("{id}"), "/join/api/recording")
{
    private static readonly string[] Endings = ["csv", "json", "svg"];

    private string[] _files = [];
    private Tab? _tab;

    internal override async Task<Target> PrepareAsync(Venue venue)
    {
        await using var author = venue.Invite(venue.Dashboard);
        var tab = await author.OpenAsync("/sweep?x=nodes&from=2&to=11&step=1&seeds=2000");
        await SweepSurface.StartAsync(tab, "Done");
        await tab.Page.WaitForURLAsync("**/sweep?id=*");
        var id = tab.Page.Url.Split("id=")[1];
        _files = Array.ConvertAll(Endings, ending => PageRoutes.SweepFile(id, ending));
        return venue.Dashboard;
    }

    internal override async Task AttackAsync(Guest hostile)
    {
        var tabs = new List<Tab>();
        while (tabs.Count < Tabs)
        {
            tabs.Add(await OpenAsync(hostile, $"membership=swim&nodes=200&seed={tabs.Count}", ms: 120_000));
        }

        foreach (var tab in tabs)
        {
            hostile.Repeat(() => SaveAsync(tab));
            hostile.Repeat(() => FetchAsync(hostile));
        }
    }

    // The server does not keep the recordings of labs.
    internal override async Task<TimeSpan> VisitAsync(Guest honest, int round)
    {
        _tab ??= await OpenAsync(honest, "membership=swim", ms: 30_000);
        return await Tab.TimeAsync(async () =>
        {
            await SaveAsync(_tab);
            await FetchAsync(honest);
        });
    }

    private static async Task<Tab> OpenAsync(Guest guest, string query, int ms)
    {
        var tab = await guest.OpenAsync($"/lab?s=hello&{query}&t={ms}");
        await tab.SeeAsync($"{Tab.Id("lab")}[data-t='{ms}']");
        return tab;
    }

    private static async Task SaveAsync(Tab tab)
    {
        await tab.ClickAsync($"{Tab.Id("more")} button");
        var file = await tab.Page.RunAndWaitForDownloadAsync(() => tab.ClickAsync(Tab.Id("save-recording")));
        await file.DeleteAsync();
    }

    private async Task FetchAsync(Guest guest)
    {
        foreach (var file in _files)
        {
            await using var content = await guest.Http.GetStreamAsync(file);
            await content.CopyToAsync(Stream.Null);
        }
    }
}
