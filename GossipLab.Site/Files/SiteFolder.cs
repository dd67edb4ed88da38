namespace GossipLab.Site.Files;

/// <summary>The folder of a site. It has a list of the files that were written, which alone are replaced.</summary>
/// <param name="folder">The full path; it need not exist.</param>
internal sealed class SiteFolder(string folder)
{
    private const string ListName = "site-files.txt";

    private string ListPath => Path.Combine(folder, ListName);

    /// <summary>Returns why writing here could destroy the files of somebody else.</summary>
    public IEnumerable<string> FindErrors()
    {
        var hasOthers = Directory.Exists(folder) && !File.Exists(ListPath)
            && Directory.EnumerateFileSystemEntries(folder).Any(entry => Path.GetFileName(entry) is not ['.', ..]);
        return hasOthers ? [$"{folder} is not empty, and has no earlier site. Choose an empty or a new folder."] : [];
    }

    public void Replace(SiteFiles site)
    {
        string[] earlier = File.Exists(ListPath) ? File.ReadAllLines(ListPath) : [];

        // If the writing fails halfway, the list names all that may be there.
        Directory.CreateDirectory(folder);
        File.WriteAllLines(ListPath, earlier.Union(site.All.Keys));
        foreach (var (path, content) in site.All)
        {
            var file = new FileInfo(Path.Combine(folder, path));
            file.Directory?.Create();
            File.WriteAllBytes(file.FullName, content);
        }

        foreach (var path in earlier.Except(site.All.Keys))
        {
            Delete(new FileInfo(Path.Combine(folder, path)));
        }

        File.WriteAllLines(ListPath, site.All.Keys);
    }

    private void Delete(FileInfo file)
    {
        var inside = Path.TrimEndingDirectorySeparator(folder) + Path.DirectorySeparatorChar;
        if (!file.Exists || !file.FullName.StartsWith(inside, StringComparison.Ordinal))
        {
            return;
        }

        file.Delete();
        for (var parent = file.Directory; parent?.GetFileSystemInfos() is []; parent = parent.Parent)
        {
            parent.Delete();
        }
    }
}
