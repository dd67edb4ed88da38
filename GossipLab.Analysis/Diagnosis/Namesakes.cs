using System.Runtime.InteropServices;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>The start of an agent under the name of another, which ran on.</summary>
/// <param name="Name">That name.</param>
/// <param name="Log">Name of its log, or its path if the name is not unique.</param>
/// <param name="Renamed">When that file goes on under another name; null if it does not.</param>
internal sealed record Namesake(string Name, string Log, TimeSpan? Renamed)
{
    /// <summary>When the others accepted it under that name, if the first agent was away and came back.</summary>
    public TimeSpan? TookOver { get; init; }
}

/// <summary>
/// Names such agents after their files. Otherwise their starts, shutdowns and errors would count as those of the member
/// that has the name. Seen with Consul 1.7.3.
/// </summary>
internal static class Namesakes
{
    private const int MaxNamesakes = 8;

    // In a small cluster, each member probes each other one within seconds.
    private const int MaxSmall = 10;
    private static readonly TimeSpan Joining = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Detection = TimeSpan.FromSeconds(20);

    /// <summary>Changes the sources and their events. Returns whether they have to be linked again.</summary>
    /// <param name="log">What linking them has given.</param>
    /// <param name="sources">The logs.</param>
    /// <param name="names">The names in their lines.</param>
    /// <param name="events">The events as <see cref="ClusterLogBuilder"/> collects them.</param>
    public static bool Separate(
        ClusterLog log, IReadOnlyList<LogSource> sources, NameTable names, List<LogEvent> events)
    {
        var conflicts = log.Events.Where(found => found.Kind == LogEventKind.AddressConflict)
            .Select(found => found.Subject).Distinct().Take(MaxNamesakes).ToList();
        foreach (var failed in FindFailedStarts(log, sources).Take(MaxNamesakes).ToList())
        {
            Rename(failed, log, sources, names, events);
        }

        if (conflicts.Count == 0)
        {
            return sources.Any(source => source.Namesake is not null);
        }

        var facts = new LogFacts(log);
        foreach (var member in conflicts)
        {
            var latest = log.Members[member].Sources.Select(index => sources[index])
                .Where(source => source is { HasTimes: true, OwnNames: [_] }).MaxBy(source => source.First);
            if (latest is not null && IsSecondAgent(facts, member, latest))
            {
                var takeover = FindTakeover(latest, log.Members[member], names, events);
                Rename(latest, log, sources, names, events);
                if (takeover is { } join && latest.Namesake is not null)
                {
                    PassOnName(latest, join, log.Members[member], names, events);
                }
            }
        }

        return sources.Any(source => source.Namesake is not null);
    }

    /// <summary>Returns the start of another agent under the name of a member; null if none is known.</summary>
    public static Namesake? Of(ClusterLog log, int member) => log.Members.Select(other => other.Namesake)
        .FirstOrDefault(namesake => namesake?.Name == log.Members[member].Name);

    // A process that cannot get its port meets nobody, so no conflict shows that it had the name of another agent.
    private static IEnumerable<LogSource> FindFailedStarts(ClusterLog log, IReadOnlyList<LogSource> sources) =>
        from failure in log.Events.Where(found => found.Kind == LogEventKind.StartFailed).DistinctBy(one => one.Author)
        let own = log.Members[failure.Author].Sources.Select(index => sources[index]).ToList()
        from part in own
        where part is { HasTimes: true, OwnNames: [_] } && part.First <= failure.At && failure.At <= part.Last
        where own.Exists(other => other.Path != part.Path)
            && sources.Any(other => other.Path == part.Path && other.OwnNames is [var name] && name != part.OwnNames[0])
        select part;

    private static bool IsSecondAgent(LogFacts facts, int member, LogSource source)
    {
        var second = facts.Log.Members[member].SecondLog;
        if (second?.First != source.First && !IsListedElsewhere(facts, member, source))
        {
            return false;
        }

        // The first agent can be quiet. Had it ended, the others would miss its address.
        var until = source.First + Detection;
        var watchedUntil = facts.Size <= MaxSmall ? source.First + Joining : until;
        var isReached = facts.End > watchedUntil
            && facts.Authors.Any(other => other != member && facts.Log.Members[other].First < source.First)
            && !facts.OutagesOf(member).Any(one => one.From <= until && (one.IsOpen || one.End >= source.First))
            && !facts.About(member, source.First - Starting, until).Any(found => found.Kind == LogEventKind.Left);
        return second?.Overlaps == true || isReached;
    }

