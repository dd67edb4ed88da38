using GossipLab.Labs.Clusters;
using GossipLab.Teaching.Classes;

namespace GossipLab.Services.Classes;

/// <summary>The classes of a server on disk: one file each, which only the user of the server can read.</summary>
/// <param name="folder">The folder of the files. It is created with the first one.</param>
public sealed class ClassStore(string folder) : IClassStore
{
    private const string Ending = ".json";

    /// <summary>Reads all files. Deletes what is left of interrupted writes.</summary>
    public IReadOnlyList<StoredClass> ReadAll()
    {
        var classes = new List<StoredClass>();
        foreach (var path in Directory.Exists(folder) ? Directory.GetFiles(folder) : [])
        {
            _ = FindError(() =>
            {
                if (Path.GetExtension(path) == Ending)
                {
                    classes.Add(new StoredClass(Path.GetFileNameWithoutExtension(path), File.ReadAllBytes(path)));
                }
                else
                {
                    File.Delete(path);
                }
            });
        }

        return classes;
    }

    /// <inheritdoc/>
    public Task<Refusal?> WriteAsync(string code, byte[] content) => Task.Run(() => Write(code, content));

    /// <inheritdoc/>
    public void Delete(string code) => _ = FindError(() =>
    {
        File.Delete(PathOf(code));
        File.Delete(DraftOf(code));
    });

    // Replaces the file of a class in one step, after its content has reached the disk.
    private Refusal? Write(string code, byte[] content) => FindError(() =>
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        Directory.CreateDirectory(folder);
        using (var file = new FileStream(DraftOf(code), options))
        {
            file.Write(content);
            file.Flush(flushToDisk: true);
        }

        File.Move(DraftOf(code), PathOf(code), overwrite: true);
    });

    private static Refusal? FindError(Action useDisk)
    {
        try
        {
            useDisk();
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return new Refusal(RefusalKind.Failed, error.Message);
        }
    }

    private string PathOf(string code) => Path.Combine(folder, code + Ending);

    private string DraftOf(string code) => Path.Combine(folder, code + ".draft");
}
