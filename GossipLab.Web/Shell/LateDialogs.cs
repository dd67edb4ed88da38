using MudBlazor;

namespace GossipLab.Web.Shell;

/// <summary>
/// Cancels the dialogs that are opened while no layout can show them. An action that first waits, for example for the
/// end of a step, may open its dialog after the visitor has reloaded or closed the page.
/// </summary>
public sealed class LateDialogs
{
    private int _layouts;

    /// <summary>Watches the dialogs of one circuit.</summary>
    /// <param name="dialogs">The service of the circuit.</param>
    public LateDialogs(IDialogService dialogs)
    {
        ArgumentNullException.ThrowIfNull(dialogs);
        dialogs.DialogInstanceAddedAsync += CancelIfLateAsync;
    }

    /// <summary>Notes that a layout shows dialogs from now on.</summary>
    public void AddLayout() => _layouts++;

    /// <summary>Notes that such a layout has gone.</summary>
    public void RemoveLayout() => _layouts--;

    private Task CancelIfLateAsync(IDialogReference dialog)
    {
        if (_layouts == 0)
        {
            dialog.Dismiss(DialogResult.Cancel());
        }

        return Task.CompletedTask;
    }
}
