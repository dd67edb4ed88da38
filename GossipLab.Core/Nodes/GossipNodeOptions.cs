using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Settings;
using GossipLab.Core.Values;

namespace GossipLab.Core.Nodes;

/// <summary>All settings of a node. They are the same for all nodes of a simulated cluster.</summary>
public sealed record GossipNodeOptions
{
    /// <summary>Settings for the value of the database.</summary>
    public ValueOptions Value { get; init; } = new();

    /// <summary>Settings for spreading the value.</summary>
    public DisseminationOptions Dissemination { get; init; } = new();

    /// <summary>Kind of the membership. Default static.</summary>
    public MembershipKind MembershipKind { get; init; } = MembershipKind.Static;

    /// <summary>Settings of the membership. Default memberlist's LAN profile.</summary>
    public MembershipOptions Membership { get; init; } = MembershipOptions.Lan;

    /// <summary>What the nodes spread. Default the one value; only the simulator runs others.</summary>
    public PayloadKind Payload { get; init; } = PayloadKind.OneValue;

    /// <summary>The values of the settings that other protocols define.</summary>
    internal SettingValues ProtocolValues { get; init; } = SettingValues.None;

    /// <summary>
    /// The article's program with its bugs: only a strictly higher generation is accepted, generations are unlimited,
    /// and the value is pushed forever, unconditionally, to two consecutive members every 2 s. The membership is Serf's
    /// with its LAN profile.
    /// </summary>
    public static GossipNodeOptions Article { get; } = new()
    {
        Value = new ValueOptions { TieBreak = TieBreak.KeepMine, BoundGenerations = false },
        Dissemination = new DisseminationOptions { Peers = PeerSelection.Consecutive, PushUnwritten = true },
        MembershipKind = MembershipKind.Swim,
    };

    /// <summary>The default database with SWIM, Lifeguard and memberlist's LAN profile.</summary>
    public static GossipNodeOptions Swim { get; } = new() { MembershipKind = MembershipKind.Swim };
}
