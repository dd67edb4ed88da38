using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Protocols.Heartbeat;

namespace GossipLab.Tests.Core.Membership;

/// <summary>The settings and their ranges (memberlist's config.go; Serf's).</summary>
public sealed class MembershipOptionsTests
{
    public static TheoryData<MembershipOptions, string> Presets => new()
    {
        { MembershipOptions.Lan, "probe 1000/500 k3 tell 4 suspect 4x6 sync 30 health 8 gossip 3/200 dead 30" },
        { MembershipOptions.Wan, "probe 5000/3000 k3 tell 4 suspect 6x6 sync 60 health 8 gossip 4/500 dead 60" },
        { MembershipOptions.Local, "probe 1000/200 k1 tell 2 suspect 3x6 sync 15 health 8 gossip 3/100 dead 15" },
    };

    [Theory]
    [MemberData(nameof(Presets))]
    public void A_preset_has_memberlists_numbers_and_Serfs_reconnect(MembershipOptions options, string numbers)
    {
        var probing = $"probe {Ms(options.ProbeInterval)}/{Ms(options.ProbeTimeout)} k{options.IndirectChecks}";
        var telling = $"tell {options.RetransmitMultiplier}";
        var suspecting = $"suspect {options.SuspicionMultiplier}x{options.SuspicionMaxMultiplier}";
        var keeping = $"sync {options.SyncInterval.TotalSeconds} health {options.HealthMaxMultiplier}";
        var gossip = $"gossip {options.GossipNodes}/{Ms(options.GossipInterval)}";
        var burying = $"dead {options.GossipToTheDeadTime.TotalSeconds}";

        Assert.Equal(numbers, $"{probing} {telling} {suspecting} {keeping} {gossip} {burying}");
        Assert.Equal(TimeSpan.FromSeconds(30), options.ReconnectInterval);
        Assert.Equal(TimeSpan.FromHours(24), options.ReconnectTimeout);
        Assert.Equal(TimeSpan.Zero, options.DeadNodeReclaimTime);
        Assert.Empty(options.Errors());
    }

    [Fact]
    public void The_deviations_are_on_by_default_and_can_be_turned_off()
    {
        var options = new MembershipOptions();

        Assert.Equal(Ratio.One, options.NackAtShareOfTimeout);
        Assert.False(options.KeepIncarnation);
        Assert.True(options.RejectIncarnationZero);
        Assert.Equal(512, options.MaxMetaBytes);
        Assert.False(options.ScaleTimeoutWithHealth);
        Assert.True(options is { UseSuspicion: true, HealthAwareProbe: true, DynamicSuspicion: true });
        Assert.True(options is { BuddySystem: true, UseStreamPing: true });
    }

    [Fact]
    public void All_errors_are_listed_with_the_allowed_range()
    {
        var options = new MembershipOptions
        {
            ProbeTimeout = TimeSpan.FromSeconds(2),
            IndirectChecks = 17,
            SyncInterval = TimeSpan.FromDays(2),
            MaxMembers = 0,
        };

        Assert.Equal(
            ["ProbeTimeout: 2000 ms is not in 1 ms to 1000 ms", "IndirectChecks: 17 is not in 0 to 16",
                "SyncInterval: 172800000 ms is not in 1 ms to 86400000 ms, or 0 for never",
                "MaxMembers: 0 is not in 1 to 1000000"],
            options.Errors().Select(error => $"{error.Name}: {error.Value} is not in {error.Allowed}"));
    }

    [Fact]
    public void The_first_error_is_thrown_when_a_node_is_created()
    {
        var options = new MembershipOptions { SuspicionMultiplier = 0, RetransmitMultiplier = 33 };

        var thrown = Assert.Throws<ArgumentOutOfRangeException>(() =>
            new SwimMembership(new NodeId(0), default, options));

        Assert.Equal(nameof(options.SuspicionMultiplier), thrown.ParamName);
        Assert.Contains("1 to 32", thrown.Message, StringComparison.Ordinal);
        Assert.Throws<ArgumentOutOfRangeException>(() => HeartbeatNodeOf(new NodeId(0), options));
    }

    [Fact]
    public void Values_at_the_bounds_are_valid_and_values_beyond_are_not()
    {
        var least = new MembershipOptions
        {
            ProbeInterval = TimeSpan.FromMilliseconds(1),
            ProbeTimeout = TimeSpan.FromMilliseconds(1),
            IndirectChecks = 0,
            RetransmitMultiplier = 1,
            SuspicionMultiplier = 1,
            SuspicionMaxMultiplier = 1,
            HealthMaxMultiplier = 1,
            GossipNodes = 0,
            GossipInterval = TimeSpan.Zero,
            GossipToTheDeadTime = TimeSpan.Zero,
            SyncInterval = TimeSpan.Zero,
            ReconnectInterval = TimeSpan.Zero,
            ReconnectTimeout = TimeSpan.Zero,
            LeaveTimeout = TimeSpan.Zero,
            MaxMembers = 1,
            MaxMetaBytes = 0,
        };

        Assert.Empty(least.Errors());
        Assert.Single((least with { GossipNodes = -1 }).Errors());
        Assert.Single((least with { GossipInterval = TimeSpan.FromMilliseconds(-1) }).Errors());
        Assert.Single((least with { MaxMetaBytes = 513 }).Errors());
    }

    [Fact]
    public void A_node_with_a_number_above_the_maximum_is_refused()
    {
        var options = new MembershipOptions { MaxMembers = 3 };

        Assert.Throws<ArgumentOutOfRangeException>(() => new SwimMembership(new NodeId(3), default, options));
        Assert.Throws<ArgumentOutOfRangeException>(() => HeartbeatNodeOf(NodeId.None, options));
    }

    private static double Ms(TimeSpan span) => span.TotalMilliseconds;

    private static HeartbeatNode HeartbeatNodeOf(NodeId id, MembershipOptions options) =>
        new(new NodeContext(id, new GossipNodeOptions { Membership = options }, new StaticRoster(1), default));
}
