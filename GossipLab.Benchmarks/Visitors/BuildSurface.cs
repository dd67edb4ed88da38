using GossipLab.UserNodes;
using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Six tabs check a busy script, while a visitor checks a solution.</summary>
internal class BuildSurface(string name, params string[] routes) : Surface(name, routes)
{
    /// <summary>Keeps a script busy, well within its limits for one message.</summary>
    protected const string BusyTimer = "setInterval(() => { for (let i = 0; i < 200000; i++) { } }, 1);";

    private const string Challenge = "3b";

    private Tab? _tab;

    public BuildSurface()
        : this("/build", PageRoutes.Build, PageRoutes.Challenge("{Name}"))
    {
    }

    internal override async Task AttackAsync(Guest hostile)
    {
        var tabs = new List<Tab>();
        while (tabs.Count < Tabs)
        {
            tabs.Add(await OpenAsync(hostile, ExampleNodes.SolutionOf(Challenge) + BusyTimer));
        }

        tabs.ForEach(tab => hostile.Repeat(() => CheckAsync(tab, "")));
    }

    // The server remembers nothing of an earlier check.
    internal override async Task<TimeSpan> VisitAsync(Guest honest, int round)
    {
        _tab ??= await OpenAsync(honest, ExampleNodes.SolutionOf(Challenge));
        return await Tab.TimeAsync(() => CheckAsync(_tab, "Passed"));
    }

    private static Task CheckAsync(Tab tab, string verdict) =>
        tab.RenewAsync(() => tab.ClickAsync(Tab.Id("build-run")), Tab.Id("build-verdict"), verdict);

    private static async Task<Tab> OpenAsync(Guest guest, string code)
    {
        var tab = await guest.OpenAsync(PageRoutes.Challenge(Challenge));
        await tab.SeeAsync(".cm-content");
        await tab.Page.FocusAsync(".cm-content");
        await tab.Page.Keyboard.PressAsync("ControlOrMeta+a");
        await tab.Page.Keyboard.InsertTextAsync(code);
        return tab;
    }
}
