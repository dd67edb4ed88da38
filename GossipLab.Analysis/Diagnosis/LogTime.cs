using System.Globalization;
using System.Runtime.CompilerServices;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the time of a log line. Supports the formats of Go's log package, ISO 8601, Redis, Valkey and syslog, at
/// any place of the line. Times are durations since the start of year 1, in UTC if the line has an offset.
/// </summary>
internal static class LogTime
{
    private const string Months = "JanFebMarAprMayJunJulAugSepOctNovDec";
    private const string TimeField = "timestamp";
    private const int DigitsOfMilliseconds = 13;
    private const int YearOfSyslog = 2000; // Syslog has no year. This one has a February 29.
    private const int FirstDayWithDate = 693_960; // January 1, 1901.
    private const int FirstDayOfUnix = 719_162; // January 1, 1970.
    private const int FirstDayWithYear = 730_485; // January 1, 2001.

    /// <summary>Finds the first time with a full date; otherwise the first time without year or date.</summary>
    /// <param name="line">The line.</param>
    /// <param name="time">The time.</param>
    /// <param name="end">Where the seconds of a time with a full date end; otherwise 0.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // Called for most lines.
    public static bool TryFind(ReadOnlySpan<char> line, out TimeSpan time, out int end)
    {
        end = 0;
        TimeSpan? partial = null;
        for (var from = 0; ; from++)
        {
            var colon = line[from..].IndexOf(':');
            if (colon < 0)
            {
                partial ??= FindMilliseconds(line);
                time = partial ?? TimeSpan.Zero;
                return partial is not null;
            }

            from += colon;
            if (TimeOfDay(line, from) is not { } ofDay)
            {
                continue;
            }

            if ((FullDate(line, from - 13) ?? RedisDate(line, from - 14)) is { } day)
            {
                end = from + 6;
                time = TimeSpan.FromDays(day) + ofDay - Offset(line, end);
                return true;
            }

            partial ??= TimeSpan.FromDays(SyslogDate(line, from - 9) ?? 0) + ofDay;
        }
    }

    /// <summary>Returns whether a text has a time with a full date.</summary>
    public static bool HasFullDate(ReadOnlySpan<char> text) => TryFind(text, out _, out var end) && end > 0;

    /// <summary>Returns the offset from UTC that the time of a line has; zero if it has none.</summary>
    public static TimeSpan OffsetOf(ReadOnlySpan<char> line) =>
        TryFind(line, out _, out var end) && end > 0 ? Offset(line, end) : TimeSpan.Zero;

    /// <summary>Returns whether a time comes from a line with a year.</summary>
    public static bool HasYear(TimeSpan time) => time.Days >= FirstDayWithYear;

    /// <summary>Returns whether a time comes from a line with a month and a day.</summary>
    public static bool HasDate(TimeSpan time) => time.Days >= FirstDayWithDate;

    /// <summary>Returns a time without a year in the year that brings it nearest to another time.</summary>
    public static TimeSpan WithYearOf(TimeSpan other, TimeSpan time)
    {
        if (HasYear(time) || !HasDate(time))
        {
            return time;
        }

        var date = DateOnly.FromDayNumber(time.Days);
        var near = DateOnly.FromDayNumber(other.Days);
        var year = near.Year + (int)Math.Round((near.Month - date.Month) / 12.0);
        return Day(year, date.Month, date.Day) is { } day ? time + TimeSpan.FromDays(day - time.Days) : time;
    }

    // Valkey can write the milliseconds since 1970: after the role, as in "12:M 1798727449123 *", or in a field.
    private static TimeSpan? FindMilliseconds(ReadOnlySpan<char> line)
    {
        var start = line.IndexOf(" 1") + 1;
        if (line[..start] is not [.., ':', 'M' or 'S' or 'C', ' '])
        {
            var field = line.IndexOf(TimeField);
            start = field < 0 ? line.Length : line.Length - line[(field + TimeField.Length)..].TrimStart("\":=").Length;
        }

        var text = line[start..];
        if (text.IndexOfAnyExceptInRange('0', '9') != DigitsOfMilliseconds)
        {
            return null;
        }

        var milliseconds = long.Parse(text[..DigitsOfMilliseconds], CultureInfo.InvariantCulture);
        return TimeSpan.FromDays(FirstDayOfUnix) + TimeSpan.FromMilliseconds(milliseconds);
    }

