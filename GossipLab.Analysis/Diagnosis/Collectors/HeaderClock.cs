namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>
/// Relates the times in the headers of a journal to those that a program writes. A header can lack the year, the zone
/// and the milliseconds. The program has the milliseconds, but can lack the zone.
/// </summary>
/// <param name="Time">The time of a line of the program.</param>
/// <param name="Shift">What has to be added to the time in a header.</param>
internal readonly record struct HeaderClock(TimeSpan Time, TimeSpan Shift)
{
    private static readonly TimeSpan Resolution = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(5);

    /// <summary>Returns the clock as of a line with both times. A header with a year decides on the zone.</summary>
    public static HeaderClock Of(TimeSpan header, TimeSpan own)
    {
        var shift = LogClocks.InSteps(own - LogTime.WithYearOf(own, header));
        if (!LogTime.HasYear(header))
        {
            return new HeaderClock(own, shift);
        }

        var isSameMoment = (own - shift - header).Duration() <= MaxDelay;
        return new HeaderClock(isSameMoment ? own - shift : header, TimeSpan.Zero);
    }

    /// <summary>Returns the time of a later line that has only that of its header.</summary>
    public TimeSpan TimeOf(TimeSpan header)
    {
        var time = LogTime.WithYearOf(Time, header) + Shift;
        return time < Time && Time - time <= Resolution ? Time : time;
    }
}
