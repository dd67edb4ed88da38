using GossipLab.Web.Labs;
using GossipLab.Web.RealClusters.Nodes;
using GossipLab.Web.Scheduling;

namespace GossipLab.Web.RealClusters;

/// <summary>The services and settings that the real clusters of a server share.</summary>
/// <param name="Limits">The limits of the server.</param>
/// <param name="Time">The wall clock.</param>
/// <param name="Logger">The logger for failures.</param>
/// <param name="Starter">Starts nodes.</param>
/// <param name="Runs">Measures the runs of the simulated baselines.</param>
public sealed record RealClusterHost(
    RealClusterLimits Limits, TimeProvider Time, ILogger Logger, NodeStarter Starter, RunScheduler Runs)
{
    /// <summary>The frame rate of the clusters.</summary>
    public DrawingRate Rate { get; } = new(Time);

    /// <summary>The frame rate of clusters that report only their member lists.</summary>
    public DrawingRate ListRate { get; } = new(Time) { IsAnimated = false };
}
