using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Settings;
using GossipLab.Core.Values;

namespace GossipLab.Core.Nodes;

/// <summary>Describes the settings that all nodes of a cluster share.</summary>
public static class GossipNodeSettings
{
    /// <summary>The kind of the membership, with the kinds that real nodes run.</summary>
    public static RunSetting<GossipNodeOptions> Membership { get; } = new(nameof(Membership))
    {
        Get = from => from.MembershipKind,
        With = (to, kind) => to with { MembershipKind = (MembershipKind)kind },
        Choices = [ChoiceOf(MembershipKind.Static), ChoiceOf(MembershipKind.Swim)],
        Section = "membership",
        Key = "kind",
        Label = "Membership",
        Help = "How nodes know the members and detect failures. With a failure detector each node stores a table of "
            + "all members, so the maximum number of nodes is lower than with a static list.",
        Group = SettingGroup.Protocol,
    };

    /// <summary>All settings of a node.</summary>
    public static IReadOnlyList<RunSetting<GossipNodeOptions>> All { get; } =
    [
        .. DisseminationSettings.All.Select(setting => setting.Within<GossipNodeOptions>(
            "dissemination", node => node.Dissemination, (node, spread) => node with { Dissemination = spread }))
            .Select(OnlyForOneValue),
        .. ValueSettings.All.Select(setting => setting.Within<GossipNodeOptions>(
            "value", node => node.Value, (node, value) => node with { Value = value })).Select(OnlyForOneValue),
        Membership,
        .. MembershipSettings.All.Select(setting => setting.Within<GossipNodeOptions>(
            "membership", node => node.Membership, (node, options) => node with { Membership = options }) with
        {
            Applies = node => node.MembershipKind.Uses(setting),
        }),
    ];

    /// <summary>Returns a kind as a value of <see cref="Membership"/>.</summary>
    internal static SettingChoice ChoiceOf(MembershipKind kind) => new(kind, kind.Label);

    private static RunSetting<GossipNodeOptions> OnlyForOneValue(RunSetting<GossipNodeOptions> setting) =>
        setting with { Applies = node => node.Payload == PayloadKind.OneValue && setting.Applies(node) };
}
