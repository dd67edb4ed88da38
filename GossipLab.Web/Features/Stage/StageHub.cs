using System.Runtime.CompilerServices;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Operations.RealClusters;
using GossipLab.Views.Links;
using Microsoft.AspNetCore.SignalR;

namespace GossipLab.Web.Features.Stage;

/// <summary>Streams the frames of a simulated or real cluster to a browser.</summary>
public sealed class StageHub(LabDirectory labs, RealClusterDirectory clusters) : Hub
{
    /// <summary>The route of the hub.</summary>
    public const string Route = PageRoutes.StageHub;

    /// <summary>Streams the frames of a cluster, starting with a snapshot.</summary>
    /// <param name="watchId">The id of the cluster for watching only.</param>
    /// <param name="cancel">Ends the stream.</param>
    /// <exception cref="HubException">
    /// The cluster does not exist, or it has too many viewers; the message says which.
    /// </exception>
    public async IAsyncEnumerable<byte[]> Frames(string watchId, [EnumeratorCancellation] CancellationToken cancel)
    {
        var session = labs.FindWatched(watchId) ?? (IClusterSession?)clusters.Find(watchId)
            ?? throw new HubException("This cluster was closed. Reload the page to start it again.");
        await using var frames = session.FramesAsync(cancel).GetAsyncEnumerator(cancel);
        while (await NextAsync(frames))
        {
            yield return frames.Current;
        }
    }

    private static async ValueTask<bool> NextAsync(IAsyncEnumerator<byte[]> frames)
    {
        try
        {
            return await frames.MoveNextAsync();
        }
        catch (LabLimitException full)
        {
            throw new HubException(full.Message);
        }
    }
}
