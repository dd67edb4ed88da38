using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Keyboard;

/// <summary>The action of a keyboard shortcut.</summary>
public enum KeyAction
{
    /// <summary>Plays or pauses the run.</summary>
    Play,

    /// <summary>Steps to the next event.</summary>
    StepEvent,

    /// <summary>Steps to the next round.</summary>
    StepRound,

    /// <summary>Steps to the node's next probe.</summary>
    StepPeriod,

    /// <summary>Steps to the next change of a value or belief.</summary>
    StepBelief,

    /// <summary>Steps to the previous event.</summary>
    BackEvent,

    /// <summary>Steps to the previous round.</summary>
    BackRound,

    /// <summary>Steps to the node's previous probe.</summary>
    BackPeriod,

    /// <summary>Steps to the previous change of a value or belief.</summary>
    BackBelief,

    /// <summary>Goes to the latest simulated time and continues the run if it was running.</summary>
    Live,

    /// <summary>Goes to the start of the run.</summary>
    Start,

    /// <summary>Goes to the latest simulated time.</summary>
    Edge,

    /// <summary>Opens a branch at the current time.</summary>
    Fork,

    /// <summary>Compares the branch with its parent.</summary>
    Compare,

    /// <summary>Drops the selected message.</summary>
    DropMessage,

    /// <summary>Holds the selected message.</summary>
    HoldMessage,

    /// <summary>Delivers the selected message now.</summary>
    DeliverMessage,

    /// <summary>Duplicates the selected message.</summary>
    DuplicateMessage,

    /// <summary>Decreases the playback speed.</summary>
    Slower,

    /// <summary>Increases the playback speed.</summary>
    Faster,

    /// <summary>Sets a playback speed at which single messages are visible.</summary>
    Watchable,

    /// <summary>Sets the value of a node.</summary>
    SetValue,

    /// <summary>Kills a running node, or restarts a stopped one with its disk.</summary>
    KillOrRestart,

    /// <summary>Kills a running node, or restarts a stopped one with an empty disk.</summary>
    KillOrRestartEmpty,

    /// <summary>Pauses or resumes a node.</summary>
    PauseOrResume,

    /// <summary>Switches the stage between the true state and the view of the node.</summary>
    Lens,

    /// <summary>Plans a partition.</summary>
    Partition,

    /// <summary>Heals all faults of the network.</summary>
    Heal,

    /// <summary>Explains the focused row, or the selected message or node.</summary>
    Why,

    /// <summary>Shares the run.</summary>
    Share,

    /// <summary>Shows the list of shortcuts.</summary>
    Help,

    /// <summary>Closes the open dialog or clears the selection.</summary>
    Escape,

    /// <summary>Shows the curve.</summary>
    CurveTab,

    /// <summary>Switches the band of the curve on or off.</summary>
    Band,

    /// <summary>Shows the traffic.</summary>
    TrafficTab,

    /// <summary>Shows the space-time diagram.</summary>
    SpaceTimeTab,

    /// <summary>Shows the node.</summary>
    NodeTab,

    /// <summary>Shows the log.</summary>
    LogTab,

    /// <summary>Shows the messages in flight.</summary>
    MessagesTab,

    /// <summary>Shows the matrix of beliefs.</summary>
    MatrixTab,

    /// <summary>Shows the rules.</summary>
    RulesTab,
}

