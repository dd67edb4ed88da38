using GossipLab.Web.Features.Lessons;
using Microsoft.JSInterop;

namespace GossipLab.Tests.Web.Features;

/// <summary>The visitor can close the page while lessons read or write the storage of the browser.</summary>
public sealed class LessonStorageTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Storing_progress_ignores_a_closed_page(bool canImport)
    {
        await using var page = new ClosingPage(canImport);
        await using var progress = new LessonProgress(page);

        await progress.SaveAsync("fan-out", 0);
        await progress.DeleteAllAsync();

        Assert.Empty(await progress.ReadAsync());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Storing_lesson_files_ignores_a_closed_page(bool canImport)
    {
        await using var page = new ClosingPage(canImport);
        await using var files = new LessonFiles(page);

        await files.SaveAsync("text", null);
        await files.DeleteAllAsync();

        Assert.Empty(await files.ReadAsync());
    }

    /// <summary>A page that closes before or after the import of a module.</summary>
    private sealed class ClosingPage(bool canImport) : IJSRuntime, IJSObjectReference
    {
        public ValueTask<T> InvokeAsync<T>(string identifier, object?[]? args) => canImport && identifier == "import"
            ? ValueTask.FromResult((T)(object)this)
            : throw new JSDisconnectedException("");

        public ValueTask<T> InvokeAsync<T>(string identifier, CancellationToken cancellationToken, object?[]? args) =>
            InvokeAsync<T>(identifier, args);

        public ValueTask DisposeAsync() => default;
    }
}
