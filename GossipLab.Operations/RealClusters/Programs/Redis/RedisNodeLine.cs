using System.Globalization;
using System.Net;
using System.Numerics;
using GossipLab.Core.Hosting;
using GossipLab.Operations.RealClusters.Polling;

namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>A line of the reply to CLUSTER NODES.</summary>
/// <param name="Id">The id of the node.</param>
/// <param name="Address">Its host and port; ":0" if the line has none.</param>
/// <param name="Flags">Its flags, such as "master" and "fail".</param>
/// <param name="Link">The state of the connection to it.</param>
internal sealed record RedisNodeLine(string Id, string Address, string[] Flags, string Link)
{
    /// <summary>The number of slots of a cluster.</summary>
    public const int AllSlots = 16_384;

    /// <summary>The first letters of an id are enough to tell nodes apart, and short enough for a table.</summary>
    public const int NameLetters = 8;

    private const int IdLetters = 40;

    public required string Host { get; init; }

    public required IPEndPoint? Announced { get; init; }

    public bool IsOnLoopback => Announced is { } endpoint && IPAddress.IsLoopback(endpoint.Address);

    public required string Primary { get; init; }

    public required string Epoch { get; init; }

    public long Ping { get; init; }

    public long Pong { get; init; }

    public int Slots { get; init; }

    public required string[] Ranges { get; init; }

    public bool HasOpenSlot { get; init; }

    public bool IsSelf => Flags.Contains("myself");

    public bool IsPrimary => Flags.Contains("master");

    /// <summary>Reads a line; returns null if it is not that of a member.</summary>
    /// <param name="line">The line.</param>
    /// <param name="address">The address of the node that replied.</param>
    public static RedisNodeLine? Parse(string line, string address)
    {
        if (line.Split(' ') is not [{ Length: IdLetters } id, var place, var flagList, var primary, var ping, var pong,
            var epoch, var link, .. var slots] || !id.All(char.IsAsciiHexDigitLower))
        {
            return null;
        }

        var flags = flagList.Split(',');
        if (flags.Contains("handshake"))
        {
            return null; // The node is not a member yet.
        }

        var announced = PollText.WithBrackets(place.Split('@')[0]);
        var where = flags.Contains("myself") ? address : announced;
        return new RedisNodeLine(id, AddressBook.IsAddress(where) ? where : ":0", flags, PollText.Clean(link.Trim()))
            {
                Announced = IPEndPoint.TryParse(announced, out var endpoint) ? endpoint : null,
                Host = PollText.Clean(place.Split(',').ElementAtOrDefault(1) ?? ""),
                Primary = PollText.Clean(primary[..Math.Min(primary.Length, NameLetters)]),
                Epoch = PollText.Clean(epoch),
                Ping = long.TryParse(ping, CultureInfo.InvariantCulture, out var sent) ? sent : 0,
                Pong = long.TryParse(pong, CultureInfo.InvariantCulture, out var at) ? at : 0,
                Slots = slots.Take(AllSlots).Sum(range => RangeOf(range).Count),
                Ranges = slots,
                HasOpenSlot = Array.Exists(slots, slot => slot.StartsWith('[')),
            };
    }

    /// <summary>Returns a bit for each of its slots.</summary>
    public BigInteger ToSlotBits()
    {
        var bits = new byte[AllSlots / 8];
        var slots = Ranges.Select(RangeOf).SelectMany(range => Enumerable.Range(range.First, range.Count));
        foreach (var slot in slots.Take(AllSlots).Where(slot => slot < AllSlots))
        {
            bits[slot / 8] |= (byte)(1 << (slot % 8));
        }

        return new BigInteger(bits, isUnsigned: true);
    }

    // A slot that moves is in brackets, and counts where it is listed without them.
    private static (int First, int Count) RangeOf(string range) => range.Trim().Split('-') switch
    {
        [var one] when ushort.TryParse(one, CultureInfo.InvariantCulture, out var slot) => (slot, 1),
        [var first, var last] when ushort.TryParse(first, CultureInfo.InvariantCulture, out var from)
            && ushort.TryParse(last, CultureInfo.InvariantCulture, out var to) =>
            (from, Math.Clamp(to - from + 1, 0, AllSlots)),
        _ => (0, 0),
    };
}
