using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;

namespace GossipLab.Core.Membership;

/// <summary>
/// Settings of SWIM with Lifeguard, some of which other failure detectors share. The names of memberlist's
/// settings are given in parentheses. The defaults are memberlist's LAN profile, with Serf's reconnect.
/// </summary>
public sealed record MembershipOptions
{
    /// <summary>memberlist's LAN profile: the defaults.</summary>
    public static MembershipOptions Lan { get; } = new();

    /// <summary>memberlist's WAN profile, for links between continents: slower, with longer timeouts.</summary>
    public static MembershipOptions Wan { get; } = new()
    {
        ProbeInterval = TimeSpan.FromSeconds(5),
        ProbeTimeout = TimeSpan.FromSeconds(3),
        SuspicionMultiplier = 6,
        SyncInterval = TimeSpan.FromSeconds(60),
        GossipNodes = 4,
        GossipInterval = TimeSpan.FromMilliseconds(500),
        GossipToTheDeadTime = TimeSpan.FromSeconds(60),
        SilenceTimeout = TimeSpan.FromSeconds(30),
    };

    /// <summary>memberlist's profile for a single machine: short timeouts and intervals.</summary>
    public static MembershipOptions Local { get; } = new()
    {
        ProbeTimeout = TimeSpan.FromMilliseconds(200),
        IndirectChecks = 1,
        RetransmitMultiplier = 2,
        SuspicionMultiplier = 3,
        SyncInterval = TimeSpan.FromSeconds(15),
        GossipInterval = TimeSpan.FromMilliseconds(100),
        GossipToTheDeadTime = TimeSpan.FromSeconds(15),
        SilenceTimeout = TimeSpan.FromSeconds(3),
    };

