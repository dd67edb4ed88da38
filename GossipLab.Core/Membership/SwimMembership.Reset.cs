using System.Diagnostics.CodeAnalysis;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>The state before the start.</content>
public sealed partial class SwimMembership
{
    /// <summary>Returns to the state of a new membership. The arguments are those of the constructor.</summary>
    [MemberNotNull(nameof(_options), nameof(_table))]
    internal void Reset(NodeAddress address, MembershipOptions options, MemberTable? table)
    {
        Address = address;
        _options = options;
        _table = table ?? new DenseTable(options.MaxMembers);
        _health = new LocalHealth(options.HealthAwareProbe ? options.HealthMaxMultiplier : 1);
        Incarnation = Incarnation.Zero;
        _sequence = 0;
        _lastSuspicionToken = 0;
        IsLeaving = false;
        HasLeft = false;
        _list = null;
        _order = default;
        _firstGossip = Instant.Zero;
        _nextProbe = Instant.Zero;
        _nextGossip = Instant.Max;
        _nextSync = Instant.Max;
        _nextReconnect = Instant.Max;
        _probe.End();
        _rumors?.Reset(_table.Updates);
        _optional?.Reset();
    }
}
