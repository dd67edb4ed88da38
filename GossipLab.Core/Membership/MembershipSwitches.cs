using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using static GossipLab.Core.Settings.SettingFactory<GossipLab.Core.Membership.MembershipOptions>;

namespace GossipLab.Core.Membership;

/// <summary>Describes the parts of <see cref="MembershipOptions"/> that can be turned on and off.</summary>
internal static class MembershipSwitches
{
    /// <summary>The switches, in the order of scenario files.</summary>
    public static IReadOnlyList<RunSetting<MembershipOptions>> All { get; } =
    [
        Switch(nameof(MembershipOptions.UseSuspicion),
            from => from.UseSuspicion, (to, isOn) => to with { UseSuspicion = isOn }) with
        {
            Label = "Suspicion",
            Help = "Whether a member that does not answer is suspected first, instead of declared dead.",
            Trial = new(Rule.ProbeFailed),
        },
        Switch(nameof(MembershipOptions.HealthAwareProbe),
            from => from.HealthAwareProbe, (to, isOn) => to with { HealthAwareProbe = isOn }) with
        {
            Label = "Health-aware probes",
            Help = "Whether a node with a bad local health score waits longer for answers (Lifeguard).",
        },
        Switch(nameof(MembershipOptions.DynamicSuspicion),
            from => from.DynamicSuspicion, (to, isOn) => to with { DynamicSuspicion = isOn }) with
        {
            Label = "Dynamic suspicion",
            Help = "Whether a suspicion starts with the maximum timeout, which confirmations shorten (Lifeguard).",
        },
        Switch(nameof(MembershipOptions.BuddySystem),
            from => from.BuddySystem, (to, isOn) => to with { BuddySystem = isOn }) with
        {
            Label = "Buddy system",
            Help = "Whether a ping tells a suspect that it is suspected (Lifeguard).",
            Trial = new(Rule.SelfRefuted),
        },
        Switch(nameof(MembershipOptions.UseStreamPing),
            from => from.UseStreamPing, (to, isOn) => to with { UseStreamPing = isOn }) with
        {
            Label = "Stream pings",
            Help = "Whether a node also sends a ping over a stream (TCP) when it asks helpers.",
            Trial = new(Rule.ProbeFailed),
        },
        Switch(nameof(MembershipOptions.ScaleTimeoutWithHealth),
            from => from.ScaleTimeoutWithHealth, (to, isOn) => to with { ScaleTimeoutWithHealth = isOn }) with
        {
            Label = "Health scales timeout",
            Help = "Whether the local health score also scales the probe timeout, as in the Lifeguard paper.",
        },
        Switch(nameof(MembershipOptions.ProbeInTurn),
            from => from.ProbeInTurn, (to, isOn) => to with { ProbeInTurn = isOn }) with
        {
            Label = "Probe in turn",
            Help = "Whether a node probes all members in turn, in random order. If off, each probe picks any member.",
        },
        Switch(nameof(MembershipOptions.AccusersRaiseIncarnation),
            from => from.AccusersRaiseIncarnation, (to, isOn) => to with { AccusersRaiseIncarnation = isOn }) with
        {
            Label = "Accusers raise incarnation",
            Help = "Whether accusers invent incarnations for suspects that answer. This is wrong; it shows why.",
        },
        Share(nameof(MembershipOptions.NackAtShareOfTimeout),
            from => from.NackAtShareOfTimeout, (to, share) => to with { NackAtShareOfTimeout = share }) with
        {
            Label = "Nack after",
            Help = "Time after which a helper reports that it has no answer either, as a share of the probe timeout. "
                + "The Lifeguard paper uses 80 %.",
            Group = SettingGroup.Detector,
        },
        Switch(nameof(MembershipOptions.KeepIncarnation),
            from => from.KeepIncarnation, (to, isOn) => to with { KeepIncarnation = isOn }) with
        {
            Label = "Keep incarnation",
            Help = "Whether a restarted node announces the next incarnation. If off, as in memberlist, it announces 1, "
                + "learns that it is believed dead, and refutes.",
            Group = SettingGroup.Detector,
        },
        Switch(nameof(MembershipOptions.RejectIncarnationZero),
            from => from.RejectIncarnationZero, (to, isOn) => to with { RejectIncarnationZero = isOn }) with
        {
            Label = "Reject incarnation 0",
            Help = "Whether an unknown member that is announced with incarnation 0 is ignored.",
        },
        Switch(nameof(MembershipOptions.ConfirmNewMembers),
            from => from.ConfirmNewMembers, (to, isOn) => to with { ConfirmNewMembers = isOn }) with
        {
            Label = "Confirm new members",
            Help = "Whether a member that a node knows only from others must answer a ping before it is added.",
            Trial = new(Rule.AliveJoined),
        },
        Switch(nameof(MembershipOptions.Rejoin),
            from => from.Rejoin, (to, isOn) => to with { Rejoin = isOn }) with
        {
            Label = "Join again",
            Help = "Whether a node asks its contacts again while it is alone or a contact is not a live member, as "
                + "real nodes do. If off, as in memberlist, it joins once.",
        },
        Switch(nameof(MembershipOptions.StaggerSync),
            from => from.StaggerSync, (to, isOn) => to with { StaggerSync = isOn }) with
        {
            Label = "Stagger syncs",
            Help = "Whether full syncs are spread over time from the start, as in a cluster that has grown over time. "
                + "If off, as in memberlist, the first one comes after a whole interval.",
        },
    ];
}
