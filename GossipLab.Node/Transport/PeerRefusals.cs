using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text.Json;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Node.Security;
using GossipLab.Node.Json;

namespace GossipLab.Node.Transport;

/// <summary>
/// Remembers which receivers reject the messages of this node, and why. A node that is excluded from its cluster
/// because of its clock, secret or version can thus report the reason itself.
/// </summary>
/// <param name="time">Clock of this node.</param>
public sealed class PeerRefusals(TimeProvider time)
{
    /// <summary>Maximum number of remembered receivers. When it is exceeded, all are removed.</summary>
    public const int MaxCount = 16_384;

    private const int MaxReasons = 3;
    private const int MaxDetailLength = 200;

    // The value is null for a receiver that accepted the last message.
    private readonly ConcurrentDictionary<string, string?> _byAddress = new(StringComparer.Ordinal);

    /// <summary>Called with the reason when a receiver starts to reject messages. Calls can overlap.</summary>
    public Action<string>? Begun { get; set; }

    /// <summary>Number of remembered receivers.</summary>
    public int Count => _byAddress.Count;

    /// <summary>Records the response of a receiver.</summary>
    /// <param name="address">Host and port of the receiver.</param>
    /// <param name="answer">The HTTP response.</param>
    /// <param name="cancel">Cancels reading the response body.</param>
    public async Task NoteAsync(string address, HttpResponseMessage answer, CancellationToken cancel)
    {
        if (answer.IsSuccessStatusCode)
        {
            Note(address, null);
        }
        else if (answer.StatusCode is not HttpStatusCode.TooManyRequests)
        {
            Note(address, ClockReason(address, SignatureChallenge.TryRead(answer))
                ?? $"{address} rejects the messages of this node: {await DetailOfAsync(answer, cancel)}");
        }
    }

    /// <summary>
    /// Returns why this node is excluded from its cluster. That is the case if its contacts reject it while it joins,
    /// or if more members reject its messages than accept them. A single member with a wrong clock does not make the
    /// others unready.
    /// </summary>
    /// <param name="report">Current state of the node.</param>
    /// <returns>Up to three reasons as text; null if the node is not excluded.</returns>
    public string? FindReason(HostReport report)
    {
        var asked = report.IsJoining ? _byAddress.Keys
            : report.Members.Where(member => member.State != MemberState.Left).Select(member => member.Address);
        var answers = asked.OfType<string>()
            .Where(_byAddress.ContainsKey).Select(_byAddress.GetValueOrDefault).ToArray();
        var refusals = answers.OfType<string>().ToArray();
        var agreeing = 1 + answers.Length - refusals.Length; // This node and the members that accept its messages.
        var tolerated = report.IsJoining ? 0 : agreeing;
        return refusals.Length > tolerated
            ? string.Join("; ", refusals.Order(StringComparer.Ordinal).Take(MaxReasons))
            : null;
    }

    private void Note(string address, string? reason)
    {
        var isKnown = _byAddress.TryGetValue(address, out var before);
        if (!isKnown && _byAddress.Count >= MaxCount)
        {
            _byAddress.Clear();
        }

        _byAddress[address] = reason;
        if (before is null && reason is not null)
        {
            Begun?.Invoke(reason);
        }
    }

    private string? ClockReason(string address, SignatureChallenge? challenge)
    {
        if (challenge is not { Reason: RefusalReason.Clock })
        {
            return null;
        }

        var ahead = (time.GetUtcNow().ToUnixTimeMilliseconds() - challenge.AtMs) / 1000.0;
        return string.Create(CultureInfo.InvariantCulture,
            $"clock differs by {Math.Abs(ahead):0} s from {challenge.Node} ({address}), which rejects its messages; "
            + $"this node's clock is {(ahead > 0 ? "ahead" : "behind")}");
    }

    private static async Task<string> DetailOfAsync(HttpResponseMessage answer, CancellationToken cancel)
    {
        if (answer.StatusCode == HttpStatusCode.Unauthorized && SignatureChallenge.TryRead(answer) is null)
        {
            return "it has version 1; use --accept-version-1 on during an upgrade";
        }

        try
        {
            var problem = JsonSerializer.Deserialize(
                await answer.Content.ReadAsStringAsync(cancel), NodeJson.Default.ProblemResponse);
            var detail = string.Concat((problem?.Detail ?? "").Where(letter => !char.IsControl(letter)));
            return detail.Length <= MaxDetailLength ? detail : detail[..MaxDetailLength];
        }
        catch (JsonException)
        {
            return string.Create(CultureInfo.InvariantCulture, $"HTTP status {(int)answer.StatusCode}");
        }
    }
}
