using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Parameters;

/// <summary>The fields of the parameter panel, one for each setting of a run.</summary>
internal static class ParameterCatalog
{
    /// <summary>All fields in the order of the panel.</summary>
    public static IReadOnlyList<ParameterField> All { get; } =
    [
        new ChoiceParameter(MembershipChoice.Setting),
        .. RunSettings.All.Where(setting => setting != RunSettings.Membership).OrderBy(setting => setting.Group)
            .Select(setting => (ParameterField)(setting.GetNumber is null
                ? new ChoiceParameter(setting) : new NumberParameter(setting))),
    ];
}

/// <summary>A named set of settings from production systems.</summary>
/// <param name="Id">The id of the preset in test ids.</param>
/// <param name="Name">The label.</param>
/// <param name="Hint">The source of the settings.</param>
/// <param name="Apply">Applies the settings to a scenario.</param>
internal sealed record ParameterPreset(string Id, string Name, string Hint, Func<Scenario, Scenario> Apply)
{
    /// <summary>All presets.</summary>
    public static IReadOnlyList<ParameterPreset> All { get; } =
    [
        new("article", "Article", "The article's program with its bugs, on top of Serf's LAN settings.",
            scenario => scenario with { Node = GossipNodeOptions.Article }),
        new("lan", "LAN", "memberlist's settings for a local network, with Serf's reconnect.",
            scenario => WithMembership(scenario, MembershipOptions.Lan)),
        new("wan", "WAN", "memberlist's settings for wide area networks: longer intervals and timeouts.",
            scenario => WithMembership(scenario, MembershipOptions.Wan)),
        new("local", "Local", "memberlist's settings for one machine: short intervals and timeouts.",
            scenario => WithMembership(scenario, MembershipOptions.Local)),
    ];

    private static Scenario WithMembership(Scenario scenario, MembershipOptions options) => scenario with
    {
        Node = scenario.Node with { MembershipKind = MembershipKind.Swim, Membership = options },
    };
}
