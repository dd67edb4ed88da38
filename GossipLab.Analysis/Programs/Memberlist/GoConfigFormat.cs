using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Programs.Memberlist;

/// <summary>memberlist's Config with Go's field names, as programs that embed memberlist store it.</summary>
internal sealed class GoConfigFormat : GossipFormat
{
    // Fields of memberlist's Config that have no effect on a simulated run.
    private static readonly string[] Fields =
    [
        "TCPTimeout", "Name", "Label", "SkipInboundLabelCheck", "BindAddr", "BindPort", "AdvertiseAddr",
        "AdvertisePort", "ProtocolVersion", "EnableCompression", "SecretKey", "Keyring", "GossipVerifyIncoming",
        "GossipVerifyOutgoing", "DNSConfigPath", "HandoffQueueDepth", "UDPBufferSize", "DeadNodeReclaimTime",
        "RequireNodeNames", "CIDRsAllowed", "DelegateProtocolVersion", "DelegateProtocolMin", "DelegateProtocolMax",
        "QueueCheckInterval", "DisableTcpPings", "MsgpackUseNewTimeFormat", "MetricLabels", "LogOutput", "Logger",
    ];

    public static GoConfigFormat Instance { get; } = new();

    public override bool UsesNanoseconds => true;

    public override ProgramFormat SettingsOf(ConfigurationSyntax names, GossipPool pool) => new()
    {
        Defaults = ProgramFormat.Library,
        Keys = [.. ProgramFormat.Known.OrderByDescending(setting => setting.IsInConsul)
            .Select(setting => new GossipKey(setting, setting.Memberlist!))], // Known ones have this name.
    };

    public override void Read(SettingReading reading)
    {
        reading.ReadSection(reading.Root);
        if (reading.Syntax != ConfigurationSyntax.Json)
        {
            reading.AddNote(ConfigurationNoteKind.Error, "memberlist's Config is stored as JSON only");
        }
    }

    public override bool IsWithoutEffect(string key) => Fields.Contains(key);

    public override int CountKeys(ConfigurationEntry root) => root.Entries.Count(entry => KnowsKey(entry.Key));

    public override bool KnowsKey(string key) =>
        Fields.Contains(key) || ProgramFormat.Known.Any(setting => setting.Memberlist == key);
}
