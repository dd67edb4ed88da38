using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Configuration;

/// <summary>A mistake in a configuration that makes members unreachable.</summary>
public enum DeploymentRiskKind
{
    /// <summary>The member announces a loopback address.</summary>
    LoopbackAddress,

    /// <summary>The gossip port is published for TCP, but not for UDP.</summary>
    TcpOnly,
}

/// <summary>A line of a configuration that is known to break clusters on several machines.</summary>
/// <param name="Kind">The mistake.</param>
/// <param name="Note">The warning with its place.</param>
public sealed partial record DeploymentRisk(DeploymentRiskKind Kind, ConfigurationNote Note)
{
    /// <summary>Returns the first place of each mistake in a text of any language.</summary>
    internal static IEnumerable<DeploymentRisk> Find(string text, bool sendsOverTcp)
    {
        var plain = CommentMask.Apply(text);
        if (Loopback().Match(plain) is { Success: true } address)
        {
            yield return Of(DeploymentRiskKind.LoopbackAddress, address.Groups["key"],
                "is a loopback address, at which members on other machines reach only themselves");
        }

        var hasUdpList = UdpProtocol().IsMatch(plain);
        var listed = hasUdpList ? [] : Listed().Matches(plain).AsEnumerable();
        var ports = sendsOverTcp ? [] : Published().Matches(plain).Concat(listed);
        if (ports.Select(found => found.Groups["port"]).DistinctBy(port => port.Value).FirstOrDefault(port =>
            !plain.Contains($"{port.Value}/udp", StringComparison.OrdinalIgnoreCase)) is { } tcpOnly)
        {
            yield return Of(DeploymentRiskKind.TcpOnly, tcpOnly,
                "is the gossip port and is published for TCP only; publish it for UDP too");
        }

        DeploymentRisk Of(DeploymentRiskKind kind, Group key, string why)
        {
            var (line, column) = EmbeddedText.Of(text).PlaceOf(key.Index);
            return new(kind, new ConfigurationNote(line, column, ConfigurationNoteKind.Warning, key.Value, why));
        }
    }

    [GeneratedRegex("""
        (?<key>advertise(?:[-_]?addr(?:ess)?)?)["']?(?:[ \t]*[=:][ \t]*|[ \t]+)["']?(?:127\.|localhost\b|\[?::1\b)
        """, RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex Loopback();

    // Docker: -p 8301:8301, or an item of the list of ports in a compose file.
    [GeneratedRegex("""
        (?:(?:-p|--publish|-)[ =]["']?|["'])(?:[0-9.]+:)?[0-9]+:(?<port>7946|8301|8302|4648|9094)(?:/tcp)?(?:["'\s]|$)
        """, RegexOptions.NonBacktracking)]
    private static partial Regex Published();

    // Kubernetes, and the long form of compose.
    [GeneratedRegex(@"\b(?:containerPort|hostPort|targetPort|target): *(?<port>7946|8301|8302|4648|9094)\b",
        RegexOptions.NonBacktracking)]
    private static partial Regex Listed();

    [GeneratedRegex("""protocol: *["']?udp""", RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex UdpProtocol();
}
