using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting;

/// <content>Start of the node, its settings and its reports.</content>
public sealed partial class NodeHost
{
    // Writers are ordered by name, because the numbers are valid on this node only.
    private GossipNodeOptions Protocol(NodeHostOptions options) => options.Node with
    {
        Value = options.Node.Value with { WriterOrder = _book, TwoPhaseWrites = true },
        Membership = options.Node.Membership with
        {
            MaxMembers = options.MaxMembers,
            ConfirmNewMembers = true,
            Rejoin = true,
        },
    };

    /// <summary>Returns the random numbers of a node; a random seed is chosen if there is none.</summary>
    internal static KeyedRandom RandomFor(string name, ulong? seed)
    {
        // A new GUID is random bytes from the operating system. RandomNumberGenerator would load OpenSSL on Linux.
        var start = seed ?? BitConverter.ToUInt64(Guid.NewGuid().ToByteArray());
        return new KeyedRandom(
            name.Aggregate(start, (mixed, letter) => KeyedRandom.Mix(mixed ^ letter)), node: 0);
    }

    private void AddFounders(NodeHostOptions options)
    {
        foreach (var (name, address) in options.Founders)
        {
            if (name != options.Name && !_book.TryAdd(name, address, out _))
            {
                throw new ArgumentException(
                    $"invalid member name or address: \"{name}\", \"{address}\"", nameof(options));
            }
        }
    }

    private NodeDisk DiskOf(PersistedState kept)
    {
        var writer = NodeId.None;
        if (kept.Writer is { } name)
        {
            _book.TryReadName(System.Text.Encoding.ASCII.GetBytes(name), out writer);
        }

        return new NodeDisk(
            new VersionedValue(kept.Value, new Generation(kept.Generation), writer),
            new Incarnation(kept.Incarnation));
    }

    private void Begin() => RunTurn((in turn) =>
    {
        var founders = Enumerable.Range(0, _book.Count).Select(index => new NodeId(index)).Where(IsFounder).ToArray();
        _node.Start(turn, founders, together: _options.Founders.Count > 0);
        foreach (var contact in _options.Contacts)
        {
            if (contact != _options.Address && _book.AddContact(contact) is { IsValid: true } id)
            {
                _node.Join(turn, id, _book.GetOrAddAddress(contact));
            }
        }
    });

    private bool IsFounder(NodeId id) => id == AddressBook.Self
        || _options.Founders.Any(founder => founder.Name == _book.NameOf(id));

    // A number is in use if the member votes, or the node knows it, asks it to join, or holds a value that it wrote.
    private bool IsNeeded(NodeId id)
    {
        if (id.Index < _options.Voters.Count || _book.IsContact(id) || (_node.Swim?.Remembers(id) ?? true))
        {
            return true;
        }

        foreach (ref readonly var value in _node.Store.Siblings)
        {
            if (value.Writer == id)
            {
                return true;
            }
        }

        return _keptValue.Writer == id;
    }

    private HostReport Report()
    {
        var view = _node.View();
        var hasUnconfirmed = _node.TryFindUnconfirmed(Now, out var from, out var unconfirmed);
        return new HostReport
        {
            Name = Name,
            Value = _published,
            Siblings = _published is null ? [] : [.. view.Siblings.Where(value => value != view.Value).Select(Named)],
            Unconfirmed = hasUnconfirmed
                ? new UnconfirmedValue(_book.NameOf(from), unconfirmed.Value, unconfirmed.Generation.Number) : null,
            Incarnation = view.Membership?.Incarnation.Number,
            Health = view.Membership?.Health,
            IsJoining = view.Membership?.IsJoining ?? false,
            BlockedJoin = FindBlockedJoin(),
            IsCatchingUp = _status == OwnValueStatus.Unconfirmed,
            StoreFault = _storeError,
            StoreDamage = _found.Damage,
            IsLeaving = view.Membership?.IsLeaving ?? false,
            Members = [.. (view.Membership?.Members ?? []).Select(row => Named(row.Member))],
        };
    }

    // The contact may need a little longer than estimated to free the name of a dead process.
    private BlockedJoin? FindBlockedJoin()
    {
        if (_node.Swim?.NameConflict is not { } conflict)
        {
            return null;
        }

        var left = conflict.IsDead && conflict.FreeAt <= Now ? TimeSpan.FromSeconds(1) : conflict.FreeAt - Now;
        return new BlockedJoin(_book.NameOf(conflict.Contact), Name, _book.TextOf(conflict.Address), left);
    }

    private NamedValue Named(VersionedValue value) =>
        new(value.Value, value.Generation.Number, _book.NameOf(value.Writer));

    private NamedMember Named(Member member) => new(
        _book.NameOf(member.Id) ?? member.Id.ToString(), _book.TextOf(member.Address), member.State,
        member.Incarnation.Number);
}
