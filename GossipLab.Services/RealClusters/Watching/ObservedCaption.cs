using GossipLab.Core.Protocol;
using GossipLab.Services.Labs;

namespace GossipLab.Services.RealClusters.Watching;

/// <summary>Describes the latest observation of a real cluster in one plain sentence.</summary>
public sealed class ObservedCaption
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1.2);

    private TimeSpan? _shownAt;
    private int _importance;
    private Generation _convergedGeneration = Generation.Zero;

    /// <summary>The current caption.</summary>
    public string Text { get; private set; } = "";

    /// <summary>The node that the caption is about; null if it is about the cluster.</summary>
    public NodeId? Node { get; private set; }

    /// <summary>
    /// Writes a new caption if an observation worth one was made since the last caption. A caption stays for 1.2 s
    /// unless something more important happens, so that it does not contradict the other panels.
    /// </summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="wall">Wall-clock time since an arbitrary start.</param>
    public void Update(ObservedCluster cluster, TimeSpan wall)
    {
        var importance = cluster.LatestEvents.Importance;
        if (_shownAt is { } shown && wall - shown < Pause && cluster.LatestEvents.Command is null
            && importance <= _importance)
        {
            return;
        }

        if (Compose(cluster) is var (text, node))
        {
            (Text, Node, _shownAt, _importance) = (text, node.IsValid ? node : null, wall, importance);
            cluster.LatestEvents.Clear();
        }
    }

    private (string Text, NodeId Node)? Compose(ObservedCluster cluster)
    {
        var (watch, census) = (cluster.LatestEvents, cluster.Census);
        if (watch.Command is { } command)
        {
            return (ClusterEventText.Of(command), GossipLab.Simulation.Scenarios.CommandValidator.NodeOf(command));
        }

        if (census.IsConverged && _convergedGeneration != census.Newest
            && cluster is { SetAt: { } set, InformedAt: { } end })
        {
            _convergedGeneration = census.Newest;
            var (value, seconds) = (census.Values[0].Value, (end - set).TotalSeconds);
            return (FormattableString.Invariant(
                $"All {census.Running} nodes know {value}. That took {seconds:0.00} s."), NodeId.None);
        }

        if (watch.Report is { } report && watch.Caption is { } text)
        {
            return (text, report.Node);
        }

        return watch.Learned switch
        {
            0 => null,
            1 => (FormattableString.Invariant($"{watch.LastLearner} learns {watch.LastValue}."), watch.LastLearner),
            _ => (FormattableString.Invariant(
                $"{watch.Learned} nodes learn {watch.LastValue}; {census.Informed} of {census.Running} know it."),
                watch.LastLearner),
        };
    }
}
