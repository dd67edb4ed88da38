using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Analysis.Detectors;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Protocols.Akka;

namespace GossipLab.Analysis.Programs.Akka;

/// <summary>The settings of Akka's cluster in HOCON. Its fork Pekko has the same under another name.</summary>
/// <param name="root">The name of the outermost block.</param>
internal sealed partial class AkkaFormat(string root) : TimeoutFormat
{
    public static AkkaFormat Akka { get; } = new("akka");

    public static AkkaFormat Pekko { get; } = new("pekko");

    public override GossipNodeOptions Defaults => ComparedDetector.Akka.Node;

    public override IReadOnlyList<(string Key, RunSetting<GossipNodeOptions> Setting)> Settings => field ??=
    [
        ($"{root}.cluster.failure-detector.acceptable-heartbeat-pause", AkkaProtocol.AcceptablePause),
        ($"{root}.cluster.failure-detector.heartbeat-interval", AkkaProtocol.HeartbeatInterval),
        ($"{root}.cluster.failure-detector.threshold", AkkaProtocol.Threshold),
        ($"{root}.cluster.split-brain-resolver.stable-after", AkkaProtocol.StableAfter),
    ];

    public override IReadOnlyList<string> Marks => [root];

    public override string FileName => "application.conf";

    public override string Separator => " = ";

    public override string Limits =>
        "Simulated is Akka.NET 1.5 after a long time of regular heartbeats. A false death here means \"unreachable\".";

    public override decimal? FactorOf(string unit) => unit switch
    {
        "ms" or "milli" or "millis" or "millisecond" or "milliseconds" => 1,
        "s" or "second" or "seconds" => 1_000,
        "m" or "minute" or "minutes" => 60_000,
        _ => null,
    };

