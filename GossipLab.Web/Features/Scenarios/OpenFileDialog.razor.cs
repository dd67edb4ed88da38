using System.Text;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Forms;
using MudBlazor;

namespace GossipLab.Web.Features.Scenarios;

/// <summary>Opens a scenario file. If the file has errors, the dialog lists them and nothing changes.</summary>
public sealed partial class OpenFileDialog
{
    private IReadOnlyList<ScenarioError> _errors = [];

    /// <summary>Explains which file to choose and what happens to it.</summary>
    [Parameter]
    public string Text { get; set; } = ScenarioText.OpenText;

    /// <summary>Whether to accept an unfinished drawing, whose nodes cannot reach each other yet.</summary>
    [Parameter]
    public bool IsDrawing { get; set; }

    [CascadingParameter]
    private IMudDialogInstance Dialog { get; set; } = null!;

    /// <summary>Shows the dialog and returns the scenario of the file; null if the visitor canceled.</summary>
    /// <param name="dialogs">The service that shows dialogs.</param>
    /// <param name="text">Explains which file to choose and what happens to it.</param>
    /// <param name="isDrawing">Whether to accept an unfinished drawing.</param>
    public static async Task<Scenario?> OpenAsync(IDialogService dialogs, string text, bool isDrawing = false)
    {
        ArgumentNullException.ThrowIfNull(dialogs);
        var parameters = new DialogParameters<OpenFileDialog>
        {
            { dialog => dialog.Text, text },
            { dialog => dialog.IsDrawing, isDrawing },
        };
        var dialog = await dialogs.ShowAsync<OpenFileDialog>(ScenarioText.Import, parameters);
        return await dialog.Result is { Canceled: false, Data: Scenario scenario } ? scenario : null;
    }

    private async Task ReadAsync(InputFileChangeEventArgs chosen)
    {
        if (chosen.File.Size > ScenarioJson.MaxBytes)
        {
            _errors = [new ScenarioError("$", ScenarioText.FileTooLong)];
            return;
        }

        await using var stream = chosen.File.OpenReadStream(ScenarioJson.MaxBytes);
        using var reader = new StreamReader(stream, Encoding.UTF8);
        var text = await reader.ReadToEndAsync();
        var scenario = IsDrawing ? ScenarioJson.FindDrawing(text) : null;
        if (scenario is not null || ScenarioJson.TryRead(text, out scenario, out _errors))
        {
            Dialog.Close(DialogResult.Ok(scenario));
        }
    }
}
