using System.Security.Cryptography;
using System.Text;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>Checks texts that members of other clusters sent, before they reach a screen or a terminal.</summary>
internal static class PollText
{
    private const int MaxLength = 200;

    /// <summary>Returns a name that can be shown. Different names stay different.</summary>
    public static string NameOf(string text) => text.Length is > 0 and <= MaxLength && !text.Any(char.IsControl) ? text
        : $"{Clean(text)}~{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 4)}";

    /// <summary>Returns the start of a text without control characters.</summary>
    public static string Clean(string text) =>
        string.Concat(text.Take(MaxLength).Select(letter => char.IsControl(letter) ? ' ' : letter));

    /// <summary>Returns a host and a port with the brackets of IPv6, which Redis leaves out.</summary>
    public static string WithBrackets(string place)
    {
        var colon = place.LastIndexOf(':');
        return place.IndexOf(':') < colon ? $"[{place[..colon]}]{place[colon..]}" : place;
    }
}
