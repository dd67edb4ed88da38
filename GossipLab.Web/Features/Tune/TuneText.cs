using System.Globalization;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Core.Settings;
using GossipLab.Services.Scheduling;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Features.Tune;

/// <summary>The texts of the search for settings.</summary>
internal static class TuneText
{
    public const string Title = "Tune my cluster";
    public const string Lead =
        "Paste your configuration, and describe your network and your limits. The engine simulates your cluster "
        + "hundreds of times with your settings and with others, and shows which settings stay within the limits.";

    public const string Diagnose = "You do not know the loss or which nodes are overloaded? Start with your logs.";

    public const string Configuration = "Configuration";
    public const string Preset = "Start from";
    public const string Text = "Configuration, file or command line";
    public const string Upload = "Or open files";
    public const string UploadHint =
        "Several files are merged as Consul does with -config-dir: by name, and the last value of a key counts";

    public const string ReadOnly = "This text is too long to be edited here. Change the file, and open it again.";
    public const string Pool = "Pool";
    public const string Program = "Read as";
    public const string Cluster = "Cluster and network";
    public const string Nodes = "Nodes";
    public const string Loss = "Datagram loss (%)";
    public const string LatencyFrom = "Min latency (ms)";
    public const string LatencyTo = "Max latency (ms)";
    public const string Zones = "Zones";
    public const string BetweenZones = "Extra latency between zones (ms)";
    public const string SlowNodes = "Overloaded nodes";
    public const string SlowBy = "Extra delay per message (ms)";
    public const string Stall = "Stall every 10 s (ms)";
    public const string Limits = "Limits (empty: none)";
    public const string DetectWithin = "Detect crashes within (s)";
    public const string FalseDeaths = "Max false deaths per day";
    public const string SlowDeaths = "Max false deaths of overloaded nodes per day";
    public const string Kilobytes = "Max bandwidth per node (kB/s, uncompressed)";
    public const string Effort = "Effort";
    public const string Start = "Find settings";
    public const string Resume = "Continue";
    public const string Others = "Your searches";
    public const string Unknown = "This server no longer has that search. Start it again.";
    public const string InvalidText = "Configuration: correct the lines marked as errors.";
    public const string NoText = "Configuration: the file is not a text file.";
    public const string Answer = "Answer";
    public const string Wait =
        "Each of the settings is simulated a few times first. The first answer appears after that.";

    public const string Measured = "Measured";
    public const string LimitColumn = "Limit";
    public const string YoursColumn = "Your settings";
    public const string KnownAfter = "Time until all healthy nodes detect a crash (p95)";
    public const string HealthyDeaths = "False deaths of healthy nodes per day";
    public const string SlowDeclared = "False deaths of overloaded nodes per day";
    public const string Sends = "Bandwidth per node";
    public const string RunsBehind = "Number of runs";
    public const string HowSure = "Confidence for each limit";
    public const string ComparisonKey =
        "In brackets and after ≤: bounds with 95 % confidence. \"open\": there are too few runs to decide. Each "
        + "figure opens one of its runs.";

    public const string NotWritten =
        "GossipLab cannot write these settings into your text without changing other parts of it. Enter them by hand.";

    public const string RollOut =
        "Use the same configuration on all members. They read these settings at start: a reload is not enough.";

    public const string Region = "Region";
    public const string TradeOff = "Trade-off";
    public const string TradeOffLead =
        "Further left: crashes are detected sooner. Lower: fewer false deaths. A bar reaches from the lower to the "
        + "upper bound, 95 % each; an arrow below the upper bound means that no false death was observed.";

    public const string Table = "Table of all settings";
    public const string Snippet = "Recommended configuration";
    public const string SameSnippet = "Your configuration, unchanged";
    public const string NearestSnippet = "Nearest configuration tried: it breaks a limit";
    public const string Copy = "Copy";
    public const string Save = "Save";
    public const string Copied = "The configuration was copied.";
    public const string NotCopied = "The browser did not allow copying. Select the text and copy it yourself.";
    public const string Yours = "yours";
    public const string Setting = "Setting";
    public const string MedianRun = "median run";
    public const string WorstRun = "run with a false death";
    public const string CsvFile = "CSV";
    public const string NoRun = "not simulated";
    public const string Method =
        "All figures are measured in runs of the engine, and each figure links to its run. In each run one healthy "
        + "node crashes. A false death is a healthy, running node that a healthy node believes dead; it counts "
        + "once, no matter how many nodes believe it, until no node does. (The lab counts every observer, and "
        + "overloaded nodes, too.) Bytes are those of the messages, without UDP and IP headers, and without "
        + "encryption. Compression is not included: memberlist has it on by default, and it shortens full "
        + "exchanges to about a ninth. Full exchanges count with their average cost, because a run is often "
        + "shorter than the time between two of them. \"95 %\" is a confidence level: of 20 such statements about "
        + "other clusters one may be wrong. Rates too low for the number of runs are not extrapolated. "
        + "Simulated loss spares pings over TCP, so at high loss a real cluster has more false suspicions.";

