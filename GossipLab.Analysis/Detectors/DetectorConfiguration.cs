using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Protocols.Akka;
using GossipLab.Simulation.Protocols.Cassandra;
using GossipLab.Simulation.Protocols.Redis;

namespace GossipLab.Analysis.Detectors;

/// <summary>
/// The settings of the failure detector in a <c>redis.conf</c>, a <c>valkey.conf</c>, Akka's HOCON or a
/// <c>cassandra.yaml</c>. One of them, the timeout, decides which pauses a member survives.
/// </summary>
public sealed partial class DetectorConfiguration
{
    private const string AkkaPrefix = "akka.cluster.";

    private static readonly Format Redis = new("Redis or Valkey", ComparedDetector.Redis15.Node, " ", Step: 500,
        [("cluster-node-timeout", RedisProtocol.NodeTimeout),
            ("cluster-require-full-coverage", RedisProtocol.RequiresFullCoverage)],
        "Simulated is Redis; Valkey notices a kill up to a quarter later, and elects a replica 0.8 s sooner. "
            + "Replication has limits of its own: check repl-timeout and min-replicas-max-lag too.");

    private static readonly Format Akka = new("Akka", ComparedDetector.Akka.Node, " = ", Step: 500,
    [
        (AkkaPrefix + "failure-detector.acceptable-heartbeat-pause", AkkaProtocol.AcceptablePause),
        (AkkaPrefix + "failure-detector.heartbeat-interval", AkkaProtocol.HeartbeatInterval),
        (AkkaPrefix + "failure-detector.threshold", AkkaProtocol.Threshold),
        (AkkaPrefix + "split-brain-resolver.stable-after", AkkaProtocol.StableAfter),
    ], "Simulated is Akka.NET 1.5 after a long time of regular heartbeats. A false death here means \"unreachable\".");

    private static readonly Format Cassandra = new("Cassandra", ComparedDetector.Cassandra.Node, ": ", Step: 1,
        [("phi_convict_threshold", CassandraProtocol.Threshold)],
        "The simulation was checked against Cassandra 3.11 with 6 nodes and the default threshold.");

    private readonly Format _format;
    private readonly WrittenSetting[] _written;
    private readonly Edits _edits;

    private DetectorConfiguration(string text, Format format, WrittenSetting[] written, Edits edits)
    {
        Text = text;
        Node = format.Defaults;
        _format = format;
        _written = written;
        _edits = edits;
        var notes = new List<string>();
        foreach (var (key, setting) in format.Settings)
        {
            var values = Array.FindAll(written, one => one.Key == key);
            notes.AddRange(values.Any(IsOptional) ? [$"A variable can replace {key}; it is not known here."] : []);
            if (Array.FindLast(values, one => !IsOptional(one)).Value?.Trim('"', '\'') is { } value)
            {
                var node = With(Node, setting, value);
                if (node is null)
                {
                    Error ??= $"{key} is \"{value[..Math.Min(value.Length, 40)]}\". It must be {Allowed(setting)}.";
                }

                Node = node ?? Node;
            }
        }

        // In HOCON, other failure detectors have a setting of the same name.
        if (!IsTimeoutSet && format != Akka && Array.FindIndex(text.Split('\n'),
            line => line.Split('#')[0].Contains(Key, StringComparison.OrdinalIgnoreCase)) is >= 0 and var unread)
        {
            Error ??= $"Line {unread + 1} is not understood. Write it like this: {LineOf(Node)}";
        }

        notes.AddRange(Include().IsMatch(text) ? ["Included files are not read."] : []);
        Notes = [.. notes, format.Limits];
    }

    // What can be changed in a text.
    private enum Edits
    {
        None,
        Replace,
        ReplaceOrAppend,
    }

    /// <summary>The text of the file.</summary>
    public string Text { get; }

    /// <summary>The name of the program.</summary>
    public string Program => _format.Program;

    /// <summary>The usual name of the file.</summary>
    public string FileName
    {
        get
        {
            if (_format == Akka)
            {
                return "application.conf";
            }

            return _format == Redis ? "redis.conf" : "cassandra.yaml";
        }
    }

