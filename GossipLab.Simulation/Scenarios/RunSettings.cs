using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Topology;

namespace GossipLab.Simulation.Scenarios;

/// <summary>The catalog of all settings of a run.</summary>
public static class RunSettings
{
    /// <summary>The number of nodes.</summary>
    public static RunSetting<Scenario> Nodes { get; } = SettingFactory<Scenario>.Count(
        nameof(Scenario.Nodes), 1, Scenario.MaxNodes, from => from.Nodes, (to, count) => to with { Nodes = count }) with
    {
        Label = "Nodes",
        Help = "Number of nodes at the start.",
        Group = SettingGroup.Spread,
        LinkKey = "n",
        CommonValues = [4, 16, 64, 1_000, 10_000],
    };

    /// <summary>
    /// All settings of a node. Those of the catalog's protocols precede the limits and switches of SWIM.
    /// </summary>
    internal static IReadOnlyList<RunSetting<GossipNodeOptions>> OfNode { get; } =
    [
        .. GossipNodeSettings.All.TakeWhile(IsBeforeProtocols).Select(setting =>
            setting.Name != GossipNodeSettings.Membership.Name ? setting
                : setting with { Choices = [.. ProtocolCatalog.Kinds.Select(GossipNodeSettings.ChoiceOf)] }),
        .. ProtocolSetting.OfCatalog,
        .. GossipNodeSettings.All.SkipWhile(IsBeforeProtocols),
        PayloadSetting.CreateKind(),
        .. PayloadSetting.OfCatalog,
    ];

    /// <summary>All settings of a run.</summary>
    public static IReadOnlyList<RunSetting<Scenario>> All { get; } =
    [
        Nodes,
        .. OfNode.Select(setting => setting.Within<Scenario>(
            setting.Section, scenario => scenario.Node, (scenario, node) => scenario with { Node = node })),
        .. NetworkSettings.Latency.Select(setting => setting.Within<Scenario>(
            "network.latency", scenario => scenario.Network.Latency,
            (scenario, latency) => scenario with { Network = scenario.Network with { Latency = latency } })),
        .. NetworkSettings.All.Select(setting => setting.Within<Scenario>(
            "network", scenario => scenario.Network, (scenario, network) => scenario with { Network = network })),
        .. OverlaySettings.All.Select(setting => setting.Within<Scenario>(
            "overlay", scenario => scenario.Overlay, (scenario, overlay) => scenario with { Overlay = overlay })),
    ];

    /// <summary>The kind of the membership.</summary>
    public static RunSetting<Scenario> Membership { get; } =
        All.First(setting => setting.Name == GossipNodeSettings.Membership.Name);

    /// <summary>The kind of the payload.</summary>
    public static RunSetting<Scenario> Payload { get; } = All.First(setting => setting.Name == PayloadSetting.KindName);

    private static bool IsBeforeProtocols(RunSetting setting) => setting.Name != nameof(MembershipOptions.MaxMembers);
}
