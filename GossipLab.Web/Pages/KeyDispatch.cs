using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Why;
using GossipLab.Web.Features.Keyboard;
using GossipLab.Web.Features.Playback;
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
        _ when state.Session.View.Capabilities.CanControl && ControlAsync(state, press) is { } control => control,
        _ when state is LabScreenState lab => DoInLabAsync(lab, press),
        _ => Task.CompletedTask,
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
        var action when RequestOf(action, state.Lab.View) is { } request => state.Lab.SendAsync(request),
        _ => DoToMessageAsync(state, press.Action) ?? Task.CompletedTask,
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

    private static PlaybackRequest? RequestOf(KeyAction action, LabView view) => action switch
    {
        KeyAction.Play => new TogglePlay(),
        KeyAction.StepEvent => new StepForward(StepKind.Event),
        KeyAction.StepRound => new StepForward(StepKind.Round),
        KeyAction.StepPeriod => new StepForward(StepKind.Period),
        KeyAction.StepBelief => new StepForward(StepKind.Belief),
        KeyAction.BackEvent => new StepBack(StepKind.Event),
        KeyAction.BackRound => new StepBack(StepKind.Round),
        KeyAction.BackPeriod => new StepBack(StepKind.Period),
        KeyAction.BackBelief => new StepBack(StepKind.Belief),
        KeyAction.Live => new JumpToLive(),
        KeyAction.Start => new JumpTo(Instant.Zero),
        KeyAction.Edge => new JumpTo(Instant.Max),
        KeyAction.Slower => new SetPace(SpeedScale.Slower(view.Pace, view.CurrentSpeed)),
        KeyAction.Faster => new SetPace(SpeedScale.Faster(view.Pace, view.CurrentSpeed)),
        KeyAction.Watchable => new SetPace(Pace.Watchable),
        _ => null,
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
