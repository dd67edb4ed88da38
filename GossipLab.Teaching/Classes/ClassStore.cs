using System.Text.Json;
using System.Text.Json.Serialization;

namespace GossipLab.Teaching.Classes;

/// <summary>The classes of a server on disk: one file each, which only the user of the server can read.</summary>
/// <param name="folder">The folder of the files. It is created with the first one.</param>
public sealed class ClassStore(string folder)
{
    private const string Ending = ".json";

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new JsonStringEnumConverter() },
    };

    internal static byte[] Serialize(SavedClass saved) => JsonSerializer.SerializeToUtf8Bytes(saved, Json);

    /// <summary>Reads all classes. Deletes what is left of interrupted writes, and files that are no class.</summary>
    internal List<SavedClass> ReadAll()
    {
        var classes = new List<SavedClass>();
        foreach (var path in Directory.Exists(folder) ? Directory.GetFiles(folder) : [])
        {
            _ = FindError(() =>
            {
                if (Parse(File.ReadAllBytes(path)) is { } saved && path == PathOf(saved.Code))
                {
                    classes.Add(saved);
                }
                else
                {
                    File.Delete(path);
                }
            });
        }

        return classes;
    }

    /// <summary>Replaces the file of a class in one step, after its content has reached the disk.</summary>
    /// <returns>Null, or the reason why the file could not be written.</returns>
    internal string? Write(string code, byte[] content) => FindError(() =>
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

    internal void Delete(string code) => _ = FindError(() =>
    {
        File.Delete(PathOf(code));
        File.Delete(DraftOf(code));
    });

    private static SavedClass? Parse(byte[] content)
    {
        try
        {
            return JsonSerializer.Deserialize<SavedClass>(content, Json);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string? FindError(Action useDisk)
    {
        try
        {
            useDisk();
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return error.Message;
        }
    }

    private string PathOf(string code) => Path.Combine(folder, code + Ending);

    private string DraftOf(string code) => Path.Combine(folder, code + ".draft");
}
