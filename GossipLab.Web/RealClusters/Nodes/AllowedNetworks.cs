using System.ComponentModel.DataAnnotations;
using System.Net;

namespace GossipLab.Web.RealClusters.Nodes;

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

    /// <summary>Returns whether an address is in one of the networks.</summary>
    /// <param name="address">The resolved address that the server is about to connect to, not its host name.</param>
    public bool Contains(IPAddress address) =>
        IPAddress.IsLoopback(address) || (Array.Exists(_networks, network => network.Contains(address))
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
