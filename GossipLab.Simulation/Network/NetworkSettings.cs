using GossipLab.Core.Primitives;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Core.Settings.SettingFactory<GossipLab.Simulation.Network.NetworkOptions>;
using static GossipLab.Core.Settings.SettingNumber;

namespace GossipLab.Simulation.Network;

/// <summary>Describes the settings of <see cref="NetworkOptions"/>, in the order of scenario files.</summary>
public static class NetworkSettings
{
    private static readonly decimal MaxLatency = Milliseconds(LatencyOptions.Max);

    /// <summary>The settings of <see cref="LatencyOptions"/>.</summary>
    public static IReadOnlyList<RunSetting<LatencyOptions>> Latency { get; } =
    [
        SettingFactory<LatencyOptions>.Choice("LatencyKind",
            from => from.Kind, (to, kind) => to with { Kind = kind },
            (LatencyKind.Fixed, "fixed"), (LatencyKind.Uniform, "uniform"),
            (LatencyKind.Exponential, "min + exponential"), (LatencyKind.LogNormal, "min + log-normal")) with
        {
            Key = "kind",
            Label = "Latency",
            Help = "Distribution of the latency of messages.",
            Group = SettingGroup.Network,
            IsAlwaysWritten = true,
        },
        SettingFactory<LatencyOptions>.Time("Latency", 0, MaxLatency,
            from => from.Base, (to, span) => to with { Base = span }) with
        {
            Key = "baseMs",
            Label = "Min latency",
            Help = "Minimum latency of a message.",
            Group = SettingGroup.Network,
            IsAlwaysWritten = true,
        },
        SettingFactory<LatencyOptions>.Time("LatencySpread", 0, MaxLatency,
            from => from.Spread, (to, span) => to with { Spread = span }) with
        {
            Key = "spreadMs",
            Label = "Extra latency",
            Help = "Added to the minimum. Uniform: the maximum; exponential: the mean; log-normal: the median.",
            Group = SettingGroup.Network,
            Applies = latency => latency.Kind != LatencyKind.Fixed,
            IsAlwaysWritten = true,
        },
        SettingFactory<LatencyOptions>.Count("LatencySigma", 0, 300,
            from => from.SigmaPercent, (to, percent) => to with { SigmaPercent = percent }) with
        {
            Key = "sigmaPercent",
            Label = "Sigma",
            Help = "Standard deviation of the logarithm of a log-normal latency: length of the tail.",
            Unit = SettingUnit.Percent,
            Group = SettingGroup.Network,
            Applies = latency => latency.Kind == LatencyKind.LogNormal,
        },
    ];

