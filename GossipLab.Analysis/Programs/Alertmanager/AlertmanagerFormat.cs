using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Programs.Alertmanager;

/// <summary>The settings of Alertmanager: its flags, its resource in Kubernetes, and those within Grafana.</summary>
internal sealed partial class AlertmanagerFormat : GossipFormat
{
    private const string GrafanaSection = "unified_alerting";
    private const int MinGossipNodes = 3;

    // Flags that only Alertmanager has. Other programs have flags that begin with "cluster." too.
    private static readonly string[] Flags =
    [
        "cluster.peer", "cluster.listen-address", "cluster.advertise-address", "cluster.gossip-interval",
        "cluster.pushpull-interval", "cluster.probe-interval", "cluster.probe-timeout", "cluster.reconnect-interval",
        "cluster.reconnect-timeout",
    ];

    public static AlertmanagerFormat Instance { get; } = new();

    public override CommandSyntax CommandLine => new(["alertmanager"], name => Flags.Contains(name))
    {
        Dashes = "--",
        Images = ["prom/alertmanager", "prometheus/alertmanager"],
    };

    // Only the Alertmanager within Grafana has its gossip settings in a file.
    public override FileRules Files => new NamedFiles("grafana/grafana", "/etc/grafana/grafana.ini");

    // As the operator, its chart and Grafana do.
    public override bool TakesEmptyText => true;

    // Seen with Alertmanager 0.25.0.
    public override bool RefusesRepeatedFlags => true;

    public override ProgramFormat SettingsOf(ConfigurationSyntax names, GossipPool pool) => new()
    {
        Defaults = ProgramFormat.Library with
        {
            SyncInterval = TimeSpan.FromMinutes(1),
            ReconnectInterval = TimeSpan.FromSeconds(10),
            ReconnectTimeout = TimeSpan.FromHours(6),
        },
        Keys = names switch
        {
            ConfigurationSyntax.Ini =>
            [
                ProgramFormat.Key(nameof(MembershipOptions.GossipInterval), "ha_gossip_interval"),
                ProgramFormat.Key(nameof(MembershipOptions.SyncInterval), "ha_push_pull_interval"),
                ProgramFormat.Key(nameof(MembershipOptions.ReconnectTimeout), "ha_reconnect_timeout"),
            ],
            ConfigurationSyntax.Yaml =>
            [
                KeyOfOperator(nameof(MembershipOptions.GossipInterval), "clusterGossipInterval"),
                KeyOfOperator(nameof(MembershipOptions.SyncInterval), "clusterPushpullInterval"),
            ],
            _ =>
            [
                ProgramFormat.Key(nameof(MembershipOptions.ProbeInterval), "cluster.probe-interval"),
                ProgramFormat.Key(nameof(MembershipOptions.ProbeTimeout), "cluster.probe-timeout"),
                ProgramFormat.Key(nameof(MembershipOptions.GossipInterval), "cluster.gossip-interval"),
                ProgramFormat.Key(nameof(MembershipOptions.SyncInterval), "cluster.pushpull-interval"),
                ProgramFormat.Key(nameof(MembershipOptions.ReconnectInterval), "cluster.reconnect-interval"),
                ProgramFormat.Key(nameof(MembershipOptions.ReconnectTimeout), "cluster.reconnect-timeout"),
            ],
        },
    };

    // Of the resource that the Prometheus operator reads. All its other keys are without effect.
    public override string SectionOf(GossipPool pool) => "spec";

    public override IEnumerable<string> AddressListsIn(string plain) =>
        FlagReader.Read(plain).Named("cluster.peer").Select(flag => flag.Value);

    public override bool IsWithoutEffect(string key) => true;

    public override void Read(SettingReading reading)
    {
        ProgramReader.ReadFlagsOrBlock(reading);
        if (reading.Syntax == ConfigurationSyntax.Flags)
        {
            CheckSpelling(reading);

            // Alertmanager gossips to half of the peers of its command line, and to at least 3 (cluster.Create).
            var peers = reading.Root.Entries.Count(flag => flag.Key == "cluster.peer");
            reading.Imply(options => options with { GossipNodes = Math.Clamp(peers / 2, MinGossipNodes, 16) });
        }
    }

