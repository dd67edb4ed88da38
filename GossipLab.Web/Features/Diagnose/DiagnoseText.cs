using System.Globalization;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Core.Protocol;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Diagnose;

/// <summary>The texts of the diagnosis of logs.</summary>
internal static class DiagnoseText
{
    public const string Title = "Diagnose my cluster";
    public const string Lead =
        "Healthy members are marked as failed? Open the logs of your Serf, Consul, Nomad, Loki, Redis, Valkey "
            + "or Cassandra cluster. GossipLab says who is down, and names each incident with its likely cause.";

    public const string Files = "Log files or archives, best one per member, and the configuration if you have it";
    public const string Text = "Or paste log lines";
    public const string Placeholder =
        "2026/12/24 12:05:06 [INFO] memberlist: Suspect n3 has failed, no acks received";

    public const string Start = "Find the cause";
    public const string Example = "Show an example";
    public const string ExampleTitle = "Example: the result for a recorded log";
    public const string Cancel = "Cancel";
    public const string Privacy = "The logs are read in the memory of this server and are not stored.";
    public const string HowTo = "How to get useful logs";
    public const string HowToText =
        "Level DEBUG also shows pings without an answer, so more causes can be told apart. Logs of several members "
        + "show who accused whom. A few minutes around the problem are enough.";

    public const string Next = "What to do";
    public const string SpeaksFor = "speaks for it";
    public const string SpeaksAgainst = "speaks against it";
    public const string Matrix = "Who accused whom";
    public const string MatrixLead = "Counts for the whole time of the logs, also of faults that are over.";
    public const string MatrixCorner = "accuser ↓, accused →";
    public const string Timeline = "Timeline";
    public const string TimelineLead =
        "A line is one member. An empty place does not prove health: a fault need not show in the logs.";

    public static string TimelineLimit(int shown, int all) =>
        FormattableString.Invariant($"Shown are the {shown} of {all:N0} members with the most problems in this time.");

    public const string Roles = "Primaries and replicas";
    public const string RolesKey = "One row for each log. \"Not flagged\" does not prove health.";
    public const string Node = "Node";
    public const string Role = "Role in its last line";
    public const string StateAtEnd = "At the end";
    public const string ShownTime = "Time shown";
    public const string WholeLogs = "Whole logs (marks have a minimum width)";
    public const string Members = "Members";
    public const string Member = "Member";
    public const string Received = "Was suspected";
    public const string Made = "Suspected others";
    public const string Unanswered = "Pings it did not answer";
    public const string GotNone = "Pings it got no answer to";
    public const string Refutations = "Max refutations per minute";
    public const string LongestGap = "Longest gap in its log (s)";
    public const string Confirmations = "Max peer confirmations";
    public const string HealthScore = "Max health score";
    public const string MembersKey =
        "A dash: the logs do not tell. Pings are logged only at level DEBUG. Peer confirmations: further members that "
        + "suspected it when it was declared failed. Health score: 0 is healthy; an agent "
        + "writes it to its log only after the signal USR1. Lines of the WAN pool that repeat a fault do not count.";

    public const string HasLog = "Log";
    public const string Present = "read";
    public const string Missing = "missing";
    public const string Suspected = "suspected";
    public const string Failed = "listed as failed, or removed for that";
    public const string DataLoss = "Data loss?";
    public const string DataMayBeLost = "data may be lost";
    public const string NoLeader = "No leader";
    public const string NoServerLeads = "no server leads";
    public const string LeaderMissed = "Leader missed";
    public const string LeaderMissedBySome = "some members found no leader or server (rejected ones aside)";
    public const string Away = "down, left or not rejoined";
    public const string CutOff = "cut off";
    public const string MissedByImpaired = "missed only by cut-off or faulty members";
    public const string OneSided = "failed for a few, who may be cut off";
    public const string StateUnknown = "state unknown";
    public const string WithoutVote = "runs, but may have no vote";
    public const string Impaired = "in another incident, such as a blocked port";
    public const string LastsAtEnd = "lasts at the end of the logs";
    public const string OverAtEnd = "over by the end of the logs";
    public const string SecondPool = "missed in the WAN pool";
    public const string Restarted = "restart";
    public const string Refuted = "refutation";
    public const string Gap = "gap in its log (10 s or more)";
    public const string Checked = "Simulation";
    public const string Messages = "What the messages mean";
    public const string AllMessages = "All known messages";
    public const string GuideTitle = "Messages of memberlist, Consul, Loki, Redis and others";
    public const string GuideLead = "What each message means, and whether it needs action.";
    public const string GuideLink = "Find the cause in your logs";
    public const string Figure = "Figure";
    public const string InLogs = "Logs";
    public const string InSimulation = "Simulation";
    public const string Differs = "differs";
    public const string EffectNow = "Effect now:";
    public const string Interruptions = "Effect on clients";
    public const string FurtherEffects = "Other effects on clients";
    public const string UnknownWarnings = "Other warnings";
    public const string Replay = "Replay in the lab";
    public const string Tune = "Find settings";
    public const string NothingChosen = "Choose a log file, or paste log lines.";
    public const string Pasted = "pasted text";
    public const string Canceled = "Canceled.";
    public const string Broken =
        "The file could not be read. Is it complete, below 200 MB, and no longer written to? Try a copy of it.";

    private const int MaxWitnesses = 6;

