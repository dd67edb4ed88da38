using System.Text.Json;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Core.Wire.Memberlist;

/// <summary>A message that a real program sent, and its fields.</summary>
public sealed class Capture
{
    private readonly JsonElement _json;

    private Capture(JsonElement json) => _json = json;

    /// <summary>All captured messages of Serf 0.9.4 and memberlist 0.5.0.</summary>
    public static IReadOnlyList<Capture> All { get; } = [.. JsonElement.Parse(
        Repository.Read("GossipLab.Tests", "Assets", "memberlist", "captures.json"))
        .GetProperty("messages").EnumerateArray().Select(json => new Capture(json))];

    public static TheoryData<string> Gossip => [.. All.Where(capture => !capture.IsRpc).Select(one => one.Name)];

    public static TheoryData<string> Rpc => [.. All.Where(capture => capture.IsRpc).Select(one => one.Name)];

    public string Name => _json.GetProperty("name").GetString()!; // Each capture has a name.

    public ReadOnlyMemory<byte> Bytes => Convert.FromHexString(Text("hex")!); // Each capture has bytes.

    public JsonElement Fields => _json.GetProperty("decoded");

    public bool IsPacket => Text("over") == "udp";

    public MemberlistAccess Access => new()
    {
        Label = Layers.Select(layer => layer.TryGetProperty("label", out var label) ? label.GetString() : null)
            .FirstOrDefault(label => label is not null) ?? "",
        Keys = Text("key") is { } key && EncryptionKey.TryParse(
            Convert.ToBase64String(Convert.FromHexString(key)), out var read) ? [read!] : [], // Parsed.
    };

    /// <summary>How the program packed the message, with the random bytes that it used.</summary>
    public MemberlistFormat Format
    {
        get
        {
            var start = (Access.Label.Length > 0 ? 2 + Access.Label.Length : 0) + (IsPacket ? 1 : 6);
            return new MemberlistFormat
            {
                IsCompressed = HasLayer("lzw"),
                HasChecksum = HasLayer("crc32"),
                EncryptionVersion = (byte)(_json.GetProperty("layers").ToString().Contains("version 0") ? 0 : 1),
                Nonce = Access.Keys.Count > 0 ? Bytes.Slice(start, EncryptionKey.NonceBytes) : default,
            };
        }
    }

    private bool IsRpc => Text("over") == "rpc";

    private IEnumerable<JsonElement> Layers => _json.GetProperty("layers").EnumerateArray();

    public static Capture Find(string name) => All.Single(capture => capture.Name == name);

    /// <summary>Returns the messages that the codec reads from the bytes.</summary>
    public (MemberlistError Error, IReadOnlyList<MemberlistMessage> Messages) Read()
    {
        if (IsPacket)
        {
            return (MemberlistCodec.TryReadPacket(Bytes, Access, out var messages), messages);
        }

        var error = MemberlistCodec.TryReadStream(Bytes, Access, out var message);
        return (error, message is null ? [] : [message]);
    }

    public override string ToString() => Name;

    private bool HasLayer(string name) => Layers.Any(layer => layer.TryGetProperty(name, out _));

    private string? Text(string name) => _json.TryGetProperty(name, out var text) ? text.GetString() : null;
}
