using GossipLab.Core.Simulation;
using GossipLab.Core.Simulation.Checkpoints;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Features.Timeline;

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