    public static readonly (string Program, string Command)[] Commands =
    [
        ("Consul", "consul monitor -log-level=debug"),
        ("Serf", "serf monitor -log-level=debug"),
        ("Nomad", "nomad monitor -log-level=DEBUG"),
        ("Alertmanager", "alertmanager --log.level=debug"),
        ("systemd", "journalctl -u consul --since -1h"),
        ("Kubernetes", "kubectl logs -l app=consul --prefix --timestamps --tail=-1"),
    ];

    public static string TooLong(long most) => string.Create(CultureInfo.InvariantCulture,
        $"Only the first {most / 1_000_000:N0} MB were read. Choose the part around the problem.");

    public static string Reading(double share, long lines) => string.Create(
        CultureInfo.InvariantCulture, $"{100 * share:0} % read, {lines:N0} lines about the cluster");

    public static string Read(ClusterLog log) => string.Create(CultureInfo.InvariantCulture,
        $"{log.Lines:N0} {(log.Lines == 1 ? "line" : "lines")} read, ") + string.Create(
        CultureInfo.InvariantCulture,
        $"{log.KnownLines:N0} of them about the cluster, {log.DescribeMemberCount()}.");

    public static string Lines(long count) => string.Create(
        CultureInfo.InvariantCulture, $"{count:N0} {(count == 1 ? "line" : "lines")}");

    public static string HarmlessMessages(int count) => string.Create(
        CultureInfo.InvariantCulture, $"{count:N0} harmless {(count == 1 ? "message" : "messages")}");

    public static string EarlierLosses(int count) => string.Create(
        CultureInfo.InvariantCulture, $"{count:N0} earlier {(count == 1 ? "warning" : "warnings")} of lost writes");

    public static string Pair(string accuser, string accused, Accusations count) => string.Create(
        CultureInfo.InvariantCulture, $"{accuser} suspected {accused} {count.Suspicions:N0} times and got no "
            + $"answer to {count.FailedPings:N0} pings in time");

    public static string When(ClusterDiagnosis diagnosis, LikelyCause incident) =>
        UiSentence.Of(diagnosis.Describe(incident));

    public static string LastLine(ShardMember node, TimeFormat times) => $"last line {times.Write(node.LastLine)}";

    public static string Heading(ClusterDiagnosis diagnosis) => diagnosis.Verdict switch
    {
        DiagnosisVerdict.Explained when diagnosis.Incidents.Count is > 1 and var count =>
            string.Create(CultureInfo.InvariantCulture, $"{count} incidents"),
        DiagnosisVerdict.Explained => "Likely cause",
        DiagnosisVerdict.Healthy => "No problem found",
        DiagnosisVerdict.Unclear when diagnosis.Incidents.Any(one => one.Kind != FaultKind.Unknown) =>
            "The logs explain only a part",
        DiagnosisVerdict.Unclear when diagnosis.Incidents.Count > 0 => "A problem, but no certain cause",
        DiagnosisVerdict.Unclear => "The logs do not tell",
        _ => "This is not a log that GossipLab reads",
    };

    public static string Marks(IEnumerable<(string Meaning, int Count)> marks) => string.Join(", ", marks
        .Where(one => one.Count > 0)
        .Select(one => string.Create(CultureInfo.InvariantCulture, $"{one.Meaning}: {one.Count:N0}"))
        .DefaultIfEmpty("no marks"));

    public static string Range(TimelineRange range, TimeFormat times)
    {
        var ofEnd = range.From.Days == range.To.Days ? default : times;
        return $"{times.Write(range.From)} to {ofEnd.Write(range.To)}";
    }

    public static string MissedBy(IReadOnlyList<string> witnesses) =>
        $"missed by {string.Join(", ", witnesses.Take(MaxWitnesses))}"
            + (witnesses.Count > MaxWitnesses ? " and others" : "");

    public static string NodeNames(IEnumerable<(string Member, NodeId Node)> names) =>
        $"In the lab, {string.Join(", ", names.Select(name => $"{name.Member} is node {name.Node}"))}.";

    public static string Hidden(int members) => string.Create(
        CultureInfo.InvariantCulture, $"{members:N0} members with fewer problems are not shown.");
}

/// <summary>The test ids of the diagnosis of logs.</summary>
internal static class DiagnoseTestIds
{
    public const string Diagnose = "diagnose";
    public const string Text = "diagnose-text";
    public const string Files = "diagnose-files";
    public const string Submit = "diagnose-submit";
    public const string Example = "diagnose-example";
    public const string ExampleAnswer = "diagnose-example-answer";
    public const string Cancel = "diagnose-cancel";
    public const string Progress = "diagnose-progress";
    public const string Error = "diagnose-error";
    public const string Answer = "diagnose-answer";
    public const string State = "diagnose-state";
    public const string EffectNow = "diagnose-effect-now";
    public const string EarlierLosses = "diagnose-earlier-losses";
    public const string Incident = "diagnose-incident";
    public const string Advice = "diagnose-advice";
    public const string Matrix = "diagnose-matrix";
    public const string Timeline = "diagnose-timeline";
    public const string ShownTime = "diagnose-shown-time";
    public const string Members = "diagnose-members";
    public const string Roles = "diagnose-roles";
    public const string Check = "diagnose-check";
    public const string Messages = "diagnose-messages";
    public const string Guide = "diagnose-guide";
    public const string Replay = "diagnose-replay";
    public const string Tune = "diagnose-tune";
}
