using System.Diagnostics;
using System.Reflection;
using GossipLab.Site.Files;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Site;

/// <summary>
/// A site with the trimmed engine, the story, one built-in lesson and one of a teacher. The first test that needs it
/// writes it.
/// </summary>
internal static class PublishedSite
{
    public const string BuiltIn = "who-may-declare";
    public const string Own = "my-own";

    /// <summary>A lesson with a number as its answer.</summary>
    public const string OwnFile = """
        slug: my-own
        number: 99
        title: My <own> lesson
        goal: Count rounds.
        minutes: 1
        takeaway: A rumor needs few rounds.
        scenario:
          nodes: 16
          membership: { kind: static }
          commands: [ { atMs: 400, do: set-value, node: 0, value: 7 } ]
        steps:
          - title: Rounds
            text: n0 learns a value.
            until: informed == running
            at_most: 60
            ask: { kind: number, text: How many nodes know it in the end?, answer: informed, unit: nodes }
            explain: All {informed} do.
        """;

    private static readonly TimeSpan MaxPublishTime = TimeSpan.FromMinutes(8);
    private static readonly Lazy<Task<string>> Written = new(WriteAsync);

    /// <summary>Returns the folder of the site.</summary>
    public static Task<string> FindAsync() => Written.Value;

    private static async Task<string> WriteAsync()
    {
        var work = Path.Combine(AppContext.BaseDirectory, "site");
        if (Directory.Exists(work))
        {
            Directory.Delete(work, recursive: true);
        }

        var engine = Path.Combine(work, "engine");
        var configuration = typeof(PublishedSite).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()!;
        var project = Repository.PathOf("GossipLab.WebWorker");
        var publish = new ProcessStartInfo(
            "dotnet", ["publish", project, "--no-build", "-c", configuration.Configuration, "-o", engine]);
        var (code, output) = await ExternalProcess.RunAsync(publish, MaxPublishTime, CancellationToken.None);
        Assert.True(code == 0, output);

        var options = new SiteOptions(Repository.Root, engine)
        {
            OwnLessons = [new LessonFile("own.yaml", OwnFile)],
            Only = [BuiltIn, Own],
        };
        var folder = Path.Combine(work, "files");
        Faults.AssertNone(await SiteWriter.WriteAsync(options, folder, TextWriter.Null, CancellationToken.None));
        return folder;
    }
}
