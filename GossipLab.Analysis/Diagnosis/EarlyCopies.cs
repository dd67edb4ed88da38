namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds logs that were copied before others had their last lines. No line shows that, but the time of a file does:
/// most ways to copy a log set it to the moment of the copy.
/// </summary>
internal static class EarlyCopies
{
    // A ZIP archive has its times in steps of 2 s.
    private static readonly TimeSpan Precision = TimeSpan.FromSeconds(2);

    // A loop over the machines of a cluster takes some seconds too.
    private static readonly TimeSpan MinLead = TimeSpan.FromSeconds(10);

    /// <summary>Says which logs lack the end of the others; null if the times of the files show none.</summary>
    public static string? Describe(LogFacts facts)
    {
        var logs = facts.Authors.Select(member => facts.Log.Members[member])
            .Where(log => log is { Saved: not null, Last: { } last } && LogTime.HasYear(last)).ToList();

        // One file alone can end with lines that have no time.
        var copies = logs.FindAll(log => !HasTimeOfLastLine(log));
        if (copies.Count < 2)
        {
            return null;
        }

        // The lines can be in any time zone, but no file is older than its last line.
        var latest = logs.MaxBy(log => log.Last)!; // The list is not empty.
        var age = (latest.Saved - latest.Last).GetValueOrDefault();
        var zone = Math.Floor((age + Precision) / LogClocks.ZoneStep) * LogClocks.ZoneStep;
        var candidates = 2 * copies.Count > logs.Count ? logs : copies;
        var early = candidates.FindAll(log => latest.Last - (log.Saved - zone) > MinLead);
        if (early.Count == 0)
        {
            return null;
        }

        var lead = LogFacts.Duration((latest.Saved - early.Min(log => log.Saved)).GetValueOrDefault());
        var names = LogFacts.List(early.ConvertAll(log => log.Name));
        var saved = early.Count == 1
            ? $"The log of {names} was saved {lead} before that of {latest.Name}, and can lack later lines"
            : $"The logs of {names} were saved up to {lead} before that of {latest.Name}, and can lack later lines";
        return $"{saved}. A member that seems silent, frozen or down may then run, and a fault may be over. Copy all "
            + "logs again, at the same time.";
    }

    // That holds for the file to which a process writes, for a copy that keeps its time, and by chance for a busy log.
    private static bool HasTimeOfLastLine(LogMember log)
    {
        var age = (log.Saved - (log.Last - log.Shift)).GetValueOrDefault();
        return (age - LogClocks.InSteps(age)).Duration() <= Precision;
    }
}
