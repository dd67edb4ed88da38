using GossipLab.Simulation.Observers;
using GossipLab.Views.Texts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.SpaceTime;

/// <summary>The events of the diagram as a table with time, node, description and cause, latest first.</summary>
public sealed partial class DiagramEventTable
{
    /// <summary>Maximum number of rows. More rows would make the page slow.</summary>
    public const int MaxRows = 300;

    private IReadOnlyList<DiagramEvent> _rows = [];
    private Dictionary<long, DiagramEvent> _byId = [];

    /// <summary>The events, oldest first.</summary>
    [Parameter, EditorRequired]
    public IReadOnlyList<DiagramEvent> Events { get; set; } = [];

    [Parameter, EditorRequired]
    public Func<TraceEntry, string> Describe { get; set; } = null!;

    /// <summary>The identifier of the selected event.</summary>
    [Parameter]
    public long? Chosen { get; set; }

    [Parameter]
    public EventCallback<DiagramEvent> EventChosen { get; set; }

    protected override void OnParametersSet()
    {
        _rows = [.. Events.TakeLast(MaxRows).Reverse()];
        _byId = Events.ToDictionary(one => one.Id);
    }

    private string CauseOf(DiagramEvent one) => one.Entry.Stamp.CauseKind switch
    {
        CauseKind.Timer => SpaceTimeText.Timer,
        CauseKind.Start => SpaceTimeText.Beginning,
        _ when _byId.TryGetValue(one.Entry.Stamp.Cause, out var cause) =>
            $"{TimeText.Of(cause.Entry.Stamp.At)} {Describe(cause.Entry)}",
        CauseKind.Command => SpaceTimeText.You,
        _ => SpaceTimeText.Earlier,
    };
}
