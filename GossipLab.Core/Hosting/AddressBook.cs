using System.Buffers;
using System.Text;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;

namespace GossipLab.Core.Hosting;

/// <summary>
/// The names and addresses that a real node knows, and the numbers that it assigned to them. The numbers are valid on
/// this node only. The node itself has number 0. Not thread-safe.
/// </summary>
public sealed class AddressBook : IMemberNames, IComparer<NodeId>
{
    /// <summary>Maximum length of a name in a memberlist cluster, which has no limit of its own.</summary>
    internal const int MaxAnyNameLength = 1024;

    private const char ContactMark = '\0';

    private static readonly SearchValues<char> NameLetters =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_.:@");

    private readonly int _max;
    private readonly bool _allowsAnyName;
    private readonly StringTable _names;
    private readonly StringTable _addresses;

    // The address at which each member was last heard from or is said to listen.
    private readonly List<int> _homes = [];
    private int _skips;

    /// <summary>Creates a book that contains only its owner.</summary>
    /// <param name="name">The name of the owner; see <see cref="IsName"/>.</param>
    /// <param name="address">The address at which the owner listens; see <see cref="IsAddress"/>.</param>
    /// <param name="most">Maximum number of names; 1 to 1,000,000.</param>
    /// <param name="allowsAnyName">
    /// Whether names may contain all printable characters, as in memberlist; default false.
    /// </param>
    /// <exception cref="ArgumentException">The name or the address is invalid.</exception>
    public AddressBook(string name, string address, int most, bool allowsAnyName = false)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(most, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(most, 1_000_000);
        _max = most;
        _names = new StringTable(most);
        _addresses = new StringTable(2 * most);
        _allowsAnyName = allowsAnyName;
        if (!TryAdd(name, address, out _))
        {
            throw new ArgumentException($"invalid member name or address: \"{name}\", \"{address}\"", nameof(name));
        }
    }

    /// <summary>The number of the owner of the book.</summary>
    public static NodeId Self => new(0);

    /// <summary>Number of names in the book.</summary>
    public int Count => _names.Count;

    /// <summary>
    /// Returns whether the number of a member is still in use. Called when space for new names is needed; by default,
    /// all numbers are in use.
    /// </summary>
    internal Predicate<NodeId> IsNeeded { get; set; } = static _ => true;

    /// <summary>Returns the address that is recorded for a member outside of the book; none by default.</summary>
    internal Func<NodeId, NodeAddress> RecordedAddress { get; set; } = static _ => default;

    /// <summary>Returns whether a text is a valid name: 1 to 128 characters of <c>A-Z a-z 0-9 - _ . : @</c>.</summary>
    /// <param name="text">The text.</param>
    public static bool IsName(ReadOnlySpan<char> text) =>
        text.Length is > 0 and <= WireCodec.MaxNameBytes && !text.ContainsAnyExcept(NameLetters);

    /// <summary>
    /// Returns whether a text is a valid address: a host (name, IPv4, or IPv6 in brackets), a colon and a port from 1
    /// to 65535; at most 128 characters.
    /// </summary>
    /// <param name="text">The text.</param>
    public static bool IsAddress(ReadOnlySpan<char> text)
    {
        var colon = text.LastIndexOf(':');
        return text.Length <= WireCodec.MaxNameBytes && colon > 0
            && int.TryParse(text[(colon + 1)..], out var port) && port is > 0 and <= ushort.MaxValue
            && char.IsAsciiDigit(text[colon + 1])
            && Uri.CheckHostName(text[..colon].ToString()) is not (UriHostNameType.Unknown or UriHostNameType.Basic);
    }

    /// <summary>Adds a member that is known from the start.</summary>
    /// <param name="name">The name.</param>
    /// <param name="address">The address at which the member listens.</param>
    /// <param name="id">The number of the member.</param>
    /// <returns>False if the name or the address is invalid, or if the book is full.</returns>
    public bool TryAdd(string name, string address, out NodeId id)
    {
        id = NodeId.None;
        if (!IsAddress(address))
        {
            return false;
        }

        id = GetOrAdd(name);
        var home = _addresses.GetOrAdd(address);
        if (!id.IsValid || home < 0)
        {
            return false;
        }

        Settle(id, home);
        return true;
    }

    /// <summary>
    /// Assigns a number to a member of which only the address is known. When the member answers, its name gets another
    /// number.
    /// </summary>
    /// <param name="address">The address at which the member listens.</param>
    /// <returns>The number; <see cref="NodeId.None"/> if the address is invalid or the book is full.</returns>
    public NodeId AddContact(string address)
    {
        if (!IsAddress(address))
        {
            return NodeId.None;
        }

        var id = NumberOf(ContactMark + address);
        if (id.IsValid)
        {
            Settle(id, _addresses.GetOrAdd(address));
        }

        return id;
    }

    /// <summary>Returns whether only the address of a member is known.</summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    public bool IsContact(NodeId id) => _names[id.Index] is [ContactMark, ..];

    /// <summary>
    /// Returns the name of a member; for a contact its address, and null if the number is not in use.
    /// </summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    public string? NameOf(NodeId id) => _names[id.Index] is { } name ? name.TrimStart(ContactMark) : null;

