using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>
/// Membership state that most nodes of a stable cluster never need. Created on first use.
/// </summary>
internal sealed class OptionalMembershipState
{
    /// <summary>The contacts of a running join.</summary>
    public JoinAttempts Join;

    /// <summary>The contacts that the node asks again; null without <see cref="MembershipOptions.Rejoin"/>.</summary>
    public KnownContacts? Contacts;

    /// <summary>The open pings that the node has sent for other members.</summary>
    public ProbeRelay Relays;

    /// <summary>The failed members that the node tries to reconnect to.</summary>
    public FailedMembers Failed;

    /// <summary>Members that the node knows only from others.</summary>
    public UnverifiedMembers UnverifiedMembers;

    /// <summary>The members that reported implausibly high incarnations.</summary>
    public IncarnationClaims Claims;

    /// <summary>The accusers of suspects that have more than three.</summary>
    public NumberMap<NodeId> FurtherAccusers;

    /// <summary>Returns to the state of a new instance.</summary>
    public void Reset()
    {
        Join = default;
        Contacts = null;
        UnverifiedMembers = default;
        Claims = default;
        Relays.Clear();
        Failed.Clear();
        FurtherAccusers.Clear();
    }

    /// <summary>Writes the state, or null, to a serializer, or reads it from one.</summary>
    public static OptionalMembershipState? SyncState(StateSerializer state, OptionalMembershipState? used)
    {
        if (!state.Sync(used is not null))
        {
            return null;
        }

        used ??= new OptionalMembershipState();
        used.Join.SyncState(state);
        used.Contacts = state.Sync(used.Contacts, static contacts => contacts.Copy());
        used.Relays.SyncState(state);
        used.Failed.SyncState(state);
        used.UnverifiedMembers.SyncState(state);
        used.Claims.SyncState(state);
        used.FurtherAccusers.SyncState(state, static (state, accuser) => new NodeId(state.Sync(accuser.Index)));
        return used;
    }
}
