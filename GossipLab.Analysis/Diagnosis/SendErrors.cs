namespace GossipLab.Analysis.Diagnosis;

/// <summary>Reads the errors with which an operating system refuses packets: their reason and their targets.</summary>
internal static class SendErrors
{
    // Fewer lines can lack a target by chance.
    private const int MinLinesPerMember = 10;

    private static readonly (string Error, string Reasons)[] Known =
    [
        ("Operation not permitted",
            "a local firewall rule, a full conntrack table, or a bind address on the wrong interface"),
        ("Invalid argument",
            "a full neighbor table (raise net.ipv4.neigh.default.gc_thresh3), a loopback bind address, or a "
            + "blackhole route (ip route get)"),
        ("No buffer space", "a full neighbor table (raise net.ipv4.neigh.default.gc_thresh3)"),
        ("Network is unreachable", "an interface that is down, or a missing route"),
    ];

    /// <summary>Returns what can cause the errors in some lines.</summary>
    public static string Advise(LogFacts facts, List<LogEvent> refusals)
    {
        var lines = refusals.Where(found => found.Line >= 0).Select(found => facts.Log.Texts[found.Line]).ToList();
        var seen = Array.FindAll(Known, known =>
            lines.Exists(line => line.Contains(known.Error, StringComparison.OrdinalIgnoreCase)));
        var possible = seen.Length > 0 ? seen : Known;
        var reasons = possible.Select(known => $"\"{known.Error}\" points to {known.Reasons}.");
        return $"{string.Join(' ', reasons)} If the lines have only some destinations, these addresses can be wrong "
            + "instead.";
    }

    /// <summary>Returns a further sentence if several authors are refused only toward others; or empty.</summary>
    public static string DescribeTargets(LogFacts facts, List<LogEvent> refusals)
    {
        var authors = refusals.Select(found => found.Author).ToHashSet();
        var owners = refusals.DistinctBy(found => found.Address).Where(found => found.Address >= 0)
            .Select(found => facts.MembersAtHostOf(found).ToList()).ToList();
        int[] targets = [.. owners.SelectMany(same => same).Distinct().Order()];
        var isSide = authors.Count > 1 && targets.Length > 0 && !authors.Overlaps(targets)
            && owners.TrueForAll(same => same.Count == 1) && refusals.Count >= MinLinesPerMember * facts.Size;
        return isSide ? $" The known lines are only about packets to {facts.NamesOf(targets)}." : "";
    }
}
