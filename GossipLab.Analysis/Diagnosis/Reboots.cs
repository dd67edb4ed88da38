namespace GossipLab.Analysis.Diagnosis;

/// <summary>Tells the failure of a machine from that of a process, by the boots in its journal.</summary>
internal static class Reboots
{
    private const string Advice = "Find out why the machine went down: read the end of its previous boot "
        + "(journalctl -b -1), and look for a loss of power, a panic of the kernel or a reset by its host.";

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    /// <summary>Gives each member the boots of its machine that no shutdown precedes.</summary>
    /// <param name="log">The log.</param>
    /// <param name="resets">Their times, by the path that stands for the machine.</param>
    public static ClusterLog AddTo(ClusterLog log, ILookup<string, TimeSpan> resets) => log with
    {
        Members =
        [
            .. from member in log.Members
               let own = member.Paths.SelectMany(path => resets[path])
               select member with { Resets = [.. own.Select(at => at + member.Shift)] },
        ],
    };

    /// <summary>Returns an incident with the members whose process did not end before their machine.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause cause)
    {
        var starts = cause.Problems.Where(found => found.Kind == LogEventKind.Started).ToList();
        var booted = starts.FindAll(start => FollowsReset(facts, start));
        if (booted.Count == 0)
        {
            return cause;
        }

        var names = facts.NamesOf([.. booted.Select(start => start.Author).Distinct().Order()]);
        var title = $"The machine of {names} went down without a shutdown, and was booted again.";
        return booted.Count == starts.Count && cause.Members.Count == 1 && cause.Advice == StoppedProcesses.Advice
            ? cause with { Title = title, Advice = Advice, Against = [] }
            : cause with { Title = $"{cause.Title} {title}", Advice = $"{Advice}\n{cause.Advice}" };
    }

    private static bool FollowsReset(LogFacts facts, LogEvent start)
    {
        var member = facts.Log.Members[start.Author];
        var boot = member.Resets.Where(at => at <= start.At + Moment).Max(at => (TimeSpan?)at);
        return boot is { } since && facts.Next(start.Author, LogEventKind.Started, since - Moment) == start;
    }
}
