using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Dskit;

/// <summary>
/// The ring decides which instances get requests, and is not simulated. These are the settings with which no change of
/// the gossip keeps an instance healthy there.
/// </summary>
internal static partial class DskitRing
{
    /// <summary>What each answer says about the ring.</summary>
    public const string Limits = "These are the false deaths of memberlist. An instance is unhealthy in the ring after "
        + "its heartbeat_timeout, which is not judged. The bandwidth is that of membership only. A ring that is "
        + "gossiped adds far more: about 13 kB/s per node with 12 members (computed from dskit's source). The ring and "
        + "zone_aware_routing are not simulated.";

    private const string Common = "common";
    private const string Ingester = "ingester";
    private const string Store = "store";
    private const string UnknownStore = "*";
    private const string Primary = "primary";
    private const string Period = "heartbeat_period";
    private const string Timeout = "heartbeat_timeout";

    // No ring has a shorter default period. Loki's block "common" has its own, and gives it to all rings.
    private static readonly TimeSpan MinDefaultPeriod = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CommonPeriod = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MimirPeriod = TimeSpan.FromSeconds(15);

    // Source: ring/ring.go of dskit, and modules/ingester/config.go of Tempo. No ring has a longer default than that.
    private static readonly TimeSpan UsualTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan TempoTimeout = TimeSpan.FromMinutes(5);

    // Mimir has other names for the ring of the ingesters than Loki and Cortex.
    private static readonly Dictionary<string, (string Ring, string Key)> Flags = new()
    {
        ["common.storage.ring.store"] = (Common, Store),
        ["common.storage.ring.multi.primary"] = (Common, Primary),
        ["common.storage.ring.heartbeat-period"] = (Common, Period),
        ["common.storage.ring.heartbeat-timeout"] = (Common, Timeout),
        ["ring.store"] = (Ingester, Store),
        ["multi.primary"] = (Ingester, Primary),
        ["ring.heartbeat-timeout"] = (Ingester, Timeout),
        ["ingester.heartbeat-period"] = (Ingester, Period),
        ["ingester.ring.store"] = (Ingester, Store),
        ["ingester.ring.multi.primary"] = (Ingester, Primary),
        ["ingester.ring.heartbeat-period"] = (Ingester, Period),
        ["ingester.ring.heartbeat-timeout"] = (Ingester, Timeout),
    };

    /// <summary>Returns an error for each ring whose heartbeats expire before the next one is sent.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static IEnumerable<ConfigurationNote> FindShortTimeouts(List<SettingReading> members)
    {
        var defaults = DefaultsOf(members[0].Found);
        return
            from settings in VariantsOf(members)
            from ring in settings.Select(setting => setting.Key.Ring).Distinct()
            let timeout = Find(settings, ring, Timeout)
            let given = timeout ?? Find(settings, ring, Period)
            let limit = timeout is null ? defaults.Timeout : DurationOf(timeout)
            let period = PeriodOf(settings, ring, defaults.Period)
            where given is not null && limit > TimeSpan.Zero && limit <= period // The duration 0 turns either off.
            select new ConfigurationNote(given.Line, given.Column, ConfigurationNoteKind.Error, Timeout,
                $"must be longer than {Period}, also if one has its default: now healthy instances count as unhealthy "
                + "in the ring, with any gossip settings. Raise it first");
    }

    /// <summary>Returns a warning if the ring of the ingesters has another store than gossip; otherwise null.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static ConfigurationNote? FindOtherStore(List<SettingReading> members)
    {
        var other = VariantsOf(members).Select(StoreOf).FirstOrDefault(store => store is { Value: not "memberlist" });
        if (other is null)
        {
            return null;
        }

        var finding = other.Value == UnknownStore ? "is behind an anchor that is not read" : "is not memberlist";
        return new(other.Line, 1, ConfigurationNoteKind.Warning, other.Key, $"{finding}, so the ring of the "
            + "ingesters can be kept without gossip, and these settings then do not affect it");
    }

