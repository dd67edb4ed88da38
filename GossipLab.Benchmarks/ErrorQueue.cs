using System.Collections.Concurrent;

namespace GossipLab.Benchmarks;

/// <summary>The errors that a dashboard has logged and no check has read: at most 100. Thread-safe.</summary>
internal sealed class ErrorQueue
{
    private const int MaxErrors = 100;

    private readonly ConcurrentQueue<string> _errors = new();

    /// <summary>Adds an error, unless the queue is full.</summary>
    public void Add(string error)
    {
        if (_errors.Count < MaxErrors)
        {
            _errors.Enqueue(error);
        }
    }

    /// <summary>Removes and returns all errors.</summary>
    public IReadOnlyList<string> Take()
    {
        var errors = new List<string>();
        while (_errors.TryDequeue(out var error))
        {
            errors.Add(error);
        }

        return errors;
    }
}
