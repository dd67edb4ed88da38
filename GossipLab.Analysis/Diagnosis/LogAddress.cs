using System.Buffers;
using System.Globalization;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds addresses in a log line, and tells what kind of address they are.</summary>
internal static class LogAddress
{
    private static readonly SearchValues<char> Ends = SearchValues.Create(" \t\"',;\\)|}");

    // Logs in JSON escape the arrow.
    private static readonly string[] Arrows = ["->", "-\\u003e"];
    private static readonly string[] BeforeTarget = [.. Arrows, "dial tcp ", "dial udp "];
    private static readonly string[] BeforeSender = ["from=", "remote=", "Addr\":\""];

    /// <summary>Returns the address at the start of a text, with its port if it has one.</summary>
    public static ReadOnlySpan<char> At(ReadOnlySpan<char> text)
    {
        if (text.IndexOfAny(Ends) is >= 0 and var end)
        {
            text = text[..end];
        }

        return text.EndsWith("::") ? text : text.TrimEnd(':');
    }

    /// <summary>Finds the address to which a packet or a connection was to go; empty if there is none.</summary>
    public static ReadOnlySpan<char> FindTarget(ReadOnlySpan<char> text)
    {
        foreach (var before in BeforeTarget)
        {
            if (text.IndexOf(before) is >= 0 and var start)
            {
                return At(text[(start + before.Length)..]);
            }
        }

        return default;
    }

    /// <summary>
    /// Finds the other end of a connection; empty if there is none. The port of a sender is random and left out.
    /// </summary>
    public static ReadOnlySpan<char> FindOtherEnd(ReadOnlySpan<char> text)
    {
        if (FindTarget(text) is { IsEmpty: false } target)
        {
            return target;
        }

        foreach (var before in BeforeSender)
        {
            if (text.IndexOf(before) is >= 0 and var start)
            {
                return HostOf(At(text[(start + before.Length)..]));
            }
        }

        return default;
    }

    /// <summary>Finds the author's host in an error such as "read tcp own->other"; empty if there is none.</summary>
    public static ReadOnlySpan<char> FindOwnEnd(ReadOnlySpan<char> line)
    {
        foreach (var arrow in Arrows)
        {
            if (line.IndexOf(arrow) is > 0 and var end && line[..end].LastIndexOf(' ') is > 2 and var space
                && line[..space] is [.., 't', 'c', 'p'] or [.., 'u', 'd', 'p'])
            {
                return HostOf(line[(space + 1)..end]);
            }
        }

        return default;
    }

    /// <summary>Returns an address without its port.</summary>
    public static ReadOnlySpan<char> HostOf(ReadOnlySpan<char> address)
    {
        if (address is ['[', ..] && address.IndexOf(']') is > 0 and var end)
        {
            return address[1..end];
        }

        return address.Count(':') == 1 ? address[..address.IndexOf(':')] : address;
    }

    /// <summary>Returns an address without its port.</summary>
    public static string Host(string address) => HostOf(address).ToString();

    /// <summary>Returns the port of an address; empty if it has none.</summary>
    public static string Port(string address) =>
        HostOf(address).Length == address.Length ? "" : address[(address.LastIndexOf(':') + 1)..];

    /// <summary>Returns whether a connection to an address stays on the machine that opens it.</summary>
    public static bool IsLocal(ReadOnlySpan<char> address) =>
        HostOf(address) is ['1', '2', '7', '.', ..] or "::1" or "localhost" || IsUnspecified(address);

    /// <summary>Returns whether an address stands for all interfaces, and so for no machine.</summary>
    public static bool IsUnspecified(ReadOnlySpan<char> address) => HostOf(address) is "0.0.0.0" or "::";

    /// <summary>Returns the first two numbers of an IPv4 address; null for other addresses.</summary>
    public static (int First, int Second)? NetworkOf(string address) =>
        Host(address).Split('.') is [var first, var second, _, _]
        && byte.TryParse(first, CultureInfo.InvariantCulture, out var high)
        && byte.TryParse(second, CultureInfo.InvariantCulture, out var low) ? (high, low) : null;

    /// <summary>
    /// Returns whether an address is usually valid on one machine only: the default bridges of Docker and Podman,
    /// link-local addresses, and the NAT of VirtualBox and QEMU.
    /// </summary>
    public static bool IsOfBridge(string address) =>
        NetworkOf(address) is (172, 17 or 18 or 19) or (10, 88) or (169, 254) || Host(address) == "10.0.2.15";
}
