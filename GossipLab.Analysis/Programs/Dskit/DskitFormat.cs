using System.Collections.Frozen;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Programs.Dskit;

/// <summary>The block <c>memberlist</c> of the programs on dskit, or flags with that prefix.</summary>
/// <param name="defaults">The settings of the program with an empty configuration.</param>
internal sealed partial class DskitFormat(MembershipOptions defaults) : GossipFormat
{
    private const string ZoneRouting = "zone_aware_routing";

    // dskit (kv/memberlist) fixes the probes and turns the stream ping off, because it sends packets over TCP.
    private static readonly MembershipOptions Library = ProgramFormat.Library with
    {
        ProbeInterval = TimeSpan.FromSeconds(5),
        ProbeTimeout = TimeSpan.FromSeconds(2),
        UseStreamPing = false,
    };

    // Top-level blocks that only Loki, Mimir, Tempo and Cortex have.
    private static readonly FrozenSet<string> Blocks = Words("""
        activity_tracker alertmanager_storage auth_enabled blocks_storage bloom_build bloom_gateway chunk_store_config
        compactor distributor frontend frontend_worker index_gateway ingester ingester_client limits_config memberlist
        metrics_generator multitenancy_enabled pattern_ingester querier query_frontend query_range query_scheduler
        ruler ruler_storage runtime_config schema_config storage_config store_gateway stream_over_http_enabled
        table_manager
        """);

    private static readonly string[] OnlyTempos =
    [
        "metrics_generator", "stream_over_http_enabled", "storage.trace", "distributor.receivers",
        "compactor.compaction", "querier.frontend_worker", "ingester.max_block_duration", "ingester.max_block_bytes",
        "ingester.trace_idle_period", "ingester.complete_block_timeout",
        "metricsGenerator", "traces", "tempo", // In the values of its Helm charts.
    ];

    // Keys of Cortex and Mimir, whose charts have a block query_frontend, as Tempo's own file has.
    private static readonly string[] NeverTempos = ["auth_enabled", "blocks_storage", "config", "mimir"];

    // Keys of dskit's memberlist block that do not concern gossip.
    private static readonly string[] OtherKeys =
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

    /// <summary>The format of Loki, Mimir and Cortex.</summary>
    public static DskitFormat Loki { get; } = new(Library);

    /// <summary>The format of Tempo, which has other defaults.</summary>
    public static DskitFormat Tempo { get; } =
        new(Library with { GossipInterval = TimeSpan.FromSeconds(1), GossipNodes = 2, RetransmitMultiplier = 2 });

    public override CommandSyntax CommandLine => new(
        ["loki", "mimir", "tempo", "cortex", "pyroscope", "enterprise-"],
        name => SettingsOf(ConfigurationSyntax.Flags, GossipPool.Lan).Find(name) is not null)
    {
        Images = ["grafana/loki", "grafana/mimir", "grafana/tempo"],
    };

    public override FileRules Files => new DskitFiles();

    public override bool SendsOverTcp => true;

    // All four programs use yaml.v3, or UnmarshalStrict of yaml.v2.
    public override bool RefusesRepeatedKeys => true;

    public override IReadOnlyList<string> FileMarks => ["-config.file"];

    public override ProgramFormat SettingsOf(ConfigurationSyntax names, GossipPool pool) =>
        new() { Defaults = defaults, Keys = KeysOf(names) };

    public override bool IsWithoutEffect(string key) => OtherKeys.Contains(key);

    public override void Read(SettingReading reading)
    {
        ProgramReader.ReadFlagsOrBlock(reading);
        var entries = reading.Section?.Settings ?? reading.Root.Entries;
        if (entries.FirstOrDefault(entry => entry.Key.Replace('-', '_').Contains(ZoneRouting, StringComparison.Ordinal))
            is { } routing)
        {
            reading.AddNote(routing, ConfigurationNoteKind.Warning,
                "is not simulated: in the runs, every member gossips with the members of all zones");
        }

        DskitTransport.CheckUnits(reading);
    }

    public override IEnumerable<ConfigurationNote> FindErrors(List<SettingReading> members) =>
        DskitRing.FindShortTimeouts(members);

    public override SettingsProof? FindProof(List<FoundConfiguration> members) => DskitChart.FindProof(members);

    public override IEnumerable<TransportTimeout> TimeoutsIn(EmbeddedText whole) => DskitTransport.TimeoutsIn(whole);

    public override IEnumerable<string> AddressListsIn(string plain) =>
        Join().Matches(plain).Select(found => found.Groups["list"].Value);

    public override bool HasOwnKey(ConfigurationEntry root) => root.Entries.Any(entry => Blocks.Contains(entry.Key));

