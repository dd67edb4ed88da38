using GossipLab.Core.Protocol;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Labs.Playback.Frames;

/// <summary>A gauge as the stage draws it.</summary>
/// <param name="Node">The node in whose disc it is drawn.</param>
/// <param name="Gauge">The place of the gauge in <see cref="ProtocolDefinition.Gauges"/>.</param>
/// <param name="Value">The value; for a timer in seconds.</param>
/// <param name="Limit">The value at which the node acts, in the same unit.</param>
public readonly record struct GaugeMark(NodeId Node, int Gauge, double Value, double Limit)
{
    /// <summary>
    /// Returns at most one gauge for each running node: its own, or else that of the subject. With a selected observer,
    /// all gauges are those of the observer, each on the member that it is about.
    /// </summary>
    /// <param name="run">The run. Above <see cref="FrameBuilder.MaxLabelled"/> nodes there are no gauges.</param>
    public static IReadOnlyList<GaugeMark> AllOf(LabRun run)
    {
        if (run.Options.Protocol is not { Gauges: [_, ..] gauges } || run.Cluster.NodeCount > FrameBuilder.MaxLabelled)
        {
            return [];
        }

        var marks = new List<GaugeMark>();
        for (var index = 0; index < run.Cluster.NodeCount; index++)
        {
            var node = new NodeId(index);
            if (run.Cluster.Condition(node) is { IsUp: true, IsPaused: false } && ReadFor(run, node) is { } reading)
            {
                var place = gauges.Index().First(declared => declared.Item == reading.Gauge).Index;
                marks.Add(new GaugeMark(node, place, reading.Value, reading.Limit));
            }
        }

        return marks;
    }

    private static GaugeReading? ReadFor(LabRun run, NodeId node)
    {
        if (run.Lens is { } observer)
        {
            return Read(run, observer, node);
        }

        return run.Narrator.Subject.Member is { } subject ? Read(run, node, node) ?? Read(run, node, subject) : null;
    }

    private static GaugeReading? Read(LabRun run, NodeId observer, NodeId member) =>
        run.Cluster.Condition(observer).IsUp && run.Cluster.Node(observer).Protocol is FailureDetectorNode node
        && node.StateOf(member) is not null
            ? node.ReadGauge(member, run.Cluster.Now) : null;
}
