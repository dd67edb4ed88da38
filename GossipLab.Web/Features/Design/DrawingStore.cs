using System.Diagnostics.CodeAnalysis;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Resources;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Design;

/// <summary>Keeps the last drawing in the visitor's browser.</summary>
/// <param name="js">The JavaScript runtime of the browser.</param>
/// <param name="query">The query of the link that named the cluster; empty for the visitor's own drawing.</param>
/// <param name="refused">Called when the browser begins to refuse drawings.</param>
internal sealed class DrawingStore(IJSRuntime js, string query, Action refused) : IAsyncDisposable
{
    private const string Module = "./js/design/drawing-store.mjs";

    private IJSObjectReference? _module;
    private bool _isRefused;

    /// <summary>Returns the stored scenario; null if there is none, or if it cannot be read.</summary>
    public async Task<Scenario?> ReadAsync() =>
        await js.ReadTextAsync(Module, ScenarioJson.MaxBytes, BrowserKeys.Drawing, query) is { } text
            ? ScenarioJson.FindDrawing(text) : null;

    /// <summary>Stores a scenario in place of the last one, unless it could not be read again.</summary>
    public async Task SaveAsync(Scenario scenario)
    {
        var file = ScenarioJson.Write(scenario);
        if (ScenarioJson.FindDrawing(file) is null)
        {
            return;
        }

        try
        {
            var module = await ModuleAsync();
            var isRefused = await module.InvokeAsync<bool>("keep", BrowserKeys.Drawing, query, file);
            if (isRefused && !_isRefused)
            {
                refused();
            }

            _isRefused = isRefused;
        }
        catch (Exception error) when (BrowserObjects.IsPageClosed(error))
        {
            // The visitor has not seen this version.
        }
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => BrowserObjects.ReleaseAsync(_module);

    [SuppressMessage("Usage", "BL0016", Justification = "Its callers handle a closed page.")]
    private async Task<IJSObjectReference> ModuleAsync() =>
        _module ??= await js.InvokeAsync<IJSObjectReference>("import", Module);
}