    // The first peer needs no flag for the cluster: it listens by default, and the others join it.
    public override IEnumerable<ConfigurationNote> FindUnconfigured(List<SettingReading> members)
    {
        var whole = EmbeddedText.Of(members[0].Found.Text.Whole);
        var plain = CommentMask.Apply(whole.Text);
        if (NoAddress().Match(plain) is { Success: true } off)
        {
            return
            [
                new ConfigurationNote(whole.PlaceOf(off.Index).Line, 1, ConfigurationNoteKind.Warning,
                    "cluster.listen-address", "is empty, which turns the cluster off. No setting of the gossip has "
                    + "an effect then"),
            ];
        }

        if (members.Select(FindWithoutEffect).FirstOrDefault(note => note is not null) is { } idle)
        {
            return [idle];
        }

        var services = MemberParts.FindSkipped(members.ConvertAll(one => one.Found))
            .Where(service => service.Text.Contains("--config.file", StringComparison.Ordinal))
            .Select(service => service.PlaceOf(0).Line);
        var commands = Command().Matches(plain)
            .Where(command => !command.ValueSpan.Contains("--cluster.", StringComparison.Ordinal))
            .Where(command => command.ValueSpan.Contains("--config.file", StringComparison.Ordinal))
            .Where(command => !command.ValueSpan.Contains(" $", StringComparison.Ordinal))
            .Select(command => whole.PlaceOf(command.Index).Line);
        return services.Concat(commands).Take(1).Select(line => new ConfigurationNote(line, 1,
            ConfigurationNoteKind.Warning, "", "this member has no flag for the cluster, so it would keep the default "
            + "settings. Give it one, such as --cluster.listen-address=0.0.0.0:9094"));
    }

    public override SettingsProof? FindProof(List<FoundConfiguration> members)
    {
        var proof = FindProofOfText(members);
        var first = members[0];
        var section = first.Section ?? SectionOf(GossipPool.Lan);
        var settings = first.Root.ItemsOf(section).Select(entry => entry.Key).ToList();
        var assumption = first.Names switch
        {
            ConfigurationSyntax.Ini when !settings.Contains("ha_peers") =>
                "Without ha_peers, Grafana does not gossip at all: this holds only if a variable sets them.",
            ConfigurationSyntax.Yaml when !settings.Contains("replicas") =>
                "A single replica, the default, does not gossip at all: this holds only if you set more.",
            _ => null,
        };
        return proof is { IsGiven: true } && assumption is not null
            ? proof with { Text = $"{assumption} {proof.Text}" } : proof;
    }

    private SettingsProof? FindProofOfText(List<FoundConfiguration> members)
    {
        if (members is not [{ Syntax: ConfigurationSyntax.Yaml, Text.IsWhole: true } found]
            || ChartValues.RootOf(found) is not { } root)
        {
            return base.FindProof(members);
        }

        if (found.Section is null)
        {
            return ChartValues.ChangeStart(root) || root.Named("kind").Count() > 1
                ? SettingsProof.Missing("Further objects and arguments are not read", "Check the StatefulSet")
                : new(IsGiven: true, "This is about the resource as the Prometheus operator reads it.");
        }

        return found.Section == "alertmanagerSpec" && root.PathTo(found.Root.KeyAt) is ["alertmanager"]
            ? ChartValues.Of(found.Root, "kube-prometheus-stack", ["alertmanagerSpec", "replicas"])
            : ChartValues.Unknown;
    }

    public override FoundConfiguration? FindOwnFile(EmbeddedText text, string masked)
    {
        try
        {
            var isGrafanas = masked.Contains($"[{GrafanaSection}]", StringComparison.Ordinal);
            return isGrafanas && IniReader.Read(masked) is var root && root.Named(GrafanaSection).Any()
                ? new(text, ConfigurationSyntax.Ini, root, this) { Section = GrafanaSection } : null;
        }
        catch (ConfigurationError)
        {
            return null; // It may be a part of the text.
        }
    }

