using System.Runtime.CompilerServices;
using GossipLab.Core.Membership;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// Addresses, metadata and versions of members; each combination is stored once. Number 0 is the default for simulated
/// nodes: the node's own number as address, no metadata, the current versions.
/// </summary>
internal sealed class MemberDetails
{
    private readonly Dictionary<Set, int> _numbers = [];
    private readonly List<Set> _sets = [default];

    /// <summary>Returns an independent copy with the same numbers.</summary>
    public MemberDetails Copy()
    {
        var copy = new MemberDetails();
        foreach (var (set, number) in _numbers)
        {
            copy._numbers.Add(set, number);
        }

        copy._sets.AddRange(_sets.Skip(1));
        return copy;
    }

    public int NumberOf(in Member member)
    {
        var isOwnAddress = member.Address == NodeAddress.Of(member.Id);
        if (isOwnAddress && member.Versions == ProtocolVersions.Current && member.Meta.Bytes == 0)
        {
            return 0;
        }

        var set = new Set(isOwnAddress ? null : member.Address, member.Meta, member.Versions);
        if (!_numbers.TryGetValue(set, out var number))
        {
            number = _sets.Count;
            _numbers.Add(set, number);
            _sets.Add(set);
        }

        return number;
    }

    public MemberBelief Encode(in Member member) =>
        new(member.State, member.Incarnation, member.Since, NumberOf(member));

    public MemberMeta MetaOf(in MemberBelief belief) => _sets[belief.Details].Meta;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Member Decode(NodeId id, in MemberBelief belief) => belief.Details != 0 ? DecodeCustom(id, belief)
        : new Member(id, belief.State, belief.Incarnation, belief.Since)
        {
            Address = NodeAddress.Of(id),
            Versions = ProtocolVersions.Current,
        };

    private Member DecodeCustom(NodeId id, MemberBelief belief)
    {
        var set = _sets[belief.Details];
        return new Member(id, belief.State, belief.Incarnation, belief.Since)
        {
            Address = set.Address ?? NodeAddress.Of(id),
            Meta = set.Meta,
            Versions = set.Versions,
        };
    }

    private readonly record struct Set(NodeAddress? Address, MemberMeta Meta, ProtocolVersions Versions);
}
