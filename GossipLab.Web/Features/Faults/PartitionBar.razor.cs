using GossipLab.Labs.Clusters;
using GossipLab.Views.Faults;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Faults;

/// <summary>The form for a new partition: select the nodes of one side on the stage, or enter them here.</summary>
public sealed partial class PartitionBar
{
    private ElementReference _form;
    private string? _typed;
    private string? _error;

    [Parameter, EditorRequired]
    public ClusterCommands Commands { get; set; } = null!;

    [Parameter, EditorRequired]
    public ClusterView View { get; set; } = null!;

    [Parameter, EditorRequired]
    public PartitionDraft Draft { get; set; } = null!;

    [Parameter]
    public EventCallback<PartitionDraft> DraftChanged { get; set; }

    /// <summary>Raised when the partition was created or the form was canceled.</summary>
    [Parameter]
    public EventCallback Closed { get; set; }

    // The button that opens the form can be far from it, as on a phone.
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _form.FocusAsync();
        }
    }

    private async Task TypedAsync(string text)
    {
        _typed = text;
        if (NodeNames.TryReadList(_typed, View.Nodes, out var side, out _error))
        {
            _typed = null;
            await DraftChanged.InvokeAsync(new PartitionDraft { Side = side });
        }
    }

    private Task SelectHalfAsync()
    {
        _typed = null;
        _error = null;
        return DraftChanged.InvokeAsync(PartitionDraft.Half(View.Nodes));
    }

    private async Task CreateAsync()
    {
        // The button stays enabled, because a side that is being typed arrives only when its field loses the focus.
        if (Draft.Side.Count == 0)
        {
            _error ??= FaultText.PartitionEmpty;
        }
        else if (_error is null && await Commands.PostAsync(Draft.ToCommand(View.Partitions)))
        {
            await Closed.InvokeAsync();
        }
    }
}