    public override IEnumerable<FoundConfiguration> FindInYaml(EmbeddedText text, ConfigurationEntry root)
    {
        if (root.Entries.Any(entry => entry is { Key: "kind", Value: "Alertmanager" }))
        {
            return Of(root, null, ConfigurationSyntax.Yaml);
        }

        if (root.FindParent("alertmanagerSpec") is { } chart)
        {
            return Of(chart, "alertmanagerSpec", ConfigurationSyntax.Yaml);
        }

        if (root.FindParent(GrafanaSection) is { } grafana)
        {
            return Of(grafana, GrafanaSection, ConfigurationSyntax.Ini);
        }

        return root.FindParent(HasFlags) is { } parent
            ? Of(parent, parent.Entries.First(HasFlags).Key, ConfigurationSyntax.Flags) : [];

        FoundConfiguration[] Of(ConfigurationEntry block, string? section, ConfigurationSyntax names) =>
            [new(text, ConfigurationSyntax.Yaml, block, this) { Section = section, Names = names }];
    }

    public override IEnumerable<FoundConfiguration> FindInCommand(
        EmbeddedText text, string plain, ConfigurationEntry flags) =>
        flags.Entries.Any(flag => flag.Key.StartsWith("cluster.", StringComparison.Ordinal))
            ? [new(text, ConfigurationSyntax.Flags, flags, this)] : [];

    // Its own file has no gossip settings.
    public override FoundConfiguration? ReadWhole(EmbeddedText text) => null;

    // Source: the pattern of the type GoDuration in the resources of the Prometheus operator.
    private static GossipKey KeyOfOperator(string setting, string name) =>
        ProgramFormat.Key(setting, name) with { RefusesFractions = true };

    private static void CheckSpelling(SettingReading reading)
    {
        foreach (var flag in reading.Root.Entries.Where(flag => !Flags.Contains(flag.Key)))
        {
            if (reading.Format.Keys.FirstOrDefault(key => MemberlistKeys.Distance(key.Name, flag.Key) <= 2) is { } near)
            {
                reading.AddNote(flag, ConfigurationNoteKind.Error, $"is not a known flag; did you mean {near.Name}?");
            }
        }
    }

    // Sources: AlertmanagerSpec of the operator, and setupClustering in Grafana's multiorg_alertmanager.go.
    private static ConfigurationNote? FindWithoutEffect(SettingReading member)
    {
        if (member.Root.Named("kind").Where(kind => kind.Value == "Alertmanager").Skip(1).FirstOrDefault() is { } next)
        {
            return Warn(next, "begins a second cluster. Give one resource at a time");
        }

        if (member.Section?.Named("paused").LastOrDefault() is { Value: "true" } paused)
        {
            return Warn(paused, "is true, so the operator passes no change on to the members");
        }

        if (member.Section?.Named("replicas").LastOrDefault() is { Value: "1" } replicas
            && member.Section.ValueOf("forceEnableClusterMode") != "true")
        {
            return Warn(replicas, "is 1, so the operator turns the cluster off");
        }

        var settings = member.Root.ItemsOf(GrafanaSection).ToList();
        if (settings.FindLast(entry => entry.Key == "enabled") is { Value: "false" } enabled)
        {
            return Warn(enabled, "is false, so Grafana runs no Alertmanager");
        }

        if (settings.FindLast(entry => entry.Key == "ha_redis_address") is { Value.Length: > 0 } redis)
        {
            return Warn(redis, "is set, so these members exchange their state through Redis, and do not gossip");
        }

        return settings.FindLast(entry => entry.Key == "ha_peers") is { Value: "", Entries.Count: 0 } peers
            ? Warn(peers, "is empty, so this member does not gossip. If a variable sets the peers, remove the line")
            : null;

        ConfigurationNote Warn(ConfigurationEntry entry, string text) =>
            new(member.Found.Text.PlaceOf(entry.KeyAt).Line, 1, ConfigurationNoteKind.Warning, entry.Key, text);
    }

    private static bool HasFlags(ConfigurationEntry map) =>
        map.Key.Length > 0 && map.Entries.Any(flag => Flags.Contains(flag.Key));

    // The program or its image, with all lines that continue its flags.
    [GeneratedRegex(@"\balertmanager(?::\S+)?[\s\\]+--(?:\\\r?\n|\n\s*--|.)*", RegexOptions.NonBacktracking)]
    private static partial Regex Command();

    // Source: the README of Alertmanager, "Turn off high availability".
    [GeneratedRegex("""--cluster\.listen-address(=|([= ]|["']?(,\s*|\s+- +))(""|''))["']?([\s,\]]|$)""",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex NoAddress();
}
