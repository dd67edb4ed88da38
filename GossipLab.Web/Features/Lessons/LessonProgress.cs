using System.Diagnostics.CodeAnalysis;
using GossipLab.Web.Resources;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Lessons;

/// <summary>The progress of a learner. It is stored only in the browser.</summary>
/// <param name="js">The JavaScript runtime of the browser.</param>
public sealed class LessonProgress(IJSRuntime js) : IAsyncDisposable
{
    private IJSObjectReference? _module;

    /// <summary>Returns the indexes of the answered steps, from 0, by lesson slug; none on a closed page.</summary>
    public async Task<Dictionary<string, int[]>> ReadAsync()
    {
        try
        {
            return await (await ModuleAsync()).InvokeAsync<Dictionary<string, int[]>>("read", BrowserKeys.Lessons);
        }
        catch (Exception error) when (BrowserObjects.IsPageClosed(error))
        {
            return [];
        }
    }

    /// <summary>Stores that a step was answered. Repeated calls have no effect.</summary>
    /// <param name="slug">The slug of the lesson.</param>
    /// <param name="index">The index of the step, from 0.</param>
    public Task SaveAsync(string slug, int index) =>
        BrowserObjects.CallAsync(ModuleAsync(), "note", BrowserKeys.Lessons, slug, index);

    /// <summary>Deletes all progress.</summary>
    public Task DeleteAllAsync() => BrowserObjects.CallAsync(ModuleAsync(), "forget", BrowserKeys.Lessons);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await BrowserObjects.ReleaseAsync(_module);
    }

    [SuppressMessage("Usage", "BL0016", Justification = "Its callers handle a closed page.")]
    private async Task<IJSObjectReference> ModuleAsync() =>
        _module ??= await js.InvokeAsync<IJSObjectReference>("import", "./js/lab/progress.mjs");
}