    public override string Write(TimeSpan span) =>
        string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds} s");

    // The simulated detector has the defaults of these.
    public override string? FindUnsimulated(FoundConfiguration found)
    {
        (string Key, string Default)[] constants =
        [
            ("failure-detector.min-std-deviation", @"^(100 *(ms|milli\w*)?|0?\.1 *s\w*)$"),
            ("unreachable-nodes-reaper-interval", @"^(1000 *(ms|milli\w*)?|1 *s\w*)$"),
            ("failure-detector.monitored-by-nr-of-members", "^[^-0]"),
            ("failure-detector.implementation-class", @"\.PhiAccrualFailureDetector\b"),
        ];
        var changed =
            from constant in constants
            from entry in found.Root.Named($"{root}.cluster.{constant.Key}").TakeLast(1)
            where !Regex.IsMatch(entry.Value.Trim('"'), constant.Default, RegexOptions.NonBacktracking)
            select $"{entry.Key} changes when a member counts as unreachable, and only its default is simulated.";
        return changed.FirstOrDefault();
    }

    // A script or a template around the settings has other rules, and never gets a proof.
    public override string? FindSyntaxError(FoundConfiguration found) =>
        IsWholeFile([found]) && !TemplateMask.HasDirectives(CommentMask.Apply(found.Text.Text))
        && new HoconReader(found.Text.Text).FindError() is { } error
            ? $"Line {found.Text.PlaceOf(error.At).Line} is not valid HOCON: {error.Text}." : null;

    public override string? FindDoubt(IReadOnlyList<FoundConfiguration> members)
    {
        var entries = members.SelectMany(found => new HoconReader(found.Text.Text).Read()).ToList();
        var other = this == Akka ? "pekko" : "akka";
        if (members[0].Choice.Format is null
            && entries.Exists(entry => IsIn(entry, $"{other}.cluster") || entry.Key == $"{other}.actor.provider"))
        {
            return $"The text also sets up a cluster under \"{other}\", and each program ignores the keys of the "
                + "other. Name the program, or remove the keys that it does not use.";
        }

        if (FindForeignKey(members, other) is { } foreign)
        {
            return $"{foreign} is for \"{other}\", which ignores all keys under \"{root}\". Use one name in both.";
        }

        var block = entries.Find(entry => Key.StartsWith($"{entry.Key}.", StringComparison.Ordinal)
            && entry.Value.Contains("${", StringComparison.Ordinal));
        if (block is not null)
        {
            return $"{block.Key} comes from a substitution, which is not read, and may set another value.";
        }

        // A value that is no block replaces all that was set within it before.
        var reset = entries.SkipWhile(entry => entry.Key != Key).FirstOrDefault(entry => entry.Value != "{"
            && Key.StartsWith($"{entry.Key}.", StringComparison.Ordinal));
        if (reset is not null)
        {
            return $"{reset.Key} gets another value later, which drops the settings within it. Remove that line.";
        }

        return entries.Exists(entry => IsIn(entry, $"{root}.cluster.multi-data-center"))
            ? "The detector between data centers has settings of its own, which are not judged. To check the other "
                + "one, give a copy without multi-data-center." : null;

        static bool IsIn(ConfigurationEntry entry, string path) =>
            entry.Key.StartsWith($"{path}.", StringComparison.Ordinal);
    }

    public override FoundConfiguration? FindByKeys(EmbeddedText text, ConfigurationEntry? yaml)
    {
        if (!text.Text.Contains(root, StringComparison.Ordinal))
        {
            return null;
        }

        var prefix = $"{root}.";
        var entries = new HoconReader(text.Text).Read()
            .Where(entry => entry.Key.StartsWith(prefix, StringComparison.Ordinal)).ToList();

        // No line can follow the closing brace of a whole file.
        var isInBraces = text.Text.AsSpan().TrimStart() is ['{', ..];
        var syntax = isInBraces ? ConfigurationSyntax.Json : ConfigurationSyntax.Lines;
        return entries.Count > 0 ? Found(text, syntax, entries) : null;
    }

    // A variable for the timeout itself has a caveat of its own.
    public override SettingsProof? FindProof(List<FoundConfiguration> members)
    {
        if (!IsWholeFile(members))
        {
            return null;
        }

        var found = members[0];
        if (JvmOption().Match(CommentMask.Apply(found.Text.Text)) is { Success: true } option)
        {
            return SettingsProof.Missing($"Line {found.Text.PlaceOf(option.Index).Line} overrides the file from "
                + "outside, and is not read", "Check a copy that has its value as a key instead");
        }

        if (found.Root.ValueOf($"{root}.actor.provider") is { } provider && LoneProvider().IsMatch(provider))
        {
            return SettingsProof.Missing($"This {root}.actor.provider starts no cluster", "Set it to cluster");
        }

        var variable = Settings.Skip(1).SelectMany(setting => found.Root.Named(setting.Key))
            .FirstOrDefault(entry => entry.Value.Contains("${", StringComparison.Ordinal));
        if (variable is not null)
        {
            return SettingsProof.Missing($"A variable can replace {variable.Key}", "Check a copy with its value");
        }

        return found.Root.Named($"{root}.actor.provider").Any() ? SettingsProof.OwnFile : SettingsProof.OwnFile with
        {
            Text = $"{SettingsProof.OwnFile.Text} {root}.actor.provider has to be set to cluster elsewhere: its "
                + "default starts none.",
        };
    }

    // Pekko can take the name of Akka's protocol, to join a cluster of Akka.
    private string? FindForeignKey(IReadOnlyList<FoundConfiguration> members, string other)
    {
        var providers = members.SelectMany(found => found.Root.Named($"{root}.actor.provider").TakeLast(1))
            .Where(entry => entry.Value.Contains($"{other}.cluster.", StringComparison.Ordinal));
        var seeds =
            from found in members
            where !found.Root.Named($"{root}.remote.protocol-name").Any()
            from entry in found.Root.Named($"{root}.cluster.seed-nodes").TakeLast(1)
            let addresses = CommentMask.Apply(found.Text.Text)[entry.Start..].TrimStart('[', '"', ' ', '\t', '\r', '\n')
            where addresses.StartsWith(other, StringComparison.Ordinal)
            select entry;
        return providers.Concat(seeds).FirstOrDefault()?.Key;
    }

    // A property of the JVM, or a variable for config.override_with_env_vars.
    [GeneratedRegex(@"-D(?:akka|pekko|config)\.|\bCONFIG_FORCE_", RegexOptions.NonBacktracking)]
    private static partial Regex JvmOption();

    [GeneratedRegex(@"^""?(?:local|remote)""?$|\.(?:Local|Remote)ActorRefProvider\b", RegexOptions.NonBacktracking)]
    private static partial Regex LoneProvider();

    // A key, an item of a list, a bracket or an include. A line of a script or a program begins with two words.
    [GeneratedRegex("""^\s*(?:[\[\]{}"$,]|include\s|[\w."/*-]+\s*(?:[=:{,\]]|\+=|$))""",
        RegexOptions.NonBacktracking)]
    protected override partial Regex FileLine();
}
