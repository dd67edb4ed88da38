using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine;

/// <summary>The timers with a constant delay. Each kind has a queue of its own, which needs no sorting.</summary>
internal static class TimerQueues
{
    /// <summary>Returns empty queues for the timers of nodes with the given options.</summary>
    public static FixedDelayQueue[] For(GossipNodeOptions options)
    {
        var membership = options.Membership;
        var value = new FixedDelayQueue(TimerKind.ValueTick, options.Dissemination.Interval, isPeriodic: true);
        return options.MembershipKind != MembershipKind.Swim ? [value] :
        [
            value,
            new FixedDelayQueue(TimerKind.ProbeTick, membership.ProbeInterval, isPeriodic: true),
            new FixedDelayQueue(TimerKind.ProbeTimeout, membership.ProbeTimeout, isPeriodic: false),
            new FixedDelayQueue(TimerKind.ReconnectTick, membership.ReconnectInterval, isPeriodic: true),
            new FixedDelayQueue(TimerKind.GossipTick, membership.GossipInterval, isPeriodic: false),
        ];
    }
}
