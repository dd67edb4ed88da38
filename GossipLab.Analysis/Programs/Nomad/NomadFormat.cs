using System.Collections.Frozen;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Programs.Consul;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Programs.Nomad;

/// <summary>The configuration of a Nomad agent. No setting changes its gossip.</summary>
internal sealed class NomadFormat : GossipFormat
{
    // Nomad 1.10, command/agent/config.go.
    private static readonly FrozenSet<string> Keys = Words("""
        acl addresses advertise audit autopilot bind_addr client consul data_dir datacenter disable_anonymous_signature
        disable_update_check enable_debug enable_syslog eventlog http_api_response_headers keyring leave_on_interrupt
        leave_on_terminate limits log_file log_include_location log_json log_level log_rotate_bytes log_rotate_duration
        log_rotate_max_files plugin plugin_dir ports region reporting rpc sentinel server syslog_facility telemetry
        tls ui vault
        """);

    public static NomadFormat Instance { get; } = new();

    public override ProgramFormat SettingsOf(ConfigurationSyntax names, GossipPool pool) =>
        new() { Defaults = MembershipOptions.Wan with { ReconnectTimeout = TimeSpan.FromHours(72) } };

    public override IReadOnlyList<MembershipOptions> ProfilesOf(MembershipOptions options) => [options];

    public override void Read(SettingReading reading)
    {
        reading.AddNote(ConfigurationNoteKind.Warning,
            "Nomad's servers gossip with memberlist's WAN profile, and no setting changes it: its settings can "
            + "be measured, but not tuned. They judge clients by their regular reports, with timeouts of their own "
            + "in the block \"server\". That is not simulated");
        foreach (var entry in reading.Root.Entries.Where(entry => !IsAllowed(entry.Key)))
        {
            reading.AddNote(entry, ConfigurationNoteKind.Warning,
                "is not a known key; Nomad does not start with a key that it does not know");
        }

        foreach (var again in reading.Root.Entries.Where(entry => entry.Kind != ConfigurationKind.Block)
            .GroupBy(entry => entry.Key).SelectMany(same => same.Skip(1)))
        {
            reading.AddNote(again, ConfigurationNoteKind.Warning, "appears twice; Nomad does not start with both");
        }
    }

    public override IEnumerable<ConfigurationNote> FindUnconfigured(List<SettingReading> members)
    {
        if (!members.Exists(member => Enables(member, "server"))
            && members.Find(member => Enables(member, "client")) is { } client)
        {
            yield return new(client.Found.Line, 1, ConfigurationNoteKind.Warning, "", "this is a client, and only the "
                + "servers of Nomad gossip. They judge a client by its regular reports");
        }

        if (members.Find(member => ConsulFormat.Instance.HasSettings(member.Found)) is { } copied)
        {
            yield return new(copied.Found.Line, 1, ConfigurationNoteKind.Warning, "", "this file has gossip settings "
                + "of Consul, so the agent does not start. Remove them");
        }

        static bool Enables(SettingReading member, string role) =>
            member.Root.Named(role).Any(block => block.Named("enabled").Any(flag => flag.Value != "false"));
    }

    // Consul has a key "server" too, but as a word.
    public override int CountKeys(ConfigurationEntry root)
    {
        var keys = root.Entries.Count(entry => Keys.Contains(entry.Key)
            && (entry.Kind == ConfigurationKind.Block || entry.Key.ToUpperInvariant() is not ("SERVER" or "CLIENT")));

        // The two programs share many keys. Nomad's usual folder or port then decides.
        var isUsual = IsNamedIn(root.ValueOf("data_dir") ?? "")
            || root.ItemsOf("ports").Any(port => port.Value is "4646" or "4647" or "4648");
        return isUsual ? keys + 1 : keys;
    }

    public override bool KnowsKey(string key) => Keys.Contains(key);

    public override bool IsNamedIn(string line) => line.Contains("nomad", StringComparison.OrdinalIgnoreCase);

    private static bool IsAllowed(string key) => Keys.Contains(key)
        || key.Equals("name", StringComparison.OrdinalIgnoreCase); // Too common to recognize a program by it.
}
