using GossipLab.Labs.Scheduling;

namespace GossipLab.Tests.Services.Scheduling;

/// <summary>Runs that end when the test releases them, or when they are canceled.</summary>
#pragma warning disable CA1001 // Semaphores without a wait handle need no disposal.
internal sealed class GatedRuns(int count) : IRunSource
#pragma warning restore CA1001
{
    private readonly SemaphoreSlim _gate = new(0);
    private readonly SemaphoreSlim _begun = new(0);
    private readonly Lock _turn = new();
    private int _given;
    private int _done;

    /// <summary>The exception that a run throws; null if it succeeds.</summary>
    public Exception? Failure { get; init; }

    public int Done => Volatile.Read(ref _done);

    public bool IsComplete => Done == count;

    public bool MeasureNext(Func<bool> isCancelled)
    {
        lock (_turn)
        {
            if (_given == count)
            {
                return false;
            }

            _given++;
        }

        Measure(isCancelled);
        return true;
    }

    /// <summary>Lets a number of runs end.</summary>
    public void Release(int runs) => _gate.Release(runs);

    /// <summary>Completes when another run has started.</summary>
    public Task BegunAsync() => _begun.WaitAsync(TestContext.Current.CancellationToken);

    private void Measure(Func<bool> isCancelled)
    {
        _begun.Release();
        while (!_gate.Wait(millisecondsTimeout: 1))
        {
            if (isCancelled())
            {
                lock (_turn)
                {
                    _given--;
                }

                return;
            }
        }

        Interlocked.Increment(ref _done);
        if (Failure is not null)
        {
            throw Failure;
        }
    }
}
