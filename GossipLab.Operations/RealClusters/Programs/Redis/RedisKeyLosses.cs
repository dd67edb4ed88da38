using System.Collections.Concurrent;
using System.Numerics;
using GossipLab.Analysis.Programs.Redis;
using GossipLab.Operations.RealClusters.Polling;

namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>
/// Notices when a shard gets a new process that lacks many of its keys, or its last writes: a primary that restarts, or
/// a replica that takes over. The other nodes of the shard copy it within seconds, and then no single answer shows a
/// fault. Thread-safe if each address has one question under way.
/// </summary>
internal sealed class RedisKeyLosses
{
    private const int WarningSeconds = 600;

    // Clients also delete keys between two answers.
    private const int MinLostKeys = 10;
    private const double MinLostShare = 0.1;

    private readonly ConcurrentDictionary<string, Term> _byNode = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<BigInteger, Term> _bySlots = new();
    private readonly ConcurrentDictionary<string, Unlinked> _unsynchronized = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, Fork> _forks = new(StringComparer.Ordinal); // By the old stream.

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
            _byNode.TryRemove(name, out _);
            CompareWithFork(facts);
            KeepReplica(name, id, facts);
            return null;
        }

        var uptime = facts.Number("uptime_in_seconds");
        var before = _byNode.GetValueOrDefault(name);
        var predecessor = _bySlots.GetValueOrDefault(answer.OwnSlots);
        var loss = before switch
        {
            null => CompareKeys(predecessor, keys, "taken over", uptime)
                ?? CompareOffsets(predecessor, facts, "taken over", uptime)
                ?? FindUnsynchronized(name, id, facts, uptime),
            _ when before.RunId != id => CompareKeys(before, keys, "restarted", noticedAt: 0)
                ?? CompareOffsets(before, facts, "restarted", noticedAt: 0),
            _ => before.Loss,
        };
        if (FindDropped(id, facts, uptime) is { } dropped)
        {
            loss = (loss ?? dropped) with { NoticedAt = uptime };
        }

        if (uptime - loss?.NoticedAt > WarningSeconds)
        {
            loss = null;
        }

        Keep(name, new Term(id, answer.OwnSlots, keys - facts.ShortLivedKeys, PositionOf(facts), loss));
        return loss is null ? null : $"the primary {name} has {loss.Clause}";
    }

    private static KeyLoss? CompareKeys(Term? before, long kept, string change, long noticedAt)
    {
        if (before is null)
        {
            return null;
        }

        var had = Math.Max(before.LastingKeys, before.Loss?.Had ?? 0);
        var lost = had - kept;
        var isLoss = lost > kept || (lost >= MinLostKeys && lost > MinLostShare * had);

        // The count includes the keys that clients have written since.
        var rest = kept == 0 ? "none" : $"at most {kept:N0}";
        var clause = $"{change} with {rest} of the {had:N0} keys that were last counted in its shard";
        return isLoss ? new KeyLoss(clause, had, noticedAt) : null;
    }

    // A process that continues the stream of another tells the first offset that it did not get from there. That also
    // holds after a start from a snapshot. Seen with Redis 8.8.0 and Valkey 9.1.0.
    private static KeyLoss? CompareOffsets(Term? before, RedisFacts facts, string change, long noticedAt)
    {
        if (before is not { Position: { Stream: { } stream } last } || facts.Find("master_replid2") != stream)
        {
            return null;
        }

        var missing = last.Offset + 1 - facts.Number("second_repl_offset");
        return IsLoss(missing, before.LastingKeys - facts.Keys) ? DescribeLoss(change, missing, noticedAt) : null;
    }

    private static bool IsLoss(long bytes, long? keys) => RedisOffsets.HasChanges(bytes) || (bytes > 0 && keys > 0);

    private static KeyLoss DescribeLoss(string change, long bytes, long noticedAt) =>
        new($"{change} without at least {bytes:N0} bytes of the last writes", Had: 0, noticedAt);

    // A primary that was cut off or frozen shows how far it got only when it is back, until it has its new copy.
    private void CompareWithFork(RedisFacts facts)
    {
        if (facts.Find("master_replid") is { } stream && _forks.TryGetValue(stream, out var fork))
        {
            var missing = facts.Number("master_repl_offset") - fork.Offset;
            if (IsLoss(missing, facts.Keys - facts.ShortLivedKeys - fork.Keys))
            {
                _forks.TryUpdate(stream, fork with { Missing = missing }, fork);
            }
        }
    }

    // Keeps where a primary has left the stream of its predecessor, and returns a loss that another node has shown.
    private KeyLoss? FindDropped(string id, RedisFacts facts, long uptime)
    {
        var offset = facts.Number("second_repl_offset") - 1;
        if (offset < 0 || facts.Find("master_replid2") is not { } stream)
        {
            return null;
        }

        var fork = _forks.GetValueOrDefault(stream);
        if (fork?.RunId != id)
        {
            _forks[stream] = new Fork(id, offset, facts.Keys ?? 0);
            return null;
        }

        var isNew = fork is { Missing: > 0, IsTold: false };
        if (isNew)
        {
            _forks[stream] = fork with { IsTold = true };
        }

        // A start from a snapshot leaves a stream in the same way as a failover.
        return isNew ? DescribeLoss("continued", fork.Missing, uptime) : null;
    }

    // The last writes of a primary can come after its last answer. A link can come and go between two answers of the
    // replica, which then leaves another stream than it had, or leaves it at a later offset.
    private KeyLoss? FindUnsynchronized(string name, string id, RedisFacts facts, long uptime)
    {
        if (!_unsynchronized.TryRemove(name, out var replica) || replica.RunId != id)
        {
            return null;
        }

        var left = new Position(facts.Find("master_replid2"), facts.Number("second_repl_offset") - 1);
        var hadLink = left.Offset >= 0 && left != replica.Position;
        return hadLink ? null : new KeyLoss("taken over without having had a link to its predecessor", Had: 0, uptime);
    }

    private static Position PositionOf(RedisFacts facts) =>
        new(facts.Find("master_replid"), facts.Number("master_repl_offset"));

    // The value is -1 until a node has had a link, after its start or after it has become a replica.
    private void KeepReplica(string name, string id, RedisFacts facts)
    {
        _unsynchronized.TryRemove(name, out _);
        if (facts.Number("master_link_down_since_seconds") < 0 && _unsynchronized.Count < PolledCluster.MaxMembers)
        {
            _unsynchronized[name] = new Unlinked(id, PositionOf(facts));
        }
    }

    private void Keep(string name, Term term)
    {
        if (_byNode.Count + _bySlots.Count + _forks.Count >= 6 * PolledCluster.MaxMembers)
        {
            _byNode.Clear(); // Nodes come and go.
            _bySlots.Clear();
            _forks.Clear();
        }

        if (_byNode.TryGetValue(name, out var before) && before.Slots != term.Slots)
        {
            _bySlots.TryRemove(before.Slots, out _);
        }

        _byNode[name] = term;
        _bySlots[term.Slots] = term;
    }

    // The latest answer of a process as a primary.
    private sealed record Term(string RunId, BigInteger Slots, long LastingKeys, Position Position, KeyLoss? Loss);

    // How far a primary has written its stream of replication, in bytes.
    private sealed record Position(string? Stream, long Offset);

    // The latest answer of a process as a replica that has had no link.
    private sealed record Unlinked(string RunId, Position Position);

    // The last offset that a primary has of an earlier stream, and its keys when it was first seen after that.
    private sealed record Fork(string RunId, long Offset, long Keys, long Missing = 0, bool IsTold = false);

    // The time is the uptime of the process, in seconds.
    private sealed record KeyLoss(string Clause, long Had, long NoticedAt);
}