    public override IEnumerable<ConfigurationNote> FindUnconfigured(List<SettingReading> members)
    {
        var whole = EmbeddedText.Of(members[0].Found.Text.Whole);
        var plain = CommentMask.Apply(whole.Text);
        var store = OtherStore().Match(plain);
        if (store.Success && !plain.Contains("memberlist", StringComparison.OrdinalIgnoreCase))
        {
            yield return new(whole.PlaceOf(store.Index).Line, 1, ConfigurationNoteKind.Warning, store.Value,
                "keeps a ring without gossip, and no line names memberlist. These members may not gossip at all");
        }
        else if ((DskitRing.FindOtherStore(members) ?? DskitRing.FindMissingStore(members)) is { } other)
        {
            yield return other;
        }

        // Source: cmd/tempo/app/config.go of Tempo 3.0, which registers only three other flags of memberlist.
        if (this == Tempo && members.Find(one => one.Found.Names == ConfigurationSyntax.Flags) is { } command)
        {
            yield return new(command.Found.Line, 1, ConfigurationNoteKind.Warning, "", "Tempo has no flags for the "
                + "timing of gossip, and does not start with one. Give its file, and set them in the block memberlist");
        }

        foreach (var note in DskitChart.FindUndeployed(members))
        {
            yield return note;
        }
    }

    public override bool Reads(ConfigurationFormat other) => other is DskitFormat;

    public override bool HasSettings(FoundConfiguration found) =>
        found.Syntax == ConfigurationSyntax.Flags || found.Root.Named(found.Section ?? "memberlist").Any();

    public override IEnumerable<FoundConfiguration> FindInYaml(EmbeddedText text, ConfigurationEntry root)
    {
        var parent = root.FindParent(IsMemberlist);
        if (parent is not null)
        {
            yield return Of(parent, Which(text, [.. parent.Entries, .. root.Entries]), null);
        }

        // In Loki's chart, memberlistConfig replaces the block, and extraMemberlistConfig adds to it.
        var loki = root.Named("loki").LastOrDefault();
        var block = loki?.Entries.FirstOrDefault(entry => entry is { Key: "memberlistConfig", Entries.Count: > 0 })
            ?? loki?.Named("extraMemberlistConfig").FirstOrDefault(extra => parent is null || extra.Entries.Count > 0);
        if (loki is not null && block is not null)
        {
            yield return Of(loki, Loki, block.Key);
        }
        else if (parent is null && root.FindParent(HasFlags) is { } component)
        {
            var found = Of(component, Which(text, root.Entries), component.Entries.First(HasFlags).Key);
            yield return found with { Names = ConfigurationSyntax.Flags };
        }
        else if (parent is null && loki is { Entries.Count: > 0 } && root.Named("deploymentMode").Any())
        {
            yield return Of(loki, Loki, "extraMemberlistConfig");
        }
        else if (parent is null && !text.Text.Contains("memberlist", StringComparison.Ordinal)
            && root.Entries.LastOrDefault(DskitChart.IsMain)?.Named("structuredConfig").LastOrDefault() is { } file)
        {
            yield return Of(file, Which(text, root.Entries), null);
        }

        FoundConfiguration Of(ConfigurationEntry entry, DskitFormat format, string? section) =>
            new(text, ConfigurationSyntax.Yaml, entry, format) { Section = section };
    }

    public override IEnumerable<FoundConfiguration> FindInCommand(
        EmbeddedText text, string plain, ConfigurationEntry flags)
    {
        if (!flags.Entries.Any(IsFlag))
        {
            return [];
        }

        var isTempo = flags.Named("memberlist.host-port").Any() || ProgramsIn(plain) is ["tempo"];
        return [new(text, ConfigurationSyntax.Flags, flags, isTempo ? Tempo : Which(text, []))];
    }

    public override FoundConfiguration? FindByKeys(EmbeddedText text, ConfigurationEntry? yaml)
    {
        var count = yaml?.Entries.Count(entry => Blocks.Contains(entry.Key));
        return yaml is not null && count >= 2 && 2 * count >= yaml.Entries.Count
            ? new(text, ConfigurationSyntax.Yaml, yaml, Which(text, yaml.Entries)) : null;
    }

    public override FoundConfiguration? FindInCode(EmbeddedText text, string plain)
    {
        if (Jsonnet().Match(plain) is not { Success: true } found)
        {
            return null;
        }

        var root = new ConfigurationEntry("", 0) { Kind = ConfigurationKind.Block };
        root.Add(ConfigurationParser.ReadBlockAt(plain, found));
        var isTempo = plain.Contains("tempo.libsonnet", StringComparison.Ordinal)
            || plain.Contains("tempo_config", StringComparison.Ordinal);
        return new(text, ConfigurationSyntax.Code, root, isTempo ? Tempo : Loki);
    }