    // Returns the join with which the others have accepted the later agent, if the first one came back after it.
    // The linked log lacks it: a join while that member is down counts as old news.
    private static LogEvent? FindTakeover(LogSource source, LogMember first, NameTable names, List<LogEvent> events)
    {
        if (events.FirstOf(found => !found.IsSecondPool && IsOwnJoin(found, source, names)) is not { } own)
        {
            return null;
        }

        var later = events.Where(found => found.At >= own.At).OrderBy(found => found.At).ToList();
        var back = later.FirstOf(found => found.Author != source.Index && first.Sources.Contains(found.Author));
        return later.FirstOf(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false }
            && found.Subject == own.Subject && found.Address == own.Address && found.At < back?.At
            && !first.Sources.Contains(found.Author));
    }

    // What the others write about that name is about the later agent, until it has another name or owner.
    private static void PassOnName(
        LogSource source, LogEvent join, LogMember first, NameTable names, List<LogEvent> events)
    {
        var until = events.Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false }
                && IsOfOther(found) && found.Address != join.Address)
            .Select(found => (TimeSpan?)found.At).Append(source.Namesake?.Renamed).Min();
        var number = names.Add(source.OwnNames[0]);
        foreach (ref var found in CollectionsMarshal.AsSpan(events))
        {
            if (IsOfOther(found) && !(found.At >= until) && found.Kind != LogEventKind.AddressConflict
                && (found.Address == join.Address || (found.Address < 0 && !found.IsSecondPool)))
            {
                found = found with { Subject = number };
            }
        }

        source.MarkTakeover(join.At);

        bool IsOfOther(LogEvent line) => line.Subject == join.Subject && line.At >= join.At
            && !first.Sources.Contains(line.Author);
    }

    // Without the log of the first agent, the others show that it has another address.
    private static bool IsListedElsewhere(LogFacts facts, int member, LogSource source)
    {
        var joins = facts.About(member).Where(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false })
            .ToLookup(found => found.Author == member, found => found.Address);
        return facts.Log.Members[member].Sources.Count == 1 && joins[true].Distinct().ToList() is [var own]
            && joins[false].Any() && !joins[false].Contains(own) && !GetsNoAnswers(facts, member)
            && facts.About(member, source.First, source.First + Joining)
                .Any(found => found.Kind == LogEventKind.AddressConflict);
    }

    // So does the first agent itself if it restarts with a wrong address. It still answers at its real one.
    private static bool GetsNoAnswers(LogFacts facts, int member) => facts.By(member)
        .Where(found => found.Kind == LogEventKind.OnlyTcpAnswered).DistinctBy(found => found.Subject).Count() > 1;

    // The member after which the file is named ran on that machine before.
    private static bool HasAddressOfFile(ClusterLog log, LogSource source, NameTable names, List<LogEvent> events) =>
        events.FirstOf(found => IsOwnJoin(found, source, names)) is { Address: >= 0 } own
        && log.Members.Any(member => member.Name == source.Name && !member.HasFile
            && member.Addresses.Contains(log.Addresses[own.Address]));

    private static bool IsOwnJoin(LogEvent line, LogSource source, NameTable names) =>
        line is { Kind: LogEventKind.Joined, Subject: >= 0 } && line.Author == source.Index
        && names.Names[line.Subject] == source.OwnNames[0];

    private static void Rename(
        LogSource source, ClusterLog log, IReadOnlyList<LogSource> sources, NameTable names, List<LogEvent> events)
    {
        var parts = sources.Where(one => one != source && one.Path == source.Path && one.HasTimes).ToList();
        var isFree = (!names.Contains(source.Name) || HasAddressOfFile(log, source, names, events))
            && sources.Except(parts).Count(one => one.Name == source.Name) == 1;
        var name = parts.SelectMany(part => part.OwnNames).LastOrDefault() ?? (isFree ? source.Name : source.Path);
        var isUnique = sources.All(one => one.Path == source.Path || one.Name != source.Name);
        var number = names.Add(name);
        if (number < 0)
        {
            return;
        }

        // The others still list its former name, and so it learns of that member, and misses it.
        events.RemoveAll(found => found.Author == source.Index && found.Subject == number);

        // It lists itself under the old name too, with its own address.
        foreach (ref var found in CollectionsMarshal.AsSpan(events))
        {
            if (IsOwnJoin(found, source, names))
            {
                found = found with { Subject = number };
            }
        }

        var restart = parts.Where(one => one.First > source.Last).Min(one => (TimeSpan?)one.First);
        source.Rename(name, isUnique ? LogPaths.NameOf(source.Path) : source.Path, restart);
    }
}
