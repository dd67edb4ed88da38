using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Keyboard;
using GossipLab.Web.Features.Playback;
using GossipLab.Web.Features.Why;
using GossipLab.Web.Pages.Labs;

namespace GossipLab.Web.Pages;

/// <summary>Maps keyboard shortcuts to actions of a cluster screen.</summary>
internal static class KeyDispatch
{
    /// <summary>Carries out the action of a shortcut; nothing if the cluster does not have it.</summary>
    public static Task DoAsync(ClusterScreenState state, KeyPress press) => press.Action switch
    {
        KeyAction.Help => state.ShowKeysAsync(),
        KeyAction.Escape => LeaveAsync(state),
        KeyAction.NodeTab => Show(state, RightTab.Node),
        KeyAction.LogTab => Show(state, RightTab.Log),
        KeyAction.MatrixTab => Show(state, RightTab.Matrix),
        KeyAction.Lens => state.ToggleLensAsync(press.Node),
        _ => (state.Session.View.Capabilities.CanControl ? ControlAsync(state, press) : null)
            ?? (state is LabScreenState lab ? DoInLabAsync(lab, press) : Task.CompletedTask),
    };

    private static Task? ControlAsync(ClusterScreenState state, KeyPress press)
    {
        var node = press.Node ?? state.Session.View.Selected?.Id;
        return (press.Action, node) switch
        {
            (KeyAction.Partition, _) => Done(state.BeginPartition),
            (KeyAction.Heal, _) => state.Commands.HealAsync(),
            (KeyAction.SetValue, null) => state.Commands.SetValueAsync(),
            (KeyAction.SetValue, { } chosen) => state.Commands.ExecuteAsync(NodeActionKind.SetValue, chosen),
            (KeyAction.KillOrRestart, { } chosen) => state.Commands.KillOrRestartAsync(chosen, keepsDisk: true),
            (KeyAction.KillOrRestartEmpty, { } chosen) => state.Commands.KillOrRestartAsync(chosen, keepsDisk: false),
            (KeyAction.PauseOrResume, { } chosen) => state.Commands.PauseOrResumeAsync(chosen),
            _ => null,
        };
    }

    private static Task DoInLabAsync(LabScreenState state, KeyPress press) => press.Action switch
    {
        KeyAction.Share => state.ShareAsync(),
        KeyAction.CurveTab => Done(() => state.Show(state.Layout.Showing(LowerTab.Curve))),
        KeyAction.Band => Done(state.ToggleBand),
        KeyAction.TrafficTab => Done(() => state.Show(state.Layout.Showing(LowerTab.Traffic))),
        KeyAction.SpaceTimeTab => Done(() => state.Show(state.Layout.Showing(LowerTab.SpaceTime))),
        KeyAction.MessagesTab => Show(state, RightTab.Messages),
        KeyAction.RulesTab => Show(state, RightTab.Rules),
        KeyAction.Fork => state.ForkAsync(),
        KeyAction.Compare => state.CompareAsync(),
        KeyAction.Why when WhyQuestion.Of(state.Lab.View, press.Node) is { } question => state.WhyAsync(question),
        _ => DoToMessageAsync(state, press.Action) ?? GoBackAsync(state.Lab, press.Action)
            ?? DoToTimeAsync(state.Lab, press.Action),
    };

    private static Task<bool>? DoToMessageAsync(LabScreenState state, KeyAction act)
    {
        if (state.Lab.View.SelectedFlight?.Flight.Id is not { } flight)
        {
            return null;
        }

        ClusterCommand? command = act switch
        {
            KeyAction.DropMessage => new DropMessage(flight),
            KeyAction.HoldMessage => new HoldMessage(flight),
            KeyAction.DeliverMessage => new DeliverMessage(flight),
            KeyAction.DuplicateMessage => new DuplicateMessage(flight),
            _ => null,
        };
        return command is null ? null : state.Commands.PostAsync(command);
    }

    private static Task? GoBackAsync(Lab lab, KeyAction act) => act switch
    {
        KeyAction.BackEvent => lab.StepBackAsync(StepKind.Event).AsTask(),
        KeyAction.BackRound => lab.StepBackAsync(StepKind.Round).AsTask(),
        KeyAction.BackPeriod => lab.StepBackAsync(StepKind.Period).AsTask(),
        KeyAction.BackBelief => lab.StepBackAsync(StepKind.Belief).AsTask(),
        KeyAction.Live => lab.GoLiveAsync().AsTask(),
        KeyAction.Start => lab.ScrubAsync(Instant.Zero).AsTask(),
        KeyAction.Edge => lab.ScrubAsync(lab.View.Timeline.Branch.Edge).AsTask(),
        _ => null,
    };

    private static Task DoToTimeAsync(Lab lab, KeyAction act) => act switch
    {
        KeyAction.Play => lab.View.IsManual ? Task.CompletedTask
            : lab.View.Status == LabStatus.Live ? lab.PauseAsync().AsTask() : lab.PlayAsync().AsTask(),
        KeyAction.StepEvent => lab.StepAsync(StepKind.Event).AsTask(),
        KeyAction.StepRound => lab.StepAsync(StepKind.Round).AsTask(),
        KeyAction.StepPeriod => lab.StepAsync(StepKind.Period).AsTask(),
        KeyAction.StepBelief => lab.StepAsync(StepKind.Belief).AsTask(),
        KeyAction.Slower => lab.SetPaceAsync(SpeedScale.Slower(lab.View.Pace, lab.View.CurrentSpeed)).AsTask(),
        KeyAction.Faster => lab.SetPaceAsync(SpeedScale.Faster(lab.View.Pace, lab.View.CurrentSpeed)).AsTask(),
        KeyAction.Watchable => lab.SetPaceAsync(Pace.Watchable).AsTask(),
        _ => Task.CompletedTask,
    };

    private static Task LeaveAsync(ClusterScreenState state) =>
        state.Partition is null ? state.UnselectAsync() : Done(() => state.PlanPartition(null));

    private static Task Show(ClusterScreenState state, RightTab tab) =>
        Done(() => state.Show(state.Layout.Showing(tab)));

    private static Task Done(Action action)
    {
        action();
        return Task.CompletedTask;
    }
}
