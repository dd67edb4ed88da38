namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>Finds a cycle in a directed graph, in linear time.</summary>
internal static class Cycles
{
    /// <summary>
    /// Returns the places of the edges of a cycle, in its order; empty if there is none. It has two edges if such a
    /// cycle exists. Otherwise it is the shortest one through one of its vertices.
    /// </summary>
    /// <param name="edges">The graph. No edge leads from a vertex to itself.</param>
    public static List<int> FindShort(List<(int From, int To)> edges)
    {
        var places = new Dictionary<(int, int), int>();
        foreach (var (place, edge) in edges.Index())
        {
            if (places.TryGetValue((edge.To, edge.From), out var back))
            {
                return [back, place];
            }

            places.TryAdd(edge, place);
        }

        var outgoing = Enumerable.Range(0, edges.Count).ToLookup(place => edges[place].From);
        return FindVertexOnCycle(edges, outgoing) is { } start ? FindShortest(edges, outgoing, start) : [];
    }

    // Removes vertices without predecessors (Kahn 1962). Walking back among the others must end in a cycle.
    private static int? FindVertexOnCycle(List<(int From, int To)> edges, ILookup<int, int> outgoing)
    {
        var incoming = edges.CountBy(edge => edge.To).ToDictionary();
        var free = new Queue<int>(outgoing.Select(group => group.Key).Where(vertex => !incoming.ContainsKey(vertex)));
        while (free.TryDequeue(out var vertex))
        {
            foreach (var next in outgoing[vertex].Select(place => edges[place].To))
            {
                incoming[next]--;
                if (incoming[next] == 0)
                {
                    free.Enqueue(next);
                }
            }
        }

        var rest = edges.FindAll(edge => incoming.GetValueOrDefault(edge.From) > 0);
        if (rest.Count == 0)
        {
            return null;
        }

        var before = rest.DistinctBy(edge => edge.To).ToDictionary(edge => edge.To, edge => edge.From);
        var visited = new HashSet<int>();
        var at = rest[0].From;
        while (visited.Add(at))
        {
            at = before[at];
        }

        return at;
    }

    private static List<int> FindShortest(List<(int From, int To)> edges, ILookup<int, int> outgoing, int start)
    {
        var reachedBy = new Dictionary<int, int>();
        var open = new Queue<int>([start]);
        while (!reachedBy.ContainsKey(start))
        {
            foreach (var place in outgoing[open.Dequeue()])
            {
                if (reachedBy.TryAdd(edges[place].To, place))
                {
                    open.Enqueue(edges[place].To);
                }
            }
        }

        List<int> cycle = [reachedBy[start]];
        while (edges[cycle[^1]].From != start)
        {
            cycle.Add(reachedBy[edges[cycle[^1]].From]);
        }

        cycle.Reverse();
        return cycle;
    }
}
