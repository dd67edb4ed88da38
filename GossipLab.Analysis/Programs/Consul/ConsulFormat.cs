using System.Collections.Frozen;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>The configuration of a Consul agent: <c>gossip_lan</c> and <c>gossip_wan</c> in JSON or HCL.</summary>
internal sealed partial class ConsulFormat : GossipFormat
{
    // Consul 1.20, agent/config/config.go. Consul refuses other keys.
    private static readonly FrozenSet<string> Keys = Words("""
        acl acl_agent_master_token acl_agent_token acl_datacenter acl_default_policy acl_down_policy
        acl_enable_key_list_policy acl_enable_token_persistence acl_master_token acl_replication_token acl_token acl_ttl
        addresses advertise_addr advertise_addr_ipv4 advertise_addr_ipv6 advertise_addr_wan advertise_addr_wan_ipv4
        advertise_addr_wan_ipv6 advertise_reconnect_timeout alt_domain audit auto_config auto_encrypt
        auto_reload_config autopilot bind_addr bootstrap bootstrap_expect ca_file ca_path cache cert_file check
        check_output_max_size check_update_interval checks client_addr cloud config_entries connect data_dir datacenter
        default_intention_policy default_query_time disable_anonymous_signature disable_coordinates
        disable_host_node_id disable_http_unprintable_char_filter disable_keyring_file disable_remote_exec
        disable_update_check discard_check_output discovery_max_stale dns_config domain enable_acl_replication
        enable_agent_tls_for_checks enable_central_service_config enable_debug enable_local_script_checks
        enable_script_checks enable_syslog encrypt encrypt_verify_incoming encrypt_verify_outgoing experiments
        gossip_lan gossip_wan http_config key_file leave_on_terminate license_path limits locality log_file log_json
        log_level log_rotate_bytes log_rotate_duration log_rotate_max_files log_sublevels max_query_time node_id
        node_meta node_name non_voting_server partition peering performance pid_file ports primary_datacenter
        primary_gateways primary_gateways_interval protocol raft_logstore raft_protocol raft_snapshot_interval
        raft_snapshot_threshold raft_trailing_logs read_replica reconnect_timeout reconnect_timeout_wan recursors
        rejoin_after_leave reporting retry_interval retry_interval_wan retry_join retry_join_wan retry_max
        retry_max_wan rpc segment segments serf_lan serf_lan_allowed_cidrs serf_wan serf_wan_allowed_cidrs server
        server_name server_rejoin_age_max service services session_ttl_min skip_leave_on_interrupt snapshot_agent
        start_join start_join_wan syslog_facility tagged_addresses telemetry tls tls_cipher_suites tls_min_version
        tls_prefer_server_cipher_suites translate_wan_addrs ui ui_config ui_content_path ui_dir unix_sockets
        use_streaming_backend verify_incoming verify_incoming_https verify_incoming_rpc verify_outgoing
        verify_server_hostname watches xds
        """);

    /// <summary>The blocks with the settings of the two pools.</summary>
    public static readonly string[] Blocks = ["gossip_lan", "gossip_wan"];

    private static readonly AgentCommandLine Agent = new("consul");

    public static ConsulFormat Instance { get; } = new();

    public override CommandSyntax CommandLine => new(["consul"], name => name == "hcl")
    {
        Subcommand = "agent",
        ModeFlags = ["-dev", "--dev"],
        MaxValues = name => name is "server" or "ui" or "dev" or "bootstrap" or "rejoin" or "syslog" ? 0 : 1,
        IsValue = IsHcl,
    };

    public override FileRules Files => new ConsulFiles();

    public override bool HasPools => true;

    public override bool DropsFractions => true;

    public override bool QuotesFlags => true;

    public override IReadOnlyList<string> FileMarks => ["-config-file", "-config-dir", "/consul/config"];

    // The image saves CONSUL_LOCAL_CONFIG as one file among those that are mounted.
    public override bool IsOnCommandLine(FoundConfiguration found) => base.IsOnCommandLine(found)
        || found.Text.IsJsonOnly
        || found.Text.Whole.AsSpan(0, found.Text.SourceOf(0)).TrimEnd("=\"' ").EndsWith("-hcl");

    public override IEnumerable<ConfigurationNote> FindUnconfigured(List<SettingReading> members)
    {
        var found = members.ConvertAll(one => one.Found);
        return ConsulChart.FindUndeployed(found, members[0].Pool).Concat(ConsulContainer.FindUnread(found))
            .Concat(ConsulReader.FindMissingPool(members)).Concat(ConsulReader.FindOtherOwner(found));
    }

    public override string? ExplainUnread(string line) => UnquotedPiece().IsMatch(line)
        ? "is in a value of -hcl without quotes, which is not read. Put the value in quotes: -hcl='...'" : null;

    public override SettingsProof? FindProof(List<FoundConfiguration> members) =>
        base.FindProof(members) ?? ConsulChart.FindProof(members);

    public override string? FindHint(string plain) => ConsulChart.FindHint(plain) ?? base.FindHint(plain);

    // Consul's WAN pool has the WAN profile's times, but the number of gossip targets of the LAN pool.
    public override ProgramFormat SettingsOf(ConfigurationSyntax names, GossipPool pool) => new()
    {
        Defaults = (pool == GossipPool.Lan ? MembershipOptions.Lan
            : MembershipOptions.Wan with { GossipNodes = MembershipOptions.Lan.GossipNodes }) with
        {
            ReconnectTimeout = TimeSpan.FromHours(72),
        },
        IsCaseSensitive = false,
        Keys = [.. ProgramFormat.Known.Where(setting => setting.IsInConsul)
            .Select(setting => new GossipKey(setting, setting.ConfigurationKey))
            .OrderBy(key => key.Name, StringComparer.Ordinal)],
    };

