namespace GossipLab.Teaching.Classes;

/// <summary>
/// Lets the requests of each address go ahead one at a time. Behind it, a request therefore waits for at most one of
/// each other address, however many that address sends. Thread-safe.
/// </summary>
internal sealed class AddressQueues
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Task> _last = [];

    /// <summary>Number of addresses with a request that has not ended.</summary>
    public int Count
    {
        get
        {
            lock (_lock)
            {
                return _last.Count;
            }
        }
    }

    /// <summary>Carries out a request after the earlier ones of its address.</summary>
    /// <param name="address">The address; null for the queue of all unknown ones.</param>
    /// <param name="request">The request.</param>
    public async Task<T> RunAsync<T>(string? address, Func<Task<T>> request)
    {
        var key = address ?? "";
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task before;
        lock (_lock)
        {
            before = _last.GetValueOrDefault(key, Task.CompletedTask);
            _last[key] = ended.Task;
        }

        try
        {
            await before;
            return await request();
        }
        finally
        {
            lock (_lock)
            {
                if (_last[key] == ended.Task)
                {
                    _last.Remove(key);
                }
            }

            ended.SetResult();
        }
    }
}