    /// <summary>The protocol with the settings of the file, and defaults for the others.</summary>
    public GossipNodeOptions Node { get; }

    /// <summary>Names the first setting with an invalid value, and its range; null if there is none.</summary>
    public string? Error { get; }

    /// <summary>What can make the real cluster differ from a simulation with <see cref="Node"/>.</summary>
    public IReadOnlyList<string> Notes { get; }

    /// <summary>The name of the timeout in the file.</summary>
    public string Key => _format.Settings[0].Key;

    /// <summary>Whether the text sets the timeout. Otherwise it has the default of the program.</summary>
    public bool IsTimeoutSet => Array.Exists(_written, one => one.Key == Key && !IsOptional(one));

    /// <summary>The word for the nodes that count: for Redis only the primaries.</summary>
    public string Members => _format == Redis ? "primaries" : "nodes";

    /// <summary>The timeout as a setting of the simulator.</summary>
    public RunSetting<GossipNodeOptions> Timeout => _format.Settings[0].Setting;

    /// <summary>The difference between two values of the timeout that are worth trying.</summary>
    public decimal Step => _format.Step;

    /// <summary>Reads a file. Time is linear in its length.</summary>
    /// <param name="text">The file; for Redis also a command line, or the reply to <c>CONFIG GET</c>.</param>
    /// <returns>Null if the text is for none of the programs.</returns>
    public static DetectorConfiguration? Read(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (text.Contains("akka", StringComparison.Ordinal) && new HoconReader(text).Read().ToArray() is var settings
            && Array.Exists(settings, one => one.Key.StartsWith("akka.", StringComparison.Ordinal)))
        {
            return new(text, Akka, settings, text.AsSpan().TrimStart() is ['{', ..] ? Edits.Replace
                : Edits.ReplaceOrAppend);
        }

        if (CassandraMark().IsMatch(text))
        {
            return new(text, Cassandra, Find(CassandraSetting(), text), Edits.ReplaceOrAppend);
        }

        if (RedisReply().Matches(text) is { Count: > 0 } replies)
        {
            return new(text, Redis, [.. replies.Select(match => SettingOf(match, start: 0))], Edits.None);
        }

        var found = Find(RedisSetting(), text);
        var isFile = RedisLine().IsMatch(text);
        if (found.Length == 0 && !isFile && !text.Contains(Redis.Settings[0].Key, StringComparison.Ordinal))
        {
            return null;
        }

        return new(text, Redis, found, isFile ? Edits.ReplaceOrAppend : Edits.Replace);
    }

