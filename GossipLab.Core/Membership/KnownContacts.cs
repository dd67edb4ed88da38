using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>
/// The contacts that a node remembers after its join, and the times at which it asks them again; see
/// <see cref="MembershipOptions.Rejoin"/>. A contact is missing while it is not a live member.
/// </summary>
/// <param name="startedAt">The time at which the node started.</param>
internal sealed class KnownContacts(Instant startedAt)
{
    /// <summary>Maximum pause between two passes over the missing contacts.</summary>
    public static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(8);

    // The first pause, and the time between two contacts of one pass.
    private static readonly TimeSpan MinPause = TimeSpan.FromSeconds(1);

    // Members that know a node from before its restart ping it soon. Later, an unknown sender is a new member, which
    // gossip announces.
    private static readonly TimeSpan RestartWindow = TimeSpan.FromMinutes(1);

    private List<Contact> _contacts = [];
    private int _next;
    private TimeSpan _pause = MinPause;
    private Instant _nextPassAt;
    private Instant _nextSenderAt;
    private NodeId _asked = NodeId.None;
    private Instant _askedAt;

    public bool Has(NodeId contact) => _contacts.Exists(known => known.Id == contact);

    /// <summary>Adds a contact, unless it is known or there are too many.</summary>
    /// <param name="contact">The contact.</param>
    /// <param name="address">Its address if only that is known; otherwise the default value.</param>
    public void Add(NodeId contact, NodeAddress address)
    {
        if (!Has(contact) && _contacts.Count < JoinAttempts.MaxContacts)
        {
            _contacts.Add(new Contact(contact, address, HasAnswered: false));
        }
    }

    /// <summary>Returns whether it is time to ask a missing contact, and which one.</summary>
    public bool TryTakeMissing(MemberTable table, Instant now, out NodeId contact)
    {
        contact = NodeId.None;
        if (now < _nextPassAt)
        {
            return false;
        }

        if ((FindMissing(table, _next) ?? FindMissing(table, 0)) is not { } place)
        {
            _pause = MinPause;
            return false;
        }

        contact = _contacts[place].Id;
        _next = place + 1;
        _nextPassAt = now + MinPause;
        if (FindMissing(table, _next) is null)
        {
            _nextPassAt = now + _pause;
            _pause = 2 * _pause < MaxPause ? 2 * _pause : MaxPause;
        }

        _asked = contact;
        _askedAt = now;
        return true;
    }

    /// <summary>Returns whether the node may ask an unknown member that has sent a ping.</summary>
    public bool TryAskSender(Instant now)
    {
        if (now >= startedAt + RestartWindow || now < _nextSenderAt)
        {
            return false;
        }

        _nextSenderAt = now + MaxPause / 2;
        NoteOtherRequest();
        return true;
    }

    /// <summary>Records that the next answer may belong to a request that was not sent to a contact.</summary>
    public void NoteOtherRequest() => _asked = NodeId.None;

    /// <summary>
    /// Records the answer to a join request. A member answers under its own name, so a prompt answer counts for the
    /// contact that was asked last.
    /// </summary>
    public void NoteAnswer(MemberTable table, NodeId from, Instant now)
    {
        var contact = !Has(from) && table.IsLive(from) && now < _askedAt + MinPause ? _asked : from;
        if (_contacts.FindIndex(known => known.Id == contact) is >= 0 and var place)
        {
            _contacts[place] = _contacts[place] with { HasAnswered = true };
        }
    }

    /// <summary>Records that a member is gone. It may be the one behind the host name of a contact.</summary>
    public void NoteLoss()
    {
        for (var place = 0; place < _contacts.Count; place++)
        {
            _contacts[place] = _contacts[place] with { HasAnswered = false };
        }
    }

    /// <summary>Returns an independent copy in the same state.</summary>
    public KnownContacts Copy()
    {
        var copy = (KnownContacts)MemberwiseClone();
        copy._contacts = [.. _contacts];
        return copy;
    }

    private int? FindMissing(MemberTable table, int first)
    {
        var isAlone = table.CountOf(MemberState.Alive) + table.CountOf(MemberState.Suspect) <= 1;
        for (var place = first; place < _contacts.Count; place++)
        {
            if (isAlone || !IsLive(table, _contacts[place]))
            {
                return place;
            }
        }

        return null;
    }

    // If no member has the address of the contact, the contact is a host name or another address of a member.
    private static bool IsLive(MemberTable table, in Contact contact)
    {
        if (contact.Address == default)
        {
            return table.IsLive(contact.Id);
        }

        var isListed = false;
        for (var place = 0; place < table.PlaceCount; place++)
        {
            if (table.TryFind(table[place], out var member) && member.Address == contact.Address)
            {
                if (!member.IsGone)
                {
                    return true;
                }

                isListed = true;
            }
        }

        return !isListed && contact.HasAnswered;
    }

    private readonly record struct Contact(NodeId Id, NodeAddress Address, bool HasAnswered);
}
