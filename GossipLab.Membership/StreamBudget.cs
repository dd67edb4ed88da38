using GossipLab.Core.Hosting.Memberlist;

namespace GossipLab.Membership;

/// <summary>
/// Limits the number and the memory of all incoming connections together. Members send their message at once, so the
/// oldest or largest connection has to go, and never the new one: idle connections cannot block a join.
/// </summary>
/// <param name="log">Receives each closed connection.</param>
internal sealed class StreamBudget(MembershipLog log)
{
    /// <summary>Maximum number of open connections.</summary>
    public const int MaxConnections = 128;

    /// <summary>Maximum size of their buffers together, in bytes.</summary>
    public const int MaxBytes = 16 << 20;

    private readonly Lock _gate = new();
    private readonly List<(IDisposable Connection, int Bytes)> _open = [];

    /// <summary>Adds a connection, and closes the oldest one if there are too many.</summary>
    public void Add(IDisposable connection)
    {
        lock (_gate)
        {
            _open.Add((connection, 0));
            if (_open.Count > MaxConnections)
            {
                Close(_open[0].Connection, $"it was the oldest of {MaxConnections} connections");
            }
        }
    }

    /// <summary>Sets the size of a buffer. Returns false if its own connection was closed.</summary>
    public bool TryResize(IDisposable connection, int bytes)
    {
        lock (_gate)
        {
            if (PlaceOf(connection) is >= 0 and var place)
            {
                _open[place] = (connection, bytes);
            }

            while (_open.Sum(one => one.Bytes) > MaxBytes)
            {
                Close(_open.MaxBy(one => one.Bytes).Connection, $"it had the largest part of {MaxBytes >> 20} MiB");
            }

            return PlaceOf(connection) >= 0;
        }
    }

    /// <summary>Removes a connection that has ended.</summary>
    public void Remove(IDisposable connection)
    {
        lock (_gate)
        {
            _open.RemoveAll(one => one.Connection == connection);
        }
    }

    private int PlaceOf(IDisposable connection) => _open.FindIndex(one => one.Connection == connection);

    private void Close(IDisposable connection, string reason)
    {
        Remove(connection);
        log.Drop(DropReason.ConnectionClosed, reason);
        connection.Dispose();
    }
}