    public override string SectionOf(GossipPool pool) => pool == GossipPool.Lan ? "gossip_lan" : "gossip_wan";

    public override void Read(SettingReading reading)
    {
        var plain = CommentMask.Apply(reading.Found.Text.Whole);
        if (Development().IsMatch(plain) || ConsulContainer.HasDefaultCommand(reading.Found.Text.Whole))
        {
            reading.Imply(InDevelopment);
        }

        if (reading.Syntax == ConfigurationSyntax.Flags)
        {
            ProgramReader.ReadFlagsOrBlock(reading);
        }
        else
        {
            ConsulReader.Read(reading);
        }
    }

    // Consul has no flags for gossip, but one for a piece of configuration.
    public override IEnumerable<TextEdit> AddToCommand(
        SettingReading reading, IReadOnlyList<(string Name, string Value)> missing)
    {
        var settings = string.Join(", ", missing.Select(one => $"{one.Name} = {one.Value}"));
        var piece = $"{reading.SectionName} {{ {settings} }}";
        return FlagInsertion.AfterAgent(reading, Agent, $"-hcl='{piece}'", $"-hcl={piece}");
    }

    // Nomad has a key "server" too, but as a block.
    public override int CountKeys(ConfigurationEntry root) => root.Entries.Count(entry =>
        (Keys.Contains(entry.Key) || ConsulReader.FindError(entry.Key, "gossip_lan") is not null)
        && !(entry.Kind == ConfigurationKind.Block && entry.Key.ToUpperInvariant() is "SERVER" or "CLIENT"));

    public override IEnumerable<string> AddressListsIn(string plain) =>
        Join().Matches(plain).Select(found => found.Groups["list"].Value);

    public override bool KnowsKey(string key) => Keys.Contains(key);

    public override bool IsNamedIn(string line) => line.Contains("consul", StringComparison.OrdinalIgnoreCase)
        || line.Contains("extraConfig", StringComparison.Ordinal);

    public override bool HasSettings(FoundConfiguration found) =>
        found.Root.Entries.Any(entry => Blocks.Contains(entry.Key));

    public override IEnumerable<EmbeddedText> StringsIn(EmbeddedText text)
    {
        foreach (Match found in Variable().Matches(CommentMask.Apply(text.Text)))
        {
            var opening = found.Groups["quote"].Success ? found.Groups["quote"] : found.Groups["open"];
            var quote = opening.Success ? opening.Value[0] : '\n';
            var part = text.Quoted(found.Index + found.Length - found.Groups["first"].Length, quote);
            part.IsJsonOnly = found.ValueSpan.Contains("CONSUL_LOCAL_CONFIG", StringComparison.Ordinal);
            yield return part;
        }
    }

    public override IEnumerable<FoundConfiguration> FindInYaml(EmbeddedText text, ConfigurationEntry root) =>
        root.FindParent(Blocks) is { } agent ? [new(text, ConfigurationSyntax.Yaml, agent, this)] : [];

    public override IEnumerable<FoundConfiguration> FindInCommand(
        EmbeddedText text, string plain, ConfigurationEntry flags) =>
        Agent.EndIn(plain) > 0 ? [new(text, ConfigurationSyntax.Flags, flags, this)] : [];

    public override FoundConfiguration? FindInCode(EmbeddedText text, string plain) =>
        ConsulCode.Find(plain) is { } root ? new(text, ConfigurationSyntax.Code, root, this) : null;

    // A shell can remove the quotes around a duration, and a list keeps those around the whole piece.
    private static bool IsHcl(string piece)
    {
        try
        {
            ConfigurationParser.Read(piece, out _);
            return true;
        }
        catch (ConfigurationError)
        {
            return !piece.Contains("gossip_", StringComparison.Ordinal);
        }
    }

    // Defaults of "consul agent -dev" (agent/config/default.go).
    private static MembershipOptions InDevelopment(MembershipOptions options) => options with
    {
        GossipInterval = TimeSpan.FromMilliseconds(100),
        ProbeInterval = TimeSpan.FromMilliseconds(100),
        ProbeTimeout = TimeSpan.FromMilliseconds(100),
        SuspicionMultiplier = 3,
    };

    [GeneratedRegex("""
        (?<open>["'])?CONSUL_LOCAL_CONFIG(?:["']?[ \t]*[=:][ \t]*|["']?,?\s*["']?[vV]alue["']?[ \t]*[=:][ \t]*)
            (?<quote>["'])?(?<first>\s*[{a-z])
        |(?:^|[^\w-])--?hcl(?:=|[ \t]+)(?<quote>["'])
        |(?<open>["'])--?hcl=
        |\n[ ]*-[ ]+--?hcl=(?<first>[a-z])
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.NonBacktracking)]
    private static partial Regex Variable();

    // A whole item of a list is read without quotes.
    [GeneratedRegex(@"(?:^|[^\s-] )\s*--?hcl[= ]+[a-z]", RegexOptions.NonBacktracking)]
    private static partial Regex UnquotedPiece();

    [GeneratedRegex("""\bagent\b[^\n]*?[\s"']-dev\b""", RegexOptions.NonBacktracking)]
    private static partial Regex Development();

    [GeneratedRegex("""[-_]join[ =:"',]+(?<list>\[[^\]]*|[\w.-]+)""", RegexOptions.NonBacktracking)]
    private static partial Regex Join();
}
