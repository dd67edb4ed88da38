namespace GossipLab.Screens.Pages;

/// <summary>What a reader can ask of a screen. A screen ignores the actions that it does not offer.</summary>
public enum SiteAction
{
    /// <summary>Reports that the stage has drawn its first frame. A run that waited for that starts.</summary>
    Begin,

    /// <summary>Pauses at the moment in ms at which the engine takes over from a recording.</summary>
    Hold,

    /// <summary>Brings back what the reader did before a reload. See <see cref="SitePage.Restore"/>.</summary>
    Restore,

    /// <summary>Lets time run.</summary>
    Play,

    /// <summary>Plays or pauses.</summary>
    Toggle,

    /// <summary>Jumps to a position of the slider, 0 to 100.</summary>
    Slide,

    /// <summary>Jumps to a moment in ms.</summary>
    Jump,

    /// <summary>Stops a long jump or step.</summary>
    Cancel,

    /// <summary>Goes one step forward. The number is the kind of step.</summary>
    Step,

    /// <summary>Undoes a step.</summary>
    StepBack,

    /// <summary>Sets the speed; 0 for the automatic one.</summary>
    Speed,

    /// <summary>Shows the branch with a number.</summary>
    Branch,

    /// <summary>Removes the reader's later actions from a new branch.</summary>
    RemoveLater,

    /// <summary>Selects a node, or none.</summary>
    Select,

    /// <summary>Shows the view of a node, or the actual state.</summary>
    Lens,

    /// <summary>Makes the key with a number the subject of the stage; all keys for -1.</summary>
    Key,

    /// <summary>Shows the exchange of a payload large for 1, and folds it for 0.</summary>
    Exchange,

    /// <summary>Sets the next value at a node.</summary>
    Set,

    /// <summary>Kills a node.</summary>
    Kill,

    /// <summary>Restarts a node with its disk.</summary>
    Restart,

    /// <summary>Pauses a node.</summary>
    Pause,

    /// <summary>Resumes a paused node.</summary>
    Resume,

    /// <summary>Cuts off a node, or without one the first half of the cluster.</summary>
    Partition,

    /// <summary>Removes all partitions.</summary>
    Heal,

    /// <summary>Asks "Why?", or closes the answer.</summary>
    Why,

    /// <summary>Asks the related question with an index.</summary>
    AskOther,

    /// <summary>Tries further changes that might have altered the result.</summary>
    SearchMore,

    /// <summary>Answers the question of a step; without values, "I don't know".</summary>
    Answer,

    /// <summary>Does what the button of a step says. The text is the id of that action.</summary>
    Next,

    /// <summary>Jumps to the end of a step.</summary>
    Skip,

    /// <summary>Shows the run of a step with an index.</summary>
    ChooseScene,

    /// <summary>Opens the variation of a step with an index; -1 for the original run.</summary>
    Vary,

    /// <summary>Starts again: a step or a race with another seed, a game, or an embedded run.</summary>
    Again,

    /// <summary>Continues the run in the lab.</summary>
    OpenLab,

    /// <summary>In the game, asks a friend about a node.</summary>
    AskFriend,

    /// <summary>In the game, declares a node dead.</summary>
    Declare,

    /// <summary>In the race, bets on the detector whose key is the text.</summary>
    Bet,

    /// <summary>Shows the results of the race.</summary>
    ShowResults,

    /// <summary>In the race, chooses the fault by its position on the slider.</summary>
    ChooseFault,

    /// <summary>In the race, adds or removes the detector whose key is the text.</summary>
    ToggleDetector,
}

/// <summary>An action with the values that it needs.</summary>
public sealed record SiteRequest(SiteAction Action)
{
    /// <summary>The index of a node, or null.</summary>
    public int? Node { get; init; }

    /// <summary>A number; see the action.</summary>
    public double Number { get; init; }

    /// <summary>A key or an id; see the action.</summary>
    public string? Text { get; init; }

    /// <summary>The numbers of an answer, or the moves of a game.</summary>
    public IReadOnlyList<double>? Values { get; init; }
}
