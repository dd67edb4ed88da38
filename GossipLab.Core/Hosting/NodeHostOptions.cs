using GossipLab.Core.Nodes;

namespace GossipLab.Core.Hosting;

/// <summary>Settings of a real node.</summary>
public sealed record NodeHostOptions
{
    /// <summary>Maximum number of <see cref="Contacts"/>.</summary>
    public const int MaxContacts = 16;

    /// <summary>The default of <see cref="MaxCatchUp"/>: 10 s.</summary>
    public static TimeSpan DefaultMaxCatchUp { get; } = TimeSpan.FromSeconds(10);

    /// <summary>Unique name of the node; see <see cref="AddressBook.IsName"/>.</summary>
    public required string Name { get; init; }

    /// <summary>Address at which other nodes reach the node: host and port.</summary>
    public required string Address { get; init; }

    /// <summary>Settings of the protocol. Default the database with SWIM and memberlist's LAN profile.</summary>
    public GossipNodeOptions Node { get; init; } = GossipNodeOptions.Swim;

    /// <summary>
    /// Addresses of the members that the node asks in turn to join the cluster, until one answers; at most 16. It asks
    /// them again later: see <see cref="Membership.MembershipOptions.Rejoin"/>, which is always on.
    /// </summary>
    public IReadOnlyList<string> Contacts { get; init; } = [];

    /// <summary>
    /// Keeps members for the next start, at which the node asks them in addition to <see cref="Contacts"/>. The caller
    /// disposes of it. Default null, for none.
    /// </summary>
    public MemberFile? MemberFile { get; init; }

    /// <summary>
    /// Names and addresses of all members if they start at the same time as a formed cluster, without a join. Default
    /// empty.
    /// </summary>
    public IReadOnlyList<(string Name, string Address)> Founders { get; init; } = [];

    /// <summary>
    /// Names of the nodes of which a majority must store each write, this node included. All nodes need the same list.
    /// Required with <see cref="Values.ValueOptions.NeedsMajority"/>, and otherwise empty, which is the default.
    /// While a live member announces another list, sets end with <see cref="SetResult.OtherVoters"/>.
    /// </summary>
    public IReadOnlyList<string> Voters { get; init; } = [];

    /// <summary>Maximum number of members; 2 to 8,192, the number that fits into a message. Default 8,192.</summary>
    public int MaxMembers { get; init; } = Wire.WireCodec.MaxUpdates;

    /// <summary>
    /// Maximum time after the start for which a node with contacts or remembered members delays writes until the
    /// members have told it their value. Default 10 s; after this time, the node accepts writes without it. With 0,
    /// writes never wait: a write right after the start can then be lost, because its generation is already used up.
    /// </summary>
    public TimeSpan MaxCatchUp { get; init; } = DefaultMaxCatchUp;

    /// <summary>
    /// Seed of the random numbers; null for a random seed. Nodes with the same seed but different names draw different
    /// numbers.
    /// </summary>
    public ulong? Seed { get; init; }
}
