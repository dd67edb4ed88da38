using System.Globalization;
using GossipLab.Analysis.Configuration;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>What the reader of a diagnosis has to know about its input.</summary>
internal static class DiagnosisNotes
{
    private const int MaxShifts = 8;
    private const int MaxFailedStarts = 3;

    /// <summary>Returns the notes about a log.</summary>
    public static IReadOnlyList<string> Of(ClusterLog log) =>
        [.. log.SetAside, .. DescribeFailedStarts(log), .. log.Omissions, .. log.Assumptions, .. Find(log)];

    /// <summary>Adds the lines of the configuration that can cause a fault to its evidence.</summary>
    public static LikelyCause WithConfiguration(LikelyCause cause, ClusterLog log) => cause with
    {
        For =
        [
            .. cause.For,
            .. from risk in log.Configuration?.Risks ?? []
               where (risk.Kind, cause.Kind) is (DeploymentRiskKind.LoopbackAddress, FaultKind.WrongAddress)
                   or (DeploymentRiskKind.TcpOnly, FaultKind.BlockedUdp)
               select new LogEvidence(Describe(risk), []),
        ],
    };

    private static string Describe(DeploymentRisk risk) => string.Create(
        CultureInfo.InvariantCulture, $"Line {risk.Note.Line} of the configuration: {risk.Note.Key} {risk.Note.Text}.");

    private static IEnumerable<string> DescribeFailedStarts(ClusterLog log) => FailedStarts.FindRejected(log)
        .Take(MaxFailedStarts)
        .Select(found => $"{log.Members[found.Author].Name} could not start: its log ends with an error in its "
            + $"configuration, \"{found.Line}\". The reason is in that line or the next ones.");

    private static string DescribeShift(string names, TimeSpan shift)
    {
        if (LogClocks.IsOfZone(shift))
        {
            return $"The log of {names} seems to be in another time zone. " + string.Create(
                CultureInfo.InvariantCulture, $"Its times were shifted by {shift.TotalHours:+0.##;-0.##} h.");
        }

        var direction = shift > TimeSpan.Zero ? "behind" : "ahead of";
        return $"The clock of {names} seems to be {LogFacts.Duration(shift.Duration())} {direction} that of this "
            + "answer, judging by events that several logs report. Its times were corrected, except in quoted lines.";
    }

    private static IEnumerable<string> Find(ClusterLog log)
    {
        if (MemberLists.Describe(log) is { } listed)
        {
            yield return listed;
        }

        if (log.SkippedEvents > 0)
        {
            yield return string.Create(CultureInfo.InvariantCulture,
                $"{log.SkippedEvents:N0} lines about the cluster were not used: the limits are ")
                + $"{LogFacts.Count(ClusterLogReader.MaxEvents, "event")} and "
                + $"{LogFacts.Count(ClusterLogReader.MaxMembers, "member")}. An incident can have begun earlier than "
                + "stated. Choose the minutes around the problem.";
        }

        if (log.UnusedFiles.Count > 0 && log.Events.Count > 0)
        {
            yield return $"Not used, because no line has a time in a known form: {LogFacts.List(log.UnusedFiles)}.";
        }

        if (log is { LacksLevels: true, Program.IsOfReplica: not null })
        {
            yield return "Lines in syslog do not tell primaries from replicas, so a loss of data can go unnoticed "
                + "here. Give the log files if the nodes write any.";
        }

        // A filter drops the reports that agree.
        if (log is { ClockDoubt: { } doubt, IsFiltered: false })
        {
            yield return doubt;
        }

        if (log.IsConverted)
        {
            yield return "Lines in JSON or logfmt are quoted as plain text. Find the originals by their time.";
        }

        if (log.OtherServices is { } others)
        {
            yield return others;
        }

        if (log.UntimedEvents > 0 && log.Events.Count > 0)
        {
            yield return string.Create(CultureInfo.InvariantCulture,
                $"Lines about the cluster that have no time and were not used: {log.UntimedEvents:N0}.");
        }

        foreach (var zone in log.Members.Where(member => member.Shift != TimeSpan.Zero)
            .GroupBy(member => member.Shift, member => member.Name).Take(MaxShifts))
        {
            yield return DescribeShift(LogFacts.List([.. zone]), zone.Key);
        }

        if (log.Texts.Any(line => LogTime.OffsetOf(line) != TimeSpan.Zero))
        {
            yield return "The times of this answer are in UTC. Quoted lines keep their own time zone.";
        }

        if (log.Events.Count > 0 && log.Members.Count(member => member.HasLog || member.HasFile) == 1)
        {
            yield return "All lines were read as the log of one member. If several wrote them, the answer can be "
                + "wrong: give one file per member.";
        }

        if (log.Configuration is { } configuration)
        {
            yield return configuration.IsValid ? "The timing of the configuration among the files is used."
                : "The configuration among the files has errors, so the default timing is used.";
            foreach (var risk in configuration.Risks)
            {
                yield return Describe(risk);
            }
        }
    }
}
