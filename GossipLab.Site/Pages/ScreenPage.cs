using GossipLab.Screens.Pages;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Game;
using GossipLab.Views.Home;
using GossipLab.Views.Links;
using GossipLab.Views.Race;
using GossipLab.Views.Texts;

namespace GossipLab.Site.Pages;

/// <summary>A page whose content comes from a screen of the engine.</summary>
/// <param name="Route">The path of the page.</param>
/// <param name="Arrangement">The layout with which it begins.</param>
/// <param name="Title">The title until the screen has its own.</param>
/// <param name="Description">One sentence about it.</param>
internal sealed record ScreenPage(string Route, PageLayout Arrangement, string Title, string Description)
{
    private const string LabDescription = "Kill nodes, split the network, step, rewind and ask \"Why?\".";

    /// <summary>The path of the screen. A lesson without a step shows its first one.</summary>
    public string Address { get; init; } = Route;

    /// <summary>The name of the recording of its beginning; null if that depends on the query.</summary>
    public string? Preview => Arrangement == PageLayout.Embed ? null : $"page{Address.Replace('/', '-')}";

    public string Layout => Arrangement.ToString().ToLowerInvariant();

    /// <summary>Returns all pages with a screen.</summary>
    /// <param name="lessons">The stories and lessons; the first is a story.</param>
    public static List<ScreenPage> ListAll(List<Lesson> lessons) =>
    [
        new(PageRoutes.Home, PageLayout.Home, UiText.Tagline, HomeText.Text),
        new(PageRoutes.Lab, PageLayout.Lab, SiteText.Lab, LabDescription),
        new(PageRoutes.Game, PageLayout.Text, GameText.Name, GameText.Summary),
        new(PageRoutes.Compare, PageLayout.Race, DetectorText.Title, DetectorText.Question),
        new(PageRoutes.Embed, PageLayout.Embed, SiteText.Lab, UiText.Tagline),
        StepOf(lessons[0], 0) with { Route = PageRoutes.Story },
        .. lessons.SelectMany(StepsOf),
    ];

    public HtmlPage ToPage()
    {
        var content = $"<noscript><h1>{HtmlPage.Encode(Title)}</h1><p>{HtmlPage.Encode(Description)}</p>"
            + "<p>This page needs JavaScript.</p></noscript>";
        return new HtmlPage(Route, Title, Description, content) { Screen = this };
    }

    private static IEnumerable<ScreenPage> StepsOf(Lesson lesson)
    {
        var first = StepOf(lesson, 0);
        return Enumerable.Range(0, lesson.StepCount).Select(index => StepOf(lesson, index))
            .Append(first with { Route = first.Route[..first.Route.LastIndexOf('/')] });
    }

    private static ScreenPage StepOf(Lesson lesson, int index) =>
        new(LessonPath.AddressOf(lesson, index), PageLayout.Course, lesson.Title, lesson.Goal);
}
