using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Simulation.Scenarios;

/// <summary>Reads and writes the payload in a scenario file, and the commands that need one.</summary>
internal static class ScenarioJsonPayload
{
    private static readonly GossipNodeOptions Defaults = new();

    private static readonly RunSetting<GossipNodeOptions>[] Settings = [.. PayloadSetting.OfCatalog];

    /// <summary>Writes the kind and the settings that are not at their defaults; nothing if all are.</summary>
    public static void Write(ScenarioJsonFields json, GossipNodeOptions node)
    {
        if (node.Payload == Defaults.Payload && !Settings.Any(setting => setting.Differs(node, Defaults)))
        {
            return;
        }

        json.PutObject(PayloadSetting.Section, fields =>
        {
            fields.Put("kind", node.Payload.Name);
            fields.PutAll(Settings, node, Defaults);
        });
    }

    /// <summary>Returns the options with the payload of a file.</summary>
    public static GossipNodeOptions Read(ScenarioJsonObject? json, GossipNodeOptions node)
    {
        if (json is null)
        {
            return node;
        }

        var kind = json.OneOf("kind", ProtocolCatalog.PayloadKinds, node.Payload);
        var read = json.All(Settings, node);
        json.Finish();
        return read with { Payload = kind };
    }

    /// <summary>Writes the members of a write.</summary>
    public static void Write(ScenarioJsonFields json, KeyCommand command)
    {
        json.Put("node", command.Node);
        json.Put("key", ItemNames.Of(command.Key));
        switch (command)
        {
            case PutKey put: json.Put("value", put.Value); break;
            case AddToKey add: json.Put("amount", add.Amount); break;
        }
    }

    /// <summary>Writes the members of a load.</summary>
    public static void Write(ScenarioJsonFields json, ApplyLoad load)
    {
        json.Put("rate", load.Rate);
        json.Put("durationMs", load.Duration);
        json.Put("keys", load.Keys);
        json.Put("writers", load.Writers);
    }

    /// <summary>Reads the members of a load.</summary>
    public static ApplyLoad ReadLoad(ScenarioJsonObject json) => new(
        json.Count("rate", 1), json.Span("durationMs", TimeSpan.FromSeconds(1)), json.Count("keys", 1),
        json.Count("writers", 1));
}
