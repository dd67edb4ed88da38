using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Configuration.Programs;

/// <summary>Keys of gossip blocks, and what to say about the others.</summary>
internal static class MemberlistKeys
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

    // Keys of dskit's memberlist block that do not concern gossip.
    private static readonly string[] OfDskit =
    [
        "node_name", "randomize_node_name", "stream_timeout", "compression_enabled", "notify_interval",
        "received_messages_queue_size", "processed_messages_queue_size", "compression_algorithm", "advertise_addr",
        "advertise_port", "cluster_label", "cluster_label_verification_disabled", "join_members", "min_join_backoff",
        "max_join_backoff", "max_join_retries", "abort_if_cluster_fast_join_fails",
        "abort_if_cluster_fast_join_fails_min_nodes", "abort_if_cluster_join_fails", "rejoin_interval",
        "rejoin_seed_nodes", "left_ingesters_timeout", "obsolete_entries_timeout", "leave_timeout",
        "broadcast_timeout_for_local_updates_on_shutdown", "message_history_buffer_bytes", "watch_prefix_buffer_size",
        "bind_addr", "bind_port", "packet_dial_timeout", "packet_write_timeout", "max_concurrent_writes",
        "acquire_writer_timeout", "tls_enabled", "tls_cert_path", "tls_key_path", "tls_ca_path", "tls_server_name",
        "tls_insecure_skip_verify", "tls_cipher_suites", "tls_min_version", "zone_aware_routing",
        "propagation_delay_tracker",
    ];

    /// <summary>Returns whether a key is a field of memberlist's Config.</summary>
    public static bool IsKnown(string key) =>
        Fields.Contains(key) || MembershipSettings.All.Any(setting => setting.Memberlist == key);

    /// <summary>Returns whether a key is valid but has no effect on the measurement.</summary>
    public static bool IsWithoutEffect(string key, GossipProgram program) => program switch
    {
        GossipProgram.Memberlist => Fields.Contains(key),
        GossipProgram.Loki or GossipProgram.Tempo => OfDskit.Contains(key),
        GossipProgram.Alertmanager => true, // The whole specification of the resource.
        _ => false,
    };

    /// <summary>Returns the message for a key that a gossip block does not have.</summary>
    public static string WhyNot(string key, ProgramFormat format)
    {
        if (MembershipSettings.All.FirstOrDefault(
            setting => setting.Memberlist is not null && (setting.ConfigurationKey == key || setting.Memberlist == key))
            is { } known)
        {
            return format.Keys.FirstOrDefault(other => other.Setting == known) is { } own
                ? $"has the name {own.Name} in this format"
                : "is a setting of memberlist that this program does not offer";
        }

        var nearest = format.Keys.Select(other => other.Name).MinBy(name => Distance(name, key));
        return nearest is not null && Distance(nearest, key) <= 3
            ? $"is not a known key; did you mean {nearest}?" : "is not a known gossip setting";
    }

    /// <summary>
    /// Returns the Levenshtein distance between two keys: the number of letters to insert, delete or replace. Keys
    /// longer than 64 characters are not compared.
    /// </summary>
    public static int Distance(string left, string right)
    {
        if (right.Length > 64)
        {
            return right.Length;
        }

        var row = Enumerable.Range(0, right.Length + 1).ToArray();
        for (var i = 1; i <= left.Length; i++)
        {
            var corner = row[0]++;
            for (var j = 1; j <= right.Length; j++)
            {
                var changed = corner + (left[i - 1] == right[j - 1] ? 0 : 1);
                corner = row[j];
                row[j] = Math.Min(changed, Math.Min(row[j], row[j - 1]) + 1);
            }
        }

        return row[^1];
    }
}
