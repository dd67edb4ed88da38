namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Votes that are denied also in a forced failover. A node that dials the old address of a primary stores the config
/// epoch of whoever answers there, if that is higher, and then takes the replicas of that primary for out of date. One
/// that has forgotten a primary votes for none of its replicas. Seen with Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class DeniedVotes
{
    /// <summary>The number of a denial whose author does not know the primary of the replica.</summary>
    public const byte PrimaryUnknown = 1;

    private const string OfEpoch = "it has a higher config epoch for those slots. CLUSTER FAILOVER FORCE is denied in "
        + "the same way. Look up the slots in CLUSTER NODES there. If another node has them, promote nobody. If the "
        + "primary of that replica has them, as after a swap of addresses, start it, or run CLUSTER FAILOVER TAKEOVER "
        + $"if it is lost. {ShardRepairs.OnlySnapshot} That failover needs TAKEOVER too.";

    private const string OfPrimary = "it does not know its primary, as after CLUSTER FORGET. Until it does, CLUSTER "
        + "FAILOVER FORCE is denied too. If that primary is lost, and the replica has the keys, run CLUSTER FAILOVER "
        + "TAKEOVER there.";

    private const string InPlaceOfForce = "FORCE can be denied too: see the note on the vote. If its conditions hold, "
        + "run CLUSTER FAILOVER TAKEOVER wherever these steps say FORCE.";

    private const int MinSwapped = 2;

    /// <summary>Returns a warning if such a denial is the last word on an election; otherwise nothing.</summary>
    public static IEnumerable<string> DescribeDenial(LogFacts facts) =>
        from denial in facts.Log.Side.Of(LogEventKind.VoteDenied).TakeLast(1)
        where !facts.Within(denial.At, facts.End).Any(EndsElection)
        select $"{facts.AuthorOf(denial)} denied a replica its vote at {facts.TimeOf(denial.At)}, because "
            + (denial.Number == PrimaryUnknown ? OfPrimary : OfEpoch);

    /// <summary>Adds to the advice for a lasting fault that the forced failover in it can be denied.</summary>
    public static LikelyCause WithAdvice(LogFacts facts, LikelyCause incident) => incident.Period.Until is null
        && incident.Advice.Contains("FAILOVER FORCE", StringComparison.Ordinal) && DescribeDenial(facts).Any()
            ? incident with { Advice = AdviceSteps.Join(InPlaceOfForce, incident.Advice) }
            : incident;

    /// <summary>Returns a note if primaries have reached themselves, and no vote was denied yet.</summary>
    public static IEnumerable<string> DescribeRisk(LogFacts facts)
    {
        int[] primaries =
        [
            .. facts.Log.Events.Where(one => one.Kind == LogEventKind.AddressChanged && one.Subject == one.Author)
                .Select(found => found.Author).Distinct().Where(node => ReplicaCauses.IsPrimary(facts, node)).Order(),
        ];
        if (primaries.Length >= MinSwapped && !DescribeDenial(facts).Any())
        {
            yield return $"{facts.NamesOf(primaries)} can have stored a wrong config epoch when they moved, which "
                + "blocks a later failover. Compare that column of CLUSTER NODES on all primaries. If a primary "
                + "that runs has a lower one for itself than the others have for it, run CLUSTER BUMPEPOCH there.";
        }
    }

    private static bool EndsElection(LogEvent found) => found.Kind is LogEventKind.Promoted or LogEventKind.Synchronized
        or LogEventKind.Available or LogEventKind.Joined;
}
