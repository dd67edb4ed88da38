using GossipLab.Core.Primitives;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// Notices when the servers of one datacenter or region lose entries that a majority had stored. Servers that all
/// start without their data elect a leader within seconds, and then no single answer shows a fault. Not thread-safe.
/// </summary>
internal sealed class RaftProgress
{
    private static readonly TimeSpan WarningLifetime = TimeSpan.FromMinutes(10);

    private long _stored;
    private (RaftRollback Rollback, Instant At)? _last;

    /// <summary>Adds the answers of one moment. Returns a loss of the last minutes; or null.</summary>
    /// <param name="servers">The servers, also those that do not answer.</param>
    /// <param name="now">The present time.</param>
    public RaftRollback? Check(List<ServerReading> servers, Instant now)
    {
        if (FindIndexes(servers) is [var highest, .., var ofMajority])
        {
            // Any two majorities share a server, and Raft never drops what a majority has stored.
            if (highest < _stored)
            {
                _last = (new RaftRollback(_stored, highest), now);
                _stored = 0;
            }

            _stored = Math.Max(_stored, ofMajority);
        }

        return now - _last?.At <= WarningLifetime ? _last?.Rollback : null;
    }

    // The highest index, then those of a majority, the lowest last. Empty unless so many follow one leader.
    private static long[] FindIndexes(List<ServerReading> servers)
    {
        if (servers.FindAll(server => server.Leader == server.Address) is not [{ Answer.LastIndex: not null } leader])
        {
            return [];
        }

        var majority = leader.Peers.Count / 2 + 1;
        long[] indexes =
        [
            .. servers.Where(server => server.Leader == leader.Address).Select(server => server.Answer?.LastIndex)
                .OfType<long>().OrderDescending().Take(majority),
        ];
        return indexes.Length == majority ? [indexes[0], .. indexes] : [];
    }
}

/// <summary>A loss of entries of the Raft log.</summary>
/// <param name="Before">The last index that a majority had stored.</param>
/// <param name="After">The highest index that was found later.</param>
internal sealed record RaftRollback(long Before, long After);
