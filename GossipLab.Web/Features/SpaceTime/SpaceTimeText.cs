namespace GossipLab.Web.Features.SpaceTime;

/// <summary>The texts of the space-time diagram.</summary>
internal static class SpaceTimeText
{
    public const string Tab = "Space-time";
    public const string Title = "Space-time diagram";
    public const string Axis = "Axis";
    public const string TrueTime = "True time";
    public const string EventOrder = "Event order";
    public const string Cone = "Causes and effects";
    public const string All = "All";
    public const string Past = "Past";
    public const string Future = "Future";
    public const string Both = "Both";
    public const string ZoomIn = "Zoom in";
    public const string ZoomOut = "Zoom out";
    public const string Fit = "Fit";
    public const string HowTo = "How to read this";
    public const string Large = "Enlarge";
    public const string Small = "Back to the lab";
    public const string Hide =
        "Lines to hide, for example n0-n3, n9; messages through them stay visible as dashed lines";
    public const string HidePlaceholder = "Hide n0-n3";
    public const string Hint =
        "Select an event or a message; Past and Future then show only its causes and effects.";

    public const string Line = "Node";
    public const string Event = "Event";
    public const string CausedBy = "Caused by";
    public const string Timer = "a timer of the node";
    public const string Beginning = "the node's start";
    public const string You = "you";
    public const string Earlier = "an event that is no longer stored";

    public static IReadOnlyList<string> How { get; } =
    [
        "Each line is a node. Time runs to the right, or down on a phone.",
        "A slanted line is a message from one node to another. The steeper the line, the faster the message.",
        "A line with a red cross at its end is a lost message. A dashed line is a message in flight.",
        "A colored line means that the node holds a value. The color spreads from line to line.",
        "One event can affect another only if lines lead forward in time from the first to the second.",
        "Select an event and then Past to see everything that can have caused it.",
        "Event order gives each event the same space; ≈ marks periods of true time with few events.",
        "Select a node in the lab: a second stroke marks the lines of nodes that suspect it or believe it dead.",
    ];

    public static string Described(string count) =>
        $"Space-time diagram of {count} events. Left and right move along the line of a node, up and down "
        + "along a message, Enter explains the event. The table shows the same data.";

    public static string Latest(string count, string forgotten) =>
        $"The latest {count} events; {forgotten} older ones are not drawn.";

    public static string TableOf(string rows, string count) => $"The latest {rows} of {count} events";
}

/// <summary>The test ids of the space-time diagram.</summary>
internal static class SpaceTimeTestIds
{
    public const string SpaceTime = "space-time";
    public const string Canvas = "space-time-canvas";
    public const string True = "space-time-true";
    public const string Order = "space-time-order";
    public const string Svg = "space-time-svg";
    public const string Table = "space-time-table";
    public const string TableToggle = "space-time-table-toggle";
    public const string Help = "space-time-help";
    public const string How = "space-time-how";
    public const string Large = "space-time-large";
    public const string Hide = "space-time-hide";
    public const string Told = "space-time-told";
    public const string Why = "space-time-why";
    public const string Go = "space-time-go";
    public const string ConePrefix = "cone-";
}
