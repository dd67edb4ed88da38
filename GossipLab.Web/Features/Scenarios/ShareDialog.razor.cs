using GossipLab.Views.Links;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace GossipLab.Web.Features.Scenarios;

/// <summary>Shows a link to a run, selected for copying.</summary>
public sealed partial class ShareDialog(IJSRuntime js)
{
    private string _status = "";

    /// <summary>The link; null if the run is too long for a link.</summary>
    [Parameter]
    public string? Link { get; set; }

    /// <summary>The view-only link to the lab; null if there is none.</summary>
    [Parameter]
    public string? WatchLink { get; set; }

    [CascadingParameter]
    private IMudDialogInstance Dialog { get; set; } = null!;

    private async Task CopyAsync(string link) =>
        _status = await js.CopyAsync(link) ? ScenarioText.Copied : ScenarioText.NotCopied;
}