    /// <summary>
    /// Time between two probes (ProbeInterval); 1 ms to 1 h, default 1 s. A longer interval
    /// costs fewer messages but detects failures later; suspicion timeouts are a multiple of it.
    /// </summary>
    public TimeSpan ProbeInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Time after which an unanswered ping is retried through helpers (ProbeTimeout); 1 ms to
    /// <see cref="ProbeInterval"/>, default 500 ms. Should be above the 99th percentile of the round-trip time. A
    /// longer timeout leaves the helpers less of the probe interval.
    /// </summary>
    public TimeSpan ProbeTimeout { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// Number of helpers for an indirect probe (IndirectChecks, SWIM's k); 0 to 16, default 3. More helpers cause fewer
    /// false suspicions on a lossy network, and each costs up to 4 messages per unanswered ping.
    /// </summary>
    public int IndirectChecks { get; init; } = 3;

    /// <summary>
    /// Number of times that each node sends an update, as a multiple of log10(n+1) rounded up (RetransmitMult); 1 to
    /// 32, default 4. A higher multiplier makes it more certain that an update reaches all members, and costs bytes in
    /// proportion.
    /// </summary>
    public int RetransmitMultiplier { get; init; } = 4;

    /// <summary>
    /// Minimum suspicion timeout, in probe intervals times log10(n) (SuspicionMult, Lifeguard's alpha); 1 to 32,
    /// default 4. A suspicion reaches this minimum after SuspicionMultiplier - 2 confirmations. A higher multiplier
    /// gives suspects more time to refute and delays the detection of failures in proportion.
    /// </summary>
    public int SuspicionMultiplier { get; init; } = 4;

    /// <summary>
    /// Maximum suspicion timeout, as a multiple of the minimum (SuspicionMaxTimeoutMult, Lifeguard's beta); 1 to 32,
    /// default 6. A higher multiplier protects members that a single slow node accuses, but a failure that no other
    /// node confirms is detected later.
    /// </summary>
    public int SuspicionMaxMultiplier { get; init; } = 6;

    /// <summary>
    /// Time between two push/pull exchanges of the full state with one member (PushPullInterval); 1 ms to 24 h, or 0
    /// for never, default 30 s. Above 32 members it grows with log2(n). A longer interval costs fewer bytes, but
    /// updates that gossip missed arrive later.
    /// </summary>
    public TimeSpan SyncInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Maximum local health score plus one (AwarenessMaxMultiplier, Lifeguard's S); 1 to 64, default 8. A node with a
    /// bad health score waits up to this many times longer before it suspects a member.
    /// </summary>
    public int HealthMaxMultiplier { get; init; } = 8;

    /// <summary>
    /// Number of members that receive updates at each gossip tick (GossipNodes); 0 to 16, default 3. A higher number
    /// spreads updates faster, and each update reaches its transmission limit sooner in proportion.
    /// </summary>
    public int GossipNodes { get; init; } = 3;

    /// <summary>
    /// Time between two gossip ticks while there are updates to send (GossipInterval); 1 ms to 1 h, or 0 for never,
    /// default 200 ms. A longer interval costs fewer packets but delays updates. Without ticks, updates spread only
    /// with probes and with full exchanges.
    /// </summary>
    public TimeSpan GossipInterval { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Time for which a dead member still receives gossip, so that it can refute, and for which dead and left members
    /// stay in the member table (GossipToTheDeadTime); 0 to 24 h, default 30 s. A longer time costs packets and memory.
    /// </summary>
    public TimeSpan GossipToTheDeadTime { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Time after the death of a member after which its name may return with another address (DeadNodeReclaimTime); 0
    /// to 24 h, default 0, which means never. The name of a member that left may return immediately.
    /// </summary>
    public TimeSpan DeadNodeReclaimTime { get; init; } = TimeSpan.Zero;

    /// <summary>
    /// Time between two attempts to reconnect to a failed member (Serf's ReconnectInterval); 1 ms to 24 h, or 0 for
    /// never, default 30 s. Without reconnects, the two sides of a long partition never merge again. Each attempt costs
    /// an exchange of the full state.
    /// </summary>
    public TimeSpan ReconnectInterval { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Time after which a node stops trying to reconnect to a failed member (Serf's ReconnectTimeout); 0 to 30 days,
    /// default 24 h. A longer time costs failing attempts.
    /// </summary>
    public TimeSpan ReconnectTimeout { get; init; } = TimeSpan.FromHours(24);

    /// <summary>
    /// Maximum time that a leaving node keeps running to spread its announcement (Serf's BroadcastTimeout); 0 to 1 h,
    /// default 5 s. If the time is too short, the node may stop before enough members have received the announcement;
    /// the others then consider it failed.
    /// </summary>
    public TimeSpan LeaveTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Time without a message after which a detector with a fixed timeout considers a member dead. Default 4 s, the
    /// minimum suspicion timeout of the profile. SWIM does not use it; a detector that does defines its setting. A
    /// longer timeout causes fewer false detections but detects real failures later.
    /// </summary>
    public TimeSpan SilenceTimeout { get; init; } = TimeSpan.FromSeconds(4);

    /// <summary>
    /// Maximum number of members; 1 to 1,000,000, default 100,000. Member numbers must be lower than this; members with
    /// other numbers are refused. Each member costs about 36 bytes on every node.
    /// </summary>
    public int MaxMembers { get; init; } = 100_000;

    /// <summary>
    /// Maximum accepted size of a member's metadata, in bytes; 0 to 512, default 512, memberlist's limit for a node's
    /// own metadata. memberlist accepts metadata of any size from others; this is a deliberate deviation.
    /// </summary>
    public int MaxMetaBytes { get; init; } = MemberMeta.MaxBytes;

    /// <summary>
    /// Whether a member that does not answer becomes a suspect first (SWIM section 4.2); default true. Without
    /// suspicion, a failed probe declares the member dead immediately: faster, but wrong far more often.
    /// </summary>
    public bool UseSuspicion { get; init; } = true;

    /// <summary>
    /// Whether a node with a bad local health score waits longer for answers (Lifeguard's LHA-Probe); default true. If
    /// false, the score stays 0 and the node does not request nacks.
    /// </summary>
    public bool HealthAwareProbe { get; init; } = true;

    /// <summary>
    /// Whether a suspicion starts with the maximum timeout and each independent accuser shortens it (Lifeguard's
    /// LHA-Suspicion); default true. If false, every suspicion has the minimum timeout.
    /// </summary>
    public bool DynamicSuspicion { get; init; } = true;

    /// <summary>
    /// Whether a ping tells a suspect that it is suspected (Lifeguard's Buddy System); default true. If false, the
    /// suspect learns it only by gossip.
    /// </summary>
    public bool BuddySystem { get; init; } = true;

    /// <summary>
    /// Whether a node also sends a ping over a stream when it asks helpers (the inverse of DisableTcpPings); default
    /// true. This reaches members whose datagrams are lost.
    /// </summary>
    public bool UseStreamPing { get; init; } = true;

    /// <summary>
    /// Whether the local health score also scales <see cref="ProbeTimeout"/>, as in the Lifeguard paper; default false,
    /// as in memberlist.
    /// </summary>
    public bool ScaleTimeoutWithHealth { get; init; }

    /// <summary>
    /// Whether a node probes all members in turn, in a random order that changes after each pass (SWIM section 4.3);
    /// default true. If false, each probe picks a random member (section 3.1). The mean detection time is the same, but
    /// the time in which a single node does not probe a given member is unbounded.
    /// </summary>
    public bool ProbeInTurn { get; init; } = true;

    /// <summary>
    /// Whether a node that receives an answer from a suspect, however late, announces the suspect as alive with an
    /// incarnation that the node invents; default false. This violates the rule that only a member itself raises its
    /// incarnation. The option exists to demonstrate the resulting failures.
    /// </summary>
    public bool AccusersRaiseIncarnation { get; init; }

    /// <summary>
    /// Time at which a helper sends a nack, as a share of <see cref="ProbeTimeout"/>; default 100 %, as in memberlist.
    /// With memberlist's LAN settings, the nack then arrives too late, and a healthy node that probes a dead member
    /// lowers its own health. The Lifeguard paper uses 80 %, and so do real nodes.
    /// </summary>
    public Ratio NackAtShareOfTimeout { get; init; } = Ratio.One;

    /// <summary>
    /// Whether a restarted node announces the incarnation after the one on its disk, which other members accept
    /// immediately; default false. If false, as in memberlist, it announces 1, learns that it is considered dead, and
    /// refutes. Real nodes use true.
    /// </summary>
    public bool KeepIncarnation { get; init; }

    /// <summary>
    /// Whether an unknown member that is announced with incarnation 0 is ignored; default true. memberlist keeps an
    /// invisible dead record that still counts as a member; this is a deliberate deviation.
    /// </summary>
    public bool RejectIncarnationZero { get; init; } = true;

    /// <summary>
    /// Whether a member that a node knows only from others must answer a ping before it is added; default false, as in
    /// memberlist. Real nodes use true: otherwise, most of the gossip could go to members that do not exist. Costs a
    /// ping and an ack for each new member and node.
    /// </summary>
    public bool ConfirmNewMembers { get; init; }

    /// <summary>
    /// Whether a node asks its contacts again while it is alone or a contact is not a live member, with pauses that
    /// grow from 1 s to 8 s; default false, as in memberlist, which joins once. In its first minute, the node also
    /// joins an unknown member that pings it. Real nodes and the library use true: otherwise a node without contacts
    /// that leaves and returns stays alone. Each attempt costs an exchange of the full state.
    /// </summary>
    public bool Rejoin { get; init; }

    /// <summary>
    /// Whether the first push/pull exchange comes at a random time within the first interval; default false, as in
    /// memberlist, where it comes after a whole interval. If true, nodes that start together exchange their state like
    /// those of a cluster that has grown over time.
    /// </summary>
    public bool StaggerSync { get; init; }

    /// <summary>
    /// Minimum cluster size from which a node computes its number of transmissions, its suspicion timeouts and its
    /// push/pull interval; 0 to 1,000,000, default 0: only the known members count, as in memberlist. With it, a small
    /// simulated cluster stands for a part of a large one.
    /// </summary>
    public int AssumedMembers { get; init; }

    /// <summary>
    /// Returns the timeout of a suspicion, counted from its start (Lifeguard, LHA-Suspicion; memberlist's
    /// suspicion.go).
    /// </summary>
    /// <param name="members">The number of known members, the suspect included; at least 1.</param>
    /// <param name="confirmations">
    /// The number of confirmations by other members; at least 0. Surplus confirmations have no effect.
    /// </param>
    /// <returns>The timeout in whole milliseconds.</returns>
    /// <exception cref="ArgumentOutOfRangeException">A number is too low.</exception>
    public TimeSpan SuspicionTime(int members, int confirmations)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(members, 1);
        ArgumentOutOfRangeException.ThrowIfNegative(confirmations);
        return SuspicionTimeout.For(this, Math.Max(members, AssumedMembers)).After(confirmations);
    }

    /// <summary>Returns all settings that are out of range; empty for valid options.</summary>
    public IReadOnlyList<SettingError> Errors() =>
        [.. MembershipSettings.Checked.Select(setting => setting.FindError(this)).OfType<SettingError>()];

    /// <summary>Checks the ranges of all settings.</summary>
    /// <exception cref="ArgumentOutOfRangeException">
    /// A setting is out of range. The exception names the first one.
    /// </exception>
    public void Validate()
    {
        if (Errors() is [var error, ..])
        {
            throw new ArgumentOutOfRangeException(error.Name, error.Value, $"must be {error.Allowed}");
        }
    }
}
