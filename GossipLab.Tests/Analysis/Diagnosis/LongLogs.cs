using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Builds logs of weeks from recorded lines, by changing only their times.</summary>
internal static class LongLogs
{
    private static readonly Regex Time = new(@"(\d{4}[-/]\d\d[-/]\d\d[T ]|\d\d \w{3} \d{4} )\d\d:\d\d:\d\d");

    private static readonly string[] Formats = ["yyyy-MM-dd'T'HH:mm:ss", "yyyy/MM/dd HH:mm:ss", "dd MMM yyyy HH:mm:ss"];

    public static TimeSpan? TimeOf(string line) => LogTime.TryFind(line, out var time, out _) ? time : null;

    public static string Shift(string line, TimeSpan by) => Time.Replace(line, time =>
    {
        var format = Formats[time.Value[4] switch { '-' => 0, '/' => 1, _ => 2 }];
        var shifted = DateTime.ParseExact(time.Value, format, CultureInfo.InvariantCulture) + by;
        return shifted.ToString(format, CultureInfo.InvariantCulture);
    }, count: 1);

    public static IEnumerable<(string Author, string Text)> Shift(
        IEnumerable<(string Author, string Text)> lines, TimeSpan by) =>
        lines.Select(line => (line.Author, Shift(line.Text, by)));

    /// <summary>Returns the lines of a recording in the folder "sequences" on one day of the month.</summary>
    public static (string Author, string Text)[] DayOf(string recording, int day) =>
    [
        .. LogSamples.LinesOf($"sequences/{recording}")
            .Where(line => TimeOf(line.Text) is { } time && DateOnly.FromDayNumber(time.Days).Day == day),
    ];

    /// <summary>Returns lines several times, each a step later than before.</summary>
    public static IEnumerable<(string Author, string Text)> Repeat(
        (string Author, string Text)[] lines, int count, TimeSpan step) =>
        Enumerable.Range(0, count).SelectMany(index => Shift(lines, index * step));
}
