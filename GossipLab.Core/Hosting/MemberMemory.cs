using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting;

/// <summary>
/// Chooses the members for a <see cref="MemberFile"/>, and asks those of the previous run to let the node join. Unlike
/// contacts, they are asked by name, and the node does not depend on their answer. Only the loop of a host uses it.
/// </summary>
/// <param name="file">The file.</param>
/// <param name="book">The names and addresses of the members.</param>
/// <param name="swim">The membership.</param>
/// <param name="ask">Makes one attempt to join at a member.</param>
internal sealed class MemberMemory(MemberFile file, AddressBook book, SwimMembership swim, Action<RememberedMember> ask)
{
    // Each request costs an exchange of all members, and one answer is usually enough.
    private const int MaxAskedAtOnce = 4;

    private static readonly TimeSpan MinPause = TimeSpan.FromSeconds(1);

    // The first member that answers may be in a small part of the cluster. One that starts later asks by itself.
    private static readonly TimeSpan SearchTime = TimeSpan.FromMinutes(5);

    private readonly List<RememberedMember> _missing = [.. file.Loaded];
    private readonly Queue<RememberedMember> _pass = new();
    private IReadOnlyList<RememberedMember> _members = file.Loaded;
    private bool _hasChanged = true;
    private bool _hasMetMember;
    private TimeSpan _pause = MinPause;
    private Instant _askAt;

    private bool IsSearching => _missing.Count > 0 || (file.IsDamaged && swim.IsJoining);

    /// <summary>Notes an event of the node.</summary>
    public void Note(in NodeEvent what) => _hasChanged |= what.Kind == NodeEventKind.BeliefChanged;

    /// <summary>Updates the file, and asks the next members if it is time. Call after each batch.</summary>
    /// <param name="now">The time since the start of the host.</param>
    public void EndBatch(Instant now)
    {
        if (_hasChanged)
        {
            _hasChanged = false;
            ChooseMembers();
        }

        file.Keep(_members);
        if (IsSearching && now >= _askAt && !swim.IsLeaving)
        {
            AskMissing(now);
        }
    }

    // Members that are gone stay until live ones need their place: the last node to stop has seen all others leave.
    private void ChooseMembers()
    {
        var live = _members.Select(member => book.Find(member.Name)).Concat(ListedMembers())
            .Select(FindLive).OfType<RememberedMember>();
        _hasMetMember |= live.Any();
        RememberedMember[] chosen =
            [.. live.Concat(_members).DistinctBy(member => member.Name).Take(MemberFile.MaxMembers)];
        if (!chosen.SequenceEqual(_members))
        {
            _members = chosen;
        }
    }

    private IEnumerable<NodeId> ListedMembers() =>
        Enumerable.Range(0, swim.Roster.PlaceCount).Select(place => swim.Roster[place]);

    private RememberedMember? FindLive(NodeId id)
    {
        if (!id.IsValid || id == AddressBook.Self || !swim.Roster.IsLive(id))
        {
            return null;
        }

        return book.NameOf(id) is { Length: <= MemberFile.MaxNameLength } name
            && book.TextOf(swim.AddressOf(id)) is { } address ? new RememberedMember(name, address) : null;
    }

    private void AskMissing(Instant now)
    {
        if (swim.IsJoining)
        {
            // Only an answer ends a join. So the node also asks members that found it first, at their present address.
            _missing.Clear();
            _missing.AddRange(_members);
        }
        else
        {
            var isOver = _hasMetMember && now >= Instant.Zero + SearchTime;
            _missing.RemoveAll(member => isOver || FindLive(book.Find(member.Name)) is not null);
        }

        if (_pass.Count == 0)
        {
            _missing.ForEach(_pass.Enqueue);
        }

        var asked = 0;
        while (asked < MaxAskedAtOnce && _pass.TryDequeue(out var member))
        {
            if (_missing.Contains(member) && book.Find(member.Name) != AddressBook.Self)
            {
                ask(member);
                asked++;
            }
        }

        _askAt = now + MinPause;
        if (_pass.Count == 0)
        {
            _askAt = now + _pause;
            _pause = 2 * _pause < KnownContacts.MaxPause ? 2 * _pause : KnownContacts.MaxPause;
        }
    }
}
