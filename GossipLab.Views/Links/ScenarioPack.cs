using System.Buffers.Text;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Views.Links;

/// <summary>
/// Packs a scenario into a link: the scenario file without spaces, deflated and encoded as Base64Url.
/// </summary>
internal static class ScenarioPack
{
    /// <summary>The maximum length of the packed text, in characters.</summary>
    public const int MaxLength = 1_800;

    private const int PartBytes = 2_048;

    /// <summary>Returns the packed scenario; null if it is too long for a link.</summary>
    public static string? Pack(Scenario scenario)
    {
        using var file = JsonDocument.Parse(ScenarioJson.Write(scenario));
        using var packed = new MemoryStream();
        using (var deflate = new DeflateStream(packed, CompressionLevel.SmallestSize, leaveOpen: true))
        using (var writer = new Utf8JsonWriter(deflate))
        {
            file.WriteTo(writer);
        }

        var text = Base64Url.EncodeToString(packed.GetBuffer().AsSpan(0, (int)packed.Length));
        return text.Length <= MaxLength ? text : null;
    }

    /// <summary>Reads a packed scenario.</summary>
    /// <param name="text">The packed text; it can come from an untrusted source.</param>
    /// <param name="scenario">The scenario; null if there is an error.</param>
    /// <param name="error">The error; null if there is none.</param>
    public static bool TryUnpack(string text, out Scenario? scenario, out string? error)
    {
        scenario = null;
        error = "it is not a packed scenario";
        string? json = null;
        if (text.Length > MaxLength || !Base64Url.IsValid(text)
            || ParserGuard.FindError(() => json = Inflate(text)) is not null || json is null)
        {
            return false;
        }

        var isSound = ScenarioJson.TryRead(json, out scenario, out var errors);
        error = isSound ? null : string.Join("; ", errors);
        return isSound;
    }

    // A short packed text can inflate to a very long one, so the limit for scenario files is checked here.
    private static string? Inflate(string text)
    {
        using var packed = new MemoryStream(Base64Url.DecodeFromChars(text));
        using var inflate = new DeflateStream(packed, CompressionMode.Decompress);
        using var json = new MemoryStream();
        Span<byte> part = stackalloc byte[PartBytes];
        while (inflate.Read(part) is > 0 and var length)
        {
            if (json.Length + length > ScenarioJson.MaxBytes)
            {
                return null;
            }

            json.Write(part[..length]);
        }

        return Encoding.UTF8.GetString(json.GetBuffer(), 0, (int)json.Length);
    }
}
