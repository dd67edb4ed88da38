using System.Globalization;
using System.Text.Json;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Benchmarks.Trust;

/// <summary>
/// Reads randomly changed messages of Serf and memberlist. The codec must neither throw nor reserve more memory than
/// its limits allow.
/// </summary>
internal sealed class MutatedMessageCheck : ITrustCheck
{
    private const int MaxEdits = 4;
    private const int MaxMegabytes = 100;

    // Numbers at which lengths and counts change their format or overflow.
    private static readonly byte[] Edges = [0, 1, 2, 0x7F, 0x80, 0x8F, 0x9F, 0xC0, 0xC4, 0xC6, 0xDB, 0xDD, 0xDF, 0xFF];

    public string Name => "Changed messages of Serf cause no exception";

    public Task<TrustResult> RunAsync(TrustScale scale)
    {
        var samples = Samples();
        var random = new Random(scale.Seed);
        var count = scale.Of(full: 10_000_000, quick: 100_000);
        var valid = 0;
        var most = 0L;
        for (var run = 0; run < count; run++)
        {
            var message = Mutate(samples, random);
            var before = GC.GetAllocatedBytesForCurrentThread();
            if (IsValid(message, isPacket: run % 2 == 0))
            {
                valid++;
            }

            most = Math.Max(most, GC.GetAllocatedBytesForCurrentThread() - before);
        }

        return Task.FromResult(new TrustResult(
            valid > 0 && valid < count && most < MaxMegabytes * 1_000_000L,
            string.Create(CultureInfo.InvariantCulture,
                $"{count:N0} messages, {valid:N0} still valid, 0 exceptions, at most {most / 1e6:0.0} MB for one")));
    }

    // Encrypted messages are left out: every change of them is refused before a message is read.
    private static List<byte[]> Samples()
    {
        using var file = typeof(MutatedMessageCheck).Assembly.GetManifestResourceStream("captures.json")!; // Embedded.
        using var captures = JsonDocument.Parse(file);
        var samples = captures.RootElement.GetProperty("messages").EnumerateArray()
            .Where(capture => !capture.TryGetProperty("key", out _))
            .Select(capture => Convert.FromHexString(capture.GetProperty("hex").GetString()!)) // All have bytes.
            .ToList();

        // The content of compressed messages, so that changes reach it too.
        foreach (var sample in samples.ToList())
        {
            if (MemberlistCodec.TryReadStream(sample, new(), out var message) == MemberlistError.None)
            {
                samples.Add(MemberlistCodec.WriteStream(message!, new(), new())); // Read without an error.
            }
        }

        return samples;
    }

    private static byte[] Mutate(List<byte[]> samples, Random random)
    {
        var bytes = samples[random.Next(samples.Count)];
        for (var edits = random.Next(MaxEdits) + 1; edits > 0; edits--)
        {
            var at = random.Next(bytes.Length + 1);
            var end = Math.Min(bytes.Length, at + random.Next(8));
            var other = samples[random.Next(samples.Count)];
            bytes = random.Next(6) switch
            {
                0 => bytes[..at],
                1 => [.. bytes[..at], .. bytes[end..]],
                2 => [.. bytes[..end], .. bytes[at..]],
                3 => [.. bytes[..at], .. other[random.Next(other.Length)..]],
                4 => [.. bytes[..at], Edges[random.Next(Edges.Length)], .. bytes[end..]],
                _ => [.. bytes[..at], (byte)random.Next(256), .. bytes[Math.Min(bytes.Length, at + 1)..]],
            };
        }

        return bytes;
    }

    // Valid messages are written again: a message that can be read can also be written.
    private static bool IsValid(byte[] bytes, bool isPacket)
    {
        IReadOnlyList<MemberlistMessage> messages = [];
        if (isPacket)
        {
            _ = MemberlistCodec.TryReadPacket(bytes, new(), out messages);
        }
        else if (MemberlistCodec.TryReadStream(bytes, new(), out var message) == MemberlistError.None)
        {
            messages = [message!]; // Read without an error.
        }

        foreach (var message in messages)
        {
            _ = MemberlistCodec.WriteStream(message, new(), new());
            var payload = message switch
            {
                UserMessage user => user.Payload,
                PushPullMessage pushPull => pushPull.State,
                AckMessage ack => SerfCoordinate.TryRead(ack.Payload)?.ToPayload() ?? [],
                AliveMessage alive => SerfTags.Read(alive.Member.Meta).Count > 0 ? alive.Member.Meta : default,
                _ => default,
            };
            if (SerfCodec.TryRead(payload, out var serf) == MemberlistError.None)
            {
                _ = SerfCodec.Write(serf!); // Read without an error.
            }
        }

        return messages.Count > 0;
    }
}
