using System.Buffers;
using System.Collections.Frozen;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Programs;

/// <summary>Recognizes the program of a configuration by its top-level keys.</summary>
internal static class ProgramKeys
{
    // Consul 1.20, agent/config/config.go. Consul refuses other keys.
    private static readonly FrozenSet<string> Consul = Words("""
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

    // Nomad 1.10, command/agent/config.go.
    private static readonly FrozenSet<string> Nomad = Words("""
        acl addresses advertise audit autopilot bind_addr client consul data_dir datacenter disable_anonymous_signature
        disable_update_check enable_debug enable_syslog eventlog http_api_response_headers keyring leave_on_interrupt
        leave_on_terminate limits log_file log_include_location log_json log_level log_rotate_bytes log_rotate_duration
        log_rotate_max_files plugin plugin_dir ports region reporting rpc sentinel server syslog_facility telemetry
        tls ui vault
        """);

    // Top-level blocks that only Loki, Mimir, Tempo and Cortex have.
    private static readonly FrozenSet<string> Dskit = Words("""
        activity_tracker alertmanager_storage auth_enabled blocks_storage bloom_build bloom_gateway chunk_store_config
        compactor distributor frontend frontend_worker index_gateway ingester ingester_client limits_config memberlist
        metrics_generator multitenancy_enabled pattern_ingester querier query_frontend query_range query_scheduler
        ruler ruler_storage runtime_config schema_config storage_config store_gateway stream_over_http_enabled
        table_manager
        """);

    private static readonly string[] OnlyTempos =
    [
        "metrics_generator", "stream_over_http_enabled", "query_frontend",
        "metricsGenerator", "traces", "tempo", // In the values of its Helm charts.
    ];

    private static readonly SearchValues<char> Letters =
        SearchValues.Create("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_");

    /// <summary>Returns whether an agent of Consul knows a top-level key.</summary>
    public static bool IsConsuls(string key) => Consul.Contains(key);

    /// <summary>Returns whether an agent of Nomad knows a top-level key.</summary>
    public static bool IsNomads(string key) => Nomad.Contains(key)
        || key.Equals("name", StringComparison.OrdinalIgnoreCase); // Too common to recognize a program by it.

    /// <summary>Returns whether the first key of a text belongs to an agent.</summary>
    public static bool BeginsWithKnownKey(string text)
    {
        var rest = text.AsSpan().TrimStart(" \t\r\n{\"");
        while (rest.StartsWith("#") || rest.StartsWith("//"))
        {
            rest = rest[(rest.IndexOf('\n') + 1 is var next and > 0 ? next : rest.Length)..].TrimStart(" \t\r\n{\"");
        }

        var end = rest.IndexOfAnyExcept(Letters);
        var key = (end < 0 ? rest : rest[..end]).ToString();
        return end > 0 && (rest[end] == '"' || rest[end..].TrimStart(" \t") is ['=' or '{', ..])
            && (Consul.Contains(key) || Nomad.Contains(key) || SerfKeys.IsKnown(key) || MemberlistKeys.IsKnown(key));
    }

    /// <summary>Returns the program that knows most of the keys, if it knows at least half of them.</summary>
    /// <param name="root">The top-level block of the configuration.</param>
    /// <param name="isYaml">Whether the text is YAML, which only the programs on dskit read.</param>
    public static GossipProgram Recognize(ConfigurationEntry root, bool isYaml)
    {
        var keys = root.Entries;
        var best = isYaml
            ? (Program: WhichDskit(keys), Count: keys.Count(entry => Dskit.Contains(entry.Key)))
            : new (GossipProgram Program, int Count)[]
            {
                (GossipProgram.Consul, keys.Count(IsOfConsul)), (GossipProgram.Nomad, keys.Count(IsOfNomad)),
                (GossipProgram.Serf, keys.Count(entry => SerfKeys.IsKnown(entry.Key))),
                (GossipProgram.Memberlist, keys.Count(entry => MemberlistKeys.IsKnown(entry.Key))),
            }.MaxBy(one => one.Count);
        var minCount = isYaml ? 2 : 1;
        return best.Count >= minCount && 2 * best.Count >= keys.Count ? best.Program : GossipProgram.Unknown;
    }

    /// <summary>Returns which program on dskit has some top-level keys. Tempo has other defaults than Loki.</summary>
    public static GossipProgram WhichDskit(IReadOnlyList<ConfigurationEntry> keys) =>
        keys.Any(entry => OnlyTempos.Contains(entry.Key)
            || (entry.Key == "storage" && entry.Entries.Any(inner => inner.Key == "trace"))
            || (entry.Key == "distributor" && entry.Entries.Any(inner => inner.Key == "receivers")))
            ? GossipProgram.Tempo : GossipProgram.Loki;

    // Both programs have a key "server": a word in Consul, a block in Nomad.
    private static bool IsOfConsul(ConfigurationEntry entry) =>
        (Consul.Contains(entry.Key) || ConsulReader.FindError(entry.Key, "gossip_lan") is not null)
        && !(entry.Kind == ConfigurationKind.Block && IsRole(entry));

    private static bool IsOfNomad(ConfigurationEntry entry) => Nomad.Contains(entry.Key)
        && (entry.Kind == ConfigurationKind.Block || !IsRole(entry));

    private static bool IsRole(ConfigurationEntry entry) => entry.Key.ToUpperInvariant() is "SERVER" or "CLIENT";

    private static FrozenSet<string> Words(string text) => text
        .Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries).ToFrozenSet(StringComparer.OrdinalIgnoreCase);
}