    /// <summary>Returns the member with a name, or <see cref="NodeId.None"/> if there is none.</summary>
    /// <param name="name">The name.</param>
    public NodeId Find(string name) => new(_names.Find(name));

    /// <summary>Returns the member with a name, and assigns a number to a new name.</summary>
    /// <param name="name">The name.</param>
    /// <returns>The member; <see cref="NodeId.None"/> if the name is invalid or the book is full.</returns>
    public NodeId GetOrAdd(ReadOnlySpan<char> name) => AllowsName(name) ? NumberOf(name) : NodeId.None;

    /// <summary>Returns the number of an address, and assigns one to a new address.</summary>
    /// <param name="text">The host and port.</param>
    /// <returns>The address; the default value if it is invalid or the book is full.</returns>
    public NodeAddress GetOrAddAddress(ReadOnlySpan<char> text)
    {
        var number = _addresses.Find(text);
        if (number < 0 && IsAddress(text))
        {
            number = _addresses.GetOrAdd(text);
        }

        return number < 0 ? default : NodeAddress.Of(new NodeId(number));
    }

    /// <summary>Returns an address as text; null if it is unknown.</summary>
    /// <param name="address">The address.</param>
    public string? TextOf(NodeAddress address) => address == default ? null : _addresses[(int)address.Host];

    /// <summary>
    /// Returns the address at which a member was last heard from or is said to listen; null if it is unknown.
    /// </summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    public string? AddressOf(NodeId id) =>
        (uint)id.Index < (uint)_homes.Count ? _addresses[_homes[id.Index]] : null;

    /// <summary>Records the address at which a member listens.</summary>
    /// <param name="id">The member.</param>
    /// <param name="address">The address that the member stated.</param>
    public void SetAddress(NodeId id, NodeAddress address)
    {
        if (TextOf(address) is not null)
        {
            Settle(id, (int)address.Host);
        }
    }

    /// <summary>
    /// Compares two members by name, shorter names first, so that n10 comes after n9. The order is the same at every
    /// node.
    /// </summary>
    /// <param name="x">A member, or <see cref="NodeId.None"/>.</param>
    /// <param name="y">A member, or <see cref="NodeId.None"/>.</param>
    public int Compare(NodeId x, NodeId y)
    {
        var left = _names[x.Index] ?? string.Empty;
        var right = _names[y.Index] ?? string.Empty;
        return left.Length != right.Length
            ? left.Length.CompareTo(right.Length) : string.CompareOrdinal(left, right);
    }

    /// <summary>
    /// Removes unused names and addresses when the book is three quarters full. There is therefore always space for a
    /// new member, even if other nodes invent names. Call this only when no messages are waiting to be sent, because
    /// numbers are reused.
    /// </summary>
    public void RemoveUnused()
    {
        var least = _max / 4;
        if ((_names.Count < _max - least && _addresses.Count < 2 * (_max - least)) || --_skips > 0)
        {
            return;
        }

        var before = _names.Count;
        _names.RemoveUnused(number => number == Self.Index || IsNeeded(new NodeId(number)));
        var homes = new HashSet<int>();
        for (var number = 0; number < _homes.Count; number++)
        {
            if (_names[number] is not null)
            {
                homes.Add(_homes[number]);
                homes.Add((int)RecordedAddress(new NodeId(number)).Host);
            }
        }

        _addresses.RemoveUnused(homes.Contains);

        // If little was freed, skip the next calls. Otherwise, each message would cost a scan of the whole book.
        _skips = before - _names.Count > least / 4 ? 0 : _max / 64;
    }

    /// <inheritdoc/>
    public int WriteName(NodeId id, Span<byte> to) =>
        IsContact(id) ? 0 : Encoding.ASCII.GetBytes(_names[id.Index] ?? string.Empty, to);

    /// <inheritdoc/>
    public bool TryReadName(ReadOnlySpan<byte> name, out NodeId id)
    {
        Span<char> text = stackalloc char[WireCodec.MaxNameBytes];
        id = GetOrAdd(text[..Encoding.Latin1.GetChars(name, text)]);
        return id.IsValid;
    }

    /// <inheritdoc/>
    public int WriteAddress(in NodeAddress address, Span<byte> to) =>
        Encoding.ASCII.GetBytes(TextOf(address) ?? string.Empty, to);

    /// <inheritdoc/>
    public bool TryReadAddress(ReadOnlySpan<byte> name, out NodeAddress address)
    {
        Span<char> text = stackalloc char[WireCodec.MaxNameBytes];
        address = GetOrAddAddress(text[..Encoding.Latin1.GetChars(name, text)]);
        return address != default;
    }

    private bool AllowsName(ReadOnlySpan<char> name) => !_allowsAnyName ? IsName(name)
        : name.Length is > 0 and <= MaxAnyNameLength
            && !name.ContainsAnyInRange('\0', '\u001F') && !name.ContainsAnyInRange('\u007F', '\u009F');

    private NodeId NumberOf(ReadOnlySpan<char> name) => new(_names.GetOrAdd(name));

    private void Settle(NodeId id, int home)
    {
        while (_homes.Count <= id.Index)
        {
            _homes.Add(-1);
        }

        _homes[id.Index] = home;
    }
}
