namespace GossipLab.Analysis.Diagnosis;

/// <summary>The connected components of a graph whose edges are added one by one (union-find).</summary>
/// <param name="count">The number of nodes. They have the numbers from 0 on, and begin unconnected.</param>
internal sealed class DisjointSets(int count)
{
    private readonly int[] _parents = [.. Enumerable.Range(0, count)];

    /// <summary>Returns the components of the members. Each event connects its author and its subject.</summary>
    /// <param name="log">The log that has the members.</param>
    /// <param name="events">Some of its events.</param>
    public static DisjointSets Of(ClusterLog log, IEnumerable<LogEvent> events)
    {
        var sets = new DisjointSets(log.Members.Count);
        foreach (var found in events)
        {
            sets.Unite(found.Subject, found.Author);
        }

        return sets;
    }

    /// <summary>Connects two nodes. The root of the first becomes that of both.</summary>
    public void Unite(int first, int second) => _parents[RootOf(second)] = RootOf(first);

    /// <summary>Returns the node that stands for the component of a node.</summary>
    public int RootOf(int node)
    {
        while (_parents[node] != node)
        {
            _parents[node] = _parents[_parents[node]];
            node = _parents[node];
        }

        return node;
    }
}
