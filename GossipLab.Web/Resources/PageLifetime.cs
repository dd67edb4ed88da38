namespace GossipLab.Web.Resources;

/// <summary>Ends the work of a component when it is closed. Its token can still be read afterwards.</summary>
internal sealed class PageLifetime : IDisposable
{
    private readonly CancellationTokenSource _source = new();

    public PageLifetime() => Closed = _source.Token;

    /// <summary>Canceled when the component is closed.</summary>
    public CancellationToken Closed { get; }

    public void Dispose()
    {
        if (!Closed.IsCancellationRequested)
        {
            _source.Cancel();
            _source.Dispose();
        }
    }
}
