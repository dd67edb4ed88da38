using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Notices logs of more than one cluster. Read as one, they would give restarts and majorities that no cluster had:
/// Consul and Nomad often run on the same machines, under the same names.
/// </summary>
internal static class SeparateClusters
{
    // One log alone can be that of a member which has lost its data, or has never joined.
    private const int MinWitnesses = 2;

    // Fewer can be machines that were cloned.
    private const int MinNamesakes = 3;
    private const int MaxNamed = 4;

    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(10);

    /// <summary>Returns the answer for logs that several programs have written; null if only one has.</summary>
    public static string? DescribePrograms(IReadOnlyList<LogSource> sources)
    {
        var paths = (
            from source in sources
            from program in source.Programs
            where program.HasCluster
            select (Program: NameOf(program), source.Path)).Distinct().ToList();
        var programs = paths.ToLookup(one => one.Program, one => LogPaths.NameOf(one.Path));
        if (programs.Count < 2)
        {
            return null;
        }

        var isShared = paths.DistinctBy(one => one.Path).Count() < paths.Count;
        var names = programs.Select(same => isShared ? same.Key : $"{same.Key} ({ListOf(same)})");
        var remedy = isShared ? " A journal or a collector can select the lines of one service." : "";
        return $"These logs are of several programs, each with a cluster of its own: {LogFacts.List([.. names])}. "
            + $"Give the logs of one program at a time.{remedy}";
    }

    /// <summary>Returns the answer for logs of several clusters of one program; null without a sign of that.</summary>
    public static string? Describe(ClusterLog log) => DescribeNamesakes(log) ?? DescribeGroups(log);

    /// <summary>Returns the reservation for logs that may be of several clusters; null without a sign.</summary>
    public static string? FindDoubt(ClusterLog log) => (FindDoubledFiles(log) ?? FindUnrelated(log)) is { } sign
        ? $"This answer is wrong if the logs are of several clusters: {sign}." : null;

    // A machine has one agent, but it can have several nodes of Redis, and each machine the same ports.
    private static string? FindDoubledFiles(ClusterLog log)
    {
        var files = log.Members.Where(member => member.HasLog)
            .SelectMany(member => member.Paths.Distinct(), (member, path) => (member.Name, Path: path))
            .GroupBy(file => LogPaths.NameOf(file.Path)).Where(same => same.DistinctBy(file => file.Path).Count() > 1)
            .ToList();
        var doubled = files.ConvertAll(same => same.Key);
        var hasTwoAuthors = files.Exists(same => same.DistinctBy(file => file.Name).Count() > 1);
        return log.Program.ReportsProbes && doubled.Count >= MinNamesakes && hasTwoAuthors
            ? $"several folders have a file for each of {ListOf(doubled)}" : null;
    }

    // Members that lack a verdict of their cluster would have been missed by it.
    private static string? FindUnrelated(ClusterLog log)
    {
        if (log.Members.Count(member => member.HasLog) < 2 * MinNamesakes || log.IsFiltered)
        {
            return null;
        }

        var groups = FindGroups(log);
        var clusters = FindReports(log, groups);
        if (clusters is not [var first, ..])
        {
            return null;
        }

        var isInside = log.Members.Index().Where(one => one.Item.HasLog)
            .ToLookup(one => groups.RootOf(one.Index) == first.Key, one => one.Item);
        var named = isInside[false].Where(member => !member.IsAnonymous).ToList();
        var wouldKnow = clusters.Count > 1 || (first.Any(found => found.IsFailure)
            && named.Count(member => member.OwnNames.Count > 0) >= MinNamesakes);
        return wouldKnow && named.Count >= MinNamesakes && isInside[true].Count() >= MinNamesakes
            ? $"no line connects {ListOf(named.Select(member => member.Name))} with the others" : null;
    }

    private static DisjointSets FindGroups(ClusterLog log) =>
        DisjointSets.Of(log, log.Events.Concat(log.RaftTimeouts).Concat(log.RaftRefusals));

    private static List<IGrouping<int, LogEvent>> FindReports(ClusterLog log, DisjointSets groups) =>
    [
        .. log.Events.Where(found => found.Author != found.Subject && IsSpread(found))
            .GroupBy(found => groups.RootOf(found.Author)).Where(HasWitnesses).Take(MaxNamed),
    ];

    // Each of its two files begins with a start, and they overlap too closely for their times to tell.
    private static bool StartsAtTwoAddresses(ClusterLog log, int member) =>
        log.Members[member].Paths.Distinct().Count() > 1
        && log.Events.TakeWhile(found => found.At - log.Members[member].First <= Starting)
            .Where(found => found.Kind == LogEventKind.Joined && !found.IsSecondPool)
            .Where(found => found.Author == member && found.Subject == member)
            .DistinctBy(found => found.Address).Count() > 1;

    private static string? DescribeNamesakes(ClusterLog log)
    {
        var doubled = log.Members
            .Where((member, index) => member.SecondLog is { Overlaps: true } || StartsAtTwoAddresses(log, index))
            .ToList();
        if (doubled.Count < MinNamesakes || 2 * doubled.Count <= log.Members.Count(member => member.HasLog))
        {
            return null;
        }

        return "These logs seem to be of separate clusters with the same names, because two processes ran at the same "
            + $"time as each of {ListOf(doubled.Select(member => member.Name))}: see {ListOf(doubled[0].Paths)}. Give "
            + "the logs of one cluster at a time, and each line only once.";
    }

    private static string? DescribeGroups(ClusterLog log)
    {
        var groups = FindGroups(log);
        var logs = log.Members.Index().Where(one => one.Item.HasLog)
            .ToLookup(one => groups.RootOf(one.Index), one => one.Item);
        if (logs.Count < 2)
        {
            return null;
        }

        var clusters = FindReports(log, groups);

        // Without a start, a log may be that of a member which the other group knows only by its id. But news reach
        // every member, so a log of that time without them is of another cluster.
        var haveStarts = clusters.TrueForAll(news => logs[news.Key].All(member => member.OwnNames.Count > 0));
        var missNews = clusters.Exists(
            news => clusters.Exists(other => other != news && Covers([.. logs[other.Key]], news)));
        if (clusters.Count < 2 || !(haveStarts || missNews))
        {
            return null;
        }

        var names = clusters.Select(news => ListOf(logs[news.Key].Select(member => member.Name)));
        return "These logs seem to be of separate clusters, because no line of one group is about a member of another: "
            + $"{string.Join("; ", names)}. Give the logs of one group at a time. If the groups should be one cluster, "
            + "they were divided before these lines, or have not found each other: compare their lists of members, and "
            + "the addresses that they join.";
    }

    private static string NameOf(LogProgram program)
    {
        var log = ProgramCatalog.Logs.First(one => one.Programs.Contains(program));
        return string.Join(" or ", ProgramCatalog.All.Where(one => one.Log == log).Select(one => one.Name));
    }

    private static string ListOf(IEnumerable<string> names) => LogFacts.List([.. names.Distinct()]);

    private static bool IsSpread(LogEvent found) => found.Kind is LogEventKind.Failed || found.IsAnnouncement;

    private static bool HasWitnesses(IEnumerable<LogEvent> news) =>
        news.DistinctBy(found => found.Author).Skip(MinWitnesses - 1).Any();

    private static bool Covers(LogMember[] logs, IEnumerable<LogEvent> news)
    {
        var first = logs.Min(member => member.First);
        var last = logs.Max(member => member.Last);
        return news.Any(found => first <= found.At && found.At <= last);
    }
}
