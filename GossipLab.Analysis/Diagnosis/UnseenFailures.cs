namespace GossipLab.Analysis.Diagnosis;

/// <summary>Tells whether a member can have failed without a line: before the logs, or while all were down.</summary>
internal static class UnseenFailures
{
    public const string Forgetting = "A member that restarts does not learn of those that failed while it was down";
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(3);

    // A failure is reported once. Only a log that begins with the first start has all of them.
    public static string DescribeNobody(LogFacts facts)
    {
        var isWhole = Enumerable.Range(0, facts.MemberCount).Where(member => facts.Log.Members[member].HasFile)
            .All(member => facts.Starts.BeginsLog(facts.Next(member, LogEventKind.Started, TimeSpan.MinValue)));
        var word = facts.Log.Program.FailedWord + SecondPool.DescribeFailed(facts);
        var noLine = $"no known line shows a member that is {word}";
        if (!isWhole || facts.Restarts.Any(restart => facts.Starts.BeginsLog(restart)))
        {
            return $"{noLine}. Logs without their start cannot show one that failed earlier";
        }

        // A node that refuses commands may be cut off, and then does not hear of the verdicts of the others.
        if (facts.Authors.Any(member => MajorityLosses.WasUnavailable(facts.By(member), TimeSpan.MaxValue)))
        {
            return noLine;
        }

        if (HaveAllReturned(facts))
        {
            return $"{noLine}. {Forgetting}";
        }

        // A member whose log is missing can list others as failed.
        return facts.OnlyAuthor >= 0 || (facts.Log.Program.ReportsProbes && facts.Authors.Count < facts.MemberCount)
            ? noLine : $"no member is {word}";
    }

    /// <summary>Tells of nodes whose flag is taken back, although no line sets it and no incident has it.</summary>
    public static IEnumerable<string> DescribeReturns(LogFacts facts, List<LikelyCause> incidents)
    {
        // Programs without node ids write the same line for a first join.
        if (facts.Log.Program.UnknownNode is null || incidents.Count == 0)
        {
            yield break;
        }

        var returns = Enumerable.Range(0, facts.MemberCount)
            .Select(member => facts.About(member).FirstOf(one => one.IsFailure || one.Kind == LogEventKind.Joined))
            .OfType<LogEvent>().Where(first => first.Kind == LogEventKind.Joined && !incidents.Exists(Has(first)))
            .ToList();
        if (returns.Count > 0)
        {
            var when = facts.Between(returns.Min(one => one.At), returns.Max(one => one.At));
            yield return $"Beside the incidents, {facts.NamesOf(returns.ConvertAll(one => one.Subject))} had been "
                + $"{facts.Log.Program.FailedWord} earlier, and answered again {when}. These lines do not tell since "
                + "when, or why.";
        }

        // A log without an id can be that of the node.
        Predicate<LikelyCause> Has(LogEvent back) => incident => incident.Period.From <= back.At + MaxSilence
            && incident.Members.Any(member => member == back.Subject || facts.Log.Members[member].IsAnonymous);
    }

    /// <summary>Returns whether all authors have restarted, so that they know only the members they reach.</summary>
    public static bool HaveAllReturned(LogFacts facts) =>
        facts.Log.Program.ReportsProbes && facts.Authors.All(member => HasReturned(facts, member));

    // The logs know the members from the time before, and each that is not named was there at the last restart.
    // One log alone has a gap while its author is down.
    public static bool AreAllAccountedFor(LogFacts facts, List<AbsentMember> absent)
    {
        var restarts = facts.Restarts.Where(start => !facts.Starts.BeginsLog(start)).ToList();
        if (facts.OnlyAuthor >= 0 || !facts.Authors.All(author => restarts.Exists(start => start.Author == author)))
        {
            return false;
        }

        var since = restarts.Max(start => start.At) - MaxSilence;
        return Enumerable.Range(0, facts.MemberCount).Except(absent.Select(one => one.Member))
            .All(member => facts.About(member, since, facts.End).Any(found => found.Kind == LogEventKind.Joined));
    }

    // A process that has to refute at its start was a member before.
    private static bool HasReturned(LogFacts facts, int member) => facts.Restarts.Any(one => one.Author == member)
        || facts.Log.Rejoins.Any(one => one.Author == member)
        || facts.Starts.BeginsLog(facts.Next(member, LogEventKind.Refutation, TimeSpan.MinValue));
}
