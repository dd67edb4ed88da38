using GossipLab.Core.Membership;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>Settings of a member of a memberlist cluster.</summary>
public sealed record MemberlistHostOptions
{
    /// <summary>Unique name of the member: 1 to 128 printable characters without spaces.</summary>
    public required string Name { get; init; }

    /// <summary>IP address and port at which the other members reach it.</summary>
    public required string Address { get; init; }

    /// <summary>
    /// Addresses of members of the cluster, host and port, which are asked in turn until one answers; at most 16.
    /// Default: none, so that the member waits for others.
    /// </summary>
    public IReadOnlyList<string> Contacts { get; init; } = [];

    /// <summary>
    /// Keeps members for the next start, at which they are asked in addition to <see cref="Contacts"/>. The caller
    /// disposes of it. Default null, for none.
    /// </summary>
    public MemberFile? MemberFile { get; init; }

    /// <summary>
    /// Data that the member announces about itself, such as <see cref="Wire.Memberlist.SerfTags"/>; at most 512 bytes.
    /// Default: none.
    /// </summary>
    public ReadOnlyMemory<byte> Meta { get; init; }

    /// <summary>
    /// Settings of the protocol; the same as those of the other members. Default null: from the join on, the
    /// <see cref="ClusterProgram.MemberOptions"/> of the recognized program, and before it memberlist's LAN profile.
    /// </summary>
    public MembershipOptions? Membership { get; init; }

    /// <summary>Seed of the random numbers; null for a random seed.</summary>
    public ulong? Seed { get; init; }

    /// <summary>The keys that the transport uses, for Serf's queries about them. Default: none.</summary>
    public Keyring? Keyring { get; init; }

    /// <summary>
    /// For virtual time: calls an action later, on the only thread of a test. Default null: the thread pool is used.
    /// </summary>
    public Action<Action>? Schedule { get; init; }
}