/// <summary>A key and its action.</summary>
/// <param name="Chord">The key as the JavaScript module reports it, for example <c>Shift+k</c>.</param>
/// <param name="Action">The action of the key.</param>
/// <param name="Text">The description of the action.</param>
/// <param name="Group">The heading under which the key is listed.</param>
public sealed record Shortcut(string Chord, KeyAction Action, string Text, string Group)
{
    /// <summary>All shortcuts of the lab, in display order.</summary>
    public static IReadOnlyList<Shortcut> All { get; } =
    [
        new("Space", KeyAction.Play, UiText.Playback.PlayOrPause, KeyboardText.Time),
        new(".", KeyAction.StepEvent, KeyboardText.StepEvent, KeyboardText.Time),
        new("r", KeyAction.StepRound, KeyboardText.StepRound, KeyboardText.Time),
        new("p", KeyAction.StepPeriod, KeyboardText.StepPeriod, KeyboardText.Time),
        new("b", KeyAction.StepBelief, KeyboardText.StepBelief, KeyboardText.Time),
        new(",", KeyAction.BackEvent, KeyboardText.BackEvent, KeyboardText.Time),
        new("Shift+r", KeyAction.BackRound, KeyboardText.BackRound, KeyboardText.Time),
        new("Shift+p", KeyAction.BackPeriod, KeyboardText.BackPeriod, KeyboardText.Time),
        new("Shift+b", KeyAction.BackBelief, KeyboardText.BackBelief, KeyboardText.Time),
        new("l", KeyAction.Live, KeyboardText.Live, KeyboardText.Time),
        new("Home", KeyAction.Start, KeyboardText.Start, KeyboardText.Time),
        new("End", KeyAction.Edge, KeyboardText.Edge, KeyboardText.Time),
        new("f", KeyAction.Fork, KeyboardText.Fork, KeyboardText.Time),
        new("Shift+f", KeyAction.Compare, KeyboardText.Compare, KeyboardText.Time),
        new("-", KeyAction.Slower, KeyboardText.Slower, KeyboardText.Time),
        new("=", KeyAction.Faster, KeyboardText.Faster, KeyboardText.Time),
        new("0", KeyAction.Watchable, KeyboardText.Watchable, KeyboardText.Time),
        new("i", KeyAction.SetValue, KeyboardText.SetValue, KeyboardText.Node),
        new("k", KeyAction.KillOrRestart, KeyboardText.KillOrRestart, KeyboardText.Node),
        new("Shift+k", KeyAction.KillOrRestartEmpty, KeyboardText.KillOrRestartEmpty, KeyboardText.Node),
        new("z", KeyAction.PauseOrResume, KeyboardText.PauseOrResume, KeyboardText.Node),
        new("t", KeyAction.Lens, KeyboardText.Lens, KeyboardText.Node),
        new("d", KeyAction.DropMessage, KeyboardText.DropMessage, KeyboardText.Message),
        new("h", KeyAction.HoldMessage, KeyboardText.HoldMessage, KeyboardText.Message),
        new("n", KeyAction.DeliverMessage, KeyboardText.DeliverMessage, KeyboardText.Message),
        new("Shift+d", KeyAction.DuplicateMessage, KeyboardText.DuplicateMessage, KeyboardText.Message),
        new("w", KeyAction.Why, KeyboardText.Why, KeyboardText.View),
        new("x", KeyAction.Partition, KeyboardText.Partition, KeyboardText.View),
        new("u", KeyAction.Heal, KeyboardText.Heal, KeyboardText.View),
        new("1", KeyAction.CurveTab, KeyboardText.CurveTab, KeyboardText.View),
        new("c", KeyAction.Band, KeyboardText.Band, KeyboardText.View),
        new("2", KeyAction.TrafficTab, KeyboardText.TrafficTab, KeyboardText.View),
        new("3", KeyAction.SpaceTimeTab, KeyboardText.SpaceTimeTab, KeyboardText.View),
        new("5", KeyAction.NodeTab, KeyboardText.NodeTab, KeyboardText.View),
        new("6", KeyAction.LogTab, KeyboardText.LogTab, KeyboardText.View),
        new("7", KeyAction.MessagesTab, KeyboardText.MessagesTab, KeyboardText.View),
        new("8", KeyAction.MatrixTab, KeyboardText.MatrixTab, KeyboardText.View),
        new("9", KeyAction.RulesTab, KeyboardText.RulesTab, KeyboardText.View),
        new("s", KeyAction.Share, KeyboardText.Share, KeyboardText.View),
        new("?", KeyAction.Help, KeyboardText.Help, KeyboardText.View),
        new("Escape", KeyAction.Escape, KeyboardText.Escape, KeyboardText.View),
    ];

    /// <summary>Returns the action of a key, or null.</summary>
    public static KeyAction? Find(string chord) => All.FirstOrDefault(shortcut => shortcut.Chord == chord)?.Action;
}
