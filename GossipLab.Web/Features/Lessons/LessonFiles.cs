using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Services.Lessons;
using GossipLab.Web.Resources;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Lessons;

/// <summary>The files of a visitor's own lessons. They are stored only in the browser.</summary>
/// <param name="js">The JavaScript runtime of the browser.</param>
public sealed class LessonFiles(IJSRuntime js) : IAsyncDisposable
{
    // Browser storage holds at most about 5 million characters.
    private const long MaxBytes = 16_000_000;

    private IJSObjectReference? _module;

    /// <summary>Returns the files, oldest first; none if the stored data cannot be read.</summary>
    public async Task<IReadOnlyList<string>> ReadAsync()
    {
        try
        {
            var module = await ModuleAsync();
            await using var kept = await module.InvokeAsync<IJSStreamReference>("read", BrowserKeys.OwnLessons);
            await using var stream = await kept.OpenReadStreamAsync(MaxBytes);
            using var whole = new MemoryStream();
            await stream.CopyToAsync(whole);
            return Parse(whole.GetBuffer().AsMemory(0, (int)whole.Length));
        }
        catch (ArgumentOutOfRangeException)
        {
            return []; // The data is longer than the storage of any browser.
        }
        catch (Exception error) when (BrowserObjects.IsPageClosed(error))
        {
            return [];
        }
    }

    /// <summary>Returns the files in a JSON list of strings; none if the data is not such a list.</summary>
    internal static IReadOnlyList<string> Parse(ReadOnlyMemory<byte> json)
    {
        List<string?>? texts = null;
        _ = ParserGuard.FindError(() => texts = JsonSerializer.Deserialize<List<string?>>(json.Span));
        return [.. (texts ?? []).OfType<string>().Where(text => text.Length <= ImportedLessons.MaxBytes)];
    }

    /// <summary>Stores a file.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="replaced">The text of the file that is replaced; null if the file is new.</param>
    public Task SaveAsync(string text, string? replaced) =>
        BrowserObjects.CallAsync(ModuleAsync(), "keep", BrowserKeys.OwnLessons, text, replaced);

    /// <summary>Deletes all files.</summary>
    public Task DeleteAllAsync() => BrowserObjects.CallAsync(ModuleAsync(), "forget", BrowserKeys.OwnLessons);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await BrowserObjects.ReleaseAsync(_module);
    }

    private async Task<IJSObjectReference> ModuleAsync() =>
        _module ??= await js.InvokeAsync<IJSObjectReference>("import", "./js/lab/lesson-files.mjs");
}
