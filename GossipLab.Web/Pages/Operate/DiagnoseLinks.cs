using System.Globalization;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Diagnose;
using GossipLab.Web.Features.Tune;
using Microsoft.AspNetCore.WebUtilities;

namespace GossipLab.Web.Pages.Operate;

/// <summary>Links from a diagnosis to the lab and to the search for settings, with the values from the logs.</summary>
internal static class DiagnoseLinks
{
    private const int MaxNamed = 3;
    private static readonly TimeSpan Before = TimeSpan.FromSeconds(1);

    /// <summary>Returns a link to a lab shortly before the fault; null if the simulator does not know the
    /// fault.</summary>
    public static string? ToLab(LogResult result)
    {
        if (result.Check is not { Replay: var replay })
        {
            return null;
        }

        return LabLinkWriter.Share(new LabLink
        {
            Scenario = replay.Scenario,
            StandAt = LogReplay.FaultAt - Before,
            PlaysOn = true,
            Selected = result.Diagnosis.Causes[0].Members is [var member, ..] ? replay.Nodes[member] : null,
        });
    }

    /// <summary>
    /// Returns a link to the search for settings; null if settings do not help against the cause.
    /// </summary>
    public static string? ToTune(LogResult result)
    {
        if (result.Diagnosis.Causes is not [var cause, ..]
            || cause is not ({ Kind: FaultKind.OverloadedMember } or { Kind: FaultKind.PacketLoss, Members.Count: 0 }))
        {
            return null;
        }

        var isSlow = cause.Kind == FaultKind.OverloadedMember;
        var values = new Dictionary<string, string?>
        {
            [TuneForm.NodesKey] = Text(result.Diagnosis.Log.MemberCount),
            [TuneForm.SlowKey] = Text(isSlow ? cause.Members.Count : 0),
            [TuneForm.LossKey] = Text(Math.Round(
                100 * result.Diagnosis.Causes.Max(one => one.Members.Count == 0 ? one.Loss : 0))),
            [TuneForm.PresetKey] = result.Diagnosis.Log.Program.Name,
        };
        if (isSlow && result.Check is { Delay: var delay })
        {
            values[TuneForm.SlowByKey] = Text(delay.TotalMilliseconds);
        }

        return QueryHelpers.AddQueryString(PageRoutes.Tune, values);
    }

    /// <summary>Returns which nodes of the lab stand for the members of the cause; nodes are numbered from 0.</summary>
    public static string NodeNames(LogResult result)
    {
        var names = from member in result.Diagnosis.Causes[0].Members.Take(MaxNamed)
                    let node = result.Check?.Replay.Nodes[member]
                    where node is not null
                    select (result.Diagnosis.Log.Members[member].Name, node.Value);
        return names.Any() ? DiagnoseText.NodeNames(names) : "";
    }

    private static string Text(double number) => number.ToString(CultureInfo.InvariantCulture);
}
