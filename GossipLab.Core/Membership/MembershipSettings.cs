using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using static GossipLab.Core.Settings.SettingFactory<GossipLab.Core.Membership.MembershipOptions>;
using static GossipLab.Core.Settings.SettingNumber;

namespace GossipLab.Core.Membership;

/// <summary>Describes SWIM's settings in <see cref="MembershipOptions"/>, in the order of scenario files.</summary>
public static class MembershipSettings
{
    /// <summary>Maximum number of helpers and of gossip targets.</summary>
    internal const int MaxPeers = 16;

    private const int MaxMultiplier = 32;

    /// <summary>All settings of the membership.</summary>
    public static IReadOnlyList<RunSetting<MembershipOptions>> All { get; } =
    [
        Time(nameof(MembershipOptions.ProbeInterval), 1, Hour,
            from => from.ProbeInterval, (to, span) => to with { ProbeInterval = span }) with
        {
            Label = "Probe interval",
            Help = "Time between two probes, or between two rounds of another failure detector.",
            Group = SettingGroup.Detector,
            Memberlist = "ProbeInterval",
            IsInConsul = true,
            Trial = new(Rule.ProbeFailed,
                now => Milliseconds(now.ProbeInterval) * 2, now => Milliseconds(now.ProbeInterval) / 2),
        },
        Time(nameof(MembershipOptions.ProbeTimeout), 1, Hour,
            from => from.ProbeTimeout, (to, span) => to with { ProbeTimeout = span }) with
        {
            Label = "Probe timeout",
            Help = "Time to wait for an ack before helpers are asked; at most the probe interval.",
            Group = SettingGroup.Detector,
            MaxIn = options => Milliseconds(options.ProbeInterval),
            Memberlist = "ProbeTimeout",
            IsInConsul = true,
            Trial = new(Rule.ProbeStarted, now => Milliseconds(now.ProbeTimeout) * 2),
        },
        Count(nameof(MembershipOptions.IndirectChecks), 0, MaxPeers,
            from => from.IndirectChecks, (to, count) => to with { IndirectChecks = count }) with
        {
            Label = "Indirect checks",
            Help = "Number of helpers that probe a member that did not answer.",
            Group = SettingGroup.Detector,
            Memberlist = "IndirectChecks",
            Trial = new(Rule.ProbeIndirect, now => now.IndirectChecks + 1),
        },
        Count(nameof(MembershipOptions.RetransmitMultiplier), 1, MaxMultiplier,
            from => from.RetransmitMultiplier, (to, count) => to with { RetransmitMultiplier = count }) with
        {
            Label = "Retransmit multiplier",
            Help = "Number of times that each node sends a membership update, as a multiple of log10(n+1).",
            Group = SettingGroup.AntiEntropy,
            Memberlist = "RetransmitMult",
            IsInConsul = true,
            Trial = new(Rule.SelfRefuted, now => now.RetransmitMultiplier + 1),
        },
        Count(nameof(MembershipOptions.SuspicionMultiplier), 1, MaxMultiplier,
            from => from.SuspicionMultiplier, (to, count) => to with { SuspicionMultiplier = count }) with
        {
            Label = "Suspicion multiplier",
            Help = "Minimum suspicion timeout, in probe intervals times log10(n).",
            Group = SettingGroup.Detector,
            Memberlist = "SuspicionMult",
            IsInConsul = true,
            Trial = new(Rule.SuspicionTimeout,
                now => now.SuspicionMultiplier + 2, now => Math.Max(1, now.SuspicionMultiplier - 2)),
        },
        Count(nameof(MembershipOptions.SuspicionMaxMultiplier), 1, MaxMultiplier,
            from => from.SuspicionMaxMultiplier, (to, count) => to with { SuspicionMaxMultiplier = count }) with
        {
            Label = "Max suspicion multiplier",
            Help = "Maximum suspicion timeout, as a multiple of the minimum. Confirmations shorten it.",
            Group = SettingGroup.Detector,
            Memberlist = "SuspicionMaxTimeoutMult",
        },
        Time(nameof(MembershipOptions.SyncInterval), 1, Day,
            from => from.SyncInterval, (to, span) => to with { SyncInterval = span }) with
        {
            Label = "Sync interval",
            Help = "Time between two exchanges of the full state with one member; 0 turns them off.",
            Group = SettingGroup.AntiEntropy,
            IsZeroNever = true,
            Memberlist = "PushPullInterval",
        },
        Count(nameof(MembershipOptions.HealthMaxMultiplier), 1, 2 * MaxMultiplier,
            from => from.HealthMaxMultiplier, (to, count) => to with { HealthMaxMultiplier = count }) with
        {
            Label = "Max health multiplier",
            Help = "Maximum local health score plus one. A slow node waits up to this many times longer.",
            Group = SettingGroup.Detector,
            Memberlist = "AwarenessMaxMultiplier",
        },
        Count(nameof(MembershipOptions.GossipNodes), 0, MaxPeers,
            from => from.GossipNodes, (to, count) => to with { GossipNodes = count }) with
        {
            Label = "Gossip nodes",
            Help = "Number of members that receive membership updates at each gossip tick.",
            Group = SettingGroup.AntiEntropy,
            Memberlist = "GossipNodes",
            IsInConsul = true,
        },
        Time(nameof(MembershipOptions.GossipInterval), 1, Hour,
            from => from.GossipInterval, (to, span) => to with { GossipInterval = span }) with
        {
            Label = "Gossip interval",
            Help = "Time between two gossip ticks while there are membership updates to send; 0 turns them off.",
            Group = SettingGroup.AntiEntropy,
            IsZeroNever = true,
            Memberlist = "GossipInterval",
            IsInConsul = true,
        },
        Time(nameof(MembershipOptions.GossipToTheDeadTime), 0, Day,
            from => from.GossipToTheDeadTime, (to, span) => to with { GossipToTheDeadTime = span }) with
        {
            Label = "Gossip to the dead",
            Help = "Time for which a dead member still receives gossip, so that it can refute.",
            Group = SettingGroup.AntiEntropy,
            Memberlist = "GossipToTheDeadTime",
            Trial = new(Rule.MemberReaped, now => Milliseconds(now.GossipToTheDeadTime) * 4),
        },
        Time(nameof(MembershipOptions.DeadNodeReclaimTime), 0, Day,
            from => from.DeadNodeReclaimTime, (to, span) => to with { DeadNodeReclaimTime = span }) with
        {
            Label = "Name reclaim time",
            Help = "Time after which a dead member may return with another address; 0: only after it is removed.",
        },
        Time(nameof(MembershipOptions.ReconnectInterval), 1, Day,
            from => from.ReconnectInterval, (to, span) => to with { ReconnectInterval = span }) with
        {
            Label = "Reconnect interval",
            Help = "Time between two attempts to reach a failed member (Serf). With 0, a partition never heals.",
            Group = SettingGroup.AntiEntropy,
            IsZeroNever = true,
            Trial = new(Rule.ReconnectTried, now => now.ReconnectInterval == TimeSpan.Zero
                ? Milliseconds(MembershipOptions.Lan.ReconnectInterval) : Milliseconds(now.ReconnectInterval) / 2),
        },
        Time(nameof(MembershipOptions.ReconnectTimeout), 0, 30 * Day,
            from => from.ReconnectTimeout, (to, span) => to with { ReconnectTimeout = span }) with
        {
            Label = "Reconnect timeout",
            Help = "Time after which a node stops trying to reach a failed member (Serf).",
        },
        Time(nameof(MembershipOptions.LeaveTimeout), 0, Hour,
            from => from.LeaveTimeout, (to, span) => to with { LeaveTimeout = span }) with
        {
            Label = "Leave timeout",
            Help = "Maximum time that a leaving node keeps running to spread its announcement (Serf).",
            Group = SettingGroup.Detector,
        },
        Count(nameof(MembershipOptions.MaxMembers), 1, 1_000_000,
            from => from.MaxMembers, (to, count) => to with { MaxMembers = count }) with
        {
            Label = "Max members",
            Help = "Maximum number of members in a member list. Members with higher numbers are refused.",
        },
        Count(nameof(MembershipOptions.MaxMetaBytes), 0, MemberMeta.MaxBytes,
            from => from.MaxMetaBytes, (to, count) => to with { MaxMetaBytes = count }) with
        {
            Label = "Max metadata size",
            Help = "Maximum accepted size of a member's metadata, in bytes.",
        },
        Count(nameof(MembershipOptions.AssumedMembers), 0, 1_000_000,
            from => from.AssumedMembers, (to, count) => to with { AssumedMembers = count }) with
        {
            Label = "Assumed members",
            Help = "Minimum cluster size from which a node computes transmissions, suspicion timeouts and the sync "
                + "interval. With it, a small cluster stands for a part of a large one.",
        },
        .. MembershipSwitches.All,
    ];

    /// <summary>All settings in the order of the parameter panel, which is the order of validation.</summary>
    internal static IReadOnlyList<RunSetting<MembershipOptions>> Checked { get; } =
        [.. All.Where(setting => setting.GetNumber is not null).OrderBy(setting => setting.Group)];
}
