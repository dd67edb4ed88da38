using GossipLab.Core.Protocol;

namespace GossipLab.Teaching.Lessons.Stories;

/// <summary>The result of a step of a story.</summary>
/// <param name="State">The cluster at the end of the step.</param>
/// <param name="Problem">The reason why the step did not reach its goal; null if it did.</param>
public sealed record StoryOutcome(StoryState State, string? Problem)
{
    /// <summary>The problem of a story that is too long to simulate.</summary>
    internal static readonly string TooManyEvents = FormattableString.Invariant(
        $"the story has more than {StoryRun.MaxEvents:N0} events; use fewer nodes or longer intervals");

    private const int MaxReads = 4;

    /// <summary>The result text with the values of its expressions; null if the step has only placeholders.</summary>
    public string? Result { get; init; }

    /// <summary>What clients read from the nodes at the end; a null value if the node did not answer.</summary>
    public IReadOnlyList<(NodeId Node, long? Value)> Answers { get; init; } = [];

    /// <summary>Returns up to four nodes from which a client reads: the step's node and the first others.</summary>
    public static IEnumerable<NodeId> NodesToRead(StoryState state)
    {
        ArgumentNullException.ThrowIfNull(state);
        return Enumerable.Range(0, state.Beliefs.Nodes).OrderBy(index => index != state.Node.Index).Take(MaxReads)
            .Order().Select(index => new NodeId(index));
    }

    /// <summary>Says what did not happen, and what was seen instead.</summary>
    internal static string DescribeMissedGoal(StoryGoal goal, StoryState state) => state.Fill(goal switch
    {
        StoryGoal.Joined => "not all running nodes list each other",
        StoryGoal.Told => "no other node received the value of {node}",
        StoryGoal.Informed => "the nodes did not agree on one value: {values}",
        StoryGoal.Suspected => "no node suspected {node}",
        StoryGoal.Dead => "not all running nodes believe {node} dead",
        StoryGoal.Split => "the nodes did not end with two values of one generation: {values}",
        StoryGoal.Partitioned => "the nodes did not form sides that believe each other dead",
        _ => "{node} did not report its state",
    });
}
