namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds a recovery with peers.json on a server that had been away while the others took writes. With Consul 1.7.3,
/// that left 30 of 60 keys.
/// </summary>
internal static class StaleRecoveries
{
    /// <summary>Warns if servers outside the last recovery had missed each one in it, up to their own end.</summary>
    public static IEnumerable<DataWarning> Describe(LogFacts facts)
    {
        if (LoneLeaders.FindLastRecovery(facts) is not [.., var last] together)
        {
            yield break;
        }

        int[] recovered = [.. together.Select(one => one.Author).Distinct().Order()];
        int[] ahead =
        [
            .. facts.Servers.Except(recovered)
                .Where(other => recovered.All(server => FindLastingMiss(facts, other, server, last.At) is not null))
                .Order(),
        ];

        // Servers that lead on, or again, have a warning of their own.
        var haveLed = RivalLeaders.Find(facts) is not null || LoneLeaders.DescribeLoss(facts).Any();
        if (ahead.Length == 0 || haveLed || 2 * recovered.Length >= facts.Servers.Count)
        {
            yield break;
        }

        var since = recovered.Max(server => FindLastingMiss(facts, ahead[0], server, last.At)?.At).GetValueOrDefault();
        var names = facts.NamesOf(ahead);
        var hasRescue = Array.Exists(ahead, server => facts.Next(server, LogEventKind.Started, last.At) is null);
        var rescue = hasRescue
            ? $"Keep the data of {names}: it can be the only copy, even if you have moved it aside."
            : $"Keep any earlier copy of the data of {names}.";
        yield return new DataWarning(last.At, $"Data may be lost: {facts.NamesOf(recovered)} took peers.json at "
            + $"{facts.TimeOf(last.At)}, but had been missed by {names} since {facts.TimeOf(since)}. The recovered "
            + $"cluster lacks the writes of that time, if there were any. {rescue}") { HasRescue = hasRescue };
    }

    private static LogEvent? FindLastingMiss(LogFacts facts, int author, int server, TimeSpan until)
    {
        var lines = facts.By(author, TimeSpan.MinValue, until)
            .Where(found => found.Subject == server && !found.IsSecondPool).ToList();
        var join = lines.LastOf(found => found.Kind == LogEventKind.Joined);
        return lines.FirstOf(found => found.Kind is LogEventKind.Failed or LogEventKind.Left && !(found.At < join?.At));
    }
}
