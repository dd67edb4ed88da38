using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Views.Faults;

/// <summary>
/// A branch that an action in the past creates keeps the later actions of the visitor. Without a notice, they would
/// seem to happen by themselves. What a link has added to a built-in scenario counts as the visitor's, too.
/// </summary>
/// <param name="Noticed">The view after the action.</param>
/// <param name="Own">The visitor's actions that are still to come; at least one.</param>
/// <param name="IsNewBranch">Whether the action has created a branch. If not, the later ones came with a link.</param>
internal sealed record LaterActions(LabView Noticed, IReadOnlyList<TimedCommand> Own, bool IsNewBranch)
{
    /// <summary>The notice, which names the first action.</summary>
    public string Text => FaultText.StillToCome(Own, Noticed.Scenario, IsNewBranch);

    /// <summary>
    /// The requests for a branch without these actions. The run may have played on, so it first returns to the moment
    /// of the notice.
    /// </summary>
    public PlaybackRequest[] Removal =>
    [
        new JumpToBranch(Noticed.Timeline.Branch.Id), new JumpTo(Noticed.Now),
        new ForkWithCommands(FaultText.Without(Own, Noticed.Scenario), Now: [], Planned:
            [.. Noticed.Scenario.Commands.Where(timed => timed.At > Noticed.Now && !Own.Contains(timed))]),
    ];

    /// <summary>Returns the visitor's actions that are still to come; null if there are none.</summary>
    /// <param name="view">The view after an action.</param>
    /// <param name="branchBefore">The id of the branch before that action.</param>
    public static LaterActions? Find(LabView view, int? branchBefore)
    {
        var later = view.Scenario.Commands.Where(timed => timed.At > view.Now);
        var planned = ScenarioLibrary.Find(view.InitialScenario.Name)?.Scenario ?? view.InitialScenario;
        var own = later.Except(planned.Commands).ToList();
        return own.Count == 0 ? null : new LaterActions(view, own, view.Timeline.Branch.Id != branchBefore);
    }

    /// <summary>Returns whether a view shows the same branch before the last of the actions.</summary>
    public bool IsAheadIn(LabView view) =>
        view.Timeline.Branch.Id == Noticed.Timeline.Branch.Id && view.Now < Own[^1].At;
}
