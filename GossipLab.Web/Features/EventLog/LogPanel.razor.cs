using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Observers;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.EventLog;

/// <summary>The events of the run, newest first, with filters.</summary>
public sealed partial class LogPanel
{
    private const float RowHeight = 44;

    private static readonly SelectOption<LogKind>[] Kinds =
        [.. SelectOptions.Of<LogKind>(kind => kind == LogKind.All ? EventLogText.AllKinds : $"{kind}")];

    private LogFilter _filter = new();
    private string _text = "";
    private string _nodeText = "";
    private bool _follows = true;
    private long _shownVersion = -1;
    private LogFilter? _shownFilter;
    private IReadOnlyList<TraceEntry> _log = [];
    private ICollection<TraceEntry> _rows = [];

    [Parameter, EditorRequired]
    public IClusterSession Source { get; set; } = null!;

    /// <summary>Raised when the visitor selects the node of an event.</summary>
    [Parameter]
    public EventCallback<NodeId> NodeChosen { get; set; }

    /// <summary>Raised when the visitor asks why an event happened. Without a handler the button is hidden.</summary>
    [Parameter]
    public EventCallback<CauseQuestion> WhyAsked { get; set; }

    private long NewerCount => Math.Max(0, Source.Log.Count - _log.Count);

    protected override void OnParametersSet()
    {
        if (_follows && _shownVersion != Source.LogVersion)
        {
            _shownVersion = Source.LogVersion;
            _log = Source.Log;
            _shownFilter = null;
        }

        Refilter();
    }

    private void Refilter()
    {
        if (!ReferenceEquals(_shownFilter, _filter))
        {
            _shownFilter = _filter;
            _rows = [.. _filter.NewestFirst(_log, Source.View.Names)];
        }
    }

    private void TextChanged() => Use(_filter with { Text = _text.Trim() });

    private void NodeChanged() => Use(_filter with { Node = NodeNames.Find(_nodeText, Source.View.Names) });

    private void Clear()
    {
        _text = "";
        _nodeText = "";
        Use(new LogFilter());
    }

    private void Use(LogFilter filter)
    {
        _filter = filter;
        Refilter();
    }
}
