using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Diagnose;

/// <summary>The form for logs: files, or pasted lines.</summary>
public sealed partial class DiagnoseForm(IJSRuntime js)
{
    private ElementReference _files;
    private ElementReference _text;

    /// <summary>Whether logs are being read, so that no others can be chosen.</summary>
    [Parameter]
    public bool IsBusy { get; set; }

    /// <summary>Raised when the visitor chose logs.</summary>
    [Parameter, EditorRequired]
    public EventCallback<IReadOnlyList<LogUpload>> Chosen { get; set; }

    private Task ShowExampleAsync() => Chosen.InvokeAsync([LogUpload.Example]);

    private async Task OpenAsync() => await Chosen.InvokeAsync(await BrowserLogs.FilesAsync(js, _files));

    private async Task SubmitAsync() => await Chosen.InvokeAsync(await BrowserLogs.TextAsync(js, _text));
}
