using System.Collections.Concurrent;
using GossipLab.Operations.RealClusters.Polling;

namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>
/// Notices a primary that returns without its keys before it is replaced. Its replica copies the empty node within
/// seconds, and then no single answer shows a fault. Thread-safe if each address has one question under way.
/// </summary>
internal sealed class RedisRestarts
{
    private const int WarningMinutes = 10;

    private readonly ConcurrentDictionary<string, Run> _runs = new(StringComparer.Ordinal); // By node.

    /// <summary>Adds the next answer of a node. Returns a clause about a loss in the last minutes; or null.</summary>
    /// <param name="answer">The answer.</param>
    /// <param name="facts">Its replies to INFO.</param>
    public string? Check(PollAnswer answer, RedisFacts facts)
    {
        if (answer.Self is not { } name || facts.Find("run_id") is not { } id || facts.Number("loading") > 0
            || facts.Keys is not { } keys)
        {
            return null;
        }

        if (answer.OwnShare is not > 0)
        {
            _runs.TryRemove(name, out _);
            return null;
        }

        var before = _runs.GetValueOrDefault(name);
        var loss = before?.Loss;
        if (before is not null && before.Id != id)
        {
            var expected = Math.Max(before.Keys, loss?.Had ?? 0);
            loss = 2 * keys < expected ? new KeyLoss(expected, keys) : null;
        }

        if (facts.Number("uptime_in_seconds") > 60 * WarningMinutes)
        {
            loss = null;
        }

        if (_runs.Count >= 2 * PolledCluster.MaxMembers)
        {
            _runs.Clear(); // Nodes come and go.
        }

        _runs[name] = new Run(id, keys, loss);
        return loss is null ? null : $"the primary {name} has restarted with {loss.Kept:N0} of {loss.Had:N0} keys";
    }

    private sealed record Run(string Id, long Keys, KeyLoss? Loss);

    private sealed record KeyLoss(long Had, long Kept);
}
