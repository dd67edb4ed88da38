namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds times in which the network was divided into two sides.</summary>
internal static class Partitions
{
    private const int MaxIncidents = 20;
    private const int MaxFailuresOfPair = 2;
    private const int ProbesToMeet = 4;
    private const double Most = 0.8;
    private const int SecondsToRefute = 5;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Detection = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(60);

    /// <summary>Returns the partition with the most failed members.</summary>
    public static Explanation? Find(LogFacts facts) => Incidents(facts)
        .Select(losses => FindIn(facts, losses)).FirstOrDefault(found => found is not null);

    // Losses with less than 90 s between them, the largest group first. With the timing of dskit a suspicion can last
    // for minutes, so it counts as a loss.
    private static IEnumerable<List<LogEvent>> Incidents(LogFacts facts)
    {
        var incidents = new List<List<LogEvent>>();
        foreach (var found in facts.Problems.Where(found => found.IsFailure
            || (found.Kind == LogEventKind.Suspicion && facts.Log.Program.SendsOverTcp)))
        {
            if (incidents.Count == 0 || found.At - incidents[^1][^1].At > Pause)
            {
                incidents.Add([]);
            }

            incidents[^1].Add(found);
        }

        return incidents.OrderByDescending(losses => losses.Count).Take(MaxIncidents);
    }

    private static Explanation? FindIn(LogFacts facts, List<LogEvent> losses)
    {
        var from = losses[0].At - Detection;
        var to = losses[^1].At;
        var events = facts.Log.Events.Where(found => found.At >= from && found.At <= to).ToList();
        var suspicions = facts.Problems
            .Where(found => found.Kind == LogEventKind.Suspicion && found.At >= from && found.At <= to).ToList();

        // A member that returns brings false reports about the others, which these refute within seconds.
        var joins = events.Where(found => found.Kind == LogEventKind.Joined)
            .Select(found => (found.Subject, (long)found.At.TotalSeconds)).ToHashSet();
        var side = PartitionSides.Find(facts.MemberCount, suspicions, losses.FindAll(found => !Enumerable
            .Range(0, SecondsToRefute)
            .Any(later => joins.Contains((found.Subject, (long)found.At.TotalSeconds + later)))));
        var across = losses.FindAll(found => side.Contains(found.Author) != side.Contains(found.Subject));

        // Members that meet again and again in between, or that never reached each other, have another problem.
        return !IsDivided([.. events.Where(found => found.Kind != LogEventKind.Suspicion), .. suspicions], side)
            || across.DistinctBy(found => side.Contains(found.Author)).Count() < 2
            || (facts.Log.Program.SendsOverTcp && !HaveBothTimeouts(events, side))
            || across.Where(found => found.IsFailure).CountBy(found => (found.Kind, found.Author, found.Subject))
                .Any(one => one.Value > MaxFailuresOfPair)
            || HaveJustMet(facts, suspicions[0])
                ? null : new Explanation(Describe(facts, side, from, to),
                    found => found.At >= from && found.At <= to + Aftermath && !found.IsJoin);
    }

    // If only one side cannot connect, both suspect each other all the same, because each answer is a connection.
    private static bool HaveBothTimeouts(List<LogEvent> events, HashSet<int> side) =>
        events.Where(found => found is { Kind: LogEventKind.ConnectionTimeout, IsJoin: false })
            .DistinctBy(found => side.Contains(found.Author)).Count() == 2;

    private static bool HaveJustMet(LogFacts facts, LogEvent suspicion) =>
        facts.By(suspicion.Author, suspicion.At - ProbesToMeet * facts.ProbeInterval, suspicion.At)
            .Any(found => found.Kind == LogEventKind.Joined && found.Subject == suspicion.Subject);

    // Both sides suspect each other, nobody misses a member of its own side, and no connection is accepted across.
    // Only suspicions count: they come from a member's own pings, while failures are often learned from others.
    private static bool IsDivided(List<LogEvent> events, HashSet<int> side)
    {
        var inward = 0;
        var outward = 0;
        var within = 0;
        var connected = 0;
        foreach (var found in events)
        {
            var isAcross = side.Contains(found.Author) != side.Contains(found.Subject);
            switch (found.Kind)
            {
                case LogEventKind.ConnectionSilent or LogEventKind.OnlyTcpAnswered when isAcross:
                    connected++;
                    break;
                case LogEventKind.Suspicion when !isAcross:
                    within++;
                    break;
                case LogEventKind.Suspicion when side.Contains(found.Subject):
                    inward++;
                    break;
                case LogEventKind.Suspicion:
                    outward++;
                    break;
            }
        }

        var across = inward + outward;
        return inward > 0 && outward > 0 && across >= Most * (across + within) && connected < (1 - Most) * across;
    }

