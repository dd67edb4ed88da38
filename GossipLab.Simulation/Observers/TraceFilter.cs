using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Observers;

/// <summary>
/// Selects the events that a <see cref="Trace"/> keeps. Commands are always kept. The filter is called before anything
/// is recorded, so events left out cost almost nothing.
/// </summary>
public sealed record TraceFilter
{
    /// <summary>Keeps commands and reports of nodes, but no messages.</summary>
    public static readonly TraceFilter ReportsOnly = new() { KeepsMessage = null };

    /// <summary>Returns whether to keep a report of a node. Default: keep all.</summary>
    public Predicate<NodeEvent> KeepsReport { get; init; } = static _ => true;

    /// <summary>
    /// Returns whether to keep a message event. Called when a message is sent, arrives or is lost. Null keeps no
    /// messages. Default: keep all.
    /// </summary>
    public Func<TraceKind, Message, bool>? KeepsMessage { get; init; } = static (_, _) => true;
}
