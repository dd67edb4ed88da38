using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Views.Texts;

namespace GossipLab.Views.Stage;

/// <summary>The texts of the caption below the stage.</summary>
internal static class CaptionText
{
    public const string Quiet = "No change of values or beliefs right now.";

    // The data of a user node can change unseen.
    public const string UserNodeQuiet = "Nothing to report right now.";

    public const string AttachQuiet = "No belief has changed yet. Changes appear here.";

    public const string RealQuiet = "Set a value or kill a node, and watch how the other nodes react.";
    public const string RealNothingHeard = "No reports received yet.";

    public const string EarlierWithoutTime = "Earlier: ";

    // A caption of an older event begins with its time, because the state may have changed since.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    public static string Earlier(string time) => $"At {time}: ";

    /// <summary>Returns the caption for a view in which the narrator says nothing.</summary>
    public static string QuietOf(ClusterView view) => view.Capabilities switch
    {
        _ when view is LabView { Scenario.UserCode: not null } => UserNodeQuiet,
        { KnowsTruth: true } => Quiet,
        { CanControl: true } => RealQuiet,
        _ => view.ObservedNodes == 0 ? RealNothingHeard : AttachQuiet,
    };

    /// <summary>Returns the words before a sentence about an older event; empty for any other sentence.</summary>
    /// <param name="view">The view with the sentence.</param>
    /// <param name="hasOtherClock">Whether the page counts time from another moment than the run.</param>
    public static string TimeOf(ClusterView view, bool hasOtherClock = false) => view.Sentence.At switch
    {
        { } at when view.Now - at > MaxAge && hasOtherClock => EarlierWithoutTime,
        { } at when view.Now - at > MaxAge => Earlier(TimeText.Of(at)),
        _ => "",
    };

    /// <summary>Returns the label of a button that sets a value, puts the first key or sends a message.</summary>
    public static string SetValue(ClusterView view, long value, string node) => view switch
    {
        { Items: not null } => FormattableString.Invariant($"Put a = {value} at {node}"),
        { Broadcast: not null } => BroadcastText.SendFrom(node),
        { Estimates: not null } => FigureText.SetOwnValue(value, node),
        _ => FormattableString.Invariant($"Set {value} at {node}"),
    };

    public static string Inspect(string node) => $"Inspect {node}";

    public static string ValueGone(string node) => $"No running node has the value that was set at {node}.";

    public static string ValueLost(string node) => $"{ValueGone(node)} Restart {node}, or set it elsewhere.";

    public static string Partitioned(int missing, long value) => FormattableString.Invariant(
        $"A partition separates {Quantity.Of(missing, "node")} from all that have {value}.");

    public static string Stopped(int missing, long value) => FormattableString.Invariant(
        $"All have stopped sending {value}, so {Quantity.Of(missing, "node")} will never receive it.");

    public static string Missed(MissedGoal missed)
    {
        var waited = Quantity.Of((int)missed.Waited.TotalMinutes, "minute");
        return missed.Goal switch
        {
            StepGoal.Change => $"No value or belief has changed for {waited}.",
            StepGoal.Informed => $"Stopped after {waited}: no new value has reached all nodes.",
            _ => $"Stopped after {waited}: the condition is still not true.",
        };
    }

    public static string RealHeard(string heard, string running) => $"{heard} of {running} reporting";

    public static string RealUnknown(string count) => $"{count} unknown";
}

/// <summary>The test ids of the caption below the stage.</summary>
internal static class CaptionTestIds
{
    public const string LiveRegion = "live-region";
    public const string Caption = "caption";
    public const string Node = "caption-node";
    public const string SetValue = "caption-set-value";
    public const string StatusNote = "status-note";
    public const string InformedCount = "informed-count";
}
