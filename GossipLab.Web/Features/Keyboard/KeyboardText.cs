namespace GossipLab.Web.Features.Keyboard;

/// <summary>The texts of the keyboard shortcuts.</summary>
internal static class KeyboardText
{
    public const string Title = "Keyboard shortcuts";
    public const string Open = "Keyboard shortcuts (?)";
    public const string Close = "Close";
    public const string Note =
        "Shortcuts do not act while you type. Arrow keys move between nodes once a node has the focus.";
    public const string Time = "Time";
    public const string Node = "Focused or selected node";
    public const string View = "View";
    public const string StepEvent = "Next event";
    public const string StepRound = "Next round";
    public const string StepPeriod = "Next probe of the node";
    public const string StepBelief = "Next change of a value or belief";
    public const string BackEvent = "Previous event";
    public const string BackRound = "Previous round";
    public const string BackPeriod = "Previous probe of the node";
    public const string BackBelief = "Previous change";
    public const string Live = "Latest moment; continue if the run was playing";
    public const string Start = "Start";
    public const string Edge = "Latest moment";
    public const string Fork = "Create branch here";
    public const string Compare = "Compare the branch with its parent";
    public const string Message = "Selected message";
    public const string DropMessage = "Drop message";
    public const string HoldMessage = "Hold message";
    public const string DeliverMessage = "Deliver message now";
    public const string DuplicateMessage = "Duplicate message";
    public const string Slower = "Slower";
    public const string Faster = "Faster";
    public const string Watchable = "Auto speed";
    public const string SetValue = "Set value";
    public const string KillOrRestart = "Kill, or restart with its disk";
    public const string KillOrRestartEmpty = "Kill, or restart with an empty disk";
    public const string PauseOrResume = "Pause or resume";
    public const string Lens = "Truth, or the view of the node";
    public const string Why = "Why? For the focused row, or the selected message or node";
    public const string Partition = "Create partition";
    public const string Heal = "Heal network";
    public const string Share = "Share";
    public const string Help = "Keyboard shortcuts";
    public const string Escape = "Close, or clear the selection";
    public const string CurveTab = "Curve";
    public const string TrafficTab = "Traffic";
    public const string NodeTab = "Node";
    public const string LogTab = "Log";
    public const string MessagesTab = "Messages in flight";
    public const string SpaceTimeTab = "Space-time diagram";
    public const string MatrixTab = "Belief matrix";
    public const string Band = "Show or hide other runs beside the curve";
    public const string RulesTab = "Rules";
}

/// <summary>The test ids of the keyboard shortcuts.</summary>
internal static class KeyboardTestIds
{
    public const string Shortcuts = "shortcuts";
}
