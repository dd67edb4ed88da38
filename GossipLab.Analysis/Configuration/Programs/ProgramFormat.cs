using System.Globalization;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Core.Membership;
using GossipLab.Core.Settings;

namespace GossipLab.Analysis.Configuration.Programs;

/// <summary>The gossip settings of a program: their names and their defaults.</summary>
internal sealed record ProgramFormat
{
    private static readonly MembershipOptions Library = MembershipOptions.Lan with
    {
        ReconnectInterval = TimeSpan.Zero, // Reconnecting is a function of Serf.
    };

    private static readonly IReadOnlyList<RunSetting<MembershipOptions>> Known =
        [.. MembershipSettings.All.Where(setting => setting.Memberlist is not null)];

    // dskit (kv/memberlist) fixes the probes and turns the stream ping off, because it sends packets over TCP.
    private static readonly MembershipOptions Dskit = Library with
    {
        ProbeInterval = TimeSpan.FromSeconds(5),
        ProbeTimeout = TimeSpan.FromSeconds(2),
        UseStreamPing = false,
    };

    /// <summary>Settings of the program if the configuration is empty.</summary>
    public MembershipOptions Defaults { get; init; } = MembershipOptions.Lan;

    /// <summary>The settings that the configuration can contain, in the order in which they are added.</summary>
    public IReadOnlyList<GossipKey> Keys { get; init; } = [];

    /// <summary>Returns the format of a program.</summary>
    /// <param name="program">The program that the configuration belongs to.</param>
    /// <param name="syntax">The language of the configuration: flags have other names than keys of a file.</param>
    /// <param name="pool">The gossip pool of Consul.</param>
    public static ProgramFormat Of(GossipProgram program, ConfigurationSyntax syntax, GossipPool pool) => program switch
    {
        GossipProgram.Consul => OfConsul(pool),
        GossipProgram.Nomad => new()
        {
            Defaults = MembershipOptions.Wan with { ReconnectTimeout = TimeSpan.FromHours(72) },
        },
        GossipProgram.Memberlist => new()
        {
            Defaults = Library,
            Keys = [.. Known.OrderByDescending(setting => setting.IsInConsul)
                .Select(setting => new GossipKey(setting, setting.Memberlist!))], // Checked above.
        },
        GossipProgram.Loki => new() { Defaults = Dskit, Keys = OfDskit(syntax) },
        GossipProgram.Tempo => new()
        {
            Defaults = Dskit with
            {
                GossipInterval = TimeSpan.FromSeconds(1),
                GossipNodes = 2,
                RetransmitMultiplier = 2,
            },
            Keys = OfDskit(syntax),
        },
        GossipProgram.Alertmanager => OfAlertmanager(syntax),
        _ => new(),
    };

    /// <summary>Whether upper and lower case are different in keys.</summary>
    public bool IsCaseSensitive { get; init; } = true;

    /// <summary>Returns the key with a name; null if the program does not have it.</summary>
    public GossipKey? Find(string name) => Keys.FirstOrDefault(key => key.Name.Equals(name,
        IsCaseSensitive ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase));

    // Consul's WAN pool has the WAN profile's times, but the number of gossip targets of the LAN pool.
    private static ProgramFormat OfConsul(GossipPool pool) => new()
    {
        Defaults = (pool == GossipPool.Lan ? MembershipOptions.Lan
            : MembershipOptions.Wan with { GossipNodes = MembershipOptions.Lan.GossipNodes }) with
        {
            ReconnectTimeout = TimeSpan.FromHours(72),
        },
        IsCaseSensitive = false,
        Keys = [.. Known.Where(setting => setting.IsInConsul)
            .Select(setting => new GossipKey(setting, setting.ConfigurationKey))
            .OrderBy(key => key.Name, StringComparer.Ordinal)],
    };

    private static List<GossipKey> OfDskit(ConfigurationSyntax syntax) => syntax == ConfigurationSyntax.Flags
        ? [
            Key(nameof(MembershipOptions.GossipInterval), "memberlist.gossip-interval"),
            Key(nameof(MembershipOptions.GossipNodes), "memberlist.gossip-nodes"),
            Key(nameof(MembershipOptions.SyncInterval), "memberlist.pullpush-interval"),
            Key(nameof(MembershipOptions.RetransmitMultiplier), "memberlist.retransmit-factor"),
            Key(nameof(MembershipOptions.GossipToTheDeadTime), "memberlist.gossip-to-dead-nodes-time"),
            Key(nameof(MembershipOptions.DeadNodeReclaimTime), "memberlist.dead-node-reclaim-time"),
        ]
        : [
            Key(nameof(MembershipOptions.GossipInterval), "gossip_interval"),
            Key(nameof(MembershipOptions.GossipNodes), "gossip_nodes"),
            Key(nameof(MembershipOptions.SyncInterval), "pull_push_interval"),
            Key(nameof(MembershipOptions.RetransmitMultiplier), "retransmit_factor"),
            Key(nameof(MembershipOptions.GossipToTheDeadTime), "gossip_to_dead_nodes_time"),
            Key(nameof(MembershipOptions.DeadNodeReclaimTime), "dead_node_reclaim_time"),
        ];

    private static ProgramFormat OfAlertmanager(ConfigurationSyntax syntax) => new()
    {
        Defaults = Library with
        {
            SyncInterval = TimeSpan.FromMinutes(1),
            ReconnectInterval = TimeSpan.FromSeconds(10),
            ReconnectTimeout = TimeSpan.FromHours(6),
        },
        Keys = syntax switch
        {
            ConfigurationSyntax.Ini =>
            [
                Key(nameof(MembershipOptions.GossipInterval), "ha_gossip_interval"),
                Key(nameof(MembershipOptions.SyncInterval), "ha_push_pull_interval"),
                Key(nameof(MembershipOptions.ReconnectTimeout), "ha_reconnect_timeout"),
            ],
            ConfigurationSyntax.Yaml =>
            [
                Key(nameof(MembershipOptions.GossipInterval), "clusterGossipInterval"),
                Key(nameof(MembershipOptions.SyncInterval), "clusterPushpullInterval"),
            ],
            _ =>
            [
                Key(nameof(MembershipOptions.ProbeInterval), "cluster.probe-interval"),
                Key(nameof(MembershipOptions.ProbeTimeout), "cluster.probe-timeout"),
                Key(nameof(MembershipOptions.GossipInterval), "cluster.gossip-interval"),
                Key(nameof(MembershipOptions.SyncInterval), "cluster.pushpull-interval"),
                Key(nameof(MembershipOptions.ReconnectInterval), "cluster.reconnect-interval"),
                Key(nameof(MembershipOptions.ReconnectTimeout), "cluster.reconnect-timeout"),
            ],
        },
    };

    private static GossipKey Key(string setting, string name) =>
        new(MembershipSettings.All.First(known => known.Name == setting), name);
}

/// <summary>A gossip setting with its name in the configuration of a program.</summary>
/// <param name="Setting">The setting.</param>
/// <param name="Name">Key of the setting in the configuration.</param>
internal sealed record GossipKey(RunSetting<MembershipOptions> Setting, string Name)
{
    /// <summary>Whether the setting is a duration; otherwise it is a whole number.</summary>
    public bool IsDuration => Setting.Unit == SettingUnit.Milliseconds;

    /// <summary>Returns the value of the setting as text, durations in Go's format.</summary>
    public string ValueIn(MembershipOptions options) => Setting.Get(options) is TimeSpan span
        ? GoDuration.Write(span) : Convert.ToString(Setting.Get(options), CultureInfo.InvariantCulture) ?? "";
}
