namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds packets that are lost at random, by one member or by the whole network.</summary>
internal static class PacketLosses
{
    private const int MinSample = 20;
    private const double Most = 0.8;

    /// <summary>Returns the loss of one member's connection, or of the whole network.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var pings = facts.Problems.Count(found => found.Kind == LogEventKind.FailedPing);
        var unanswered = facts.Problems.Count(found =>
            found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.Suspicion);

        // If an indirect ping is answered, it was chance. A fault that lasts leaves nearly all without an answer.
        var helpers = Math.Clamp(facts.Size - 2, 1, 3);
        if (pings < MinSample || unanswered > (1 - (1 - Most) * helpers / 3) * pings || facts.Size < 3)
        {
            return null;
        }

        // A ping that arrives at another member was not lost.
        if (facts.Problems.Count(found => found.Kind == LogEventKind.UnexpectedPing) > (1 - Most) * pings)
        {
            return null;
        }

        // One log cannot tell its own connection from the network, or a member from the way to it.
        if (facts.Problems.Where(found => found.Kind == LogEventKind.FailedPing).DistinctBy(found => found.Author)
            .Count() < 2)
        {
            return null;
        }

        var (member, share) = facts.MostInvolved();

        // If every indirect ping was answered, the rate is below one in this many.
        var rate = Math.Pow(Math.Max(0.5, unanswered) / pings, 1.0 / helpers);
        var rescued = new LogEvidence(
            $"In {Math.Max(0, pings - unanswered)} of these cases an indirect ping was answered.", []);
        return share > Most
            ? OfMember(facts, member, LossFrom(rate, 2), rescued) : Everywhere(facts, LossFrom(rate, 4), rescued);
    }

    private static Explanation? Everywhere(LogFacts facts, double loss, LogEvidence rescued)
    {
        var pings = facts.Problems.Count(found => found.Kind == LogEventKind.FailedPing);
        var subjects = facts.Problems.Select(found => found.Subject).Distinct().Count();
        return 2 * subjects < facts.Size ? null : new Explanation(new LikelyCause(FaultKind.PacketLoss, [])
        {
            Loss = loss,
            Title = $"The network loses packets between many members, about {100 * loss:0} % of them.",
            Advice = Advice("between two machines"),
            For =
            [
                facts.Cite($"{LogFacts.Count(pings, "ping")} to {subjects} members had no answer in time; no member "
                    + "stands out.", found => found.Kind == LogEventKind.FailedPing),
                rescued,
            ],
            Rivals = [FaultKind.BlockedUdp],
        }, found => !found.IsJoin)
        {
            Recurrence = new(Recovery.Silence,
                $"The network lost packets between many members, about {100 * loss:0} % of them."),
        };
    }

    private static Explanation OfMember(LogFacts facts, int member, double loss, LogEvidence rescued)
    {
        var name = facts.NameOf(member);
        var pings = facts.Problems.Count(IsFailedPing);
        return new Explanation(new LikelyCause(FaultKind.PacketLoss, [member])
        {
            Loss = loss,
            Title = $"The network connection of {name} loses packets, about {100 * loss:0} % of them.",
            Rivals = [FaultKind.OverloadedMember, FaultKind.BlockedUdp],
            Advice = Advice($"between {name} and another machine"),
            For =
            [
                facts.Cite($"{LogFacts.Count(pings, "ping")} from or to {name} had no answer in time.",
                    IsFailedPing),
                rescued,
            ],
        }, found => found.Concerns(member))
        {
            Recurrence = new(Recovery.Silence,
                $"The network connection of {name} lost packets, about {100 * loss:0} % of them."),
        };

        bool IsFailedPing(LogEvent found) =>
            found.Kind == LogEventKind.FailedPing && found.Concerns(member);
    }

    private static string Advice(string where) => $"Measure the loss {where}, for example with ping -f or iperf3 -u. "
        + "Look for full links, rate limits, and dropped packets of the network interfaces.";

    // A helper's ping and its answer cross the faulty connection a number of times, and each time must succeed.
    private static double LossFrom(double shareOfFailedWays, int crossings) =>
        1 - Math.Pow(1 - shareOfFailedWays, 1.0 / crossings);
}
