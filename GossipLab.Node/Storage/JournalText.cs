using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using GossipLab.Core.Hosting;

namespace GossipLab.Node.Storage;

/// <summary>
/// Text format of the journal: one line per state, each with a checksum, newest last.
/// <code>
/// value generation incarnation writer checksum
/// </code>
/// </summary>
internal static partial class JournalText
{
    private const string NoWriter = "-";
    private const int Fields = 5;
    private const int SumLetters = 16;

    // Length of "0 0 0 - " with checksum and line end; limits the number of lines in a damaged part.
    private const int MinLine = 25;

    // Two of the longest lines, which a single flipped bit can join.
    private const int MaxRepair = 512;

    /// <summary>Content of a journal text.</summary>
    /// <param name="State">The newest intact state; null if there is none.</param>
    /// <param name="Damage">Description of the damage; null if there is none.</param>
    /// <param name="LostStates">Maximum number of newer states that are unreadable.</param>
    /// <param name="WholeBytes">
    /// Position for the next line: after the last complete line, before the rest of an interrupted write.
    /// </param>
    public sealed record Content(PersistedState? State, string? Damage, int LostStates, int WholeBytes);

    /// <summary>Returns the line that stores a state.</summary>
    public static byte[] Line(PersistedState state) => Encoding.ASCII.GetBytes(Format(state));

    /// <summary>
    /// Returns a complete journal text for a state. If higher generations were already used, a preceding line contains
    /// the highest one.
    /// </summary>
    public static byte[] Begin(PersistedState state) => state.HighestGeneration <= state.Generation ? Line(state)
        : Encoding.ASCII.GetBytes(Format(state with { Generation = state.HighestGeneration }) + Format(state));

    /// <summary>Finds the newest intact state. Changes one bit of the text if that repairs the last line.</summary>
    /// <param name="text">Bytes of the journal file.</param>
    public static Content Read(Span<byte> text)
    {
        var found = Scan(text);
        var rest = text[found.End..];
        if (IsCutOff(rest))
        {
            return new Content(found.Newest, found.FirstDamaged is { } line
                ? $"line {line} is damaged, but the newest line is intact" : null, 0, found.End);
        }

        if (rest.Length <= MaxRepair && Repair(rest) is { } repaired)
        {
            var highest = Math.Max(repaired.Newest!.HighestGeneration, found.Newest?.HighestGeneration ?? 0);
            return new Content(repaired.Newest with { HighestGeneration = highest },
                "the newest line had one flipped bit, which was repaired", 0, found.End + repaired.End);
        }

        var lost = Math.Max(1, rest.Length / MinLine);
        return new Content(found.Newest, found.Newest is null
            ? "no line is intact" : $"the data after generation {found.Newest.Generation} is damaged", lost, found.End);
    }

    private static string Format(PersistedState state)
    {
        var text = string.Create(CultureInfo.InvariantCulture,
            $"{state.Value} {state.Generation} {state.Incarnation} {state.Writer ?? NoWriter}");
        return $"{text} {SumOf(text)}\n";
    }

    private static (PersistedState? Newest, int End, int? FirstDamaged) Scan(ReadOnlySpan<byte> text)
    {
        var newest = (PersistedState?)null;
        var end = 0;
        var firstDamaged = (int?)null;
        var highest = long.MinValue;
        for (int start = 0, line = 1; text[start..].IndexOf((byte)'\n') is >= 0 and var length; line++)
        {
            if (TryParse(Encoding.Latin1.GetString(text.Slice(start, length))) is { } state)
            {
                highest = Math.Max(highest, state.Generation);
                newest = state with { HighestGeneration = highest };
                end = start + length + 1;
            }
            else
            {
                firstDamaged ??= line;
            }

            start += length + 1;
        }

        return (newest, end, firstDamaged);
    }

    private static PersistedState? TryParse(string line)
    {
        var parts = line.Split(' ');
        if (parts.Length == Fields && parts[^1] == SumOf(line[..line.LastIndexOf(' ')])
            && long.TryParse(parts[0], CultureInfo.InvariantCulture, out var value)
            && long.TryParse(parts[1], CultureInfo.InvariantCulture, out var generation)
            && uint.TryParse(parts[2], CultureInfo.InvariantCulture, out var incarnation))
            {
            return new PersistedState(value, generation, parts[3] == NoWriter ? null : parts[3], incarnation);
        }

        return null;
    }

    private static string SumOf(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.Latin1.GetBytes(text)))[..SumLetters];

    // A crash leaves the beginning of a line, which was never acknowledged. Any other text after the newest intact line
    // is damage, and its state may have been acknowledged.
    private static bool IsCutOff(ReadOnlySpan<byte> rest) => BeginningOfLine().IsMatch(Encoding.Latin1.GetString(rest));

    [GeneratedRegex(@"\A(-?[0-9]*( -?[0-9]*( [0-9]*( [-A-Za-z0-9_.:@]*( [0-9a-f]{0,16})?)?)?)?)?\z",
        RegexOptions.NonBacktracking)]
    private static partial Regex BeginningOfLine();

    // The checksum identifies the flipped bit: another bit matches with a probability of only 1 in 2^52.
    private static (PersistedState? Newest, int End, int? FirstDamaged)? Repair(Span<byte> rest)
    {
        for (var bit = 0; bit < 8 * rest.Length; bit++)
        {
            rest[bit / 8] ^= (byte)(1 << bit % 8);
            if (Scan(rest) is { End: > 0, FirstDamaged: null } found && IsCutOff(rest[found.End..]))
            {
                return found;
            }

            rest[bit / 8] ^= (byte)(1 << bit % 8);
        }

        return null;
    }
}
