using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checks;

/// <summary>
/// Expected to break: a value that a node accepted from a client stays on some node until a client replaces it at a
/// node that holds it. Such writes are lost by ties, restarts with an empty disk, and crashes.
/// </summary>
public sealed class AcceptedWriteIsVisible : ICheck
{
    /// <summary>Maximum number of writes checked at the same time. Writes accepted beyond it are not checked.</summary>
    public const int MaxWrites = 64;

    private TouchedNodes _touched = new();
    private List<(long Value, VersionedValue Write, bool IsReplaced)> _open = [];
    private SimulatedCluster? _cluster;

    /// <inheritdoc/>
    public string Name => "an-accepted-write-stays-visible";

    /// <inheritdoc/>
    public string Description => "An accepted write is visible until a client that could read it replaces it.";

    /// <inheritdoc/>
    public Violation? Violation { get; private set; }

    /// <inheritdoc/>
    public void OnStarted(SimulatedCluster cluster) => _cluster = cluster;

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        _touched.Add(stamp.Node);

        // Called before the command is carried out, so the node still holds the value that the client replaces.
        if (command is SetValue set && _cluster is { } cluster && set.Node.Index < cluster.NodeCount)
        {
            for (var index = 0; index < _open.Count; index++)
            {
                if (cluster.Node(set.Node).Store.Siblings.Contains(_open[index].Write))
                {
                    _open[index] = _open[index] with { IsReplaced = true };
                }
            }
        }
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind != NodeEventKind.ValueChanged)
        {
            return;
        }

        _touched.Add(stamp.Node);
        if (what.Rule == Rule.ValueSet && Violation is null && _open.Count < MaxWrites && _cluster is { } cluster)
        {
            // A sum stores the change as the part of its writer, and not the value.
            foreach (var stored in cluster.Node(stamp.Node).Store.Siblings)
            {
                if (stored.Writer == stamp.Node)
                {
                    _open.Add((what.Value, stored, false));
                    break;
                }
            }
        }
    }

    /// <inheritdoc/>
    public void OnStepped()
    {
        if (_cluster is not { } cluster || _touched.Take(cluster).Count == 0 || Violation is not null)
        {
            return;
        }

        for (var index = _open.Count - 1; index >= 0; index--)
        {
            var (value, write, isReplaced) = _open[index];
            if (!IsHeld(cluster, write))
            {
                _open.RemoveAt(index);
                if (!isReplaced)
                {
                    Violation ??= new Violation(cluster.Now,
                        $"{value}, set at {write.Writer} as generation {write.Generation}, is not held by any "
                        + "running node, and no client that could read it replaced it");
                }
            }
        }
    }

    /// <inheritdoc/>
    public ICheck Copy()
    {
        var copy = (AcceptedWriteIsVisible)MemberwiseClone();
        copy._touched = _touched.Copy();
        copy._open = [.. _open];
        return copy;
    }

    private static bool IsHeld(SimulatedCluster cluster, in VersionedValue write)
    {
        for (var index = 0; index < cluster.NodeCount; index++)
        {
            var id = new NodeId(index);
            if (cluster.Condition(id).IsUp && cluster.Node(id).Store.Siblings.Contains(write))
            {
                return true;
            }
        }

        return false;
    }
}
