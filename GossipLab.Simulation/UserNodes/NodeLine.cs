using System.Globalization;
using System.Text;
using System.Text.Json;

namespace GossipLab.Simulation.UserNodes;

/// <summary>One message of Maelstrom's protocol: a line of JSON that a user node reads or writes.</summary>
/// <param name="Source">The name in <c>src</c>. A node that passes a request on may name the client.</param>
/// <param name="Destination">The name in <c>dest</c>: a node, a service or a client.</param>
/// <param name="Body">The JSON object in <c>body</c>, as it was written.</param>
public sealed record NodeLine(string Source, string Destination, string Body)
{
    private const int MaxNameLength = 32;
    private const int MaxQuoted = 160;

    /// <summary>The <c>type</c> of the body; empty if it has none.</summary>
    public string Type { get; init; } = "";

    /// <summary>The <c>msg_id</c> of the body; null if it has no such whole number.</summary>
    public long? Id { get; init; }

    /// <summary>The <c>in_reply_to</c> of the body; null if it has no such whole number.</summary>
    public long? InReplyTo { get; init; }

    /// <summary>Whether a client itself sent the line, and not a node in its name.</summary>
    public bool IsFromClient { get; private init; }

    /// <summary>The place in the run of the command that a client sends with this line, from 1; otherwise 0.</summary>
    public long Command { get; init; }

    /// <summary>Whether the receiver is a client: <c>c</c> and a number.</summary>
    public bool IsForClient => Destination is ['c', >= '0' and <= '9', ..];

    /// <summary>Reads a line that a user node wrote.</summary>
    /// <param name="text">The line; it is not trusted.</param>
    /// <returns>Null unless the line is a JSON object with only two names and an object in <c>body</c>.</returns>
    public static NodeLine? Read(string text)
    {
        try
        {
            using var json = JsonDocument.Parse(text);
            var root = json.RootElement;
            if (NameOf(root.Field("src")) is not { } source || NameOf(root.Field("dest")) is not { } destination
                || root.Field("body") is not { ValueKind: JsonValueKind.Object } body)
            {
                return null;
            }

            if (root.EnumerateObject().Any(field => !IsOfEnvelope(field)))
            {
                return null;
            }

            return new NodeLine(source, destination, body.GetRawText())
            {
                Type = body.Field("type").AsText() ?? "",
                Id = body.Field("msg_id").AsWhole(),
                InReplyTo = body.Field("in_reply_to").AsWhole(),
            };
        }
        catch (Exception error) when (error is JsonException or ArgumentException or InvalidOperationException)
        {
            return null; // The last two stand for half a surrogate pair.
        }
    }

    /// <summary>Creates the request of a client.</summary>
    /// <param name="client">The name of the client.</param>
    /// <param name="node">The name of the receiver.</param>
    /// <param name="body">A body for which <see cref="IsRequest"/> holds.</param>
    /// <param name="id">The <c>msg_id</c> to add.</param>
    public static NodeLine Request(string client, string node, string body, long id) =>
        new(client, node, string.Create(CultureInfo.InvariantCulture, $"{body[..^1]},\"msg_id\":{id}}}"))
        {
            Id = id,
            IsFromClient = true,
        };

    /// <summary>Returns whether a text is a JSON object on one line with a type and without a number.</summary>
    /// <param name="body">The text to check.</param>
    public static bool IsRequest(string body) =>
        !body.AsSpan().ContainsAny('\n', '\r')
        && Read(new NodeLine("c1", "n0", body).ToString()) is { Type.Length: > 0, Id: null } line && line.Body == body;

    /// <summary>Returns the request of a scenario for a sentence, with its open offsets in angle brackets.</summary>
    public static string ShortenRequest(string body) => Shorten(LogPositions.Describe(body));

    /// <summary>Returns the beginning of a text that a user node wrote, for a sentence.</summary>
    /// <param name="text">The whole text.</param>
    public static string Shorten(string text) => Shorten(text, MaxQuoted);

    /// <summary>Returns the beginning of a text that a user node wrote, for a label.</summary>
    /// <param name="text">The whole text.</param>
    /// <param name="length">Maximum number of characters before the ellipsis.</param>
    public static string Shorten(string text, int length)
    {
        if (text.Length <= length)
        {
            return text;
        }

        return text[..(char.IsHighSurrogate(text[length - 1]) ? length - 1 : length)] + "…";
    }

    /// <summary>Returns whether the body contains a number, in any place but the numbers of messages.</summary>
    /// <param name="value">The number. It also counts as a string and as the name of a field.</param>
    public bool Contains(long value)
    {
        var digits = value.ToString(CultureInfo.InvariantCulture);
        if (!Body.Contains(digits, StringComparison.Ordinal))
        {
            return false;
        }

        var wanted = Encoding.UTF8.GetBytes(digits);
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(Body));
        while (reader.Read())
        {
            if (reader.TokenType == JsonTokenType.PropertyName
                && (reader.ValueSpan.SequenceEqual("msg_id"u8) || reader.ValueSpan.SequenceEqual("in_reply_to"u8)))
            {
                reader.Skip();
            }
            else if (reader.ValueSpan.SequenceEqual(wanted))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the line as a user node reads it.</summary>
    /// <param name="number">The <c>id</c> that Maelstrom adds to what it delivers.</param>
    public string ToInput(int number) => string.Create(CultureInfo.InvariantCulture,
        $$"""{"id":{{number}},"src":"{{Source}}","dest":"{{Destination}}","body":{{Body}}}""");

    /// <summary>Returns the line as a user node writes it.</summary>
    public override string ToString() => $$"""{"src":"{{Source}}","dest":"{{Destination}}","body":{{Body}}}""";

    // Maelstrom refuses other fields. A node may send back the id that it was given.
    private static bool IsOfEnvelope(JsonProperty field) => field.NameEquals("src") || field.NameEquals("dest")
        || field.NameEquals("body") || (field.NameEquals("id") && field.Value.AsWhole() is not null);

    private static string? NameOf(JsonElement field) => field.AsText() is { Length: > 0 and <= MaxNameLength } name
        && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_') ? name : null;
}