    public override FoundConfiguration? ReadWhole(EmbeddedText text) =>
        new(text, ConfigurationSyntax.Yaml, YamlReader.Read(text.Text), this);

    /// <summary>Returns the format of a file or a chart, by its top-level keys and the programs started.</summary>
    public static DskitFormat Which(EmbeddedText text, IReadOnlyList<ConfigurationEntry> keys)
    {
        var isOfOther = keys.Any(entry => NeverTempos.Contains(entry.Key));
        var hasKey = keys.Any(entry => OnlyTempos.Contains(entry.Key)
            || (entry.Key == "query_frontend" && !isOfOther && !entry.Named("replicas").Any())
            || entry.Entries.Any(inner => OnlyTempos.Contains($"{entry.Key}.{inner.Key}")));
        var isStarted = !isOfOther && ProgramsIn(CommentMask.Apply(text.Whole)) is ["tempo"];
        return hasKey || isStarted ? Tempo : Loki;
    }

    /// <summary>Returns the programs that a text without comments starts, by image or command, in lower case.</summary>
    public static List<string> ProgramsIn(string plain) =>
        [.. AnyStart().Matches(plain).Select(start => start.Groups["name"].Value).Distinct()];

    /// <summary>Returns whether a top-level entry beside the gossip settings shows the program's own file.</summary>
    public static bool IsOfOwnFile(ConfigurationEntry entry) =>
        entry.Key is "target" or "common" or "server" or "storage"
        || (entry.Key != "memberlist" && Blocks.Contains(entry.Key));

    private static List<GossipKey> KeysOf(ConfigurationSyntax syntax) => syntax == ConfigurationSyntax.Flags
        ? [
            ProgramFormat.Key(nameof(MembershipOptions.GossipInterval), "memberlist.gossip-interval"),
            ProgramFormat.Key(nameof(MembershipOptions.GossipNodes), "memberlist.gossip-nodes"),
            ProgramFormat.Key(nameof(MembershipOptions.SyncInterval), "memberlist.pullpush-interval"),
            ProgramFormat.Key(nameof(MembershipOptions.RetransmitMultiplier), "memberlist.retransmit-factor"),
            ProgramFormat.Key(nameof(MembershipOptions.GossipToTheDeadTime), "memberlist.gossip-to-dead-nodes-time"),
            ProgramFormat.Key(nameof(MembershipOptions.DeadNodeReclaimTime), "memberlist.dead-node-reclaim-time"),
        ]
        : [
            ProgramFormat.Key(nameof(MembershipOptions.GossipInterval), "gossip_interval"),
            ProgramFormat.Key(nameof(MembershipOptions.GossipNodes), "gossip_nodes"),
            ProgramFormat.Key(nameof(MembershipOptions.SyncInterval), "pull_push_interval"),
            ProgramFormat.Key(nameof(MembershipOptions.RetransmitMultiplier), "retransmit_factor"),
            ProgramFormat.Key(nameof(MembershipOptions.GossipToTheDeadTime), "gossip_to_dead_nodes_time"),
            ProgramFormat.Key(nameof(MembershipOptions.DeadNodeReclaimTime), "dead_node_reclaim_time"),
        ];

    // Charts describe the Kubernetes service for gossip in a block of the same name.
    private static bool IsMemberlist(ConfigurationEntry entry) =>
        entry is { Key: "memberlist", Kind: ConfigurationKind.Block or ConfigurationKind.List }
        && !entry.Entries.Any(inner => inner.Key is "service" or "appProtocol");

    private static bool HasFlags(ConfigurationEntry map) => map.Key.Length > 0 && map.Entries.Any(IsFlag);

    private static bool IsFlag(ConfigurationEntry flag) => flag.Key.StartsWith("memberlist.", StringComparison.Ordinal);

    [GeneratedRegex(@"(?:\bgrafana/|\bcortexproject/)(?<name>loki|mimir|tempo|cortex)(?:[:@\s""']|$)"
        + @"|^(?:[\w./]*/)?(?<name>loki|mimir|tempo|cortex)[\s\\]+-",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex AnyStart();

    [GeneratedRegex(@"\b(?<key>memberlist)\+?:{1,3}\s*\{", RegexOptions.NonBacktracking)]
    private static partial Regex Jsonnet();

    [GeneratedRegex(@"\bstore: +(?:inmemory|consul|etcd)\b", RegexOptions.NonBacktracking)]
    private static partial Regex OtherStore();

    [GeneratedRegex(@"(?:join_members:|memberlist\.join=)(?<list> *\[[^\]]*|(?:\s+- +\S+)+|\S+)",
        RegexOptions.NonBacktracking)]
    private static partial Regex Join();
}
