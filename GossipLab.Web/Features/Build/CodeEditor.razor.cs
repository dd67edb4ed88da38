using GossipLab.Analysis.Challenges;
using GossipLab.Core.Hosting;
using GossipLab.Simulation.UserNodes;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace GossipLab.Web.Features.Build;

/// <summary>The editor for one challenge. The browser holds the code and keeps it.</summary>
public sealed partial class CodeEditor(IJSRuntime js, ISnackbar snackbar) : IAsyncDisposable
{
    /// <summary>The module of the editor.</summary>
    internal const string Module = "./js/build/editor.mjs";

    private readonly BrowserObject _editor = new(Module);
    private readonly TaskCompletionSource _created = new();
    private ElementReference _element;

    [Parameter, EditorRequired]
    public Challenge Challenge { get; set; } = null!;

    /// <summary>Whether the starter may be the solution of an earlier challenge.</summary>
    [Parameter]
    public bool ShowsSolutions { get; set; }

    /// <summary>Raised for Ctrl+Enter.</summary>
    [Parameter]
    public EventCallback RunWanted { get; set; }

    /// <summary>Raised for the first change after <see cref="ReadAsync"/>.</summary>
    [Parameter]
    public EventCallback Changed { get; set; }

    /// <summary>Returns the code; null, after a message to the visitor, if it is too long.</summary>
    public async Task<string?> ReadAsync()
    {
        await _created.Task;
        var code = await js.ReadTextAsync(Module, UserNodeOptions.MaxScriptLength);
        if (code is null)
        {
            snackbar.Add(BuildText.TooLong, Severity.Warning);
        }

        return code;
    }

    /// <summary>Replaces the code, so that the visitor can undo it.</summary>
    public async Task ReplaceAsync(string code)
    {
        await _created.Task;
        await _editor.CallAsync("replace", code);
        snackbar.Add(BuildText.Replaced, Severity.Info);
    }

    /// <summary>Marks the line of an error, or removes the mark.</summary>
    public Task MarkAsync(UserCodeError? error) => _editor.CallAsync("mark", error?.Line, error?.Message);

    /// <summary>Puts the cursor into a line.</summary>
    public Task GoToAsync(int line) => _editor.CallAsync("goTo", line);

    /// <summary>Called by the editor. It does not wait for the check.</summary>
    [JSInvokable]
    public void RunPressed() => RunWanted.InvokeAsync().Observe();

    /// <summary>Called by the editor; see <see cref="Changed"/>.</summary>
    [JSInvokable]
    public Task CodeChanged() => Changed.InvokeAsync();

    /// <summary>Called by the editor when the browser refuses to keep the code.</summary>
    [JSInvokable]
    public void StorageFailed() => snackbar.Add(BuildText.NotKept, Severity.Warning);

    public ValueTask DisposeAsync() => _editor.DisposeAsync();

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _editor.CreateAsync(js, "create", _element, new
            {
                prefix = BrowserKeys.Code,
                name = Challenge.Name,
                start = StartingCode.Of(Challenge, ShowsSolutions),
                label = BuildText.Code,
            }, _editor.ReferenceTo(this));
            _created.SetResult();
        }
    }
}
