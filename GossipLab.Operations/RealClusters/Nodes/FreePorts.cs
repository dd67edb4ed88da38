using System.Net;
using System.Net.NetworkInformation;
using System.Security.Cryptography;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// Picks TCP ports on which no program listens and which the system does not assign to outgoing connections, so that a
/// node can use the same port again after a restart.
/// </summary>
public sealed class FreePorts
{
    private const int First = 20_000;
    private const int Last = 31_999;

    private readonly Lock _lock = new();
    private readonly HashSet<int> _reserved = [];
    private int _next = RandomNumberGenerator.GetInt32(First, Last + 1);

    /// <summary>Reserves the given number of free ports.</summary>
    /// <exception cref="InvalidOperationException">There are not enough free ports.</exception>
    public IReadOnlyList<int> Reserve(int count)
    {
        var busy = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners()
            .Where(end => end.Address.Equals(IPAddress.Loopback) || end.Address.Equals(IPAddress.Any)
                || end.Address.Equals(IPAddress.IPv6Any) || end.Address.Equals(IPAddress.IPv6Loopback))
            .Select(end => end.Port).ToHashSet();
        var ports = new List<int>(count);
        lock (_lock)
        {
            for (var tried = First; tried <= Last && ports.Count < count; tried++)
            {
                _next = _next == Last ? First : _next + 1;
                if (!busy.Contains(_next) && _reserved.Add(_next))
                {
                    ports.Add(_next);
                }
            }

            if (ports.Count < count)
            {
                _reserved.ExceptWith(ports);
                throw new InvalidOperationException(
                    $"there are no {count} free ports between {First} and {Last}; stop other programs or clusters");
            }
        }

        return ports;
    }

    /// <summary>Releases reserved ports.</summary>
    public void Release(IEnumerable<int> ports)
    {
        lock (_lock)
        {
            _reserved.ExceptWith(ports);
        }
    }
}
