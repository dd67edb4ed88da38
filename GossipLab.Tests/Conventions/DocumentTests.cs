using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Conventions;

/// <summary>The documents match the repository.</summary>
public sealed class DocumentTests
{
    private static readonly string[] Roots = [.. Repository.Projects, "wwwroot-assets", "docs", "deploy", "findings"];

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
        var broken = from path in Repository.FilesBelow(".")
                     where path.EndsWith(".md")
                     from target in MarkdownLinks.TargetsIn(Repository.Read(path))
                     where !Path.Exists(Path.Combine(Repository.PathOf(path), "..", target))
                     select $"{path} links to {target}";

        Faults.AssertNone(broken);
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
