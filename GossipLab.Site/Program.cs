using System.CommandLine;
using GossipLab.Services.Files;
using GossipLab.Site.Files;

namespace GossipLab.Site;

/// <summary>Writes the static site. <c>dotnet publish</c> runs it.</summary>
internal static class Program
{
    private static Task<int> Main(string[] words)
    {
        var source = new Option<DirectoryInfo>("--source") { Description = "The repository", Required = true };
        var engine = new Option<DirectoryInfo>("--engine")
        {
            Description = "The published GossipLab.WebWorker",
            Required = true,
        };
        var output = new Option<DirectoryInfo>("--output") { Description = "The folder of the site", Required = true };
        var lessons = new Option<string>("--lessons") { Description = "A folder with further lessons and stories" };
        var only = new Option<string[]>("--only")
        {
            Description = "The slugs of the lessons and stories to include. Default: all",
            AllowMultipleArgumentsPerToken = true,
        };
        var command = new RootCommand("Writes GossipLab as files for any web space.")
        {
            source.AcceptExistingOnly(), engine.AcceptExistingOnly(), output, lessons, only,
        };
        command.SetAction(async (given, cancel) =>
        {
            var options = new SiteOptions(
                given.GetRequiredValue(source).FullName, given.GetRequiredValue(engine).FullName)
            {
                OwnLessons = [.. LessonFolder.Read(given.GetValue(lessons))],
                Only = given.GetValue(only) ?? [],
            };
            var folder = given.GetRequiredValue(output).FullName;
            var errors = await SiteWriter.WriteAsync(options, folder, Console.Out, cancel);
            foreach (var error in errors)
            {
                // The form that MSBuild shows.
                await Console.Error.WriteLineAsync($"GossipLab.Site : error : {error}", CancellationToken.None);
            }

            return errors.Count == 0 ? 0 : 1;
        });
        return command.Parse(words).InvokeAsync();
    }
}
