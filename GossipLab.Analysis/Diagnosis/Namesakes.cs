using System.Runtime.InteropServices;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>An agent that has started under the name of another, which ran on.</summary>
/// <param name="Path">Path of its log.</param>
/// <param name="Renamed">When that file goes on under another name; null if it does not.</param>
internal sealed record Namesake(string Path, TimeSpan? Renamed);

/// <summary>
/// Names such agents after their files. Otherwise their starts, shutdowns and errors would count as those of
/// the member that has the name. Seen with Consul 1.7.3.
/// </summary>
internal static class Namesakes
{
    private const int MaxNamesakes = 8;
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
        if (!log.Members.Any(member => member.SecondLog is not null))
        {
            return false;
        }

        var facts = new LogFacts(log);
        var hasChanged = false;
        foreach (var member in facts.Authors.Where(one => log.Members[one].SecondLog is not null).Take(MaxNamesakes))
        {
            if (Find(facts, member) is not { } second)
            {
                continue;
            }

            var source = sources[second.Source];
            var parts = sources.Where(one => one != source && one.Path == source.Path && one.HasTimes).ToList();
            var renamed = parts.Where(one => one.First > source.Last).Min(one => (TimeSpan?)one.First);
            var owner = sources[log.Members[member].Sources.First(other => other != second.Source)];
            var name = parts.SelectMany(part => part.OwnNames).LastOrDefault()
                ?? (names.Contains(source.Name) ? source.Path : source.Name);
            if (names.Add(name) is >= 0 and var number)
            {
                Rename(source, names, number, events);
                owner.Namesake = new Namesake(source.Path, renamed);
                hasChanged = true;
            }
        }

        return hasChanged;
    }

    /// <summary>Returns whether a member has started under the name of another, which nobody lists.</summary>
    public static bool IsOne(ClusterLog log, int member) => log.Members[member].Paths
        .Any(path => log.Members.Any(owner => owner.Namesake?.Path == path));

    // It lists itself under that name too, with its own address.
    private static void Rename(LogSource source, NameTable names, int name, List<LogEvent> events)
    {
        foreach (ref var found in CollectionsMarshal.AsSpan(events))
        {
            if (found is { Kind: LogEventKind.Joined, Subject: >= 0 } && found.Author == source.Index
                && source.OwnNames.Contains(names.Names[found.Subject]))
            {
                found = found with { Subject = name };
            }
        }

        source.Rename(names.Names[name]);
    }

    private static SecondLog? Find(LogFacts facts, int member)
    {
        if (facts.Log.Members[member].SecondLog is not { } second
            || !facts.About(member).Any(found => found.Kind == LogEventKind.AddressConflict))
        {
            return null;
        }

        // The first agent can be quiet. Had it ended, the others would miss its address.
        var until = second.First + Detection;
        var isReached = facts.Authors.Any(other => other != member && facts.Log.Members[other].Last > until)
            && !facts.OutagesOf(member).Any(one => one.From <= until && (one.IsOpen || one.End >= second.First))
            && !facts.About(member, second.First - Starting, until).Any(found => found.Kind == LogEventKind.Left);
        return second.Overlaps || isReached ? second : null;
    }
}
