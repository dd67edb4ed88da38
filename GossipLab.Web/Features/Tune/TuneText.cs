using System.Globalization;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Programs;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Core.Settings;
using GossipLab.Operations.Tuning;

namespace GossipLab.Web.Features.Tune;

/// <summary>The texts of the search for settings.</summary>
internal static class TuneText
{
    public const string Title = "Tune my cluster";
    public const string Lead =
        "Paste your configuration and enter the size of your cluster. GossipLab simulates it, and finds a small "
        + "change that keeps healthy nodes from being declared dead.";

    public const string Diagnose = "You do not know the loss or which nodes are overloaded? Start with your logs.";

    public const string Configuration = "Configuration";
    public const string Preset = "Start from";
    public const string OwnText = "Your own text";
    public const string Text = "Configuration, file or command line";
    public const string Upload = "Or open files";
    public const string UploadHint =
        "Several files are merged as Consul does with -config-dir: by name, and the last value of a key counts";

    public const string ReadOnly = "This text is too long to be edited here. Change the file, and open it again.";
    public const string Pool = "Pool";
    public const string Program = "Read as";
    public const string Automatic = "Automatic";
    public const string Group = "The members differ. Judge those at";
    public const string Cluster = "Cluster";
    public const string Nodes = "Nodes";
    public const string Loss = "Packet loss (%)";
    public const string LatencyFrom = "Min latency (ms)";
    public const string LatencyTo = "Max latency (ms)";
    public const string Zones = "Zones";
    public const string BetweenZones = "Extra latency between zones (ms)";
    public const string SlowNodes = "Overloaded nodes";
    public const string SlowBy = "Overload: time per message (ms)";
    public const string Stall = "Overload: stall every 10 s (ms)";
    public const string More = "more";
    public const string Fewer = "fewer";
    public const string MoreFields = "Latency, zones, overload and effort";
    public const string EmptyLimit = "An empty field uses the default for this size and these settings.";
    public const string NoLimit = "no limit";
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
    public const string Shared = "Whoever has the address of this page can read the configuration, with its keys.";
    public const string Pipeline = "Check it in a pipeline";
    public const string PipelineNote = "It exits with 3 if the settings in the file break one of these limits.";
    public const string ModelKey = "model: too rare or too large to simulate directly; a formula takes part.";
    public const string Again = "Search again";
    public const string Figure = "Figure";
    public const string OpenRun = "Open one of its runs in the lab";
    public const string NotWritten =
        "GossipLab cannot write these settings for every member without changing other parts. Enter them by hand.";

    public const string RollOut = "Restart the members with it, one after the other. A reload is not enough.";
    public const string Diff = "Changes to your configuration";
    public const string Copy = "Copy file";
    public const string CopySettings = "Copy settings";
    public const string Save = "Save file";
    public const string Copied = "The configuration was copied.";
    public const string NotCopied = "The browser did not allow copying. Save the file instead.";
    public const string HeatMap = "False deaths per day";
    public const string Statistics = "Method and statistics";
    public const string MethodTitle = "Method";
    public const string TradeOff = "Trade-off";
    public const string TradeOffLead =
        "A bar reaches from the lower to the upper bound; an arrow means that only the upper bound is known. Only the "
        + "given and the best settings get the 59 crashes that it takes to say \"holds\".";

    public const string Table = "All settings tried";
    public const string Change = "Change";
    public const string VerdictColumn = "Verdict";
    public const string Crashes = "Crashes simulated";
    public const string CsvFile = "Download the table (CSV)";
    public const string NoRun = "–";
    public const string SoFar = "So far:";
    public const string DeathAxis = "False deaths per day";
    public const string DetectAxis = "Time until all healthy nodes detect a crash (p95)";
    public const string SizeKey = "size: bytes per second";
    public const string LimitKey = "limit";

    public static readonly string[] Method =
    [
        "A false death is a healthy, running node that a healthy node believes dead. It counts once, no matter how "
            + "many nodes believe it. (The lab counts every observer, and overloaded nodes, too.)",
        "\"holds\" means that the upper bound is within the limit, \"breaks\" that the lower bound is above it. Bounds "
            + "of counts have 95 % confidence. Those of the model also allow for an error of a factor of 2, or of 10 "
            + "with 3 or 4 nodes. Deaths that were counted are never overruled by it.",
        "Loss hits UDP and TCP alike, at random. Loss in bursts, and nodes that are overloaded only at times, are not "
            + "simulated.",
        "Bytes are those of the messages, without UDP and IP headers, and without encryption. Compression is not "
            + "included: memberlist has it on by default, and it shortens full exchanges to about a ninth.",
    ];

    public static readonly (int Factor, string Name)[] Efforts =
        [(1, "Standard"), (4, "4 times the runs"), (TuningPlan.MaxEffort, "16 times the runs")];

