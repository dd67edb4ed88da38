namespace GossipLab.Core.Protocol;

/// <summary>
/// A statement about one member. SWIM piggybacks updates on its messages, and a push/pull exchange consists of them.
/// The state is the claim: alive, suspect, dead or left (a death that the member announced itself).
/// </summary>
public readonly record struct MemberUpdate
{
    // As separate fields they take 32 bytes; as nested structs they would take 40. Updates are a large part of the
    // memory that a simulation moves.
    private readonly uint _host;
    private readonly ushort _port;
    private readonly byte _minVersion;
    private readonly byte _maxVersion;
    private readonly byte _version;

    /// <summary>The claimed state of the member.</summary>
    public MemberState State { get; init; }

    /// <summary>The member that the update is about.</summary>
    public NodeId Subject { get; init; }

    /// <summary>The incarnation of the member that the claim refers to.</summary>
    public Incarnation Incarnation { get; init; }

    /// <summary>
    /// The node that makes the claim (memberlist's From). A death announced by its subject means that the subject left.
    /// </summary>
    public NodeId From { get; init; }

    /// <summary>Address at which the subject listens; only set for alive.</summary>
    public NodeAddress Address
    {
        get => new(_host, _port);
        init
        {
            _host = value.Host;
            _port = value.Port;
        }
    }

    /// <summary>Metadata of the subject; only set for alive.</summary>
    public MemberMeta Meta { get; init; }

    /// <summary>Protocol versions that the subject supports; only set for alive.</summary>
    public ProtocolVersions Versions
    {
        get => new(_minVersion, _maxVersion, _version);
        init
        {
            _minVersion = value.Min;
            _maxVersion = value.Max;
            _version = value.Spoken;
        }
    }

    /// <summary>Creates an update: the subject is alive at this incarnation.</summary>
    public static MemberUpdate Alive(NodeId subject, Incarnation incarnation, NodeAddress address) => new()
    {
        State = MemberState.Alive,
        Subject = subject,
        Incarnation = incarnation,
        From = subject,
        Address = address,
        Versions = ProtocolVersions.Current,
    };

    /// <summary>Creates an update: the sender got no answer from the subject.</summary>
    public static MemberUpdate Suspect(NodeId subject, Incarnation incarnation, NodeId from) =>
        new() { State = MemberState.Suspect, Subject = subject, Incarnation = incarnation, From = from };

    /// <summary>
    /// Creates an update: the sender's suspicion of the subject timed out. If the sender is the subject, it leaves.
    /// </summary>
    public static MemberUpdate Dead(NodeId subject, Incarnation incarnation, NodeId from) => new()
    {
        State = subject == from ? MemberState.Left : MemberState.Dead,
        Subject = subject,
        Incarnation = incarnation,
        From = from,
    };

    /// <summary>Returns the claim in one line, for example <c>suspect n3 inc 2 from n7</c>.</summary>
    public override string ToString()
    {
        var state = State.ToString();
        return FormattableString.Invariant(
            $"{char.ToLowerInvariant(state[0])}{state[1..]} {Subject} inc {Incarnation} from {From}");
    }
}
