using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Expressions;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>
/// A request to a lab; see <see cref="Lab.SendAsync"/>. Requests have the same effect as if jumps and steps took no
/// time. Only <see cref="Cancel"/> stops a jump halfway. A <see cref="Pause"/> ends a step, and any request but a
/// <see cref="DisplayRequest"/> ends a run to a condition, at the moment that it has reached.
/// </summary>
public abstract record PlaybackRequest;

/// <summary>A request that only moves through a run. It changes neither its commands nor its branches.</summary>
public abstract record TimeRequest : PlaybackRequest;

/// <summary>A request that changes how a run is shown. It completes without waiting for a step to end.</summary>
public abstract record DisplayRequest : PlaybackRequest;

/// <summary>Lets time run; during a jump, from its destination.</summary>
/// <param name="Until">The moment at which to pause; null for the end of the scene, if that is still ahead.</param>
public sealed record Play(Instant? Until = null) : TimeRequest
{
    /// <summary>Whether a lab that waits for its stage goes on waiting. Default false: time starts at once.</summary>
    public bool WaitsForStage { get; init; }
}

/// <summary>Pauses; during a jump, at its destination. It ends a step or a run to a condition.</summary>
public sealed record Pause : TimeRequest;

/// <summary>Pauses a playing run, or plays a paused one. At the end of the scene, plays the scene again.</summary>
public sealed record TogglePlay : TimeRequest;

/// <summary>Jumps to a moment of the current branch and pauses. It replaces the destination of another jump.</summary>
/// <param name="At">The moment. It is limited to the end of the branch or of the scene, whichever is later.</param>
public sealed record JumpTo(Instant At) : TimeRequest
{
    /// <summary>Whether the moment is not limited, so that the branch is simulated up to it.</summary>
    public bool ExtendsBranch { get; init; }
}

/// <summary>Jumps to the end of the current branch. Time runs again if it ran when the end was left.</summary>
public sealed record JumpToLive : TimeRequest;

/// <summary>Jumps to the same moment in another branch, or to the closest moment that the branch has.</summary>
public sealed record JumpToBranch(int Id) : TimeRequest;

/// <summary>Goes one step forward and pauses.</summary>
public sealed record StepForward(StepKind Kind) : TimeRequest;

/// <summary>Goes one step back and pauses; the inverse of a step forward.</summary>
public sealed record StepBack(StepKind Kind) : TimeRequest;

/// <summary>Runs until a condition holds, for at most one virtual hour. One without a value counts as false.</summary>
public sealed record RunUntil(Expression Condition) : TimeRequest;

/// <summary>Runs until all running nodes know the newest value, for at most one virtual hour.</summary>
public sealed record RunUntilInformed : TimeRequest;

/// <summary>Stops a jump or a step where it is. The requests that wait for it are superseded.</summary>
public sealed record Cancel : TimeRequest;

/// <summary>Replaces the run. All earlier requests that have not arrived are superseded.</summary>
/// <param name="Scene">The new run, and the span of it that is shown.</param>
/// <param name="Plays">Whether time runs from the start of the scene.</param>
public sealed record ShowScene(Scene Scene, bool Plays = false) : PlaybackRequest;

/// <summary>Applies a command at the present moment. In the past this creates a branch.</summary>
public sealed record PostCommand(ClusterCommand Command) : PlaybackRequest;

/// <summary>Pauses, and creates a branch at the present moment without any new command.</summary>
public sealed record Fork : PlaybackRequest;

/// <summary>Creates a branch that differs from another one by a single change, and jumps to a moment of it.</summary>
/// <param name="Id">The id of the branch to copy.</param>
/// <param name="Change">The change. It must be possible in a branch (<see cref="RunChange.FitsBranch"/>).</param>
/// <param name="At">The moment to jump to.</param>
public sealed record ForkWithChange(int Id, RunChange Change, Instant At) : PlaybackRequest;

/// <summary>Creates a branch now, carries out commands there, and replaces the planned ones.</summary>
/// <param name="Name">The name of the branch.</param>
/// <param name="Now">The commands to carry out at once.</param>
/// <param name="Planned">Commands with their times; those in the past are ignored.</param>
public sealed record ForkWithCommands(
    string Name, IReadOnlyList<ClusterCommand> Now, IReadOnlyList<TimedCommand> Planned) : PlaybackRequest;

/// <summary>Renames a branch.</summary>
public sealed record RenameBranch(int Id, string Name) : PlaybackRequest;

/// <summary>Deletes a branch. If it is the current one, its parent is shown.</summary>
public sealed record DeleteBranch(int Id) : PlaybackRequest;

/// <summary>Sets the pace.</summary>
public sealed record SetPace(Pace Pace) : DisplayRequest;

/// <summary>Selects a node for the inspector, or none for null.</summary>
public sealed record SelectNode(NodeId? Node) : DisplayRequest;

/// <summary>Selects a message in flight, or none for null.</summary>
public sealed record SelectFlight(long? Flight) : DisplayRequest;

/// <summary>Shows the cluster as a node believes it to be, or its actual state for null.</summary>
public sealed record SetLens(NodeId? Observer) : DisplayRequest;

/// <summary>Chooses the subject of the stage until the next command, or follows the run again for null.</summary>
public sealed record SetSubject(StageSubject? Subject) : DisplayRequest;

/// <summary>Shows or folds the exchange of a payload that is drawn large.</summary>
public sealed record ShowExchange(bool IsShown) : DisplayRequest;

/// <summary>Shows other names for the nodes of the present run. Its scenario stays as it is.</summary>
/// <param name="Names">The names by node; an empty one stands for the number of the node.</param>
public sealed record ShowNames(IReadOnlyList<string> Names) : DisplayRequest;
