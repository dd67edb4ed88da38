using System.Threading;
using System.Threading.Tasks;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>Callers that expect to see what the present batch changes. They continue after its events.</summary>
internal sealed class BatchWaiters(HostLoop loop)
{
    private readonly List<TaskCompletionSource<bool>> _waiting = [];

    public void Add(TaskCompletionSource<bool> waiter) => _waiting.Add(waiter);

    /// <summary>Calls an action in the loop, and waits for the end of its batch.</summary>
    public async Task DoAsync(Action act, CancellationToken cancel)
    {
        var published = loop.CreateSource<bool>();
        await loop.PostAsync(() =>
        {
            act();
            Add(published);
        }, cancel).ConfigureAwait(false);
        await loop.WaitAsync(published, cancel).ConfigureAwait(false);
    }

    public void ReleaseAll()
    {
        _waiting.ForEach(waiter => waiter.TrySetResult(true));
        _waiting.Clear();
    }
}
