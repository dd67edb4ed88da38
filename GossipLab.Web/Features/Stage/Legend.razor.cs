using GossipLab.Views.Stage;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Stage;

/// <summary>The legend of the stage. Selecting an entry highlights its elements and dims all others.</summary>
public sealed partial class Legend
{
    // More entries need several rows on a phone, which shows the others when asked.
    private const int MaxInRow = 2;

    private string? _isolated;
    private bool _isOpen;

    [Parameter, EditorRequired]
    public IReadOnlyList<LegendEntry> Entries { get; set; } = [];

    /// <summary>Whether entries can be selected. Otherwise the legend has no buttons.</summary>
    [Parameter]
    public bool IsInteractive { get; set; } = true;

    /// <summary>Raised when an entry is selected, or with null when the selection is cleared.</summary>
    [Parameter]
    public EventCallback<StageFilter?> Isolated { get; set; }

    protected override async Task OnParametersSetAsync()
    {
        if (_isolated is not null && Entries.All(entry => entry.Mark != _isolated))
        {
            _isolated = null;
            await Isolated.InvokeAsync(null);
        }
    }

    private Task IsolateAsync(LegendEntry entry)
    {
        _isolated = _isolated == entry.Mark ? null : entry.Mark;
        return Isolated.InvokeAsync(_isolated is null ? null : entry.Filter);
    }
}
