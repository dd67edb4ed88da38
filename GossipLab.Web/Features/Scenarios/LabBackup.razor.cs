using GossipLab.Labs.Playback;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Scenarios;

/// <summary>
/// Keeps a copy of a lab in the visitor's browser, so that the lab continues under the same link after the server has
/// lost it. It draws only a warning if the browser cannot keep the copy.
/// </summary>
public sealed partial class LabBackup(IJSRuntime js) : IAsyncDisposable
{
    private const string Module = "./js/lab/saved-labs.mjs";

    // While time runs, only the position changes. A restart loses less than a second of it.
    private const int ViewsPerSave = 4;

    private readonly BrowserObject _store = new(Module);
    private SavedLab? _saved;
    private LabView? _seen;
    private int _skippedViews;
    private bool _isTooLarge;
    private bool _isRefused;

    /// <summary>The lab. It must not change.</summary>
    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>The lab's latest view.</summary>
    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    /// <summary>Returns this browser's copy of the lab with an id; null if it has none that can be read.</summary>
    public static async Task<SavedLab?> ReadAsync(IJSRuntime js, string? id)
    {
        var text = LabDirectory.IsId(id)
            ? await js.ReadTextAsync(Module, SavedLab.MaxBytes, BrowserKeys.Labs, id) : null;
        return text is null ? null : SavedLab.Read(text);
    }

    /// <summary>Handles the report whether the browser has stored the last copy.</summary>
    [JSInvokable]
    public void SetRefused(bool isRefused)
    {
        _isRefused = isRefused;
        StateHasChanged();
    }

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender && !Lab.IsShared)
        {
            await _store.CreateAsync(js, "create", BrowserKeys.Labs, Lab.Id, _store.ReferenceTo(this));
        }

        if (_store.IsOpen && !ReferenceEquals(_seen, View))
        {
            var isOnlyLater = _seen is { Status: LabStatus.Live } && View.Status == LabStatus.Live
                && _seen.Epoch == View.Epoch && _seen.Scenario.Commands.Count == View.Scenario.Commands.Count;
            _seen = View;
            if (!isOnlyLater || ++_skippedViews >= ViewsPerSave)
            {
                _skippedViews = 0;
                await SaveAsync();
            }
        }
    }

    private async Task SaveAsync()
    {
        if (await Lab.SaveAsync() is not { } saved)
        {
            return;
        }

        string? run = null;
        if (!saved.HasRunOf(_saved))
        {
            _saved = saved;
            run = saved.WriteRun();
            _isTooLarge = run is null;
            StateHasChanged();
        }

        if (!_isTooLarge)
        {
            await _store.CallAsync("keep", run, saved.WritePlayback());
        }
    }
}
