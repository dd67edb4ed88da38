using System.Globalization;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Views.Stage;

/// <summary>The texts of the stage and its legend.</summary>
internal static class StageText
{
    public const string Region = "Stage: drawing of the cluster";
    public const string Nodes = "Nodes";
    public const string Lens = "Point of view";
    public const string Reports = "All reports";
    public const string ReportsHint = "What the nodes report about each other (t)";
    public const string Truth = "Truth";
    public const string TruthHint = "Actual values and running processes (t)";
    public const string Fit = "Fit all nodes";
    public const string ZoomIn = "Zoom in";
    public const string ZoomOut = "Zoom out";
    public const string View = "View";
    public const string Unavailable =
        "This browser cannot show the drawing. Everything else works: the nodes are listed here, and the log and "
        + "the curve show what happens.";

    public const string Legend = "Legend";
    public const string AllEntries = "All";
    public const string AllEntriesHint = "Show the complete legend";
    public const string Isolate = "Show only these; press again to show all";
    public const string Lost = "The connection of the drawing was lost. Reconnecting…";
    public const string Informed = "informed";
    public const string DoesNotKnow = "not informed";
    public const string Stale = "older value";
    public const string Down = "not running";
    public const string Alive = "believed alive";
    public const string Suspect = "suspected";
    public const string Dead = "believed dead";
    public const string DeadToSome = "share that believes it dead or forgot it";
    public const string Forgotten = "forgotten by others";
    public const string Push = "value";
    public const string Pull = "request or feedback";
    public const string Ping = "ping";
    public const string Ack = "ack or nack";
    public const string Update = "membership update";
    public const string Sync = "full sync";
    public const string SuggestedNeighbors = "suggested neighbors";
    public const string Neighbors = "neighbors in the overlay";

    public const string Initial = "initial value";
    public const string Member = "member";
    public const string Left = "believed to have left";
    public const string Timer = "suspected: time left to refute";
    public const string ThisNode = "this node";
    public const string Tree = "who told whom first";
    public const string Probe = "earlier pings";
    public const string Sampled = "only some of the messages are drawn";
    public const string Redundant = "redundant message";
    public const string LostMessage = "lost message";
    public const string Silent = "stopped sending";
    public const string Gone = "has left";
    public const string Paused = "paused";
    public const string Slow = "slow";
    public const string Lossy = "loses messages";
    public const string Observer = "observer";
    public const string Partition = "partition";
    public const string CutOff = "cut off by a partition";
    public const string Groups = "cut off; only nodes with the same letter reach each other";
    public const string Cut = "cut link";
    public const string Subject = "Subject of the stage";
    public const string SubjectValue = "Value";
    public const string SubjectNone = "Members";
    public const string SubjectAll = "All messages";
    public const string SubjectAllHint = "Show all messages, also those that are not about the subject";
    public const string SummaryTitle = "Screen summary";
    public const string SummaryHint =
        "Tab reaches the nodes; arrows move between them, Enter inspects, i sets a value, k kills or restarts, "
        + "Space plays, the question mark lists all shortcuts.";

    public const string RealSummaryHint =
        "Tab reaches the nodes; arrows move between them, Enter inspects, i sets a value, k kills or restarts, z "
        + "pauses or resumes, t shows the view of the node.";

    public static string AsSeenByNode(string node) => $"As seen by {node}";

    public static string AsSeenByNodeHint(string node) => $"Value and beliefs of {node} (t)";

    public static string Value(long value, long generation) =>
        string.Create(CultureInfo.InvariantCulture, $"value {value} generation {generation}");

    public static string BelievedByObserver(string belief) => $"believed {belief} by the selected observer";

    public static string Holds(string values) => $"has {values}";

    public static string AlsoKeeps(long value) => string.Create(CultureInfo.InvariantCulture, $"also keeps {value}");

    /// <summary>Returns the legend of a gauge.</summary>
    /// <param name="gauge">The gauge.</param>
    /// <param name="subject">The observed member.</param>
    /// <param name="observer">The node whose gauges all discs show; null if each shows its own.</param>
    public static string Gauge(Gauge gauge, string subject, string? observer) =>
        $"{gauge.Name}{(observer is null ? "" : $" at {observer}")}: "
        + gauge.Meaning.Replace("{subject}", subject, StringComparison.Ordinal);

    public static string LensNote(string observer) => $"The rings show only what {observer} believes.";

    public static string DoesNotList(string node) => $"does not list {node}";

    public static string SubjectMemberHint(string node) => $"Show what each node believes about {node}";

    public static string Poster(int nodes) => $"{nodes} nodes in a ring";
}

/// <summary>The test ids of the stage and its legend.</summary>
internal static class StageTestIds
{
    public const string Stage = "stage";
    public const string Error = "stage-fault";
    public const string NodeList = "node-list";
    public const string NodePrefix = "node-";
    public const string ScreenSummary = "screen-summary";
    public const string Legend = "legend";
    public const string LegendAll = "legend-all";
    public const string LensTruth = "lens-truth";
    public const string LensNode = "lens-node";
    public const string SubjectValue = "subject-value";
    public const string SubjectAll = "subject-all";
    public const string SubjectPrefix = "subject-";
    public const string Fit = "fit";
    public const string ZoomIn = "zoom-in";
    public const string ZoomOut = "zoom-out";
    public const string Poster = "poster";
}
