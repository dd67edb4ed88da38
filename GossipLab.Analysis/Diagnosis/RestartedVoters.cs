namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// No line tells that a server has started from an older copy of its data. It can then elect one that has been away,
/// and a missing server has the only copy of some writes. With Consul 1.7.3, its start cost 15 acknowledged keys.
/// </summary>
internal static class RestartedVoters
{
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(30);

    /// <summary>Adds the step to copy its data to the open incident of such a missing server.</summary>
    public static LikelyCause WithRescue(LogFacts facts, LikelyCause incident)
    {
        if (!DestructiveRepairs.IsOpen(incident) || DestructiveRepairs.HasOwnRescue(incident)
            || facts.DataWarnings.Count > 0 || incident.Affected is not [var server] || !facts.Servers.Contains(server))
        {
            return incident;
        }

        var from = incident.Period.From;
        if (facts.Log.Elections.FirstOf(found => found.Kind == LogEventKind.LeadershipAcquired && found.At > from)
            is not { } won || won.Author == server || !WasAwayBefore(facts, won, from)
            || facts.Restarts.Any(start => start.Author == server && start.At >= from - Together))
        {
            return incident;
        }

        int[] restarted =
        [
            .. facts.Restarts.Where(start => start.At >= from - Together && start.At < won.At)
                .Select(start => start.Author).Intersect(facts.Servers).Except([server, won.Author]).Order(),
        ];
        var name = facts.NameOf(server);
        var step = $"Copy the data folder of {name} before it returns. {facts.AuthorOf(won)} had been away, and was "
            + $"elected after a restart of {facts.NamesOf(restarted)}. If that was with older data, as from a snapshot "
            + $"of the machine, {name} has the only copy of some writes, and then drops them.";
        return restarted.Length == 0 ? incident : incident with { Advice = AdviceSteps.Join(step, incident.Advice) };
    }

    private static bool WasAwayBefore(LogFacts facts, LogEvent won, TimeSpan time) => facts.OutagesOf(won.Author)
        .Any(outage => !outage.First.IsSecondPool && outage.From < time && outage.Contains(time));
}
