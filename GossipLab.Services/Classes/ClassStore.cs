using GossipLab.Labs.Clusters;
using GossipLab.Teaching.Classes;
using Microsoft.Extensions.Logging;

namespace GossipLab.Services.Classes;

/// <summary>The classes of a server on disk: one file each, which only the user of the server can read.</summary>
/// <param name="folder">The folder of the files. It is created with the first one.</param>
/// <param name="logger">Receives the paths and the errors of the system, which no projector should show.</param>
public sealed partial class ClassStore(string folder, ILogger<ClassStore> logger) : IClassStore
{
    private const string Journal = ".jsonl", Draft = ".draft", Damaged = ".damaged";

    private volatile bool _hasFailed;

    /// <summary>Reads all files. Deletes what is left of interrupted writes.</summary>
    public IReadOnlyList<StoredClass> ReadAll()
    {
        var classes = new List<StoredClass>();
        foreach (var path in Directory.Exists(folder) ? Directory.GetFiles(folder) : [])
        {
            _ = FindError(() =>
            {
                var code = Path.GetFileNameWithoutExtension(path);
                if (Path.GetExtension(path) == Journal)
                {
                    classes.Add(new StoredClass(code, File.ReadAllBytes(path), File.GetLastWriteTimeUtc(path)));
                }
                else if (Path.GetExtension(path) != Damaged || !File.Exists(PathOf(code, Journal)))
                {
                    File.Delete(path);
                }
            });
        }

        return classes;
    }

    /// <inheritdoc/>
    public Task<Refusal?> WriteAsync(string code, byte[] content) => StoreAsync(() => Write(code, content));

    /// <inheritdoc/>
    public Task<Refusal?> AppendAsync(string code, long length, byte[] content) => StoreAsync(() =>
    {
        using var file = new FileStream(PathOf(code, Journal), FileMode.Open, FileAccess.Write, FileShare.Read, 0);
        if (file.Length < length)
        {
            throw new IOException("Another program has shortened the file.");
        }

        var end = length;
        try
        {
            file.Position = length;
            file.Write(content);
            end += content.Length;
        }
        finally
        {
            if (file.Length > end)
            {
                file.SetLength(end); // Half a line would look like damage at the next start.
            }
        }

        file.Flush(flushToDisk: true);
    });

    /// <inheritdoc/>
    public void KeepDamaged(string code)
    {
        var copy = PathOf(code, Damaged);
        if (FindError(() => File.Copy(PathOf(code, Journal), copy, overwrite: true)) is { } error)
        {
            DeleteDamaged(code);
            LogNotCopied(logger, PathOf(code, Journal), error.Text);
        }
        else
        {
            LogDamaged(logger, copy);
        }
    }

    /// <inheritdoc/>
    public void DeleteDamaged(string code) => _ = FindError(() => File.Delete(PathOf(code, Damaged)));

    /// <inheritdoc/>
    public Refusal? Delete(string code) => FindError(() =>
    {
        string[] paths = [PathOf(code, Journal), PathOf(code, Damaged), PathOf(code, Draft)];
        Array.ForEach(Array.FindAll(paths, File.Exists), File.Delete);
    });

    [LoggerMessage(Level = LogLevel.Warning, Message = "The file of a class is cut or damaged. What can be read of it "
        + "is used. It is kept as {Path} until the class is deleted or a student is removed")]
    private static partial void LogDamaged(ILogger logger, string path);

    [LoggerMessage(Level = LogLevel.Warning, Message = "The file {Path} of a class is cut or damaged. What can be read "
        + "of it is used. No copy of it could be made: {Reason}")]
    private static partial void LogNotCopied(ILogger logger, string path, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "A class cannot be stored in {Folder}: {Reason} Free space there, "
        + "or allow the server to write there. The server tries again every 2 seconds")]
    private static partial void LogNotStored(ILogger logger, string folder, string reason);

    private Task<Refusal?> StoreAsync(Action write) => Task.Run(() =>
    {
        var error = FindError(write);
        if (error is not null && !_hasFailed)
        {
            LogNotStored(logger, folder, error.Text);
        }

        _hasFailed = error is not null;
        return error;
    });

    // Replaces the file of a class in one step, after its content has reached the disk.
    private void Write(string code, byte[] content)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write, BufferSize = 0 };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        Directory.CreateDirectory(folder);
        var draft = PathOf(code, Draft);
        try
        {
            using (var file = new FileStream(draft, options))
            {
                file.Write(content);
                file.Flush(flushToDisk: true);
            }

            File.Move(draft, PathOf(code, Journal), overwrite: true);
        }
        finally
        {
            File.Delete(draft); // Half a file would take the last space of a full disk.
        }
    }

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

    private string PathOf(string code, string ending) => Path.Combine(folder, code + ending);
}