    /// <summary>Returns a warning if Cortex or Loki is left with its default store, Consul; otherwise null.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static ConfigurationNote? FindMissingStore(List<SettingReading> members)
    {
        // The charts set the store themselves, and code can import it.
        var found = members[0].Found;
        if (found.Root.Key.Length > 0 || found.Syntax == ConfigurationSyntax.Code)
        {
            return null;
        }

        if (IsCortex(found) && !HaveStores(members))
        {
            return Warn("Cortex then keeps it in Consul, so these settings do not affect it. Set "
                + "ingester.lifecycler.ring.kvstore.store or -ring.store to memberlist");
        }

        var hasStore = VariantsOf(members).Any(settings => StoreOf(settings) is not null);
        if (!hasStore && members.Exists(member => IsLokiFile(member.Found) && !ImpliesMemberlist(member.Found)))
        {
            return Warn("Loki chooses memberlist by itself only with join_members, and with no setting of common.ring "
                + "or of a common address. Otherwise the ring is in Consul, and these settings do not affect it. Set "
                + "common.ring.kvstore.store to memberlist");
        }

        return null;

        ConfigurationNote Warn(string effect) => new(found.Line, 1, ConfigurationNoteKind.Warning, "",
            $"no store was read for the ring of the ingesters. {effect}");
    }

    // Loki does not start without schema_config, so a file without it is only a part, or that of another program.
    private static bool IsLokiFile(FoundConfiguration found) =>
        found.Syntax == ConfigurationSyntax.Yaml && found.Root.Named("schema_config").Any();

    // Source: applyDynamicRingConfigs and applyInstanceConfigs in pkg/loki/config_wrapper.go of Loki.
    private static bool ImpliesMemberlist(FoundConfiguration found)
    {
        var joins = found.Format.AddressListsIn(CommentMask.Apply(found.Text.Whole))
            .Any(list => list.Trim(' ', '[').Length > 0);
        var hasCommonRing = found.Root.ItemsOf(Common).Any(entry =>
            entry is { Key: "ring", Entries.Count: > 0 } or { Key: "instance_addr" or "instance_interface_names" });
        return joins && !hasCommonRing;
    }

    // Without a store in a file, each command needs the flag.
    private static bool HaveStores(List<SettingReading> members)
    {
        var hasStore = VariantsOf(members).Any(settings => settings.Contains((Ingester, Store)));
        if (members[0].Found.Syntax == ConfigurationSyntax.Flags)
        {
            return hasStore && !members.Exists(one => !NamesFile(one.Root) && LacksStore(one.Root));
        }

        var commands = Container.FindAll(members[0].Found.Text.Whole.ReplaceLineEndings("\n").Split('\n'))
            .Where(container => container.ImageName.Contains("cortex", StringComparison.Ordinal))
            .Select(container => FlagReader.Read(string.Join(' ', container.Words)));
        var isInFile = members.SelectMany(one => SettingsIn(one.Found.Text, one.Root))
            .Any(setting => setting is { Ring: Ingester, Key: Store });
        return isInFile || (hasStore && !commands.Where(NamesFile).Any(LacksStore));

        static bool NamesFile(ConfigurationEntry flags) => flags.Named("config.file").Any();
    }

    // Other targets, such as the query frontend, may not use the ring of the ingesters.
    private static bool LacksStore(ConfigurationEntry flags) =>
        !flags.Entries.Any(flag => flag.Key is "ring.store" or "ingester.ring.store")
        && flags.ValueOf("target") is null or "all" or Ingester or "distributor" or "querier";

