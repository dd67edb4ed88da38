using System.Text.RegularExpressions;
using GossipLab.Views.Links;

namespace GossipLab.Benchmarks.Visitors;

/// <summary>Six tabs open a costly file again and again, while an author opens versions of a built-in one.</summary>
/// <param name="name">The name in the table.</param>
/// <param name="example">The test id of the link to the author's file.</param>
/// <param name="costly">The hostile file. The server refuses it after its test run.</param>
/// <param name="routes">The routes that play such files.</param>
internal sealed partial class UploadSurface(string name, string example, string costly, params string[] routes)
    : Surface(name, routes)
{
    private const int Versions = 5;

    private const string NeverStarts = """
        slug: never
        number: 20
        title: Never
        goal: Wait.
        minutes: 1
        takeaway: Nothing.
        scenario: { nodes: 1024, membership: { kind: swim }, network: { loss: 0.3 } }
        steps:
          - title: Wait
            text: Wait.
            from: disagreement > 2
            until: share > 3
            at_most: 3600
            ask: { kind: number, text: "How many?", answer: nodes, tolerance: "1" }
            explain: Nothing.
        """;

    private const string NeverEnds = """
        slug: never
        number: 20
        title: Never
        goal: Wait.
        minutes: 1
        takeaway: Nothing.
        scenario:
          nodes: 16
          membership: { kind: swim, preset: lan }
          dissemination: { fanOut: 15, intervalMs: 10 }
        chapters:
          - title: Wait
            steps:
              - { title: Wait, text: Wait., node: 1, until: dead, result: Nothing. }
        """;

    private Tab? _tab;
    private string _file = "";

    public static UploadSurface OfLessons() => new("lesson upload", "own-example", NeverStarts, PageRoutes.Learn,
        "/learn/{Slug}", "/learn/{Slug}/{Step:int}", PageRoutes.Sheet("{Slug}"), PageRoutes.Notes);

    public static UploadSurface OfStories() => new("story upload", "own-story-example", NeverEnds, PageRoutes.Story,
        "/story/{Slug}", "/story/{Slug}/{Step:int}");

    internal override async Task AttackAsync(Guest hostile)
    {
        var tabs = new List<Tab>();
        while (tabs.Count < Tabs)
        {
            tabs.Add(await hostile.OpenAsync(PageRoutes.Learn));
        }

        tabs.ForEach(tab => hostile.Repeat(
            () => tab.RenewAsync(() => tab.UploadAsync("own-file", "never.yaml", costly), Tab.Id("own-faults"))));
    }

    internal override async Task<TimeSpan> VisitAsync(Guest honest, int round)
    {
        if (_tab is null)
        {
            _tab = await honest.OpenAsync(PageRoutes.Learn);
            _file = await honest.Http.GetStringAsync(await _tab.Page.GetByTestId(example).GetAttributeAsync("href"));
        }

        return await Tab.TimeAsync(async () =>
        {
            for (var version = 0; version < Versions; version++)
            {
                var title = $"Draft {round}-{version}";
                await _tab.UploadAsync("own-file", "mine.yaml", Title().Replace(_file, $"title: {title}"));
                await _tab.SeeAsync(Tab.Id("own-list"), title);
            }
        });
    }

    [GeneratedRegex("^title: .*", RegexOptions.Multiline)]
    private static partial Regex Title();
}
