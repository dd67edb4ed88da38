namespace GossipLab.Labs.Playback;

/// <summary>Several subscriptions that end together.</summary>
/// <param name="parts">The subscriptions.</param>
public sealed class CompositeSubscription(params IReadOnlyList<IDisposable> parts) : IDisposable
{
    /// <summary>Ends all of them.</summary>
    public void Dispose()
    {
        foreach (var part in parts)
        {
            part.Dispose();
        }
    }
}
