namespace GossipLab.Web.Features.EventLog;

/// <summary>The texts of the event log.</summary>
internal static class EventLogText
{
    public const string Title = "Events";
    public const string TextFilter = "Text";
    public const string NodeFilter = "Node";
    public const string KindFilter = "Kind";
    public const string AllKinds = "All kinds";
    public const string ChangedOnly = "Only belief changes";
    public const string Follow = "Follow";
    public const string FollowHint = "Keep the newest event on top; turn off to keep the list still";
    public const string NothingYet = "No events yet. Press Play or a step button.";
    public const string ClearFilter = "Clear filter";

    public static string NoMatch(string all) => $"0 of {all} events match.";

    public static string Shown(string shown, string all) => shown == all ? $"{all} events" : $"{shown} of {all}";

    public static string Forgotten(string count) => $"{count} older events are no longer stored";

    public static string Newer(string count) => $"{count} newer";
}

/// <summary>The test ids of the event log.</summary>
internal static class EventLogTestIds
{
    public const string EventLog = "event-log";
    public const string Row = "log-row";
    public const string Text = "log-text";
    public const string Node = "log-node";
    public const string Kind = "log-kind";
    public const string ChangedOnly = "log-changed-only";
    public const string Follow = "log-follow";
    public const string Empty = "log-empty";
    public const string Clear = "log-clear";
}
