namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds members with an address that changed or with a wrong key.</summary>
internal static class MemberCauses
{
    /// <summary>Finds a member that returned at a new address under its old name.</summary>
    public static Explanation? NameConflict(LogFacts facts)
    {
        var conflicts = facts.Problems.Where(found => found.Kind == LogEventKind.AddressConflict).ToList();
        if (conflicts.Count == 0)
        {
            return null;
        }

        var member = conflicts.CountBy(found => found.Subject).MaxBy(one => one.Value).Key;
        var name = facts.NameOf(member);
        return new Explanation(new LikelyCause(FaultKind.NameConflict, [member])
        {
            Title = $"Two addresses claim the name {name}: it returned at a new address, or the name is used twice.",
            Advice = $"Let {name} leave before it moves, or give each member a name of its own. After a "
                + "failure, the others accept a new address after 30 s at the earliest (LAN default).",
            For =
            [
                facts.Cite($"{LogFacts.Count(conflicts.Count, "message")} about a conflicting address.",
                    found => found.Kind == LogEventKind.AddressConflict && found.Subject == member),
            ],
        }, found => found.Subject == member || found.Author == member);
    }

    /// <summary>Finds members whose encryption key or label differs.</summary>
    public static Explanation? KeyMismatch(LogFacts facts)
    {
        var refused = facts.Problems.Where(found => found.Kind == LogEventKind.KeyMismatch).ToList();
        if (refused.Count == 0)
        {
            return null;
        }

        // Both sides report the mismatch. The member that differs from most others is named.
        var pairs = refused.SelectMany(found => new[] { (found.Subject, found.Author), (found.Author, found.Subject) })
            .Distinct().ToLookup(pair => pair.Item1, pair => pair.Item2);
        var member = pairs.MaxBy(others => others.Count())!.Key; // There are messages.
        var peers = pairs[member].ToHashSet();
        var isRefused = refused.Exists(found => found.Subject == member);
        return new Explanation(new LikelyCause(FaultKind.KeyMismatch, [member])
        {
            Title = $"{facts.NameOf(member)} has another encryption key or label than "
                + $"{facts.NamesOf([.. peers.Order()])}.",
            Advice = "Compare the keys (encrypt, keyring file) and labels of these members; one side may have none. If "
                + "an address is not a member's, another cluster or a port scanner sends to the gossip port.",
            For =
            [
                facts.Cite("A wrong or missing key or label is reported in "
                    + $"{LogFacts.Count(refused.Count(Concerns), "line")}.",
                    found => found.Kind == LogEventKind.KeyMismatch && Concerns(found)),
            ],
        }, Concerns);

        // Other problems of a member that only received such packets have another cause.
        bool Concerns(LogEvent found) => (found.Subject == member && (isRefused || peers.Contains(found.Author)))
            || (found.Author == member && peers.Contains(found.Subject));
    }
}