    private static LikelyCause Describe(LogFacts facts, HashSet<int> lost, TimeSpan from, TimeSpan to)
    {
        int[] side = [.. lost.Order()];
        var others = Enumerable.Range(0, facts.MemberCount).Except(side).ToArray();
        var isSmaller = side.Length < others.Length || (side.Length == others.Length && side[0] == 0);
        var (smaller, larger) = isSmaller ? (side, others) : (others, side);
        var inSmaller = smaller.ToHashSet();
        return new LikelyCause(FaultKind.Partition, smaller)
        {
            Title = smaller.Length == 1 ? $"{facts.NameOf(smaller[0])} was cut off from all others."
                : $"The network was divided: {facts.NamesOf(smaller)} on one side, {facts.NamesOf(larger)} on the "
                    + "other.",
            Advice = "Look at this time for changes of routes, firewall rules and switches between the two sides.",

            // TCP connections show whether a machine can be reached. Without them, only the figures can.
            Rivals = facts.Log.Program.Options.UseStreamPing || facts.Log.Program.SendsOverTcp
                ? [] : [FaultKind.OverloadedMember, FaultKind.PacketLoss],
            For =
            [
                facts.Cite($"{facts.NamesOf(larger)} got no answer from the other side.",
                    found => IsFrom(found, toSmaller: true)),
                facts.Cite($"{facts.NamesOf(smaller)} got none either, so the processes were running.",
                    found => IsFrom(found, toSmaller: false)),
            ],
        };

        bool IsFrom(LogEvent found, bool toSmaller) => found.Kind == LogEventKind.Suspicion && found.At >= from
            && found.At <= to && inSmaller.Contains(found.Subject) == toSmaller
            && inSmaller.Contains(found.Author) != toSmaller;
    }
}

/// <summary>Divides members into two sides so that most accusations cross between them, in linear time.</summary>
internal static class PartitionSides
{
    // A suspicion comes from a member's own ping. A failure is often learned from others, and can be false.
    private const int SuspicionWeight = 1_000;
    private const int Rounds = 5;

    /// <summary>Returns the smaller side. Members that no accusation concerns belong to the other.</summary>
    public static HashSet<int> Find(int memberCount, List<LogEvent> suspicions, List<LogEvent> failures)
    {
        var opponents = suspicions.Concat(failures).Where(found => found.Author != found.Subject)
            .SelectMany(found => new[] { found, found with { Author = found.Subject, Subject = found.Author } })
            .ToLookup(found => found.Author,
                found => (Other: found.Subject, Weight: found.IsFailure ? 1 : SuspicionWeight));
        var sides = new int[memberCount]; // 1, -1, or 0 if unknown.
        var order = new List<int>();

        // The member with the strongest evidence is placed next.
        var waiting = new PriorityQueue<int, (long, int)>();
        var votes = new long[memberCount];
        waiting.EnqueueRange(opponents.OrderByDescending(own => own.Sum(one => (long)one.Weight)).ThenBy(own => own.Key)
            .Take(1).Select(own => (own.Key, (0L, own.Key))));
        while (waiting.TryDequeue(out var member, out _))
        {
            if (sides[member] == 0)
            {
                sides[member] = votes[member] >= 0 ? 1 : -1;
                order.Add(member);
                foreach (var (other, weight) in opponents[member].Where(one => sides[one.Other] == 0))
                {
                    votes[other] -= sides[member] * weight;
                    waiting.Enqueue(other, (-Math.Abs(votes[other]), other));
                }
            }
        }

        foreach (var member in Enumerable.Repeat(order, Rounds).SelectMany(round => round))
        {
            var vote = opponents[member].Sum(one => (long)-sides[one.Other] * one.Weight);
            if (vote != 0)
            {
                sides[member] = Math.Sign(vote);
            }
        }

        var smaller = sides.Sum() > 0 ? -1 : 1;
        return [.. order.Where(member => sides[member] == smaller)];
    }
}
