using GossipLab.Screens.Parts;
using GossipLab.Views.Links;
using static GossipLab.Site.Pages.HtmlPage;

namespace GossipLab.Site.Pages;

/// <summary>The pages of the dashboard that need a server. Each says what it does, and how to get it.</summary>
internal static class DashboardPages
{
    private const string Tour = "/docs/guide/tour";

    private static readonly Feature[] Features =
    [
        new(PageRoutes.Class, "Teach a class", "/docs/guide/teach",
            "Students answer the questions of a lesson from their phones, and the projector shows all answers."),
        new(PageRoutes.Present, "Present a lesson", $"{Tour}#teach",
            "A lesson or a lab fills the projector, with speaker notes on a second screen."),
        new(PageRoutes.Build, "Write your own node", "/docs/guide/write-a-node",
            "Your code runs in the simulator and is judged with many seeds. A failed run can be replayed."),
        new(PageRoutes.Design, "Draw a cluster", $"{Tour}#draw-your-cluster",
            "You draw zones, nodes, links and faults, and run the cluster."),
        new(PageRoutes.Sweep, "Sweep a setting", $"{Tour}#comparisons-sweeps-and-tuning",
            "One scenario runs with many seeds at each value of a setting, and a chart shows the results."),
        new(PageRoutes.Model, "Models", "/docs/reference/papers",
            "The formulas of the papers are compared with simulated runs."),
        new(PageRoutes.Real, "Real nodes and live clusters", "/docs/guide/live-clusters",
            "The same node runs as real processes, or you watch what the members of Serf, Consul or Redis believe."),
        new(PageRoutes.Diagnose, "Diagnose logs", $"{Tour}#diagnosis-from-logs",
            "From the logs of Consul, Serf, Redis and others, GossipLab lists who is down and the likely causes."),
        new(PageRoutes.Tune, "Tune a cluster", "/docs/guide/tuning",
            "From your configuration, GossipLab searches settings that meet your limits."),
    ];

    public static IEnumerable<HtmlPage> All =>
    [
        Overview(), .. Features.Select(PageOf),
        Moved(PageRoutes.Messages, "Log messages", "/docs/reference/messages"),
        Moved(PageRoutes.Protocol, "Protocol", "/docs/reference/protocol"),
    ];

    private static HtmlPage Overview()
    {
        const string Route = Blocks.GetDashboard;
        const string Description = "The dashboard is GossipLab on your own computer. It has all that needs a server.";
        var lines = Features.Select(one => $"<li>{Link(Route, one.Route, one.Title)}. {Encode(one.Text)}</li>");
        return new HtmlPage(Route, "The dashboard", Description, $"""
            <article class="prose">
            <h1>The dashboard</h1>
            <p class="intro">{Description}</p>
            <ul>{string.Concat(lines)}</ul>
            {HowToGet(Route, PageRoutes.Home)}
            </article>
            """);
    }

    private static HtmlPage PageOf(Feature feature) => new(feature.Route, feature.Title, feature.Text, $"""
        <article class="prose">
        <h1>{Encode(feature.Title)}</h1>
        <p class="intro">{Encode(feature.Text)} {Link(feature.Route, feature.Guide, "Read the guide")}.</p>
        <p class="callout" data-testid="notice">This site consists of plain files, so it cannot do that.
        {Link(feature.Route, Blocks.GetDashboard, "The dashboard")} on your own computer can.</p>
        {HowToGet(feature.Route, feature.Route)}
        </article>
        """);

    private static string HowToGet(string from, string route) => $"""
        <h2>How to get it</h2>
        <ol>
        <li>Unpack {Link(from, "/docs/guide/download", "the download")} for your system and start
        <code>gossiplab</code>. Or, with the .NET 11 SDK and the source code, run
        <code>dotnet run --project GossipLab.Web</code>.</li>
        <li>Open <a id="local" href="http://localhost:5080{route}">localhost:5080{route.TrimEnd('/')}</a>.</li>
        </ol>
        """;

    private static HtmlPage Moved(string route, string title, string document) =>
        new(route, title, title, $"""
            <article class="prose"><h1>{title}</h1><p>{Link(route, document, "This page is one of the documents")}.</p>
            </article>
            """);

    private sealed record Feature(string Route, string Title, string Guide, string Text);
}
