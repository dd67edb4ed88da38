namespace GossipLab.Analysis.Diagnosis;

/// <summary>Points out incidents that are over one by one, but come back again and again.</summary>
internal static class RepeatedIncidents
{
    private const int MinCount = 3;
    private const int MaxTold = 3;
    private static readonly TimeSpan SameTime = TimeSpan.FromMinutes(5);

    /// <summary>Returns a note for each cause that the same members have had several times.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, IEnumerable<LikelyCause> causes) => causes
        .Where(cause => !cause.IsHarmless && cause.Kind != FaultKind.Shutdown && cause.Members.Count > 0)
        .OrderBy(cause => cause.Period.From)
        .GroupBy(cause => (cause.Kind, Names: facts.NamesOf(cause.Members)), cause => cause.Period.From)
        .Where(same => same.Count() >= MinCount).OrderByDescending(same => same.Count()).Take(MaxTold)
        .Select(same => Describe(facts, same.Key.Names, [.. same]));

    private static string Describe(LogFacts facts, string names, List<TimeSpan> starts)
    {
        var isDaily = starts.Zip(starts.Skip(1)).All(pair => AreWholeDays(pair.Second - pair.First));
        var hint = isDaily ? " They began at about the same time of day: look for a scheduled job." : "";
        return $"{starts.Count} of the incidents of {names} are of one kind, "
            + $"{facts.Between(starts[0], starts[^1])}.{hint}";
    }

    private static bool AreWholeDays(TimeSpan distance)
    {
        var days = TimeSpan.FromDays(Math.Max(1, Math.Round(distance.TotalDays)));
        return (distance - days).Duration() <= SameTime;
    }
}
