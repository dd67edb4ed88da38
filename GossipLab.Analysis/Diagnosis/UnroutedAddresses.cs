namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds an address to which machines refuse to send, while they send to others. The fault is then that of the address
/// or of the way to it, and not one of each sender.
/// </summary>
internal static class UnroutedAddresses
{
    private const int MinRefusals = 2;
    private const string Advice = "Check that the address is right (-advertise, advertise_addr, "
        + "--cluster.advertise-address). If it is, run \"ip route get\" with it on a sender, and look there for a "
        + "firewall rule.";

    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(30);

    /// <summary>Returns the address that most machines refuse.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var refusals = facts.Problems.Where(found => found is { Kind: LogEventKind.SendRefused, Address: >= 0 })
            .ToList();
        var hostCounts = refusals.DistinctBy(found => (found.Author, HostOf(found))).CountBy(found => found.Author)
            .ToDictionary();
        var lines = refusals.GroupBy(HostOf).Select(same => OfNarrowSenders([.. same], hostCounts))
            .Where(same => same.Count >= MinRefusals).MaxBy(same => same.Count);
        return lines is null ? null : Describe(facts, lines);

        string HostOf(LogEvent found) => LogAddress.Host(facts.AddressOf(found));
    }

    // A machine that refuses several addresses has a fault of its own, unless many more machines refuse them too.
    private static List<LogEvent> OfNarrowSenders(List<LogEvent> lines, Dictionary<int, int> hostCounts)
    {
        var senders = lines.DistinctBy(found => found.Author).Count();
        return lines.FindAll(found => hostCounts[found.Author] <= Math.Max(1, senders / 2));
    }

    private static Explanation Describe(LogFacts facts, List<LogEvent> lines)
    {
        var host = LogAddress.Host(facts.AddressOf(lines[0]));
        int[] senders = [.. lines.Select(found => found.Author).Distinct().Order()];
        int[] owners =
        [
            .. Enumerable.Range(0, facts.MemberCount).Except(senders)
                .Where(member => facts.Log.Members[member].Addresses.Select(LogAddress.Host).Contains(host)),
        ];
        var move = owners.SelectMany(owner => facts.About(owner, lines[0].At, facts.End)).FirstOf(IsMove);
        lines = lines.FindAll(found => !(found.At > move?.At + Margin));
        var target = owners.Length == 0 ? host : $"{host}, the address of {facts.NamesOf(owners)}";
        var names = facts.NamesOf(senders);
        var own = lines.ToHashSet();

        // One sender with one destination does not show which of the two is at fault.
        var isOfTarget = senders.Length > 1 && owners.Length > 0;
        var cause = new LikelyCause(
            isOfTarget ? FaultKind.WrongAddress : FaultKind.SendRefused, isOfTarget ? owners : senders)
        {
            Title = $"{names} cannot send to {target}. {Reasons("is")}",
            Advice = Advice,
            Period = move is null ? default : new IncidentPeriod(lines[0].At, move?.At),
            For = [facts.Cite($"{LogFacts.Count(lines.Count, "packet")} to it did not leave.", own.Contains)],
        };
        return new Explanation(cause, found => own.Contains(found) || IsResult(found) || IsUnanswered(found))
        {
            Recurrence = new(Recovery.ReturnOrSilence, $"{names} could not send to {target}. {Reasons("was")}"),
        };

        static string Reasons(string @is) =>
            $"Either that address {@is} wrong or gone, or the route to it {@is} missing or blocked.";

        bool IsMove(LogEvent found) => found is { Kind: LogEventKind.Joined, IsAnnouncement: true, IsSecondPool: false }
            && (senders.Contains(found.Author) || IsLaterStart(found))
            && LogAddress.Host(facts.AddressOf(found)) != host;

        // Senders that have only answered its pings never listed it at that address.
        bool IsLaterStart(LogEvent found) => found.Author == found.Subject && found.At > lines[^1].At;

        // The answers to its pings go to the same address.
        bool IsUnanswered(LogEvent found) => owners.Contains(found.Author)
            && found.Kind is LogEventKind.OnlyTcpAnswered or LogEventKind.FailedPing
            && found.At >= lines[0].At - MaxPause && found.At <= lines[^1].At + MaxPause;

        bool IsResult(LogEvent found) => found.Kind is not (LogEventKind.SendRefused or LogEventKind.Started)
            && found.At >= lines[0].At - Margin && found.At <= lines[^1].At + 2 * Margin && owners.Any(found.Concerns)
            && (isOfTarget || senders.Any(found.Concerns));
    }
}
