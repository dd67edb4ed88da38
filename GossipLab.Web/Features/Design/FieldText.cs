using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Design;

/// <summary>Reads and writes what a visitor types into the tables.</summary>
internal static class FieldText
{
    /// <summary>Finds a node by its name or its number.</summary>
    public static bool TryFindNode(Scenario scenario, string text, out NodeId node)
    {
        string[] names = [.. scenario.NodeNames];
        node = string.IsNullOrWhiteSpace(text) ? NodeId.None : new NodeId(Array.FindIndex(names, name =>
            name.Equals(text.Trim(), StringComparison.OrdinalIgnoreCase)));
        return node.IsValid || (NodeNames.TryRead(text, out node) && node.Index < scenario.Nodes);
    }

    /// <summary>Reads nodes such as <c>n0-n3</c>, one node by its name, or all nodes of a zone by its name.</summary>
    /// <param name="scenario">The scenario with the nodes.</param>
    /// <param name="text">The typed text.</param>
    /// <param name="nodes">The nodes in ascending order.</param>
    /// <returns>The error as a sentence, or null.</returns>
    public static string? ReadNodes(Scenario scenario, string text, out IReadOnlyList<NodeId> nodes)
    {
        if (TopologyDraft.FindZone(scenario.Network, text) is { } zone)
        {
            nodes = scenario.NodesOf(zone);
            return null;
        }

        if (TryFindNode(scenario, text, out var single))
        {
            nodes = [single];
            return null;
        }

        _ = NodeNames.TryReadList(text, scenario.Nodes, out nodes, out var error);
        if (error is not null)
        {
            return UiSentence.Of(error);
        }

        return nodes.Count > 0 ? null : DesignText.NoNodes;
    }

    /// <summary>Returns a duration of milliseconds.</summary>
    public static TimeSpan Milliseconds(decimal number) => TimeSpan.FromMicroseconds((long)(number * 1_000));

    /// <summary>Returns a number of milliseconds.</summary>
    public static decimal Milliseconds(TimeSpan span) => span.Ticks / (decimal)TimeSpan.TicksPerMillisecond;

    /// <summary>Returns a time of seconds after the start of the run.</summary>
    public static Instant Seconds(decimal number) => new((long)(number * 1_000_000));

    /// <summary>Returns the seconds since the start of the run.</summary>
    public static decimal Seconds(Instant time) => time.Microseconds / 1_000_000m;
}