    public static string TooLong(int most) =>
        string.Create(CultureInfo.InvariantCulture, $"Configuration: the files are longer than {most:N0} bytes.");

    public static string TooManyFiles(int most) => $"Configuration: choose at most {most} files.";

    public static string OutOfRange(string field, double least, double most) => string.Create(
        CultureInfo.InvariantCulture, $"{field} must be {least:0.###} to {most:#,0.###}.");

    public static string PoolName(GossipPool pool) => pool == GossipPool.Lan ? "Consul's LAN" : "Consul's WAN";

    public static string Format(ProgramDefinition? program) => program is null ? "Not recognized."
        : $"Read as a configuration of {program.Title}. {program.SettingsNote}".TrimEnd();

    public static string NoteKind(ConfigurationNoteKind kind) => kind switch
    {
        ConfigurationNoteKind.Error => "Error",
        ConfigurationNoteKind.Warning => "Warning",
        ConfigurationNoteKind.Ignored => "Ignored",
        _ => "Used",
    };

    public static string Place(ConfigurationNote note)
    {
        if (note.Line == 0)
        {
            return "whole text";
        }

        return $"line {note.Line}" + (note.Kind == ConfigurationNoteKind.Error ? $", column {note.Column}" : "");
    }

    public static string IgnoredKeys(int count) => count == 1
        ? "1 key that is not simulated, with the reason" : $"{count} keys that are not simulated, with reasons";

    public static string Progress(TuningPicture picture, int runs) =>
        $"{TuningMethod.Stage(picture)}: run {TuningFigures.Number(runs + 1)}";

    public static string SearchName(ProgramDefinition? program, TuningPlan plan) =>
        $"{program?.Name}, {TuningMethod.Cluster(plan.Cluster)}";

    public static string Finished(TuningPicture picture, int runs) =>
        $"{TuningFigures.Number(runs)} runs measured: {TuningMethod.Cluster(picture.Plan.Cluster)}";

    public static string Stopped(int runs) => $"Stopped after {TuningFigures.Number(runs)} runs.";

    public static string Limit(string? limit) => limit is null ? NoLimit : $"limit {limit}";

    public static string Limits(TuningLimits? limits)
    {
        if (limits is not { FalseDeathsPerDay: { } deaths, DetectWithin: { } within, BytesPerNodeSecond: { } bytes })
        {
            return "Limits";
        }

        var noun = deaths == 1 ? "death" : "deaths";
        return $"Limits: {TuningFigures.Number(deaths)} false {noun} a day, detection within "
            + $"{TuningFigures.Seconds(within.TotalSeconds)}, {TuningFigures.Bandwidth(bytes)}";
    }

    public static string Confirmed(TuningPlan plan, CandidateResult best) => best.FullSize is { Agrees: true }
        ? $"Runs with all {TuningFigures.Number(plan.Cluster.Nodes)} nodes confirm detection and bandwidth." : "";

    public static IEnumerable<string> Notes(CandidateResult given, CandidateResult best)
    {
        string?[] notes =
        [
            TuningMethod.WhyCounted(given) is { } ofGiven ? $"{YoursColumn}: {ofGiven}" : null,
            best != given && TuningMethod.WhyCounted(best) is { } ofBest ? $"{BestColumn(best)}: {ofBest}" : null,
            given.FalseDeaths.Basis == FalseDeathBasis.Model || best.FalseDeaths.Basis == FalseDeathBasis.Model
                ? ModelKey : null,
        ];
        return notes.OfType<string>();
    }

    public static string Point(CandidateResult finding) =>
        $"{TuningFigures.Rate(finding.FalseDeaths.PerDay)} false deaths per day"
        + $"{(finding.FalseDeaths.Basis == FalseDeathBasis.Model ? " (model)" : "")}, detection within "
        + $"{TuningFigures.Seconds(finding.Detection.Percentile95)}, {TuningFigures.Bandwidth(finding.Bytes.Value)}";

    // Null if the command has no option for something that was entered.
    public static string? CheckCommand(TuningPlan plan, GossipPool pool, ProgramDefinition? chosen = null)
    {
        var cluster = plan.Cluster;
        var limits = plan.Limits;
        var usual = TuningCluster.Default;
        var isZoned = cluster.Zones > 1;
        var bytes = plan.OtherTraffic is null || plan.LimitsOtherTraffic ? limits.BytesPerNodeSecond : null;
        (string Name, double? Value)[] options =
        [
            ("nodes", cluster.Nodes), ("loss", (double)(100 * cluster.Loss.ToDecimal())),
            ("overloaded", cluster.SlowNodes), ("zones", isZoned ? cluster.Zones : null),
            ("zone-latency", isZoned ? cluster.LatencyBetweenZones.TotalMilliseconds : null),
            ("max-false-deaths", limits.FalseDeathsPerDay), ("max-overloaded-deaths", limits.SlowDeathsPerDay),
            ("detect-within", limits.DetectWithin?.TotalSeconds), ("max-bandwidth", bytes / 1_000),
        ];
        if (cluster.Latency != usual.Latency || cluster.TimePerMessage != usual.TimePerMessage
            || cluster.PauseDuration != usual.PauseDuration)
        {
            return null;
        }

        var program = chosen is null ? "" : $" --program {chosen.Key}";
        return $"gossiplab tune FILE --check{program}{(pool == GossipPool.Wan ? " --wan" : "")}" + string.Concat(
            options.Where(option => option.Value is not null)
                .Select(option => FormattableString.Invariant($" --{option.Name} {option.Value}")));
    }

