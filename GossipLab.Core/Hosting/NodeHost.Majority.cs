using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;

namespace GossipLab.Core.Hosting;

/// <content>
/// Sets that need a majority of the voters. The node runs one <see cref="MajorityWrite"/> at a time, and each client
/// is answered with the outcome of its own.
/// </content>
public sealed partial class NodeHost
{
    /// <summary>Maximum number of sets that wait for earlier majority writes; further sets are refused.</summary>
    public const int MaxQueuedSets = 256;

    // Without this limit, the last of many clients would wait for the timeouts of all others.
    private static readonly TimeSpan MaxQueueTime = 2 * MajorityWrite.PhaseTimeout;

    private readonly Queue<QueuedSet> _queuedSets = new();
    private QueuedSet? _runningSet;
    private bool _isRunningSetSaved;

    // The voters get the first numbers, so that they are the fixed list of the node.
    private void AddVoters(NodeHostOptions options)
    {
        if (options.Node.Value.NeedsMajority != options.Voters.Count > 0
            || (options.Voters.Count > 0 && (!options.Voters.Contains(options.Name)
                || options.Node.Value.TieBreak == TieBreak.Sum
                || !options.Voters.All(name => _book.GetOrAdd(name).IsValid) || _book.Count != options.Voters.Count)))
        {
            throw new ArgumentException(
                "majority writes need voters with different valid names, this node among them, and no sum",
                nameof(options));
        }
    }

    private async Task<SetOutcome> SetByMajorityAsync(long value, long? expected, CancellationToken cancel)
    {
        var answer = new TaskCompletionSource<SetOutcome>(TaskCreationOptions.RunContinuationsAsynchronously);
        await AskAsync<bool>(() =>
        {
            var set = new QueuedSet(value, expected, Now, answer, cancel);
            if (_queuedSets.Count < MaxQueuedSets)
            {
                _queuedSets.Enqueue(set);
            }
            else
            {
                Answer(set, SetResult.Busy);
            }

            return static () => true;
        }, cancel, waits: true).ConfigureAwait(false);
        return await _loop.WaitAsync(answer, cancel).ConfigureAwait(false);
    }

    private void BeginQueuedSet()
    {
        while (_runningSet is null && _queuedSets.TryDequeue(out var set))
        {
            if (_status == OwnValueStatus.Lost || !CanDecideSets)
            {
                Answer(set, SetResult.NotCaughtUp);
            }
            else if (Now - set.QueuedAt > MaxQueueTime)
            {
                Answer(set, SetResult.Busy);
            }
            else if (!set.Cancel.IsCancellationRequested)
            {
                _runningSet = set;
                _isRunningSetSaved = false;
                RunTurn((in turn) => _node.TryBeginWrite(turn, new MajorityWrite(set.Value)
                {
                    Expected = set.Expected is { } number ? new Generation(number) : null,
                    Used = new Generation(_usedGeneration),
                }));
            }
        }
    }

    // Called after each attempt to save. A failed attempt has undone the value, or what the voters have answered.
    private void CheckRunningSet()
    {
        if (_runningSet is not { } set || _node.Write is not { } write)
        {
            return;
        }

        if (!_isKept && !_isRunningSetSaved)
        {
            _node.AbandonWrite();
            Answer(set, SetResult.NotKept);
        }
        else if (write.IsPending)
        {
            _isRunningSetSaved = write.State == WriteState.Storing;
            return;
        }
        else
        {
            Answer(set, ResultOf(write.State), write.State == WriteState.NoMajority ? null : write.Written);
            if (write.State == WriteState.Stored)
            {
                Counters.Sets++;
            }
        }

        _runningSet = null;
        if (_queuedSets.Count > 0)
        {
            _loop.Wake();
        }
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
        var outcome = new SetOutcome(result, Named(value ?? _keptValue));
        _answers.Add(() => set.Answer.TrySetResult(outcome));
    }

    private sealed record QueuedSet(
        long Value, long? Expected, Instant QueuedAt, TaskCompletionSource<SetOutcome> Answer,
        CancellationToken Cancel);
}
