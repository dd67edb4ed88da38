using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;

namespace GossipLab.Core.Hosting;

/// <summary>
/// Sets that need a majority of the voters. The node runs one <see cref="MajorityWrite"/> at a time, and each client
/// is answered with the outcome of its own.
/// </summary>
internal sealed class MajoritySets(HostedNode hosted, CatchUp catchUp, StateSaver saver, VoterCheck voterCheck)
{
    // Without this limit, the last of many clients would wait for the timeouts of all others.
    private static readonly TimeSpan MaxQueueTime = 2 * MajorityWrite.PhaseTimeout;

    private readonly Queue<QueuedSet> _queued = new();
    private QueuedSet? _running;
    private bool _isRunningSaved;

    /// <summary>Whether a set waits that <see cref="BeginNext"/> can take.</summary>
    public bool CanBeginNext => _running is null && _queued.Count > 0;

    public void Enqueue(long value, long? expected, TaskCompletionSource<SetOutcome> answer, CancellationToken cancel)
    {
        var set = new QueuedSet(value, expected, hosted.Now, answer, cancel);
        if (_queued.Count < NodeHost.MaxQueuedSets)
        {
            _queued.Enqueue(set);
        }
        else
        {
            Answer(set, SetResult.Busy);
        }
    }

    /// <summary>Begins the write of the next set, unless one is running.</summary>
    public void BeginNext()
    {
        while (_running is null && _queued.TryDequeue(out var set))
        {
            if (!catchUp.AllowsSets)
            {
                Answer(set, SetResult.NotCaughtUp);
            }
            else if (voterCheck.AnyDiffers())
            {
                Answer(set, SetResult.OtherVoters);
            }
            else if (hosted.Now - set.QueuedAt > MaxQueueTime)
            {
                Answer(set, SetResult.Busy);
            }
            else if (!set.Cancel.IsCancellationRequested)
            {
                _running = set;
                _isRunningSaved = false;
                hosted.RunTurn((in turn) => hosted.Node.TryBeginWrite(turn, new MajorityWrite(set.Value)
                {
                    Expected = set.Expected is { } number ? new Generation(number) : null,
                    Used = new Generation(saver.UsedGeneration),
                }));
            }
        }
    }

    /// <summary>
    /// Answers the running set if it has ended. Call after each attempt to save: a failed attempt has undone the value,
    /// or what the voters have answered.
    /// </summary>
    public void CheckRunning()
    {
        if (_running is not { } set || hosted.Node.Write is not { } write)
        {
            return;
        }

        if (!saver.IsSaved && !_isRunningSaved)
        {
            hosted.Node.AbandonWrite();
            Answer(set, SetResult.NotKept);
        }
        else if (write.State == WriteState.Reading && voterCheck.AnyDiffers())
        {
            hosted.Node.AbandonWrite();
            Answer(set, SetResult.OtherVoters);
        }
        else if (write.IsPending)
        {
            _isRunningSaved = write.State == WriteState.Storing;
            return;
        }
        else
        {
            Answer(set, ResultOf(write.State), write.State == WriteState.NoMajority ? null : write.Written);
            if (write.State == WriteState.Stored)
            {
                hosted.Counters.Sets++;
            }
        }

        _running = null;
    }

    private static SetResult ResultOf(WriteState state) => state switch
    {
        WriteState.Stored => SetResult.Set,
        WriteState.NoMajority => SetResult.NoMajority,
        WriteState.Changed => SetResult.Changed,
        WriteState.OutOfBounds => SetResult.OutOfBounds,
        _ => SetResult.Unknown,
    };

    private void Answer(QueuedSet set, SetResult result, VersionedValue? value = null)
    {
        var outcome = new SetOutcome(result, hosted.Named(value ?? saver.Value));
        hosted.Output.Answers.Add(() => set.Answer.TrySetResult(outcome));
    }

    private sealed record QueuedSet(
        long Value, long? Expected, Instant QueuedAt, TaskCompletionSource<SetOutcome> Answer,
        CancellationToken Cancel);
}
