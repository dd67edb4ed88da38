using System.Text.RegularExpressions;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Links;

namespace GossipLab.Tests.Conventions;

/// <summary>The documents match the repository.</summary>
public sealed class DocumentTests
{
    private static readonly string[] Roots = [.. Repository.Projects, "wwwroot-assets", "docs", "deploy", "findings"];

    private static IEnumerable<string> Documents => Repository.FilesBelow(".").Where(path => path.EndsWith(".md"));

    [Fact]
    public void FOLDERS_lists_every_folder_and_no_other()
    {
        var drawn = FoldersOnMap(Repository.Read("docs/design/FOLDERS.md"));
        var there = Roots.SelectMany(Repository.FoldersBelow).ToList();

        Faults.AssertNone(there.Except(drawn).Select(folder => $"not in FOLDERS.md: {folder}/"));
        Faults.AssertNone(drawn.Except(there).Select(folder => $"only in FOLDERS.md: {folder}/"));
    }

    [Fact]
    public void Relative_links_between_documents_lead_somewhere()
    {
        var broken = from path in Documents
                     from target in MarkdownLinks.TargetsIn(Repository.Read(path))
                     where !Path.Exists(Path.Combine(Repository.PathOf(path), "..", target))
                     select $"{path} links to {target}";

        Faults.AssertNone(broken);
    }

    [Fact]
    public void Every_document_has_text_below_its_title() => Faults.AssertNone(
        from path in Documents
        where File.ReadLines(Repository.PathOf(path)).All(line => line.StartsWith('#') || line.Trim() is "")
        select $"{path} is empty");

    [Fact]
    public void Every_picture_is_shown_by_a_document()
    {
        var shown = from path in Documents
                    from target in MarkdownLinks.TargetsIn(Repository.Read(path))
                    select Path.GetFullPath(Path.Combine(Repository.PathOf(path), "..", target));
        var pictures = Repository.FilesBelow("docs").Except(Documents)
            .Select(path => Path.GetFullPath(Repository.PathOf(path)));

        Faults.AssertNone(pictures.Except(shown).Select(path => $"no document shows {path}"));
    }

    [Fact]
    public void A_guide_names_the_address_of_every_page()
    {
        var guides = string.Concat(Repository.FilesBelow("docs/guide").Select(path => Repository.Read(path)));
        var pages = DashboardPages.All.Where(page => page.Routes[0] is not (PageRoutes.Error or PageRoutes.NotFound));

        Faults.AssertNone(
            from page in pages
            where !page.Routes.Any(route => AddressOf(route).IsMatch(guides))
            select $"no guide names {page.Routes[0]}");
    }

    [Fact]
    public void The_README_has_at_most_130_lines() =>
        Assert.InRange(File.ReadLines(Repository.PathOf("README.md")).Count(), 1, 130);

    [Fact]
    public void The_folder_tree_is_parsed_by_its_indentation()
    {
        const string map = """
            ```tree
            a/           first
              b/  c/     two folders in one line
                d.txt
              e/f/
            ```
            """;

        Assert.Equal(["a", "a/b", "a/c", "a/e/f"], FoldersOnMap(map));
    }

    // An address stands in backticks or after the port. A guide writes a parameter as a word: /watch/ID.
    private static Regex AddressOf(string route)
    {
        var steps = route.Split('/').Select(step => step.StartsWith('{') ? @"[\w-]+" : step);
        return new Regex($@"(`|:5080){string.Join('/', steps)}(?![\w/-])");
    }

    // A folder is a word that ends with a slash, at the start of a line. Its parent is the nearest line above with less
    // indentation.
    private static List<string> FoldersOnMap(string document)
    {
        var folders = new List<string>();
        var parents = new Stack<(int Indent, string Path)>();
        foreach (var line in MapLines(document))
        {
            var indent = line.Length - line.TrimStart().Length;
            while (parents.TryPeek(out var above) && above.Indent >= indent)
            {
                parents.Pop();
            }

            var parent = parents.TryPeek(out var holder) ? holder.Path + "/" : "";
            var named = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                .TakeWhile(word => word.EndsWith('/'))
                .Select(word => parent + word.TrimEnd('/'))
                .ToList();
            folders.AddRange(named);
            if (named is [.., var last])
            {
                parents.Push((indent, last));
            }
        }

        return folders;
    }

    private static IEnumerable<string> MapLines(string document) => document.ReplaceLineEndings("\n").Split('\n')
        .SkipWhile(line => line != "```tree").Skip(1)
        .TakeWhile(line => line != "```");
}
