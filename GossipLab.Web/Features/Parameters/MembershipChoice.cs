using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Parameters;

/// <summary>
/// The kinds of membership as one list of choices. Each stage of SWIM's history is a kind and some flags of its
/// options.
/// </summary>
internal static class MembershipChoice
{
    public const string List = "list";
    public const string Swim = "swim";
    public const string Suspicion = "swim-suspicion";
    public const string Lifeguard = "swim-lifeguard";

    /// <summary>The setting with all choices.</summary>
    public static RunSetting<Scenario> Setting { get; } = RunSettings.Membership with
    {
        Choices =
        [
            new(List, "static list"), new(Swim, "SWIM"), new(Suspicion, "SWIM + suspicion"),
            new(Lifeguard, "SWIM + Lifeguard"),
            .. ProtocolCatalog.All.Select(protocol => new SettingChoice(protocol.Name, protocol.Label)),
        ],
        Get = Of,
        With = (scenario, choice) => With(scenario, (string)choice),
    };

    /// <summary>Returns the choice that a scenario uses; for mixed flags, the nearest choice.</summary>
    public static string Of(Scenario scenario) => scenario.Node.MembershipKind switch
    {
        ProtocolDefinition protocol => protocol.Name,
        var kind when kind == MembershipKind.Static => List,
        _ when !scenario.Node.Membership.UseSuspicion => Swim,
        _ => scenario.Node.Membership is { HealthAwareProbe: true, DynamicSuspicion: true } ? Lifeguard : Suspicion,
    };

    /// <summary>Returns the scenario with another choice.</summary>
    public static Scenario With(Scenario scenario, string choice)
    {
        var isLifeguard = choice == Lifeguard;
        var options = scenario.Node.Membership;
        var kind = ProtocolCatalog.All.FirstOrDefault(protocol => protocol.Name == choice)
            ?? (choice == List ? MembershipKind.Static : MembershipKind.Swim);
        return scenario with
        {
            Node = scenario.Node with
            {
                MembershipKind = kind,
                Membership = kind != MembershipKind.Swim ? options : options with
                {
                    UseSuspicion = choice != Swim,
                    HealthAwareProbe = isLifeguard,
                    DynamicSuspicion = isLifeguard,
                    BuddySystem = isLifeguard,
                },
            },
        };
    }
}
