using GossipLab.Core.Nodes;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Parts;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;
using GossipLab.Views.Race;

namespace GossipLab.Screens.Routes;

/// <summary>Opens the screen for an address. The site has the paths and queries of the dashboard.</summary>
public static class ScreenRouter
{
    private static readonly Uri Root = new("http://localhost");

    /// <summary>Returns the address for a path with its query, such as <c>/lab?s=hello</c>.</summary>
    public static Uri AddressOf(string path) => new(Root, path);

    /// <summary>Opens a screen. Any address has one; it may say that there is no such page.</summary>
    public static async Task<SiteScreen> OpenAsync(ScreenHost host, Uri address) => address.AbsolutePath switch
    {
        PageRoutes.Home => new SiteHome(host),
        PageRoutes.Lab => OpenLab(host, address),
        PageRoutes.Game => new SiteGame(host, address),
        PageRoutes.Compare => await OpenRaceAsync(host, address),
        PageRoutes.Embed => await OpenEmbedAsync(host, address),
        _ when SiteCourse.FindStep(address) is { } step => await OpenLesson.ReadAsync(host, step.Slug) is { } lesson
            ? await SiteCourse.OpenAsync(host, lesson, address) : LessonNotFound(host),
        _ => new SiteNotice(host, SiteText.NotFound, LessonText.NotFoundText, [new(SiteText.ToLab, PageRoutes.Lab)]),
    };

    /// <summary>Returns why a browser cannot simulate the nodes of a scenario; null if it can.</summary>
    public static string? FindSizeError(Scenario scenario)
    {
        var max = ScreenHost.Limits.MaxNodesOf(scenario);
        if (scenario.Nodes <= max)
        {
            return null;
        }

        return scenario.Node.MembershipKind == MembershipKind.Static
            ? SiteText.SizeWithoutDetector(scenario.Nodes, max) : SiteText.SizeOf(scenario.Nodes, max);
    }

    private static SiteScreen OpenLab(ScreenHost host, Uri address)
    {
        var link = ReadLink(host, address);
        return FindNotice(host, link, address) ?? (SiteScreen)new SiteLab(host, link);
    }

    private static async Task<SiteScreen> OpenEmbedAsync(ScreenHost host, Uri address)
    {
        var query = LinkQuery.Read(address);
        if (query.GetValueOrDefault(LinkKeys.Lesson) is { } slug)
        {
            return await OpenLesson.ReadAsync(host, slug) is { } lesson
                ? await SiteEmbed.OpenAsync(host, lesson.Lesson, address) : LessonNotFound(host);
        }

        var link = ReadLink(host, address);
        link = link with { Plays = link.Plays && link.PlaysOn };
        return FindNotice(host, link, address) ?? (SiteScreen)new SiteEmbed(host, link);
    }

    private static async Task<SiteScreen> OpenRaceAsync(ScreenHost host, Uri address)
    {
        if (LinkQuery.Read(address).GetValueOrDefault("pair") is null or DetectorChoice.PairKey)
        {
            return await SiteRace.OpenAsync(host, address);
        }

        LinkBlock race = new(SiteText.ToRace, PageRoutes.Compare);
        return ForDashboard(host, SiteText.NeedsDashboard, SiteText.OtherComparison, address, race);
    }

    private static LabLink ReadLink(ScreenHost host, Uri address)
    {
        var link = LabLinkReader.Read(address);
        return link with
        {
            Scenario = address.Query.Length > 1 ? link.Scenario : ScenarioLibrary.All[0].Scenario,
            Plays = link.Plays && !host.PrefersStill,
        };
    }

    private static SiteNotice? FindNotice(ScreenHost host, LabLink link, Uri address)
    {
        LinkBlock lab = new(SiteText.ToLab, PageRoutes.Lab);
        if (link.Scenario.UserCode is not null)
        {
            return ForDashboard(host, SiteText.NeedsDashboard, SiteText.HasUserCode, address, lab);
        }

        return FindSizeError(link.Scenario) is { } error
            ? ForDashboard(host, SiteText.TooLarge, error, address, lab) : null;
    }

    private static SiteNotice ForDashboard(ScreenHost host, string title, string text, Uri address, LinkBlock other) =>
        new(host, title, text,
            [Blocks.ToDashboard(address.PathAndQuery), new(SiteText.GetDashboard, Blocks.GetDashboard), other]);

    private static SiteNotice LessonNotFound(ScreenHost host) =>
        new(host, LessonText.NotFound, LessonText.NotFoundText, [new(LessonText.All, PageRoutes.Learn)]);
}
