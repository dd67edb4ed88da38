using System.ComponentModel.DataAnnotations;
using System.Net;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// The networks in which the server may connect to addresses entered by visitors: its own loopback, and the networks
/// listed in a setting. Link-local addresses are never allowed: cloud providers serve the secrets of a machine there.
/// </summary>
/// <param name="networks">Networks such as 10.0.0.0/8, separated by commas.</param>
internal sealed class AllowedNetworks(string networks)
{
    // Metadata services answer with the credentials of the machine. Most are link-local; the others are those of
    // Amazon and Google over IPv6, and that of Alibaba.
    private static readonly IPNetwork[] Forbidden =
    [
        IPNetwork.Parse("169.254.0.0/16"), IPNetwork.Parse("fe80::/10"), IPNetwork.Parse("fd00:ec2::254/128"),
        IPNetwork.Parse("fd20:ce::254/128"), IPNetwork.Parse("100.100.100.200/32"),
    ];

    private readonly IPNetwork[] _networks = [.. Split(networks).Select(IPNetwork.Parse)];

    /// <summary>Whether the loopback is allowed even if it is not listed. Default true.</summary>
    public bool IncludesLoopback { get; init; } = true;

    /// <summary>The reason that is shown for an address outside the networks.</summary>
    public string Refusal { get; init; } =
        "this server may not connect to that network (--real-networks lists the allowed networks)";

    /// <summary>Returns the network of an address: its first 24 bits for IPv4, its first 64 bits for IPv6.</summary>
    /// <param name="address">The address; not an IPv4 address in IPv6 form.</param>
    public static IPNetwork NetworkOf(IPAddress address)
    {
        var bytes = address.GetAddressBytes();
        var kept = bytes.Length == 4 ? 3 : 8;
        bytes.AsSpan(kept).Clear();
        return new IPNetwork(new IPAddress(bytes), 8 * kept);
    }

    /// <summary>Returns whether an address is in one of the networks.</summary>
    /// <param name="address">The resolved address that the server is about to connect to, not its host name.</param>
    public bool Contains(IPAddress address) =>
        (IncludesLoopback && IPAddress.IsLoopback(address))
        || (Array.Exists(_networks, network => network.Contains(address))
            && !Array.Exists(Forbidden, network => network.Contains(address)));

    private static string[] Split(string networks) =>
        networks.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    /// <summary>Validates a setting that lists networks.</summary>
    [AttributeUsage(AttributeTargets.Property)]
    public sealed class ListAttribute : ValidationAttribute
    {
        public ListAttribute() => ErrorMessage = "networks such as 10.0.0.0/8 or fd00::/8, separated by commas";

        public override bool IsValid(object? value) =>
            value is string text && Split(text).All(network => IPNetwork.TryParse(network, out _));
    }
}
