using System.Net;
using GossipLab.Core.Hosting;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Settings;
using GossipLab.Core.Values;

namespace GossipLab.Node.Settings;

/// <summary>HTTP routes that are available to clients.</summary>
public enum ApiKind
{
    /// <summary>The routes of the article's program and those under /v1.</summary>
    Both,

    /// <summary>Only the routes of the article's program, with byte-for-byte identical responses.</summary>
    Article,

    /// <summary>Only the routes under /v1.</summary>
    V1,
}

/// <summary>Preset for the protocol settings. Each setting can be overridden.</summary>
public enum NodePreset
{
    /// <summary>The intervals of the article without its bugs: a round every 2 s to two members.</summary>
    Usual,

    /// <summary>The behavior of the article's program, including its bugs.</summary>
    Article,

    /// <summary>A round every 100 ms to three members: ten nodes agree in less than half a second.</summary>
    Fast,
}

/// <summary>Preset of memberlist for the failure detector.</summary>
public enum MembershipPreset
{
    /// <summary>Preset for a local network.</summary>
    Lan,

    /// <summary>Preset for the internet.</summary>
    Wan,

    /// <summary>Preset for nodes on one machine.</summary>
    Local,
}

/// <summary>Format of the log output.</summary>
public enum LogFormat
{
    /// <summary>Plain text for people.</summary>
    Text,

    /// <summary>One JSON object per line.</summary>
    Json,

    /// <summary>No log; only errors that end the program are shown.</summary>
    Off,
}

/// <summary>Settings of a node. <see cref="SettingTable"/> lists the allowed values.</summary>
public sealed record NodeSettings
{
    /// <summary>Default port of nodes, and of contacts without a port.</summary>
    public const int DefaultPort = 8080;

    // Consul's value. memberlist's default of 0 frees a name only when the record of the dead member is removed.
    private static readonly TimeSpan DefaultReclaimTime = TimeSpan.FromSeconds(30);

    /// <summary>Name of the node; null for the host name and the port.</summary>
    public string? Name { get; init; }

    /// <summary>Address on which the node listens; null for the loopback interface.</summary>
    public IPAddress? Bind { get; init; }

    /// <summary>Port on which the node listens.</summary>
    public int Port { get; init; } = DefaultPort;

    /// <summary>Address at which other nodes reach this node, with or without a port; null to detect it.</summary>
    public string? Advertise { get; init; }

    /// <summary>Addresses of members that the node contacts to join the cluster.</summary>
    public IReadOnlyList<string> Join { get; init; } = [];

    /// <summary>Names of the nodes of which a majority must store each set; empty for sets at one node.</summary>
    public IReadOnlyList<string> Voters { get; init; } = [];

    /// <summary>All members of a cluster that starts as already formed. Not available on the command line.</summary>
    public IReadOnlyList<(string Name, string Address)> Founders { get; init; } = [];

    /// <summary>
    /// Addresses of members of a Serf cluster that shares the value by events; empty to share it with none.
    /// </summary>
    public IReadOnlyList<string> Serf { get; init; } = [];

    /// <summary>Encryption key of the Serf cluster in Base64; null for none.</summary>
    public string? SerfKey { get; init; }

    /// <summary>Preset for the protocol settings.</summary>
    public NodePreset Preset { get; init; }

    /// <summary>Initial value of the node; null for the value of the preset.</summary>
    public long? Value { get; init; }

    /// <summary>Time between two gossip rounds; null for the value of the preset.</summary>
    public TimeSpan? Interval { get; init; }

    /// <summary>Number of other nodes that the node contacts per round; null for the value of the preset.</summary>
    public int? FanOut { get; init; }

    /// <summary>
    /// Rule that decides between two values with the same generation; null for the rule of the preset.
    /// </summary>
    public TieBreak? TieBreak { get; init; }

    /// <summary>Other protocol settings with their new values; they override presets.</summary>
    public IReadOnlyList<(RunSetting<GossipNodeOptions> Setting, string Value)> Changes { get; init; } = [];

