using System.Net;

namespace GossipLab.Node.Security;

/// <summary>The address under which limits count a client.</summary>
public static class ClientAddress
{
    /// <summary>
    /// Returns the address of a connection. A machine with IPv6 can choose the last 64 bits of its address, so they are
    /// left out.
    /// </summary>
    /// <param name="remote">The address of the other end; null if it has none, as with a Unix socket.</param>
    public static string Of(IPAddress? remote) => remote?.GetAddressBytes() switch
    {
        null => "unknown",
        { Length: 4 } => $"{remote}",
        _ when remote.IsIPv4MappedToIPv6 => $"{remote.MapToIPv4()}",
        var bytes => $"{new IPAddress([.. bytes[..8], .. new byte[8]])}/64",
    };
}
