using System.Collections.Immutable;
using System.Text.Json;

namespace GossipLab.Simulation.UserNodes;

/// <summary>
/// How far the clients of one node have read each log. A node chooses its own offsets, so a scenario cannot name them:
/// its requests have a word in place of an offset, which is filled in when a client sends them. Immutable.
/// </summary>
/// <param name="Polled">The highest offset that a poll has returned, by the key as JSON writes it.</param>
internal sealed record LogPositions(ImmutableDictionary<string, long> Polled)
{
    /// <summary>Stands for the offset after the last polled one; at first 0.</summary>
    public const string Next = "next";

    /// <summary>
    /// As <see cref="Next"/>, and the poll is repeated until it brings nothing new and no message is missing that this
    /// node has acknowledged.
    /// </summary>
    public const string Rest = "rest";

    /// <summary>Stands for the last polled offset. A key without one is left out.</summary>
    public const string Last = "polled";

    /// <summary>Maximum number of polls with which a client reads the rest.</summary>
    public const int MaxPolls = 1_000;

    /// <summary>The positions before the first poll.</summary>
    public static LogPositions Start { get; } = new(ImmutableDictionary<string, long>.Empty);

    // The highest offset that a send has returned, by the key as JSON writes it.
    private ImmutableDictionary<string, long> Acknowledged { get; init; } = ImmutableDictionary<string, long>.Empty;

    /// <summary>Returns a request for a reader, in which the words cannot be taken for what a client sends.</summary>
    public static string Describe(string body) => !body.Contains("\"offsets\"", StringComparison.Ordinal) ? body : body
        .Replace($":\"{Next}\"", ":<next offset>", StringComparison.Ordinal)
        .Replace($":\"{Rest}\"", ":<next offset>", StringComparison.Ordinal)
        .Replace($":\"{Last}\"", ":<last polled>", StringComparison.Ordinal);

    /// <summary>Returns whether a client repeats a request.</summary>
    public static bool ReadsRest(string body) => body.Contains($":\"{Rest}\"", StringComparison.Ordinal);

    /// <summary>Returns a request with offsets in place of its words; null if none of its keys remains.</summary>
    public string? Fill(string body)
    {
        if (!body.Contains("\"offsets\"", StringComparison.Ordinal)
            || JsonElement.Parse(body).Field("offsets") is not { ValueKind: JsonValueKind.Object } offsets)
        {
            return body;
        }

        var fields = offsets.EnumerateObject().Select(Fill).OfType<string>().ToList();
        if (fields.Count == 0 && offsets.GetPropertyCount() > 0)
        {
            return null;
        }

        return body.Replace(offsets.GetRawText(), $"{{{string.Join(',', fields)}}}", StringComparison.Ordinal);
    }

    /// <summary>Returns whether a log of a poll has an acknowledged message that no poll has returned.</summary>
    public bool IsBehind(string poll) => JsonElement.Parse(poll).Field("offsets") is var offsets
        && offsets.ValueKind == JsonValueKind.Object && offsets.EnumerateObject().Select(log => log.RawName())
            .Any(key => Acknowledged.GetValueOrDefault(key, -1) > Polled.GetValueOrDefault(key, -1));

    /// <summary>Returns the positions after the reply to a send.</summary>
    public LogPositions AfterSend(string send, NodeLine reply)
    {
        var key = JsonElement.Parse(send).Field("key").AsText();
        var offset = JsonElement.Parse(reply.Body).Field("offset").AsWhole() ?? -1;
        return key is not null && offset > Acknowledged.GetValueOrDefault(key, -1)
            ? this with { Acknowledged = Acknowledged.SetItem(key, offset) } : this;
    }

    /// <summary>Returns the positions after a reply; the same object if it has no new message.</summary>
    public LogPositions After(NodeLine reply)
    {
        if (reply.Type != "poll_ok"
            || JsonElement.Parse(reply.Body).Field("msgs") is not { ValueKind: JsonValueKind.Object } logs)
        {
            return this;
        }

        var polled = Polled;
        foreach (var log in logs.EnumerateObject())
        {
            var highest = log.Value.AsList()?.Max(pair => pair.AsList()?.FirstOrDefault().AsWhole());
            if (highest is { } offset and < long.MaxValue && offset > polled.GetValueOrDefault(log.RawName(), -1))
            {
                polled = polled.SetItem(log.RawName(), offset);
            }
        }

        return polled == Polled ? this : this with { Polled = polled };
    }

    private string? Fill(JsonProperty field)
    {
        var key = field.RawName();
        var last = Polled.GetValueOrDefault(key, -1);
        return field.Value.AsText() switch
        {
            Next or Rest => FormattableString.Invariant($"\"{key}\":{last + 1}"),
            Last => last < 0 ? null : FormattableString.Invariant($"\"{key}\":{last}"),
            _ => $"\"{key}\":{field.Value.GetRawText()}",
        };
    }
}
