using GossipLab.Core.Protocol;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Clusters;

/// <summary>
/// A cluster on a screen: a simulated run with its complete state, or real nodes as far as they report. Panels use this
/// interface and its view, so a new source of clusters changes no panel.
/// </summary>
public interface IClusterSession
{
    /// <summary>The id under which a stage gets the frames. It gives no control over the cluster.</summary>
    string WatchId { get; }

    /// <summary>The data of the panels; immutable, replaced when it changes.</summary>
    ClusterView View { get; }

    /// <summary>The stored events, oldest first.</summary>
    IReadOnlyList<TraceEntry> Log { get; }

    /// <summary>A version number that changes whenever the log changes.</summary>
    long LogVersion { get; }

    /// <summary>Number of older events that were removed from the log.</summary>
    long RemovedLogEntries { get; }

    /// <summary>Calls a page when the view changed, until the result is disposed.</summary>
    /// <param name="changed">Draws the latest view; completes when the page is drawn.</param>
    /// <param name="visitor">
    /// The visitor who has the page open; null for a subscriber that counts as connected until it ends.
    /// </param>
    IDisposable Subscribe(Func<Task> changed, Visitor? visitor = null);

    /// <summary>Returns the frames for one more stage.</summary>
    IAsyncEnumerable<byte[]> FramesAsync(CancellationToken cancel);

    /// <summary>Reports that a stage shows the cluster. A run that waited for that starts now.</summary>
    ValueTask BeginAsync() => default;

    /// <summary>Selects a node for the inspector.</summary>
    ValueTask SelectAsync(NodeId? node);

    /// <summary>Shows the cluster as a node believes it to be, or everything that is known for null.</summary>
    ValueTask SetLensAsync(NodeId? observer);

    /// <summary>Chooses the subject of the stage until the next command, or follows the run again for null.</summary>
    ValueTask SetSubjectAsync(StageSubject? subject);

    /// <summary>Returns a copy of what all nodes believe about each other.</summary>
    ValueTask<BeliefSnapshot> ReadBeliefsAsync();

    /// <summary>Applies a command to the cluster.</summary>
    /// <returns>Null, or the reason why the command is not possible; nothing changed then.</returns>
    ValueTask<Refusal?> PostAsync(ClusterCommand command);
}
