using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.EventLog;

/// <summary>One event of the log. A click selects its node.</summary>
public sealed partial class LogRow
{
    private TraceEntry? _shown;

    [Parameter, EditorRequired]
    public TraceEntry Entry { get; set; } = null!;

    /// <summary>The names of the nodes.</summary>
    [Parameter]
    public MemberNames Names { get; set; } = MemberNames.None;

    [Parameter]
    public EventCallback<NodeId> Chosen { get; set; }

    /// <summary>Raised when the visitor asks why the event happened. Without a handler the button is hidden.</summary>
    [Parameter]
    public EventCallback<CauseQuestion> WhyAsked { get; set; }

    /// <summary>The payload of the run; null for the one value.</summary>
    [Parameter]
    public PayloadDefinition? Payload { get; set; }

    private string Text => EventText.Of(Entry, Payload);

    private string Kind => LogFilter.KindOf(Entry).ToString().ToLowerInvariant();

    protected override bool ShouldRender()
    {
        var isOther = !ReferenceEquals(_shown, Entry);
        _shown = Entry;
        return isOther;
    }

    private async Task ChooseAsync()
    {
        if (Entry.Stamp.Node.IsValid)
        {
            await Chosen.InvokeAsync(Entry.Stamp.Node);
        }
    }
}
