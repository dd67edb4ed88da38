using System.Net;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Site.Documents;
using GossipLab.Site.Files;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Site;

/// <summary>The files of the static site.</summary>
public sealed partial class SiteWriterTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gossiplab-site-");

    [GeneratedRegex(" (?:href|src)=\"([^\"]*)\"")]
    private static partial Regex Target { get; }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    [RealTime]
    public async Task Every_link_leads_to_a_file_and_an_anchor_of_the_site()
    {
        var folder = await PublishedSite.FindAsync();
        var texts = Directory.GetFiles(folder, "*.html", SearchOption.AllDirectories)
            .ToDictionary(path => path, File.ReadAllText);
        var broken = from page in texts
                     from match in Target.Matches(page.Value)
                     let link = WebUtility.HtmlDecode(match.Groups[1].Value)
                     where !link.StartsWith("http", StringComparison.Ordinal)
                     let parts = link.Split('#')
                     let path = Path.GetFullPath(parts[0].Split('?')[0], Path.GetDirectoryName(page.Key)!)
                     let file = Directory.Exists(path) ? Path.Combine(path, "index.html") : path
                     where !file.StartsWith(folder, StringComparison.Ordinal) || !File.Exists(file)
                         || (parts is [_, var anchor] && !texts[file].Contains($" id=\"{anchor}\""))
                     select $"{Path.GetRelativePath(folder, page.Key)}: {link}";

        Faults.AssertNone(broken);
    }

    [Fact]
    public void Each_log_message_has_an_address_of_its_own()
    {
        const string Path = "docs/reference/MESSAGES.md";
        var sections = new SiteDocument(Path, Repository.Read(Path), new HashSet<string>()).Sections;

        Assert.Distinct(sections.Select(section => section.Address));
        Assert.True(sections.Count > MessageGuide.All.Count);
        Assert.Contains(sections, section => section is
        {
            Title: "Refuting a suspect message (from: <member>)",
            Address: "docs/reference/messages/#refuting-a-suspect-message-from-member",
        });
    }

    [Fact]
    public async Task A_folder_with_other_files_is_left_alone()
    {
        await File.WriteAllTextAsync(PathOf("index.html"), "mine", TestContext.Current.CancellationToken);

        var errors = await WriteAsync(new SiteOptions(Repository.Root, "no engine"));

        Assert.Contains("is not empty", Assert.Single(errors), StringComparison.Ordinal);
        Assert.Single(_folder.GetFileSystemInfos());
    }

    [Theory]
    [InlineData("answer: informed", "answer: informd", "own.yaml, line 16: ")]
    [InlineData("nodes: 16\n  membership: { kind: static }", "nodes: 1100\n  membership: { kind: swim }",
        "my-own, line 12: a run is too large")]
    public async Task A_lesson_that_cannot_be_played_is_named_and_nothing_is_written(
        string right, string wrong, string error)
    {
        var file = new LessonFile("own.yaml", PublishedSite.OwnFile.Replace(right, wrong, StringComparison.Ordinal));

        var errors = await WriteAsync(new SiteOptions(Repository.Root, "no engine") { OwnLessons = [file] });

        Assert.StartsWith(error, Assert.Single(errors), StringComparison.Ordinal);
        Assert.Empty(_folder.GetFileSystemInfos());
    }

    [Fact]
    public void Writing_again_removes_the_files_of_the_earlier_site_and_keeps_all_others()
    {
        var folder = new SiteFolder(_folder.FullName);
        folder.Replace(FilesOf("index.html", "assets/1/site.js"));
        File.WriteAllText(PathOf("CNAME"), "mine");

        folder.Replace(FilesOf("index.html", "assets/2/site.js"));

        Assert.Empty(folder.FindErrors());
        Assert.Equal(["2"], Directory.GetDirectories(PathOf("assets")).Select(Path.GetFileName));
        Assert.Equal("mine", File.ReadAllText(PathOf("CNAME")));
    }

    private static SiteFiles FilesOf(params string[] paths)
    {
        var files = new SiteFiles();
        Array.ForEach(paths, path => files.Add(path, path));
        return files;
    }

    private string PathOf(string name) => Path.Combine(_folder.FullName, name);

    private Task<IReadOnlyList<string>> WriteAsync(SiteOptions options) =>
        SiteWriter.WriteAsync(options, _folder.FullName, TextWriter.Null, TestContext.Current.CancellationToken);
}
