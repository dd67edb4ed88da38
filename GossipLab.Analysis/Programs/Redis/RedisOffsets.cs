using System.Globalization;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>
/// Compares offsets of a replication. A primary without any client also gets ahead of a replica that it does not reach,
/// because its pings count. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public static class RedisOffsets
{
    private const int PingBytes = 14;

    // A primary drops a silent replica after a minute, and can ping it every second until then.
    private const int MaxPings = 70;

    // Before a shutdown, a primary asks its replicas for their offset (REPLCONF GETACK).
    private const int QueryBytes = 37;

    /// <summary>Returns whether the first offset of a text is ahead of the last by more than such messages.</summary>
    /// <param name="text">The end of a line, such as "852, but I can reply up to 809".</param>
    internal static bool DifferByChanges(ReadOnlySpan<char> text)
    {
        const string Separator = ", but I can reply up to ";
        var place = text.IndexOf(Separator, StringComparison.Ordinal);
        return place > 0 && ReadNumber(text) - ReadNumber(text[(place + Separator.Length)..]) is { } lead
            && HasChanges(lead);
    }

    /// <summary>Returns whether a replica is behind by more than such messages.</summary>
    /// <param name="text">The end of a line, such as "10.0.0.5:6379 reported offset 6357 behind master".</param>
    internal static bool LagsByChanges(ReadOnlySpan<char> text)
    {
        const string Mark = " reported offset ";
        var place = text.IndexOf(Mark, StringComparison.Ordinal);
        return place >= 0 && ReadNumber(text[(place + Mark.Length)..]) is { } lag && HasChanges(lag);
    }

    /// <summary>Returns whether a part of a replication must have changes, because pings cannot fill it.</summary>
    /// <param name="bytes">Its length in bytes. The result is false unless that is positive.</param>
    public static bool HasChanges(long bytes) => bytes > 0 && !CanBePings(bytes) && !CanBePings(bytes - QueryBytes);

    private static bool CanBePings(long bytes) => bytes is >= 0 and <= MaxPings * PingBytes && bytes % PingBytes == 0;

    private static long? ReadNumber(ReadOnlySpan<char> text)
    {
        var end = text.IndexOfAnyExceptInRange('0', '9');
        var digits = end < 0 ? text : text[..end];
        return long.TryParse(digits, CultureInfo.InvariantCulture, out var value) ? value : null;
    }
}