    /// <summary>Preset of the failure detector.</summary>
    public MembershipPreset Membership { get; init; }

    /// <summary>Folder in which the node stores its state; null to store nothing.</summary>
    public string? DataFolder { get; init; }

    /// <summary>Shared secret with which nodes authenticate each other; null for none.</summary>
    public string? Secret { get; init; }

    /// <summary>HTTP routes that are available to clients.</summary>
    public ApiKind Api { get; init; }

    /// <summary>Whether programs that know the secret may inject faults into the node's messages.</summary>
    public bool AllowsFaults { get; init; }

    /// <summary>
    /// Whether the node stops when its standard input ends, so that it never outlives its parent process.
    /// </summary>
    public bool EndsWithInput { get; init; }

    /// <summary>Format of the log output.</summary>
    public LogFormat Log { get; init; }

    /// <summary>The secret that is being replaced and is still accepted; null for none.</summary>
    public string? PreviousSecret { get; init; }

    /// <summary>Tokens that allow clients to set the value if there is a secret. Any of them is accepted.</summary>
    public IReadOnlyList<string> Tokens { get; init; } = [];

    /// <summary>
    /// Whether the node communicates with nodes of version 1, whose signatures do not name the receiver.
    /// </summary>
    public bool AcceptsVersion1 { get; init; }

    /// <summary>Additional host names that requests may use for this node.</summary>
    public IReadOnlyList<string> AllowedHosts { get; init; } = [];

    /// <summary>Address on which the node listens.</summary>
    public IPAddress Listens => Bind ?? IPAddress.Loopback;

    /// <summary>Name of the node, or the default name if none is set.</summary>
    public string NameOrDefault => Name ?? $"{Dns.GetHostName()}-{Port}";

    /// <summary>Protocol settings that result from the preset and the overrides.</summary>
    public GossipNodeOptions Protocol
    {
        get
        {
            var options = Preset == NodePreset.Article ? GossipNodeOptions.Article : GossipNodeOptions.Swim;
            var pace = Preset == NodePreset.Fast
                ? options.Dissemination with { FanOut = 3, Interval = TimeSpan.FromMilliseconds(100) }
                : options.Dissemination;
            options = options with
            {
                Value = options.Value with
                {
                    InitialValue = Value ?? options.Value.InitialValue,
                    TieBreak = TieBreak ?? options.Value.TieBreak,
                    NeedsMajority = Voters.Count > 0,
                    TwoPhaseWrites = Voters.Count > 0,
                },
                Dissemination = pace with { FanOut = FanOut ?? pace.FanOut, Interval = Interval ?? pace.Interval },
                Membership = OptionsOf(Membership) with
                {
                    // Deviations where memberlist is known to behave worse; see docs/reference/PROTOCOL.md.
                    KeepIncarnation = true,
                    Rejoin = true,
                    NackAtShareOfTimeout = Ratio.Percent(80),
                    DeadNodeReclaimTime = DefaultReclaimTime,
                },
            };
            return Changes.Aggregate(
                options, (to, change) => SettingText.Read(change.Setting, to, change.Value) ?? to);
        }
    }

    /// <summary>Returns the settings of a preset.</summary>
    public static MembershipOptions OptionsOf(MembershipPreset preset) => preset switch
    {
        MembershipPreset.Wan => MembershipOptions.Wan,
        MembershipPreset.Local => MembershipOptions.Local,
        _ => MembershipOptions.Lan,
    };

    /// <summary>Options for the protocol host.</summary>
    public NodeHostOptions HostOptions => new()
    {
        Name = NameOrDefault,
        Address = OwnAddress.Of(this),
        Node = Protocol,
        Contacts = Join,
        Voters = Voters,
        Founders = Founders,
        MaxCatchUp = Preset == NodePreset.Article ? TimeSpan.Zero : NodeHostOptions.DefaultMaxCatchUp,
    };
}