    public static string HeatMiddle(double limit) => $"near {TuningFigures.Number(limit)}";

    // The grid lies around the nearest settings that the search tries, which need not be the given ones.
    public static string? HeatScope(TuningPicture picture)
    {
        var plan = picture.Plan;
        if (picture.Ranked.FirstOrDefault(one => one.Candidate.IsOnGrid)?.Candidate.Options is not { } cell)
        {
            return null;
        }

        var changed = TuningPlan.Varied.Except([plan.Axes.Column, plan.Axes.Row])
            .Where(setting => setting.Differs(cell, plan.Options)).ToList();
        string?[] sentences =
        [
            changed.Count == 0 ? null : $"Unlike your settings, all cells have: {Settings(cell, changed)}.",
            picture is { HasAnswer: true, Best.Candidate: { IsOnGrid: false, Index: > 0 } }
                ? "The settings of the answer lie outside of this map." : null,
        ];
        return sentences.Any(sentence => sentence is not null) ? string.Join(' ', sentences.OfType<string>()) : null;
    }

    public static string HeatKey(TuningPicture picture) =>
        (picture.Ranked.Any(one => one.FalseDeaths.Basis == FalseDeathBasis.Model) ? "Rare deaths: model. " : "")
        + "Stripes: the settings break another limit. Each cell opens one of its runs.";

    public static string? OtherLimit(CandidateResult cell) => cell switch
    {
        { DetectionVerdict: TuningVerdict.Breaks } => "too slow",
        { TrafficVerdict: TuningVerdict.Breaks } => "traffic",
        { SlowDeathsVerdict: TuningVerdict.Breaks } => "overloaded",
        _ => null,
    };

    public static string Changes(TuningPlan plan, CandidateResult finding) => finding.Candidate.Index == 0
        ? YoursColumn(plan) : Settings(finding.Candidate.Options,
            TuningPlan.Varied.Where(setting => setting.Differs(finding.Candidate.Options, plan.Options)));

    public static string Yours(TuningPlan plan) => plan.HasUnreadSettings ? "as read" : "yours";

    public static string YoursColumn(TuningPlan plan) => plan.HasUnreadSettings ? "As read" : "Your settings";

    public static string ProfileName(int profile, string? yours, bool isBest) => (yours, isBest) switch
    {
        (not null, true) => $"{ProfileNames[profile]}, {yours} and the best",
        (not null, false) => $"{ProfileNames[profile]}, {yours}",
        (null, true) => $"{ProfileNames[profile]}, the best",
        (null, false) => ProfileNames[profile],
    };

    public static string BestColumn(CandidateResult best) =>
        best.Verdict == TuningVerdict.Holds ? "Recommended" : "Nearest";

    public static string BestName(CandidateResult best) =>
        best.Verdict == TuningVerdict.Holds ? "proposed" : "nearest";

    public static string Glyph(TuningVerdict verdict) => verdict switch
    {
        TuningVerdict.Holds => "✓",
        TuningVerdict.Breaks => "✗",
        _ => "?",
    };

    public static string Settings(MembershipOptions options, IEnumerable<RunSetting<MembershipOptions>> settings) =>
        string.Join(", ", settings.Select(setting =>
            $"{setting.Label.ToLowerInvariant()} {TuningFigures.Setting(setting.Get(options))}"));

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
    public const string Group = "tune-group";
    public const string Text = "tune-text";
    public const string File = "tune-file";
    public const string Notes = "tune-notes";
    public const string Submit = "tune-submit";
    public const string Error = "tune-fault";
    public const string Progress = "tune-progress";
    public const string Resume = "tune-resume";
    public const string Answer = "tune-answer";
    public const string Sentence = "tune-sentence";
    public const string Diff = "tune-diff";
    public const string Comparison = "tune-comparison";
    public const string NotWritten = "tune-not-written";
    public const string HeatMap = "tune-heat-map";
    public const string Method = "tune-method";
    public const string Limits = "tune-limits";
    public const string Chart = "tune-chart";
    public const string Table = "tune-table";
}
