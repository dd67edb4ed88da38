namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>
/// Finds logs that were collected twice, as into the folders "before" and "after". Without the start of the process no
/// line tells their author, so each copy would count as a member, and the earlier one as a member that fell silent.
/// </summary>
internal static class CopiedLogs
{
    // Each is compared with every other one.
    private const int MaxNamesakes = 16;

    // Two nodes can report a verdict and the election that follows in the same millisecond, but not all their lines.
    private const int MinMoments = 6;

    /// <summary>Drops the lines that another copy has too, and gives the copies one path.</summary>
    /// <param name="sources">The logs.</param>
    /// <param name="events">The events as <see cref="ClusterLogBuilder"/> collects them.</param>
    /// <returns>A sentence about the copies; null if there are none.</returns>
    public static string? Unite(IReadOnlyList<LogSource> sources, List<LogEvent> events)
    {
        var pairs = FindNamesakes(sources);
        if (pairs.Count == 0)
        {
            return null;
        }

        var written = events.ToLookup(found => found.Author);
        var copies = pairs.GroupBy(pair => pair.Folders).Where(same => AreCopies([.. same], written))
            .SelectMany(same => same).OrderBy(pair => pair.Earlier.First).ToList();
        string[] names = [.. copies.Select(pair => pair.Earlier.Name).Distinct().Order(StringComparer.Ordinal)];
        var dropped = copies.GroupBy(pair => pair.Later.Index)
            .ToDictionary(same => same.Key, same => same.Max(pair => pair.Earlier.Last));
        events.RemoveAll(found => dropped.TryGetValue(found.Author, out var until) && found.At <= until);
        foreach (var (earlier, later) in copies)
        {
            later.Path = earlier.Path;
            later.HasEmptyFile = false;
            later.DropUntil(dropped[later.Index]);
        }

        return names.Length == 0 ? null
            : $"Files of one name with the same lines were read as copies of one log: {LogFacts.List(names)}.";
    }

    private static List<Pair> FindNamesakes(IReadOnlyList<LogSource> sources) =>
    [
        .. from same in sources.Where(source => source.HasTimes || source.HasEmptyFile).GroupBy(source => source.Name)
           where same.Count() <= MaxNamesakes
           let logs = same.OrderBy(log => log.First).ThenByDescending(log => log.Last)
               .ThenByDescending(log => log.Lines).ToList()
           from earlier in logs.Index()
           from later in logs.Skip(earlier.Index + 1)
           where later.Path != earlier.Item.Path || Overlap(earlier.Item, later)
           select new Pair(earlier.Item, later),
    ];

    // Files of one path, such as "n1.log" and "n1.log.gz", are rotated parts if one follows the other.
    private static bool Overlap(LogSource earlier, LogSource later) =>
        earlier.HasTimes && later.HasTimes && (later.First < earlier.Last || later.First == earlier.First);

    // A quiet log has too few lines to tell, so all namesakes in two folders are judged together.
    private static bool AreCopies(List<Pair> pairs, ILookup<int, LogEvent> written)
    {
        var moments = 0;
        foreach (var pair in pairs.Where(pair => pair.Later.First <= pair.Earlier.Last))
        {
            var own = pair.InCommonTime(written[pair.Earlier.Index]);
            if (!own.SequenceEqual(pair.InCommonTime(written[pair.Later.Index])) || pair.HasOtherProcess)
            {
                return false;
            }

            // Times in whole seconds are the same in many logs.
            moments += own.Select(one => one.At).Where(at => at.Milliseconds != 0).Distinct().Count();
            if (pair.Earlier.Trail.BeginsLike(pair.Later.Trail))
            {
                moments += MinMoments / 2;
            }
        }

        return moments >= MinMoments;
    }

    private sealed record Pair(LogSource Earlier, LogSource Later)
    {
        public string Folders => string.Join('\n', new[] { Earlier, Later }
            .Select(log => log.Path[..^log.Name.Length]).Order(StringComparer.Ordinal));

        public bool HasOtherProcess => Earlier.Trail.DiffersFrom(Later.Trail)
            || (Earlier.OwnNames is [_, ..] && Later.OwnNames is [var own, ..] && !Earlier.OwnNames.Contains(own));

        // A copy can begin or end among the lines of one moment.
        public List<(TimeSpan At, LogEventKind Kind, int Subject)> InCommonTime(IEnumerable<LogEvent> events) =>
        [
            .. events.Where(found => found.At > Later.First && found.At < Earlier.Last && found.At < Later.Last)
                .Select(found => (found.At, found.Kind, found.Subject)),
        ];
    }
}