    // The colon after the hours of hh:mm:ss.fff.
    private static TimeSpan? TimeOfDay(ReadOnlySpan<char> line, int colon)
    {
        if (colon < 2 || line.Length < colon + 6 || line[colon + 3] != ':'
            || Number(line, colon - 2, 2) is not (>= 0 and < 24 and var hours)
            || Number(line, colon + 1, 2) is not (>= 0 and < 60 and var minutes)
            || Number(line, colon + 4, 2) is not (>= 0 and < 61 and var seconds))
        {
            return null;
        }

        var milliseconds = line.Length > colon + 9 && line[colon + 6] is '.' or ','
            ? Math.Max(0, Number(line, colon + 7, 3)) : 0;
        return new TimeSpan(0, hours, minutes, seconds, milliseconds);
    }

    // yyyy-mm-dd or yyyy/mm/dd, followed by one character.
    private static int? FullDate(ReadOnlySpan<char> line, int start) =>
        start >= 0 && line[start + 4] is '-' or '/' && line[start + 7] == line[start + 4]
            ? Day(Number(line, start, 4), Number(line, start + 5, 2), Number(line, start + 8, 2)) : null;

    // "02 Jan 2006 ", followed by the time.
    private static int? RedisDate(ReadOnlySpan<char> line, int start) =>
        start >= 0 && Months.AsSpan().IndexOf(line.Slice(start + 3, 3)) is >= 0 and var month && month % 3 == 0
            ? Day(Number(line, start + 7, 4), month / 3 + 1, Number(line, start, 2)) : null;

    // "Jan  2 ", followed by the time.
    private static int? SyslogDate(ReadOnlySpan<char> line, int start)
    {
        if (start < 0)
        {
            return null;
        }

        var month = Months.AsSpan().IndexOf(line.Slice(start, 3));
        var day = line[start + 4] == ' ' ? Number(line, start + 5, 1) : Number(line, start + 4, 2);
        return month >= 0 && month % 3 == 0 ? Day(YearOfSyslog, month / 3 + 1, day) : null;
    }

    private static int? Day(int year, int month, int day) =>
        year is > 1900 and < 9999 && month is >= 1 and <= 12 && day >= 1
            && (day <= 28 || day <= DaysOf(year, month))
            ? new DateOnly(year, month, day).DayNumber : null;

    private static int DaysOf(int year, int month) =>
        new DateOnly(year, month, 1).AddMonths(1).DayNumber - new DateOnly(year, month, 1).DayNumber;

    // Z, +hh:mm or +hhmm after the optional fraction of a second.
    private static TimeSpan Offset(ReadOnlySpan<char> line, int start)
    {
        if (start < line.Length && line[start] is '.' or ',')
        {
            do
            {
                start++;
            }
            while (start < line.Length && char.IsAsciiDigit(line[start]));
        }

        if (start + 5 > line.Length || line[start] is not ('+' or '-'))
        {
            return TimeSpan.Zero;
        }

        var minutes = start + 6 <= line.Length && line[start + 3] == ':' ? start + 4 : start + 3;
        var offset = new TimeSpan(Math.Max(0, Number(line, start + 1, 2)), Math.Max(0, Number(line, minutes, 2)), 0);
        return line[start] == '-' ? -offset : offset;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int Number(ReadOnlySpan<char> line, int start, int digits)
    {
        var number = 0;
        for (var index = start; index < start + digits; index++)
        {
            if (index >= line.Length || !char.IsAsciiDigit(line[index]))
            {
                return -1;
            }

            number = number * 10 + line[index] - '0';
        }

        return number;
    }
}