    /// <summary>All settings except those of the latency.</summary>
    public static IReadOnlyList<RunSetting<NetworkOptions>> All { get; } =
    [
        Share(nameof(NetworkOptions.Loss), from => from.Loss, (to, share) => to with { Loss = share }) with
        {
            Label = "Loss",
            Help = "Share of datagrams that are lost. Streams (TCP) repeat lost packets.",
            Group = SettingGroup.Network,
            LinkKey = "loss",
            IsAlwaysWritten = true,
        },
        Switch(nameof(NetworkOptions.LossDelaysStreams),
            from => from.LossDelaysStreams, (to, isOn) => to with { LossDelaysStreams = isOn }) with
        {
            Label = "Loss delays streams",
            Help = "Whether loss also hits the packets of streams (TCP), which are repeated after a timeout: 1 s for "
                + "a connection, 200 ms for data. If off, they arrive in time whatever the loss. It always hits "
                + "the lasting connections of HyParView and of broadcasts.",
        },
        Share(nameof(NetworkOptions.Duplicate),
            from => from.Duplicate, (to, share) => to with { Duplicate = share }) with
        {
            Label = "Duplicates",
            Help = "Share of datagrams that arrive twice.",
            Group = SettingGroup.Network,
        },
        Share(nameof(NetworkOptions.Reorder), from => from.Reorder, (to, share) => to with { Reorder = share }) with
        {
            Label = "Reordered",
            Help = "Share of datagrams that are delayed so that later ones overtake them.",
            Group = SettingGroup.Network,
        },
        Time(nameof(NetworkOptions.ReorderBy), 0, MaxLatency,
            from => from.ReorderBy, (to, span) => to with { ReorderBy = span }) with
        {
            Label = "Max reorder delay",
            Help = "Maximum extra delay of a reordered datagram.",
        },
        Time(nameof(NetworkOptions.DnsDelay), 0, Milliseconds(CommandValidator.MaxDuration),
            from => from.DnsDelay, (to, span) => to with { DnsDelay = span }) with
        {
            Label = "DNS delay",
            Help = "Time for which the name of a node that restarted at a new address leads to the old one.",
        },
        Count(nameof(NetworkOptions.Zones), 1, NetworkOptions.MaxZones,
            from => from.Zones, (to, zones) => zones == to.Zones ? to : WithZones(to, zones)) with
        {
            Label = "Zones",
            Help = "Number of zones. Each zone is a block of consecutive node numbers.",
            Group = SettingGroup.Network,
        },
        new(nameof(NetworkOptions.ZoneLatency))
        {
            Label = "Zone latency",
            Help = "Latency added to messages between zones. A scenario file can set it for each pair of zones.",
            Group = SettingGroup.Network,
            Unit = SettingUnit.Milliseconds,
            Max = MaxLatency,
            IsList = true,
            Applies = network => network.Zones > 1,
            Get = network => network.ZoneLatency,
            With = (network, value) => network with { ZoneLatency = (IReadOnlyList<TimeSpan>)value },
            GetNumber = network => Milliseconds(BetweenZones(network.ZoneLatency)),
            WithNumber = (network, number) =>
                network with { ZoneLatency = ForAllPairs(network.Zones, Span(number)) },
        },
        new(nameof(NetworkOptions.ZoneLoss))
        {
            Label = "Zone loss",
            Help = "Share of datagrams lost between zones, in addition to the loss of the network. A scenario file can "
                + "set it for each pair of zones.",
            Group = SettingGroup.Network,
            Unit = SettingUnit.Percent,
            Max = 100,
            IsList = true,
            Applies = network => network.Zones > 1,
            Get = network => network.ZoneLoss,
            With = (network, value) => network with { ZoneLoss = (IReadOnlyList<Ratio>)value },
            GetNumber = network => BetweenZones(network.ZoneLoss).ToDecimal() * 100,
            WithNumber = (network, number) =>
                network with { ZoneLoss = ForAllPairs(network.Zones, Ratio.FromDecimal(number / 100)) },
        },
        Count(nameof(NetworkOptions.UplinkKbit), 0, NetworkOptions.MaxUplinkKbit,
            from => from.UplinkKbit, (to, kbit) => to with { UplinkKbit = kbit }) with
        {
            Label = "Uplink (kbit/s)",
            Help = "Rate at which each node can send; 0 for no limit. With a limit, large messages take longer, and "
                + "wait for each other.",
            Group = SettingGroup.Network,
            CommonValues = [0, 1_000, 20_000, 100_000],
        },
        Switch(nameof(NetworkOptions.UplinkIsOneQueue),
            from => from.UplinkIsOneQueue, (to, isOn) => to with { UplinkIsOneQueue = isOn }) with
        {
            Label = "Uplink is one queue",
            Help = "Whether an uplink sends whole messages one after the other. If off, its receivers share it, as "
                + "connections share a real link.",
            Applies = network => network.UplinkKbit > 0,
        },
    ];

    // The sizes and names belong to the previous zones.
    private static NetworkOptions WithZones(NetworkOptions network, int zones) => network with
    {
        Zones = zones,
        ZoneLatency = ForAllPairs(zones, BetweenZones(network.ZoneLatency)),
        ZoneLoss = ForAllPairs(zones, BetweenZones(network.ZoneLoss)),
        ZoneSizes = [],
        ZoneNames = [],
    };

    // The value from the first zone to the second. A form shows one number for all pairs.
    private static T BetweenZones<T>(IReadOnlyList<T> matrix)
        where T : struct => matrix.Count > 1 ? matrix[1] : default;

    private static IReadOnlyList<T> ForAllPairs<T>(int zones, T between)
        where T : struct, IEquatable<T> => zones == 1 || between.Equals(default) ? []
            : [.. Enumerable.Range(0, zones * zones).Select(place =>
                place / zones == place % zones ? default : between)];
}
