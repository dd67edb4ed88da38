using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Reads and divides the logs in Assets/logs.</summary>
internal static class LogSamples
{
    public static string Read(string log) => Repository.Read("GossipLab.Tests", "Assets", "logs", $"{log}.log");

    /// <summary>Returns the log of each member of a recording, with the line that names it.</summary>
    public static string[] PartsOf(string log) =>
        [.. Regex.Split(Read(log), @"(?m)^(?===> n\d+ <==)").Where(part => part.Length > 0)];

    /// <summary>Returns the lines of a recording with the members that wrote them.</summary>
    public static (string Author, string Text)[] LinesOf(string log) =>
    [
        .. from part in Regex.Split(Read(log), @"(?m)^==> (?=\S+ <==$)").Where(part => part.Length > 0)
           let lines = part.Split('\n', StringSplitOptions.RemoveEmptyEntries)
           from line in lines.Skip(1)
           select (lines[0].Split(' ')[0], line),
    ];

    /// <summary>Returns the diagnosis of a recording in the folder "sequences".</summary>
    public static ClusterDiagnosis Of(string recording) => Diagnose(Read($"sequences/{recording}"));

    /// <summary>Returns the diagnosis of the logs of only some members of such a recording.</summary>
    public static ClusterDiagnosis OfOnly(string recording, params string[] members) =>
        Diagnose(Regex.Split(Read($"sequences/{recording}"), @"(?m)^(?===> \S+ <==$)")
            .Where(part => members.Any(member => part.StartsWith($"==> {member} <==", StringComparison.Ordinal))));

    /// <summary>Returns the diagnosis of such a recording as it was before a time such as "23:58:00".</summary>
    public static ClusterDiagnosis CopiedAt(string recording, string time) => Diagnose(TextOf(
        LinesOf($"sequences/{recording}").GroupBy(line => line.Author)
            .SelectMany(own => own.TakeWhile(line => IsBefore(line.Text, time)))));

    /// <summary>Returns the diagnosis of the lines of such a recording from a time on.</summary>
    public static ClusterDiagnosis Since(string recording, string time) => Diagnose(TextOf(
        LinesOf($"sequences/{recording}").GroupBy(line => line.Author)
            .SelectMany(own => own.SkipWhile(line => IsBefore(line.Text, time)))));

    /// <summary>Returns the diagnosis of the last lines of each log of such a recording.</summary>
    public static ClusterDiagnosis TailsOf(string recording, int lines) => Diagnose(TextOf(
        LinesOf($"sequences/{recording}").GroupBy(line => line.Author).SelectMany(own => own.TakeLast(lines))));

    /// <summary>Returns lines as the logs of their authors.</summary>
    public static string TextOf(IEnumerable<(string Author, string Text)> lines) => string.Concat(lines
        .GroupBy(line => line.Author, line => line.Text)
        .Select(own => $"==> {own.Key} <==\n{string.Join('\n', own)}\n"));

    public static ClusterDiagnosis Diagnose(params IEnumerable<string> texts) => ClusterDiagnosis.Of(Parse(texts));

    public static ClusterLog Parse(params IEnumerable<string> texts)
    {
        var reader = new ClusterLogReader();
        foreach (var text in texts)
        {
            reader.Append(text);
        }

        return reader.Finish();
    }

    private static bool IsBefore(string line, string time) =>
        string.CompareOrdinal(Regex.Match(line, @"\d\d:\d\d:\d\d").Value, time) < 0;
}
