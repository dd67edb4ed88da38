using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace GossipLab.Web.Features.Design;

/// <summary>The tools of the topology editor.</summary>
public sealed partial class DesignBar(IJSRuntime js, IDialogService dialogs)
{
    private MudMenu? _files;
    private bool _showsTemplates;

    /// <summary>The scenario and the selection.</summary>
    [Parameter, EditorRequired]
    public TopologyEditor Editor { get; set; } = null!;

    /// <summary>Raised when the visitor wants to run the cluster.</summary>
    [Parameter]
    public EventCallback RunWanted { get; set; }

    /// <summary>
    /// Raised when the visitor wants to continue the open run with the changes; without a handler, there is no button.
    /// </summary>
    [Parameter]
    public EventCallback ContinueWanted { get; set; }

    /// <summary>Raised when the visitor wants to open a scenario file.</summary>
    [Parameter]
    public EventCallback OpenWanted { get; set; }

    private string Drawing => new TopologyPicture(Editor.Scenario).WriteFile(DesignText.Picture);

    // MudBlazor closes a menu only after an answer from the browser, which is busy with the new drawing.
    private void Choose(TopologyTemplate template)
    {
        _showsTemplates = false;
        Editor.Apply(template.Scenario, []);
    }

    private Task SaveAsync() =>
        js.SaveAsync($"{Editor.Scenario.Name}.gossiplab.json", ScenarioJson.Write(Editor.Scenario));

    private Task SaveSvgAsync() => js.SaveAsync($"{Editor.Scenario.Name}.svg", Drawing, "image/svg+xml");

    // An open menu would stay open until the dialog closes.
    private Task CloseMenuAsync() => _files?.CloseMenuAsync() ?? Task.CompletedTask;

    private async Task OpenAsync()
    {
        await CloseMenuAsync();
        await OpenWanted.InvokeAsync();
    }

    private async Task PasteAsync()
    {
        await CloseMenuAsync();
        var dialog = await dialogs.ShowAsync<MemberListDialog>(
            DesignText.MemberTitle, new DialogOptions { MaxWidth = MaxWidth.Small, FullWidth = true });
        if (await dialog.Result is { Canceled: false, Data: Scenario scenario })
        {
            Editor.Apply(scenario, []);
        }
    }

    private Task SavePngAsync() =>
        js.CallModuleAsync("./js/design/image.mjs", "savePng", $"{Editor.Scenario.Name}.png", Drawing);
}
