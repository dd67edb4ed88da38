using System.Net;
using Microsoft.AspNetCore.Connections;

namespace GossipLab.Node.Security;

/// <summary>
/// Keeps a port usable while somebody holds connections to it. A connection that sends no request in time is closed.
/// When the port is full, a new connection takes the place of one from the address that has the most: first of a silent
/// one, then of an idle one. So one address can use the whole port, but only while no other one needs it.
/// </summary>
/// <param name="maxConnections">Maximum number of open connections; at least 1.</param>
/// <param name="time">The clock for <see cref="MaxSilence"/>.</param>
public sealed class ConnectionGuard(int maxConnections, TimeProvider time)
{
    /// <summary>Time from the start of a connection until the headers of its first request must have arrived.</summary>
    public static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, Group> _byAddress = [];
    private int _count;

    private enum Use
    {
        Silent,
        Idle,
        Busy,
    }

    /// <summary>Serves a connection if there is room for it.</summary>
    /// <param name="context">The connection.</param>
    /// <param name="next">The next middleware.</param>
    public async Task HandleAsync(ConnectionContext context, ConnectionDelegate next)
    {
        var connection = new Connection(context, ClientAddress.Of((context.RemoteEndPoint as IPEndPoint)?.Address));
        var leaving = Add(connection);
        leaving?.Context.Abort();
        if (leaving == connection)
        {
            return;
        }

        context.Features.Set(connection);
        try
        {
            using var deadline = time.CreateTimer(
                _ => connection.CloseIfSilent(), null, MaxSilence, Timeout.InfiniteTimeSpan);
            await next(context).ConfigureAwait(false);
        }
        finally
        {
            Remove(connection);
        }
    }

    /// <summary>Counts the connection of a request as busy while the request lasts.</summary>
    /// <param name="context">The HTTP request.</param>
    /// <param name="next">The next middleware.</param>
    public static async Task TrackAsync(HttpContext context, RequestDelegate next)
    {
        var connection = context.Features.Get<Connection>();
        connection?.Begin();
        try
        {
            await next(context).ConfigureAwait(false);
        }
        finally
        {
            connection?.End();
        }
    }

    // Returns the connection that has to go, which may be the new one; null if there is room.
    private Connection? Add(Connection added)
    {
        lock (_lock)
        {
            var leaving = _count < maxConnections ? null : FindLeaving(added);
            if (leaving == added)
            {
                return added;
            }

            if (leaving is not null)
            {
                Remove(leaving);
            }

            _byAddress.TryAdd(added.Address, new Group());
            _byAddress[added.Address].Add(added);
            _count++;
            return leaving;
        }
    }

    // A busy connection goes only for an address that has fewer. Among equal ones, the oldest goes.
    private Connection FindLeaving(Connection added)
    {
        var own = _byAddress.GetValueOrDefault(added.Address) ?? new Group();
        var largest = _byAddress.Values.MaxBy(connections => connections.Count) ?? own;
        if (largest.Count > own.Count + 1)
        {
            return largest.FindLeastUsed() ?? added;
        }

        Connection?[] candidates = [own.FindLeastUsed(), largest.FindLeastUsed()];
        return candidates.MinBy(connection => connection?.Use) is { Use: not Use.Busy } idle ? idle : added;
    }

    private void Remove(Connection connection)
    {
        lock (_lock)
        {
            if (!_byAddress.TryGetValue(connection.Address, out var connections) || !connections.Remove(connection))
            {
                return;
            }

            _count--;
            if (connections.Count == 0)
            {
                _byAddress.Remove(connection.Address);
            }
        }
    }

    // The connections of one address, oldest first. A flood must not cost a search through all of them each time.
    private sealed class Group
    {
        private readonly LinkedList<Connection> _new = [];
        private readonly LinkedList<Connection> _used = [];

        public int Count => _new.Count + _used.Count;

        public void Add(Connection connection) => connection.Place = _new.AddLast(connection);

        public bool Remove(Connection connection)
        {
            if (connection.Place is not { List: not null } place)
            {
                return false;
            }

            var list = place.List == _new ? _new : _used;
            list.Remove(place);
            return true;
        }

        public Connection? FindLeastUsed()
        {
            while (_new.First is { Value.Use: not Use.Silent } first)
            {
                _new.Remove(first);
                _used.AddLast(first);
            }

            return _new.First?.Value ?? _used.FirstOrDefault(one => one.Use == Use.Idle) ?? _used.First?.Value;
        }
    }

    private sealed class Connection(ConnectionContext context, string address)
    {
        private volatile bool _hasAsked;
        private int _requests;

        public ConnectionContext Context => context;

        public string Address => address;

        public LinkedListNode<Connection>? Place { get; set; }

        public Use Use => (_hasAsked, Volatile.Read(ref _requests)) switch
        {
            (false, _) => Use.Silent,
            (true, 0) => Use.Idle,
            _ => Use.Busy,
        };

        public void Begin()
        {
            Interlocked.Increment(ref _requests);
            _hasAsked = true;
        }

        public void End() => Interlocked.Decrement(ref _requests);

        public void CloseIfSilent()
        {
            if (!_hasAsked)
            {
                context.Abort();
            }
        }
    }
}
