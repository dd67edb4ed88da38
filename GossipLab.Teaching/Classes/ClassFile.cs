using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace GossipLab.Teaching.Classes;

/// <summary>Keeps the file of a class up to date. One write covers all changes since the previous one began.</summary>
/// <param name="store">The files.</param>
/// <param name="code">The code of the class.</param>
/// <param name="serialize">Returns the present content; null if the class has ended.</param>
/// <param name="errorChanged">Called when <see cref="Error"/> has changed.</param>
[SuppressMessage("Design", "CA1001", Justification = "Requests may still wait at the semaphore, which has no handle.")]
internal sealed class ClassFile(IClassStore store, string code, Func<Task<byte[]?>> serialize, Action errorChanged)
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new JsonStringEnumConverter() },
    };

    private readonly SemaphoreSlim _turn = new(1);
    private long _asked;
    private long _covered;

    /// <summary>The reason why the last write failed; null if it did not.</summary>
    public string? Error { get; private set; }

    public static byte[] Serialize(SavedClass saved) => JsonSerializer.SerializeToUtf8Bytes(saved, Json);

    /// <summary>Reads all classes of a store. Deletes what is no class.</summary>
    public static List<SavedClass> ReadAll(IClassStore store)
    {
        var classes = new List<SavedClass>();
        foreach (var stored in store.ReadAll())
        {
            if (Parse(stored.Content.Span) is { } saved && saved.Code == stored.Code)
            {
                classes.Add(saved);
            }
            else
            {
                store.Delete(stored.Code);
            }
        }

        return classes;
    }

    /// <summary>
    /// Completes when all changes that were made before the call are on disk, or could not be written.
    /// </summary>
    public async Task StoreAsync()
    {
        var number = Interlocked.Increment(ref _asked);
        await _turn.WaitAsync();
        try
        {
            if (_covered >= number)
            {
                return;
            }

            _covered = Interlocked.Read(ref _asked);
            if (await serialize() is not { } content)
            {
                return;
            }

            var error = (await store.WriteAsync(code, content))?.Text;
            if (error != Error)
            {
                Error = error;
                errorChanged();
            }
        }
        finally
        {
            _turn.Release();
        }
    }

    private static SavedClass? Parse(ReadOnlySpan<byte> content)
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
}
