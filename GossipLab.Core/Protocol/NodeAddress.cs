namespace GossipLab.Core.Protocol;

/// <summary>The address at which a node listens. A node is identified by its name; its address may change.</summary>
/// <param name="Host">The host as a number: an IPv4 address, or an index in the address book of a host.</param>
/// <param name="Port">The port; 0 if it is unknown.</param>
public readonly record struct NodeAddress(uint Host, ushort Port)
{
    /// <summary>
    /// Returns the address of a simulated node: its own number as the host, and memberlist's default port.
    /// </summary>
    /// <param name="id">The node.</param>
    public static NodeAddress Of(NodeId id) => new((uint)id.Index, 7946);

    /// <summary>Returns the address of a simulated node after restarts at new addresses.</summary>
    /// <param name="id">The node.</param>
    /// <param name="moves">Number of these restarts; 0 gives the first address.</param>
    public static NodeAddress Of(NodeId id, int moves) => new((uint)id.Index, (ushort)(7946 + moves));
}

/// <summary>
/// Metadata that a member announces about itself, at most 512 bytes. Compared byte by byte; no metadata equals empty
/// metadata.
/// </summary>
/// <param name="Text">The bytes as Latin-1 text; null if there are none.</param>
public readonly record struct MemberMeta(string? Text)
{
    /// <summary>Maximum size of the metadata, in bytes (memberlist's MetaMaxSize).</summary>
    public const int MaxBytes = 512;

    /// <summary>Size of the metadata, in bytes.</summary>
    public int Bytes => Text?.Length ?? 0;
}

/// <summary>
/// The range of protocol versions that a member supports, and the version it sends (memberlist's Vsn).
/// </summary>
/// <param name="Min">
/// The lowest supported version. 0 together with a Max of 0 means that the message did not contain versions.
/// </param>
/// <param name="Max">The highest supported version; members with 4 and above answer with nacks.</param>
/// <param name="Spoken">The version that the member sends.</param>
public readonly record struct ProtocolVersions(byte Min, byte Max, byte Spoken)
{
    /// <summary>The versions that memberlist announces today: supports 1 to 5, sends 2.</summary>
    public static ProtocolVersions Current => new(1, 5, 2);

    /// <summary>Whether the message contained versions.</summary>
    public bool IsStated => this != default;

    /// <summary>Whether the stated versions are valid.</summary>
    public bool IsValid => Min > 0 && Max >= Min;

    /// <summary>Whether the member answers a failed indirect probe with a nack (version 4).</summary>
    public bool SendsNacks => Max >= 4;

    /// <summary>Whether the member answers a ping over a stream (version 3).</summary>
    public bool AnswersStreamPing => Max >= 3;
}
