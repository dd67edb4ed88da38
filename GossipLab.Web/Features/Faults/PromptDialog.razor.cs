using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace GossipLab.Web.Features.Faults;

/// <summary>Shows a prompt and returns the typed text once it is valid.</summary>
public sealed partial class PromptDialog
{
    private string _text = "";
    private string? _error;

    [Parameter, EditorRequired]
    public ActionPrompt ActionPrompt { get; set; } = null!;

    [CascadingParameter]
    private IMudDialogInstance Dialog { get; set; } = null!;

    protected override void OnInitialized() => _text = ActionPrompt.Initial;

    private void Use(string answer)
    {
        _text = answer;
        Answer();
    }

    private void Answer()
    {
        _error = ActionPrompt.ErrorOf(_text);
        if (_error is null)
        {
            Dialog.Close(DialogResult.Ok(_text));
        }
    }

    private void Cancel() => Dialog.Cancel();
}
