using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;

namespace GossipLab.Simulation.Checks;

/// <summary>
/// Expected to break: all nodes with the newest generation hold the same value. Two sets within one interval give two
/// values the same generation, because a counter on each node is not a version number.
/// </summary>
public sealed class EqualGenerationEqualValue : ICheck
{
    private SimulatedCluster? _cluster;

    /// <inheritdoc/>
    public string Name => "equal-generation-equal-value";

    /// <inheritdoc/>
    public string Description => "Nodes with the same generation hold the same value.";

    /// <inheritdoc/>
    public Violation? Violation { get; private set; }

    /// <inheritdoc/>
    public void OnStarted(SimulatedCluster cluster) => _cluster = cluster;

    /// <inheritdoc/>
    public void OnStepped()
    {
        if (Violation is null && _cluster is { } cluster && cluster.Census is { Values.Count: > 1 } census
            && census.Newest != Generation.Zero)
        {
            var one = census.Values[0];
            var other = census.Values[1];
            Violation = new Violation(cluster.Now, one.Value == other.Value
                ? $"{one.Writer} and {other.Writer} both set {one.Value} as generation {census.Newest}"
                : $"generation {census.Newest} is {one.Value} (set at {one.Writer}) and {other.Value} (set at "
                    + $"{other.Writer})");
        }
    }

    /// <inheritdoc/>
    public ICheck Copy() => (ICheck)MemberwiseClone();
}
