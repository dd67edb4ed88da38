namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds nodes that have started with their saved id, and have not reported since that they serve. Each node starts
/// by refusing commands, and reports only a change of that state. One whose nodes.conf has lost the other nodes stays
/// silent for good, while these flag nothing. Seen with Redis 8.8.0.
/// </summary>
internal static class UnconfirmedStarts
{
    /// <summary>Returns the last start of a node if no line on its state follows; otherwise null.</summary>
    public static LogEvent? Find(LogFacts facts, int member)
    {
        if (facts.Log.IsFiltered || !facts.Log.Program.HasCluster || DuplicateIds.IsShared(facts, member))
        {
            return null;
        }

        var last = facts.By(member).LastOf(found => MajorityLosses.IsRefusal(found) || OwnLines.IsStartOrStop(found)
            || found.Kind is LogEventKind.Resumed or LogEventKind.Available or LogEventKind.Identified);
        return last?.Kind == LogEventKind.Resumed ? last : null;
    }

    /// <summary>Names such nodes, apart from those that the state at the end names already.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, EndState state)
    {
        var starts = facts.Authors.Except(state.Absent.Select(one => one.Member)).Except(state.Refusing)
            .Select(member => Find(facts, member)).OfType<LogEvent>().ToList();
        if (starts.Count == 0)
        {
            yield break;
        }

        var names = facts.NamesOf(starts.ConvertAll(start => start.Author));
        var when = facts.Between(starts.Min(start => start.At), starts.Max(start => start.At));
        yield return $"No line shows that {names} served commands after the start {when}: check CLUSTER INFO there.";
    }
}
