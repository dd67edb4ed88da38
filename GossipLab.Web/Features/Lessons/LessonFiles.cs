using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Resources;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Lessons;

/// <summary>The files of a visitor's own lessons. They are stored only in the browser.</summary>
/// <param name="js">The JavaScript runtime of the browser.</param>
public sealed class LessonFiles(IJSRuntime js) : IAsyncDisposable
{
    // Browser storage holds at most about 5 million characters.
    private const int MaxBytes = 16_000_000;
    private const string Module = "./js/lab/lesson-files.mjs";

    private IJSObjectReference? _module;

    /// <summary>Returns the files, oldest first; none if the stored data cannot be read.</summary>
    public async Task<IReadOnlyList<string>> ReadAsync() =>
        await js.ReadTextAsync(Module, MaxBytes, BrowserKeys.OwnLessons) is { } json
            ? Parse(Encoding.UTF8.GetBytes(json)) : [];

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
    /// <returns>Whether the browser has refused the file.</returns>
    public Task<bool> SaveAsync(string text, string? replaced) =>
        js.CallModuleAsync<bool>(Module, "keep", BrowserKeys.OwnLessons, text, replaced);

    /// <summary>Deletes all files.</summary>
    public Task DeleteAllAsync() => BrowserObjects.CallAsync(ModuleAsync(), "forget", BrowserKeys.OwnLessons);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await BrowserObjects.ReleaseAsync(_module);
    }

    [SuppressMessage("Usage", "BL0016", Justification = "Its callers handle a closed page.")]
    private async Task<IJSObjectReference> ModuleAsync() =>
        _module ??= await js.InvokeAsync<IJSObjectReference>("import", Module);
}
