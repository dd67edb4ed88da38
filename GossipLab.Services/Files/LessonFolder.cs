using GossipLab.Core.Primitives;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Services.Files;

/// <summary>Reads a folder with additional lessons (*.yaml, *.yml).</summary>
public static class LessonFolder
{
    private const int MaxFiles = 100;

    /// <summary>Returns the files in the order of their names, or the folder itself with its error.</summary>
    /// <param name="folder">The folder; null for none.</param>
    public static IEnumerable<LessonFile> Read(string? folder)
    {
        if (folder is null)
        {
            return [];
        }

        if (!Directory.Exists(folder))
        {
            return [new LessonFile(folder, "", "the folder does not exist")];
        }

        string[] paths = [];
        if (ParserGuard.FindError(() => paths = Directory.GetFiles(folder)) is { } error)
        {
            return [new LessonFile(folder, "", error)];
        }

        return paths.Where(IsLesson).Order().Take(MaxFiles).Select(ReadFile);
    }

    private static bool IsLesson(string path) => Path.GetExtension(path) is ".yaml" or ".yml";

    private static LessonFile ReadFile(string path)
    {
        var text = "";
        var error = ParserGuard.FindError(() => text = TextOf(path));
        return new LessonFile(Path.GetFileName(path), text, error);
    }

    // A file that is far too long is not loaded. The reader refuses the blanks for their length.
    private static string TextOf(string path) => new FileInfo(path).Length > 4L * YamlTree.MaxCharacters
        ? new string(' ', YamlTree.MaxCharacters + 1) : File.ReadAllText(path);
}
