using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Simulation.Scenarios;

/// <summary>
/// Reads and writes the membership in a scenario file: its kind, a preset, and the settings that differ from the
/// preset.
/// </summary>
internal static class ScenarioJsonMembership
{
    private static readonly (Preset Preset, GossipNodeOptions Node)[] Presets =
    [
        (Preset.Lan, new() { Membership = MembershipOptions.Lan }),
        (Preset.Wan, new() { Membership = MembershipOptions.Wan }),
        (Preset.Local, new() { Membership = MembershipOptions.Local }),
    ];

    private static readonly RunSetting<GossipNodeOptions>[] Settings =
        [.. RunSettings.OfNode.Where(setting => setting is { Section: "membership", Key: not "kind" })];

    private enum Preset
    {
        Lan,
        Wan,
        Local,
    }

    /// <summary>
    /// Writes the kind, the preset that is closest to the settings, and the settings that differ from it.
    /// </summary>
    public static void Write(ScenarioJsonFields json, GossipNodeOptions node) => json.PutObject("membership", fields =>
    {
        fields.Put("kind", node.MembershipKind.Name);
        var (preset, nearest) = Presets.MinBy(entry => Settings.Count(setting => setting.Differs(node, entry.Node)));
        if (node.MembershipKind == MembershipKind.Static && preset == Preset.Lan
            && !Settings.Any(setting => setting.Differs(node, nearest)))
        {
            return;
        }

        fields.Put("preset", preset);
        fields.PutAll(Settings, node, nearest);
    });

    /// <summary>Reads the kind and the settings of the membership. All other options keep their defaults.</summary>
    public static GossipNodeOptions Read(ScenarioJsonObject? json)
    {
        var node = new GossipNodeOptions();
        if (json is null)
        {
            return node;
        }

        var kind = json.OneOf("kind", ProtocolCatalog.Kinds, node.MembershipKind);
        var preset = json.Member("preset", Preset.Lan);
        node = json.All(Settings, Presets.First(entry => entry.Preset == preset).Node);
        json.Finish();
        return node with { MembershipKind = kind };
    }
}
