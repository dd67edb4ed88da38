namespace GossipLab.Analysis.Diagnosis;

/// <summary>Knows the nights in which local clocks change in Europe, North America and Australia.</summary>
internal static class DaylightSaving
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    private static readonly int[] SkippedHours = [1, 2, 3]; // Europe skips the same hour of UTC in all its zones.

    /// <summary>Returns whether a local time is in an hour that can repeat.</summary>
    public static bool CanEndAt(TimeSpan time) => LogTime.HasYear(time) && time.Hours is >= 1 and <= 3
        && DateOnly.FromDayNumber(time.Days)
            is { DayOfWeek: DayOfWeek.Sunday } and ({ Month: 10, Day: >= 25 } or { Month: 4 or 11, Day: <= 7 });

    /// <summary>Returns a note if an outage spans an hour that the clocks may have skipped; otherwise null.</summary>
    public static string? FindNote(LogFacts facts)
    {
        var skipped =
            from outage in facts.AllOutages
            let end = outage.IsOpen ? facts.End : outage.End
            where end - outage.From > Hour && LogTime.HasYear(end)
            from day in new[] { outage.From.Days, end.Days }.Where(BeginsOn)
            from hour in SkippedHours
            let start = new TimeSpan(day, hour, 0, 0)
            where outage.From < start && end >= start + Hour && IsWithoutEvents(facts, start)
            select start;
        return skipped.ToList() is not [var first, ..] ? null
            : "Daylight saving time begins in some countries in the night of an outage, and no known line is between "
                + $"{facts.TimeOf(first)} and {facts.TimeOf(first + Hour)}. If the clocks skipped an hour there, each "
                + "duration across that time is an hour too long.";
    }

    private static bool BeginsOn(int day) => DateOnly.FromDayNumber(day) is { DayOfWeek: DayOfWeek.Sunday }
        and ({ Month: 3, Day: >= 8 and <= 14 or >= 25 } or { Month: 10, Day: <= 7 });

    private static bool IsWithoutEvents(LogFacts facts, TimeSpan hour) =>
        !facts.Within(hour, hour + Hour - TimeSpan.FromTicks(1)).Any();
}