    public const string SoFar = "So far:";
    public const string OpenMedian = "Open the median run, just before its crash";
    public const string OpenWorst = "Open a run with a false death, just before it";
    public const string DeathAxis = "False deaths per day";
    public const string DetectAxis = "Time until all healthy nodes detect a crash (p95)";
    public const string SizeKey = "size: bytes per second";
    public const string LimitKey = "limit";
    public const string RegionKey =
        "Each cell shows: seconds until all nodes detect a crash (p95), false deaths of healthy nodes per day, the "
        + "same for overloaded nodes, bytes per second and node. \"holds\" and \"breaks\" are stated with 95 % "
        + "confidence for each limit; \"open\" means that the cell has too few runs to decide. The search gives "
        + "most runs to the best settings; more effort decides more cells.";

    public static readonly (int Runs, string Name)[] Efforts =
        [
        (240, "240 runs: can resolve 40 false deaths per day"), (2_400, "2,400 runs: can resolve 3 per day"),
        (9_600, "9,600 runs: can resolve 1 per day"),
    ];

    public static string TooLong(int most) =>
        string.Create(CultureInfo.InvariantCulture, $"Configuration: the files are longer than {most:N0} bytes.");

    public static string TooManyFiles(int most) => $"Configuration: choose at most {most} files.";

    public static string OutOfRange(string field, double least, double most) => string.Create(
        CultureInfo.InvariantCulture, $"{field} must be {least:0.###} to {most:#,0.###}.");

    public static string PoolName(GossipPool pool) => pool == GossipPool.Lan ? "Consul's LAN" : "Consul's WAN";

    public static string ProgramName(GossipProgram program) => program switch
    {
        GossipProgram.Unknown => "Automatic",
        GossipProgram.Memberlist => "memberlist",
        GossipProgram.Loki => "Loki, Mimir, Cortex",
        _ => $"{program}",
    };

    public static string Format(GossipProgram program) => program switch
    {
        GossipProgram.Unknown => "Not recognized.",
        GossipProgram.Consul => "Read as a Consul agent's configuration.",
        GossipProgram.Nomad => "Read as a Nomad agent's configuration.",
        GossipProgram.Serf => "Read as a Serf agent's configuration. It can only choose between the profiles lan, "
            + "wan and local: these three are measured.",
        GossipProgram.Memberlist => "Read as memberlist's Config with Go's field names.",
        GossipProgram.Loki => "Read as the gossip settings of Loki, Mimir or Cortex. These programs fix the "
            + "probes: one every 5 s, with a timeout of 2 s and without a ping over TCP.",
        GossipProgram.Tempo => "Read as the gossip settings of Tempo. It fixes the probes: one every 5 s, with a "
            + "timeout of 2 s and without a ping over TCP.",
        _ => "Read as the gossip settings of Alertmanager, on its own or within Grafana.",
    };

    public static string NoteKind(ConfigurationNoteKind kind) => kind switch
    {
        ConfigurationNoteKind.Error => "Error",
        ConfigurationNoteKind.Warning => "Warning",
        ConfigurationNoteKind.Ignored => "Ignored",
        _ => "Used",
    };

    public static string Place(ConfigurationNote note) => note.Line == 0 ? "whole text"
        : $"line {note.Line}" + (note.Kind == ConfigurationNoteKind.Error ? $", column {note.Column}" : "");

    public static string IgnoredKeys(int count) => count == 1
        ? "1 key that is not simulated, with the reason" : $"{count} keys that are not simulated, with reasons";

    public static string Progress(int done, int needed, TimeSpan? left) => string.Create(
        CultureInfo.InvariantCulture, $"{done:N0} of {needed:N0} runs{JobText.Left(left)}");

