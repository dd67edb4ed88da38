using System.Globalization;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;

namespace GossipLab.Services.RealClusters.Polling;

/// <summary>
/// Reads the reply to CLUSTER NODES. Each line describes a node: id, address, flags, primary, two times, epoch, link
/// state and slots. A node that suspects another one adds the flag "fail?"; "fail" means that a majority agreed.
/// </summary>
/// <param name="address">The address of the node that replied, because its own line may lack the host.</param>
internal sealed class RedisNodeList(string address)
{
    private const int IdLetters = 40;

    // The first letters of an id are enough to tell nodes apart, and short enough for a table.
    private const int NameLetters = 8;

    /// <summary>The clock of the node that replied, in ms since 1970; null if it is unknown.</summary>
    public long? Now { get; init; }

    /// <summary>The number of primaries that reported a node as failed to the one that replied, by id.</summary>
    public IReadOnlyDictionary<string, string> Votes { get; init; } = new Dictionary<string, string>();

    /// <summary>Returns the milliseconds since 1970 from the reply to TIME: seconds and microseconds.</summary>
    public static long? TimeOf(string reply) => reply.Split('\n') is [var seconds, var micros]
        && long.TryParse(seconds, CultureInfo.InvariantCulture, out var whole)
        && long.TryParse(micros, CultureInfo.InvariantCulture, out var part) ? 1000 * whole + part / 1000 : null;

    /// <summary>Reads the lines of a reply.</summary>
    public PollAnswer Read(string lines)
    {
        var (members, failing) = (new List<PolledMember>(), new List<string>());
        string? self = null;
        foreach (var line in lines.Split('\n'))
        {
            if (line.Split(' ') is not [{ Length: IdLetters } id, var place, var flagList, _, _, var pong, var epoch,
                var link, ..] || !id.All(char.IsAsciiHexDigitLower))
            {
                continue;
            }

            var flags = flagList.Split(',');
            var isSelf = flags.Contains("myself");
            var where = isSelf ? address : WithBrackets(place.Split('@')[0]);
            if (flags.Contains("handshake") || (!AddressBook.IsAddress(where) && !flags.Contains("noaddr")))
            {
                continue; // The node is not a member yet.
            }

            var state = StateOf(flags);
            var name = id[..NameLetters];
            self = isSelf ? name : self;
            if (state != MemberState.Alive)
            {
                failing.Add(id);
            }

            members.Add(new PolledMember(name, where, state,
                uint.TryParse(epoch, CultureInfo.InvariantCulture, out var number) ? number : 0)
            {
                Note = isSelf || (state == MemberState.Alive && link.Trim() == "connected")
                    ? null : NoteOf(id, state, link.Trim(), pong),
            });
        }

        return self is null ? PollAnswer.Failed("the program at this address is not Redis")
            : new PollAnswer(self, [.. members.OrderBy(member => member.Address, StringComparer.Ordinal)])
            {
                Program = "Redis Cluster",
                FailingIds = failing,
            };
    }

    // Redis writes IPv6 addresses without brackets.
    private static string WithBrackets(string place)
    {
        var colon = place.LastIndexOf(':');
        return place.IndexOf(':') < colon ? $"[{place[..colon]}]{place[colon..]}" : place;
    }

    private static MemberState StateOf(string[] flags) => flags.Contains("fail") ? MemberState.Dead
        : flags.Contains("fail?") ? MemberState.Suspect : MemberState.Alive;

    private string NoteOf(string id, MemberState state, string link, string pong)
    {
        var flag = state switch
        {
            MemberState.Dead => "fail",
            MemberState.Suspect => "fail?",
            _ => "no failure flag",
        };
        var age = Now is { } now && long.TryParse(pong, CultureInfo.InvariantCulture, out var at) && at > 0
            ? FormattableString.Invariant($", last pong {Math.Max(0, now - at) / 1000.0:0.0} s ago") : "";
        var votes = Votes.TryGetValue(id, out var count) ? $", failure reports: {PollText.Clean(count)}" : "";
        return $"{flag}, link {PollText.Clean(link)}{age}{votes}";
    }
}