    /// <summary>Returns the timeout of some settings as it is written in the file.</summary>
    /// <param name="node">The settings.</param>
    public string ValueOf(GossipNodeOptions node) => Timeout.Get(node) switch
    {
        TimeSpan span when _format == Akka => string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds} s"),
        TimeSpan span => span.TotalMilliseconds.ToString(CultureInfo.InvariantCulture),
        var number => string.Create(CultureInfo.InvariantCulture, $"{number}"),
    };

    /// <summary>Returns the line that sets the timeout of some settings.</summary>
    /// <param name="node">The settings.</param>
    public string LineOf(GossipNodeOptions node) => $"{Key}{_format.Separator}{ValueOf(node)}";

    /// <summary>Returns the file with another timeout. It is read again, and must differ in nothing else.</summary>
    /// <param name="node">The settings of the file with the new timeout.</param>
    /// <returns>Null if the timeout has no safe place in this text.</returns>
    public string? Write(GossipNodeOptions node)
    {
        var old = Array.FindLast(_written, one => one.Key == Key && !IsOptional(one));
        var newline = Text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";
        var quote = old.Value is ['"' or '\'', ..] ? old.Value[..1] : "";
        var separator = Text.EndsWith('\n') ? "" : newline;
        var text = old.Value is not null
            ? $"{Text[..old.Start]}{quote}{ValueOf(node)}{quote}{Text[(old.Start + old.Value.Length)..]}"
            : $"{Text}{separator}{LineOf(node)}{newline}";
        var needed = old.Value is null ? Edits.ReplaceOrAppend : Edits.Replace;
        return _edits >= needed && Read(text) is { Error: null } again && again.Node == node ? text : null;
    }

    private static string Allowed(RunSetting<GossipNodeOptions> setting)
    {
        if (setting.WithNumber is null)
        {
            return "yes or no";
        }

        var unit = IsTime(setting) ? " ms" : "";
        return string.Create(CultureInfo.InvariantCulture, $"a whole number from {setting.Min} to {setting.Max}{unit}");
    }

    private static bool IsOptional(WrittenSetting setting) => setting.Value.StartsWith("${?", StringComparison.Ordinal);

    private static bool IsTime(RunSetting setting) => setting.Unit != SettingUnit.None;

    // A line that begins as a comment sets nothing, even if it has a flag.
    private static WrittenSetting[] Find(Regex pattern, string text)
    {
        var found = new List<WrittenSetting>();
        var start = 0;
        foreach (var line in text.Split('\n'))
        {
            found.AddRange(pattern.Matches(line.Split('#')[0]).Select(match => SettingOf(match, start)));
            start += line.Length + 1;
        }

        return [.. found];
    }

    private static WrittenSetting SettingOf(Match match, int start) => new(
        string.Concat(match.Groups["key"].Value.Select(char.ToLowerInvariant)),
        start + match.Groups["value"].Index, match.Groups["value"].Value);

    private static GossipNodeOptions? With(GossipNodeOptions node, RunSetting<GossipNodeOptions> setting, string value)
    {
        if (setting.WithNumber is not { } with)
        {
            return value.ToUpperInvariant() is ("YES" or "NO") and var word ? setting.With(node, word == "YES") : null;
        }

        var digits = value.TakeWhile(letter => char.IsAsciiDigit(letter) || letter == '.').Count();
        decimal? factor = value[digits..].Trim() switch
        {
            "" => 1,
            _ when node.MembershipKind != AkkaProtocol.Definition || !IsTime(setting) => null,
            "ms" or "milli" or "millis" or "millisecond" or "milliseconds" => 1,
            "s" or "second" or "seconds" => 1_000,
            "m" or "minute" or "minutes" => 60_000,
            _ => null,
        };
        return digits < 16 && decimal.TryParse(value[..digits], CultureInfo.InvariantCulture, out var written)
            && written * factor is { } number && number % 1 == 0 && number >= setting.Min && number <= setting.Max
            ? with(node, number) : null;
    }

    [GeneratedRegex(@"(^[ \t]*|--)(?<key>cluster-(enabled|node-timeout|require-full-coverage))[""']?,?[ \t]+"
        + @"(?<value>""[^""]*""|'[^']*'|[^\s""',\]]+)",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase)]
    private static partial Regex RedisSetting();

    // As redis-cli 8.8 prints it: numbered on a terminal, plain in a pipe, and with an arrow in protocol 3.
    [GeneratedRegex(@"^ *(\d+[)#] )?""?(?<key>cluster-(node-timeout|require-full-coverage))""?"
        + @"(\r?\n *(\d+\) )?| => )""?(?<value>\d+|yes|no)""?\r?$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex RedisReply();

    [GeneratedRegex(@"^[ \t#]*cluster-(enabled|node-timeout)[ \t]",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex RedisLine();

    [GeneratedRegex(@"^(?<key>phi_convict_threshold):[ \t]*(?<value>\S+)", RegexOptions.NonBacktracking)]
    private static partial Regex CassandraSetting();

    [GeneratedRegex(@"^(phi_convict_threshold|seed_provider|endpoint_snitch|num_tokens):",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex CassandraMark();

    [GeneratedRegex(@"^[ \t]*include[ \t]",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex Include();

    // The first setting is the timeout.
    private sealed record Format(
        string Program, GossipNodeOptions Defaults, string Separator, decimal Step,
        (string Key, RunSetting<GossipNodeOptions> Setting)[] Settings, string Limits);
}