    // The shortest period and the longest timeout that a ring can have if none was read. Null stands for any.
    private static (TimeSpan Period, TimeSpan? Timeout) DefaultsOf(FoundConfiguration found)
    {
        var plain = CommentMask.Apply(found.Text.Whole);
        var isFlags = found.Syntax == ConfigurationSyntax.Flags;
        var hasOtherSource = isFlags
            ? plain.Contains("-config.file", StringComparison.Ordinal) : FlagOrAlias().IsMatch(plain);
        if (hasOtherSource || found.Syntax == ConfigurationSyntax.Code)
        {
            return (MinDefaultPeriod, null);
        }

        var name = found.Choice.Key?.ToLowerInvariant()
            ?? (DskitFormat.ProgramsIn(plain) is [var only] ? only : null);
        var period = name == "mimir" ? MimirPeriod : MinDefaultPeriod;
        if (found.Root.Key.Length > 0 || DskitChart.FindMain(found) is not null)
        {
            return (period, null); // A chart can set a longer timeout.
        }

        var isNotTempo = name is "loki" or "mimir" or "cortex"
            || found.Root.Entries.Any(entry => entry.Key is "schema_config" or "limits_config" or "blocks_storage"
                or Common);
        return (period, isNotTempo && found.Format != DskitFormat.Tempo ? UsualTimeout : TempoTimeout);
    }

    // Loki has no blocks_storage, and Mimir has dropped these keys of Cortex.
    private static bool IsCortex(FoundConfiguration found)
    {
        var root = found.Root;
        var isNotMimir = root.Named("auth_enabled").Any() || root.Entries.SelectMany(block => block.Entries)
            .Any(one => one.Key is "lifecycler" or "shard_by_all_labels" or "sharding_enabled" or "sharding_strategy");
        return "cortex".Equals(found.Choice.Key, StringComparison.OrdinalIgnoreCase)
            || (isNotMimir && root.Named("blocks_storage").Any())
            || DskitFormat.ProgramsIn(CommentMask.Apply(found.Text.Whole)).Contains("cortex");
    }

    // A flag can be given to only some members, so the settings of each file count with the flags and without them.
    private static IEnumerable<ILookup<(string Ring, string Key), Setting>> VariantsOf(List<SettingReading> members)
    {
        var whole = EmbeddedText.Of(members[0].Found.Text.Whole);
        var chart = DskitChart.FindMain(members[0].Found);
        List<Setting> fromValues = [.. SettingsIn(whole, chart), .. TemplateSettingsIn(whole, chart)];
        var merged = SettingsIn(whole, chart?.Named("structuredConfig").LastOrDefault());

        // The last flag counts. Members can have different ones, so those for another store come last.
        var flags = FlagsIn(whole).Concat(RuntimeSettingsIn(whole))
            .OrderBy(flag => flag is { Key: Store or Primary, Value: not "memberlist" }).ToList();
        foreach (var member in members)
        {
            List<Setting> file = [.. fromValues, .. SettingsIn(member.Found.Text, member.Root), .. merged];
            yield return file.ToLookup(setting => (setting.Ring, setting.Key));
            yield return file.Concat(flags).ToLookup(setting => (setting.Ring, setting.Key));
        }
    }

    // The value "config" is a text that replaces the file of the chart. The chart merges structuredConfig into it.
    private static List<Setting> TemplateSettingsIn(EmbeddedText whole, ConfigurationEntry? chart)
    {
        if (chart?.Named("config").LastOrDefault() is not { Kind: ConfigurationKind.Text } template)
        {
            return [];
        }

        var header = whole.Text.IndexOf('\n', template.Start, template.Length);
        var file = whole.Lines(header < 0 ? template.End : header + 1, template.End);
        return SettingsIn(file, ConfigurationFinder.ReadYaml(TemplateMask.Apply(file.Text)));
    }

    private static IEnumerable<Setting> FlagsIn(EmbeddedText whole) =>
        from flag in FlagReader.Read(CommentMask.Apply(whole.Text)).Entries
        where Flags.ContainsKey(flag.Key)
        let place = whole.PlaceOf(flag.KeyAt)
        select new Setting(Flags[flag.Key].Ring, Flags[flag.Key].Key, flag.Value, place.Line, place.Column);

