using GossipLab.Labs.Playback;
using GossipLab.Web.Parts;
using MudBlazor;

namespace GossipLab.Web.Features.Faults;

/// <summary>
/// A branch that an action in the past creates keeps the later actions of the visitor. Without a notice, they would
/// seem to happen by themselves.
/// </summary>
internal static class LaterActions
{
    private const int VisibleMs = 15_000;

    /// <summary>Names the visitor's actions that are still to come, if any, and offers a branch without them.</summary>
    public static void Announce(Lab lab, ISnackbar snackbar)
    {
        var view = lab.View;
        var later = view.Scenario.Commands.Where(timed => timed.At > view.Now).ToList();
        var own = later.Except(view.InitialScenario.Commands).ToList();
        if (own.Count == 0)
        {
            return;
        }

        var name = FaultText.WithoutLater(view.Now);
        var fork = new ForkWithCommands(name, Now: [], Planned: [.. later.Where(timed => !own.Contains(timed))]);
        snackbar.Add(FaultText.StillToCome(own), Severity.Info, options =>
        {
            options.Action = FaultText.RemoveLater;
            options.RequireInteraction = false;
            options.VisibleStateDuration = VisibleMs;
            options.OnClick = _ => RemoveAsync(lab, view, fork, snackbar);
        });
    }

    // The run may have played on, so it returns to the moment of the notice first.
    private static async Task RemoveAsync(Lab lab, LabView noticed, ForkWithCommands fork, ISnackbar snackbar)
    {
        if (lab.View.Epoch != noticed.Epoch)
        {
            return;
        }

        var result = await lab.SendAsync(new JumpToBranch(noticed.Timeline.Branch.Id), new JumpTo(noticed.Now), fork);
        if (result.Refusal is { } refusal)
        {
            snackbar.Add(UiSentence.Of(refusal.Text), Severity.Warning);
        }
    }
}