    public static string SearchName(GossipProgram program, TuningPlan plan) => string.Create(
        CultureInfo.InvariantCulture, $"{program}, {plan.Cluster.Nodes:N0} nodes, {plan.Runs:N0} runs");

    public static string Finished(int runs) =>
        string.Create(CultureInfo.InvariantCulture, $"{runs:N0} runs measured");

    public static string Stopped(int runs) =>
        string.Create(CultureInfo.InvariantCulture, $"Stopped after {runs:N0} runs. Their results are below.");

    public static string Model(TuningPlan plan, MembershipOptions options)
    {
        var (shortest, longest) = plan.Suspicions(options);
        var late = longest > plan.CountingStart(options)
            ? $" False deaths are counted from {plan.CountingStart(options).TotalSeconds:0} s on, before the "
                + "longest suspicion ends: deaths without confirmations are undercounted." : "";
        return string.Create(CultureInfo.InvariantCulture,
            $"Model: by memberlist's formula a suspicion lasts {shortest.TotalSeconds:0.0} s"
            + $"{(longest > shortest ? $" to {longest.TotalSeconds:0.0} s" : "")} "
            + $"among {plan.Cluster.Nodes} nodes.{late}");
    }

    public static string Point(CandidateResult finding, string rate) => string.Create(CultureInfo.InvariantCulture,
        $"{Verdict(finding.Verdict)}: {Settings(finding.Candidate.Options)}; detected after "
        + $"{finding.Detection.Percentile95:0.0} s, false deaths per day {rate}, {finding.Bytes.Value:0} B/s; "
        + $"opens the median run");

    public static string RegionLead(TuningPlan plan) =>
        $"{plan.Axes.Column.Label} against {plan.Axes.Row.Label.ToLowerInvariant()}."
        + (plan.CanChange(nameof(MembershipOptions.ProbeInterval))
            ? " The probe timeout changes in proportion." : "")
        + " Each cell opens its median run.";

    public static string SlowAside(string rate) => $"overloaded {rate}\u00a0/\u00a0day,";

    public static string ProfileName(int profile, bool isYours, bool isBest) => ProfileNames[profile]
        + (isYours && isBest ? ", yours and the best" : isYours ? ", yours" : isBest ? ", the best" : "");

    public static string BestColumn(CandidateResult best) =>
        best.Verdict == TuningVerdict.Breaks ? "Nearest" : "Recommended";

    public static string BestName(CandidateResult best) =>
        best.Verdict == TuningVerdict.Breaks ? "nearest" : "recommended";

    public static string Verdict(TuningVerdict verdict) => verdict switch
    {
        TuningVerdict.Holds => "holds",
        TuningVerdict.Breaks => "breaks",
        _ => "open",
    };

    public static string Glyph(TuningVerdict verdict) => verdict switch
    {
        TuningVerdict.Holds => "✓",
        TuningVerdict.Breaks => "✗",
        _ => "?",
    };

    public static string Settings(MembershipOptions options) =>
        string.Join(", ", TuningPlan.Varied.Select(setting =>
            $"{setting.Label.ToLowerInvariant()} {(setting.Get(options) is TimeSpan span
                ? GoDuration.Write(span) : SettingText.Write(setting, options))}"));

    // In the order of the profiles of a Serf configuration.
    private static readonly string[] ProfileNames = ["lan", "wan", "local"];
}

/// <summary>The test ids of the search for settings.</summary>
internal static class TuneTestIds
{
    public const string Diagnose = "tune-diagnose";
    public const string Tune = "tune";
    public const string Preset = "tune-preset";
    public const string Program = "tune-program";
    public const string Text = "tune-text";
    public const string File = "tune-file";
    public const string Notes = "tune-notes";
    public const string Submit = "tune-submit";
    public const string Error = "tune-fault";
    public const string Progress = "tune-progress";
    public const string Resume = "tune-resume";
    public const string Answer = "tune-answer";
    public const string Basis = "tune-basis";
    public const string Changes = "tune-changes";
    public const string Comparison = "tune-comparison";
    public const string Snippet = "tune-snippet";
    public const string NotWritten = "tune-not-written";
    public const string Region = "tune-region";
    public const string Chart = "tune-chart";
    public const string Table = "tune-table";
}
