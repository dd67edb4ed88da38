using System.Globalization;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;

namespace GossipLab.Teaching.Lessons.Stories;

/// <summary>
/// What is known of the cluster of a story at one moment. Real and simulated nodes are judged by the same code, and
/// what a node has not reported never counts toward a goal.
/// </summary>
/// <param name="Beliefs">The values and beliefs of the nodes.</param>
/// <param name="Node">The node that the story is about at this moment.</param>
public sealed record StoryState(BeliefSnapshot Beliefs, NodeId Node)
{
    /// <summary>The placeholders in the texts of a story.</summary>
    public static readonly IReadOnlyList<string> Placeholders = ["{node}", "{running}", "{value}", "{values}"];

    /// <summary>The state before the first node starts.</summary>
    public static StoryState Empty { get; } = new(new BeliefSnapshot(0), new NodeId(0));

    /// <summary>The indexes of the running nodes.</summary>
    public IEnumerable<int> Running => Enumerable.Range(0, Beliefs.Nodes).Where(Beliefs.IsUp);

    private IEnumerable<int> Observers => Running.Where(index => index != Node.Index);

    private bool IsReported => Running.Any() && Running.All(index => Beliefs.Value(index) is not null);

    /// <summary>Returns the value of a node; null if the node does not run or has not reported it.</summary>
    public VersionedValue? ValueOf(NodeId node) => node.Index < Beliefs.Nodes ? Beliefs.Value(node.Index) : null;

    /// <summary>Returns whether the cluster is known to have reached a goal.</summary>
    public bool Has(StoryGoal goal) => Node.Index < Beliefs.Nodes && IsReported && goal switch
    {
        StoryGoal.Joined => Running.All(observer => Running.All(
            subject => observer == subject || Beliefs.Belief(observer, subject) == ObservedBelief.Alive)),
        StoryGoal.Told => ValueOf(Node) is { } own && Observers.Any(index => Beliefs.Value(index) == own),
        StoryGoal.Informed => Has(StoryGoal.Joined) && CountDistinct(held => (held.Value, held.Generation)) == 1,
        StoryGoal.Suspected => Observers.Any(
            index => Beliefs.Belief(index, Node.Index) is ObservedBelief.Suspect or ObservedBelief.Dead),
        StoryGoal.Dead => Observers.Any() && Observers.All(index => IsGone(index, Node.Index)),
        StoryGoal.Split => CountDistinct(held => held.Generation) == 1 && CountDistinct(held => held.Value) > 1,
        StoryGoal.Partitioned => Running.All(IsOnOneSide),
        _ => true,
    };

    /// <summary>
    /// Replaces the placeholders of a text: {node} by the name of the node, {value} by its value, {running} by the
    /// number of running nodes, and {values} by a clause such as "3 nodes have 5 and 1 has 9".
    /// </summary>
    public string Fill(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return text.Replace("{node}", Node.ToString(), StringComparison.Ordinal)
            .Replace("{running}", Running.Count().ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal)
            .Replace("{value}", ValueOf(Node)?.Value.ToString(CultureInfo.InvariantCulture) ?? "no value",
                StringComparison.Ordinal)
            .Replace("{values}", DescribeValues(), StringComparison.Ordinal);
    }

    private bool IsGone(int observer, int member) =>
        Beliefs.Belief(observer, member) is ObservedBelief.Dead or ObservedBelief.Left or ObservedBelief.Absent;

    private IEnumerable<int> SideOf(int observer) =>
        Running.Where(member => member == observer || Beliefs.Belief(observer, member) == ObservedBelief.Alive);

    private bool IsOnOneSide(int observer)
    {
        var side = SideOf(observer).ToList();
        var others = Running.Except(side).ToList();
        return others.Count > 0 && others.TrueForAll(other => IsGone(observer, other))
            && side.TrueForAll(member => SideOf(member).SequenceEqual(side));
    }

    private string DescribeValues()
    {
        var groups = Running.Select(Beliefs.Value).OfType<VersionedValue>().CountBy(held => held.Value)
            .OrderBy(group => group.Key).ToList();
        return groups.Count == 0 ? "no node has reported a value" : string.Join(" and ", groups.Select(group =>
            FormattableString.Invariant($"{Quantity.Of(group.Value, "node has", "nodes have")} {group.Key}")));
    }

    private int CountDistinct<T>(Func<VersionedValue, T> key) =>
        Running.Select(Beliefs.Value).OfType<VersionedValue>().Select(key).Distinct().Count();
}
