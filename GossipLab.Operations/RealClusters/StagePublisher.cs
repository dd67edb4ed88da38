using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Operations.RealClusters;

/// <summary>Sends the frames of a real cluster to its viewers, in real time.</summary>
internal sealed class StagePublisher(ObservedCluster cluster, int mostViewers)
{
    private readonly FrameViewers _viewers = new(mostViewers);
    private Instant _last;

    /// <summary>Number of viewers.</summary>
    public int ViewerCount => _viewers.Count;

    /// <summary>Adds a viewer and returns its frames.</summary>
    public IAsyncEnumerable<byte[]> WatchAsync(Action woken, CancellationToken cancel) =>
        _viewers.WatchAsync(woken, cancel);

    /// <summary>Sends the changes since the last frame.</summary>
    public void Publish()
    {
        var span = new FrameSpan(_last, cluster.Now, 1, IsPlaying: true, IsJump: false);
        _last = cluster.Now;
        _viewers.Publish(cluster, SceneOf(), span);
        cluster.Narration.ClearMessages();
    }

    /// <summary>Ends the streams of all viewers.</summary>
    public void Close() => _viewers.Close();

    private StageScene SceneOf() => new(cluster.NodeCount, Epoch: 1)
    {
        Names = cluster.Names,
        Partitions = cluster.Network.Partition.Count == 0
            ? [] : [("partition", [.. cluster.Network.Partition.Select(node => node.Index)])],
        Lens = cluster.Lens,
        Subject = cluster.Narration.Narrator.Subject,
        Generation = cluster.Census.Newest.Number,
        PastMessages = [.. cluster.Narration.Narrator.PastMessages],
        Values = [.. cluster.Census.Values.Take(3).Select(held => (held.Slot, held.Name()))],
    };
}
