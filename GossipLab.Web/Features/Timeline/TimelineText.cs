using GossipLab.Core.Primitives;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Timeline;

/// <summary>The texts of the timeline and its branches.</summary>
internal static class TimelineText
{
    public const string RuleBroken = "rule broken";

    public const string Title = "Timeline";
    public const string Start = "Go to start (Home)";
    public const string Live = "Live";
    public const string LiveHint = "Go to the latest moment of this branch (l)";
    public const string Paused = "Paused";
    public const string Replay = "Replay";
    public const string Fork = "Branch";
    public const string ForkHint = "Create a branch here (f). Actions in the past create one automatically.";
    public const string Branches = "Branches";
    public const string Rename = "Rename";
    public const string Save = "Save";
    public const string Name = "Branch name";
    public const string Delete = "Delete";
    public const string Compare = "Compare";
    public const string CompareHint = "Find the first difference from the parent branch (Shift+f)";
    public const string Comparing = "Comparing…";
    public const string Suspect = "suspected";
    public const string Dead = "believed dead";
    public const string Refuted = "refuted";
    public const string Cancel = "Stop here";
    public const string Marks = "Marks on the timeline";

    public static string Seconds(Instant at) => FormattableString.Invariant($"{at.Seconds:#,0.###} s");

    public static string Span(Instant from, Instant to) => $"{Seconds(from)} to {Seconds(to)}";

    public static string At(string moment, string edge) => $"{moment} of {edge}";

    public static string Replaying(string share) => $"Replaying: {share}";

    public static string More(string count) => $"and {count} more in the file";

    public static string Pin(string act, string moment) => $"{act}, {moment}";

    public static string FirstAt(string what, string moment) => $"{what} at {moment}";

    public static string Branch(string name, string moment) => $"{name}, branched at {moment}";
}

/// <summary>The test ids of the timeline and its branches.</summary>
internal static class TimelineTestIds
{
    public const string Timeline = "timeline";
    public const string Track = "timeline-track";
    public const string Labels = "timeline-labels";
    public const string Start = "timeline-start";
    public const string Live = "timeline-live";
    public const string Fork = "timeline-fork";
    public const string Cancel = "timeline-cancel";
    public const string PinPrefix = "timeline-pin-";
    public const string Branches = "lanes";
    public const string BranchPrefix = "lane-";
    public const string BranchRename = "lane-rename";
    public const string BranchName = "lane-name";
    public const string BranchDelete = "lane-delete";
    public const string BranchCompare = "lane-compare";
    public const string BranchDifference = "lane-difference";
}

/// <summary>Describes the first difference between two branches.</summary>
internal static class DifferenceText
{
    public static string None(string moment) => $"No difference up to {moment}.";

    public static string Unknown(string moment) =>
        $"No difference up to {moment}; the search ran out of time there.";

    public static string Because(string act, string moment) => $" Cause: \"{act}\" at {moment}.";

    public static string Found(string moment, string here, string there, string why) =>
        $"First difference at {moment}: here {here}; in the parent {there}.{why}";

    /// <summary>Returns the description.</summary>
    public static string Of(RunDifference found, Func<TraceEntry, string> describe)
    {
        if (!found.IsFound)
        {
            return found.IsComplete
                ? None(TimeText.Of(found.At)) : Unknown(TimeText.Of(found.At));
        }

        var here = found.First is { } first ? describe(first) : UiText.Labels.Nothing;
        var there = found.Second is { } second ? describe(second) : UiText.Labels.Nothing;
        var why = found.Cause is { } cause
            ? Because(CommandText.Of(cause.Command), TimeText.Of(cause.At)) : "";
        return Found(TimeText.Of(found.At), here, there, why);
    }
}
