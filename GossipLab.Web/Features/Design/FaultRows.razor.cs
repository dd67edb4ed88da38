using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Design;

/// <summary>The table of planned faults, and a form for another one.</summary>
public sealed partial class FaultRows
{
    private const int MaxRows = 200;
    private const int MaxSeconds = 86_400;

    private IReadOnlyList<FaultRow> _rows = [];
    private ElementReference _table;
    private PlannedFault _kind;
    private string _nodes = "";
    private string _others = "";
    private string _start = "5";
    private string _end = "";
    private string? _error;

    /// <summary>The scenario and the selection.</summary>
    [Parameter, EditorRequired]
    public TopologyEditor Editor { get; set; } = null!;

    // Without other input, a fault affects what is selected.
    private string Suggested => Editor.SelectedNodes is { Count: > 0 } nodes
        ? FaultRow.NamesOf(Editor.Scenario, nodes) : "n0";

    /// <inheritdoc/>
    protected override void OnParametersSet() => _rows = FaultRow.Of(Editor.Scenario);

    private static string TextOf(PlannedFault kind) => kind switch
    {
        PlannedFault.Kill => DesignText.KillKind,
        PlannedFault.Pause => DesignText.PauseKind,
        PlannedFault.CutOff => DesignText.CutOffKind,
        PlannedFault.SlowLink => DesignText.SlowLinkKind,
        _ => DesignText.SetValueKind,
    };

    private void Select(FaultRow row) =>
        Editor.Select([.. row.Nodes.Where(node => node.Index < Editor.Scenario.Nodes)
            .Select(node => TopologyItem.Node(node.Index))]);

    private void Move(FaultRow row, decimal seconds) =>
        Editor.Apply(row.MoveTo(Editor.Scenario, FieldText.Seconds(seconds)));

    private async Task DeleteAsync(FaultRow row)
    {
        Editor.Apply(row.RemoveFrom(Editor.Scenario));
        await _table.FocusAsync(); // The row with the focus is gone.
    }

    private void Add()
    {
        _error = Read(out var plan);
        if (_error is null && plan is not null)
        {
            Editor.Apply(plan.AddTo(Editor.Scenario));
            _nodes = "";
            _others = "";
        }
    }

    private string? Read(out FaultPlan? plan)
    {
        plan = null;
        IReadOnlyList<NodeId> others = [];
        if ((FieldText.ReadNodes(Editor.Scenario, _nodes.Length > 0 ? _nodes : Suggested, out var nodes)
            ?? (_kind == PlannedFault.SlowLink ? FieldText.ReadNodes(Editor.Scenario, _others, out others) : null))
            is { } error)
        {
            return error;
        }

        if (!TypedNumber.TryRead(_start, out var start) || start is < 0 or > MaxSeconds)
        {
            return DesignText.Range(DesignText.Start, "0", "86,400");
        }

        var hasEnd = FaultPlan.HasEnd(_kind) && _end.Trim().Length > 0;
        decimal end = 0;
        if (hasEnd && (!TypedNumber.TryRead(_end, out end) || end <= start || end > MaxSeconds))
        {
            return DesignText.EndBeforeStart;
        }

        plan = new FaultPlan(_kind, nodes, FieldText.Seconds(start))
        {
            Until = hasEnd ? FieldText.Seconds(end) : null,
            Others = others,
        };
        return plan.FindError(Editor.Scenario);
    }
}
