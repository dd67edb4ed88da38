using System.Security.Cryptography;
using System.Text;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting;

/// <summary>
/// Compares the voters of the node with those of other members. Majorities of two different lists need not share a
/// node. Each node announces a hash of its list as metadata, which nodes without this check pass on unread.
/// </summary>
internal sealed class VoterCheck(HostedNode hosted)
{
    private const int HashBytes = 8;

    private readonly MemberMeta _own = MetaOf(hosted.Options.Voters);

    // The last vote of each voter whose record has not arrived yet, by its number.
    private readonly Message?[] _heldVotes = new Message?[hosted.Options.Voters.Count];

    /// <summary>Returns the metadata for a list of voters, whatever its order; none for an empty list.</summary>
    public static MemberMeta MetaOf(IReadOnlyList<string> voters)
    {
        if (voters.Count == 0)
        {
            return default;
        }

        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(string.Join(',', voters.Order(StringComparer.Ordinal))));
        return new MemberMeta($"voters={Convert.ToHexStringLower(hash, 0, HashBytes)}");
    }

    /// <summary>
    /// Returns whether a member announces voters that are not those of the node. A member that announces none may be
    /// from before this check, so it does not differ.
    /// </summary>
    public bool Differs(NodeId id) => hosted.Node.Swim?.MetaOf(id) is { Bytes: > 0 } theirs && theirs != _own;

    /// <summary>Returns whether any live member announces other voters. Then the node refuses sets.</summary>
    public bool AnyDiffers()
    {
        var roster = hosted.Node.Roster;
        for (var place = 0; place < roster.PlaceCount; place++)
        {
            if (roster.IsLive(roster[place]) && Differs(roster[place]))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns whether the node may handle a message. It neither gives a vote to a member with other voters nor takes
    /// one. The vote of a voter that it does not list, as after a long partition, waits for the record of that voter.
    /// </summary>
    public bool Admits(NodeId from, in Message message)
    {
        if (message is not { Flag: true, Kind: MessageKind.Exchange or MessageKind.ExchangeReply })
        {
            return true;
        }

        if (message.Kind == MessageKind.ExchangeReply && IsVoter(from) && IsUnlisted(from))
        {
            _heldVotes[from.Index] = message;
            hosted.RunTurn((in turn) => hosted.Node.Swim?.AskFormerMember(turn, from));
            return false;
        }

        return !Differs(from);
    }

    /// <summary>Returns the waiting vote of a member if its record has arrived; otherwise null.</summary>
    public Message? TakeHeldVote(NodeId from)
    {
        if (!IsVoter(from) || _heldVotes[from.Index] is not { } vote || IsUnlisted(from))
        {
            return null;
        }

        _heldVotes[from.Index] = null;
        return vote;
    }

    private bool IsVoter(NodeId id) => id.IsValid && id.Index < _heldVotes.Length;

    private bool IsUnlisted(NodeId id) => hosted.Node.Swim is { } swim && swim.MetaOf(id) is null;
}