    // A runtime configuration can switch the primary of the store "multi".
    private static IEnumerable<Setting> RuntimeSettingsIn(EmbeddedText whole) =>
        from found in RuntimePrimary().Matches(CommentMask.Apply(whole.Text))
        let place = whole.PlaceOf(found.Groups["store"].Index)
        select new Setting(Ingester, Primary, found.Groups["store"].Value, place.Line, place.Column);

    private static List<Setting> SettingsIn(EmbeddedText text, ConfigurationEntry? root)
    {
        if (root is null)
        {
            return [];
        }

        var document = text.Text.Contains('*') ? ConfigurationFinder.ReadYaml(TemplateMask.Apply(text.Text)) : null;
        var anchors = new YamlAnchors(document ?? root);
        var settings = new List<Setting>();
        var components = anchors.EntriesOf(root);
        AddUnknownStore(Common);
        foreach (var component in components)
        {
            // Loki's chart renders commonConfig as the block "common".
            var ring = component.Key == "commonConfig" ? Common : component.Key;
            var entries = EntriesOf(component, anchors);
            AddUnknownStore(ring);
            settings.AddRange(entries.Where(entry => entry.Key is Store or Primary or Period or Timeout)
                .Select(entry => At(entry, ring, entry.Key, anchors.ValueOf(entry))));
        }

        return settings;

        void AddUnknownStore(string ring)
        {
            settings.AddRange(anchors.Unresolved.Take(1).Select(block => At(block, ring, Store, UnknownStore)));
            anchors.Unresolved.Clear();
        }

        Setting At(ConfigurationEntry entry, string ring, string key, string value)
        {
            var place = text.PlaceOf(entry.KeyAt);
            return new(ring, key, value, place.Line, place.Column);
        }
    }

    // A lifecycler has the period itself, and the timeout in its ring.
    private static List<ConfigurationEntry> EntriesOf(ConfigurationEntry component, YamlAnchors anchors)
    {
        var own = anchors.EntriesOf(component);
        var lifecycler = Within(own, "lifecycler");
        var ring = Within([.. lifecycler, .. own], "ring", "sharding_ring");
        var store = Within(ring, "kvstore");
        return [.. lifecycler, .. ring, .. store, .. Within(store, "multi")];

        List<ConfigurationEntry> Within(List<ConfigurationEntry> entries, params string[] keys) =>
            [.. entries.Where(entry => keys.Contains(entry.Key)).SelectMany(anchors.EntriesOf)];
    }

    private static Setting? Find(ILookup<(string Ring, string Key), Setting> settings, string ring, string key) =>
        settings[(ring, key)].LastOrDefault() ?? settings[(Common, key)].LastOrDefault();

    // The store "multi" reads only from its primary.
    private static Setting? StoreOf(ILookup<(string Ring, string Key), Setting> settings)
    {
        var store = Find(settings, Ingester, Store);
        return store is { Value: "multi" } ? Find(settings, Ingester, Primary) ?? store : store;
    }

    private static TimeSpan? PeriodOf(ILookup<(string Ring, string Key), Setting> settings, string ring, TimeSpan usual)
    {
        if (Find(settings, ring, Period) is { } period)
        {
            return DurationOf(period);
        }

        var hasCommon = settings.Contains((Common, Store)) || settings.Contains((Common, Timeout));
        return hasCommon ? CommonPeriod : usual;
    }

    private static TimeSpan? DurationOf(Setting? setting) =>
        setting is not null && GoDuration.TryParse(setting.Value, out var span) ? span : null;

    [GeneratedRegex(@"\.heartbeat-(?:period|timeout)\b|(?:<<|ring|lifecycler): +\[?\*", RegexOptions.NonBacktracking)]
    private static partial Regex FlagOrAlias();

    [GeneratedRegex("""\bmulti_kv_config:[\s{]+(?:mirror.enabled: +\w+[\s,]+)?primary: +["']?(?<store>\w+)""",
        RegexOptions.NonBacktracking)]
    private static partial Regex RuntimePrimary();

    private sealed record Setting(string Ring, string Key, string Value, int Line, int Column);
}
