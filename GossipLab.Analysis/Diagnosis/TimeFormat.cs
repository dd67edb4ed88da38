using System.Globalization;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>How the answer to a log writes its times. The default writes only the time of day.</summary>
/// <param name="HasDate">Whether each time has its date, because the logs cover more than one day.</param>
public readonly record struct TimeFormat(bool HasDate)
{
    /// <summary>The format for logs of several days, and for a log whose length is not known yet.</summary>
    public static TimeFormat Dated { get; } = new(HasDate: true);

    /// <summary>Returns a time, such as "16:23:45", "2026-12-24 16:23:45" or "Dec 24 16:23:45".</summary>
    /// <param name="time">The time since the start of year 1. One from a line without a date never gets one.</param>
    public string Write(TimeSpan time)
    {
        var ofDay = time.ToString(@"hh\:mm\:ss", CultureInfo.InvariantCulture);
        if (!HasDate || !LogTime.HasDate(time))
        {
            return ofDay;
        }

        var pattern = LogTime.HasYear(time) ? "yyyy-MM-dd" : "MMM d";
        return $"{DateOnly.FromDayNumber(time.Days).ToString(pattern, CultureInfo.InvariantCulture)} {ofDay}";
    }

    /// <summary>Returns the format for the logs of some members.</summary>
    internal static TimeFormat For(IReadOnlyList<LogMember> members) =>
        new(members.Min(member => member.First)?.Days != members.Max(member => member.Last)?.Days);

    /// <summary>Returns "between" two times, or "at" one if they read the same.</summary>
    internal string Between(TimeSpan from, TimeSpan to) =>
        Write(from) == Write(to) ? $"at {Write(from)}" : $"between {Write(from)} and {Write(to)}";
}
