using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>
/// Decides whether files whose names differ in a number are parts of one rotated log (n1.1.log beside n1.log), or the
/// logs of several members (node.1.log, node.2.log). Parts do not overlap in time.
/// </summary>
internal static partial class NumberedFiles
{
    private const int MaxNotes = 3;

    /// <summary>Gives the parts of each rotated log the same path.</summary>
    /// <param name="sources">The logs.</param>
    /// <param name="names">The names of members in the lines.</param>
    /// <returns>Sentences about the decisions that no line confirms.</returns>
    public static List<string> Unite(IReadOnlyList<LogSource> sources, IReadOnlyList<string> names)
    {
        var members = names.ToHashSet();
        var notes = new List<string>();
        var logs = sources.Where(source => source.HasTimes || source.HasEmptyFile);
        foreach (var files in logs.GroupBy(log => members.Contains(log.Name) ? log.Path : WithoutNumber(log.Path)))
        {
            string[] labels = [.. files.Select(log => log.Name).Distinct().Order(StringComparer.Ordinal)];
            if (labels.Length < 2 || !AreInTurn(files))
            {
                continue;
            }

            var isMember = members.Contains(LogPaths.NameOf(files.Key));
            if (isMember || files.Any(log => log.Path == files.Key || AfterEnding().IsMatch(log.Path)))
            {
                files.ToList().ForEach(log => log.Path = files.Key);
                notes.Add($"{LogFacts.List(labels)} follow each other in time, and were read as one rotated log. If "
                    + "several members wrote them, put each file into a folder of its own.");
            }
            else if (files.All(log => log.OwnNames.Count == 0 && !members.Contains(log.Name))
                && files.All(log => log.HasTimes && AfterDot().IsMatch(log.Path)))
            {
                notes.Add($"{LogFacts.List(labels)} were read as the logs of several members, although they do not "
                    + "overlap in time. If they are one rotated log, join them.");
            }
        }

        return [.. notes.Take(MaxNotes)];
    }

    private static string WithoutNumber(string path) => Number().Replace(path, "${before}${ending}");

    private static bool AreInTurn(IEnumerable<LogSource> files)
    {
        var ordered = files.Where(log => log.HasTimes).OrderBy(log => log.First).ToList();
        var first = ordered.Find(log => log.OwnNames.Count > 0);
        return ordered.Zip(ordered.Skip(1)).All(pair => pair.First.Last <= pair.Second.First)
            && !ordered.Exists(log => log.OwnNames is [var own, ..] && first?.IsOfAnother(own) == true);
    }

    // More digits are a port.
    [GeneratedRegex(
        @"(?<before>[^/\\])[-_.]([0-9]{1,3}|old|bak)(?<ending>\.(out|err|txt|json))?$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Number();

    [GeneratedRegex(@"\.(out|err|txt|json)\.[0-9]+$", RegexOptions.NonBacktracking)]
    private static partial Regex AfterEnding();

    [GeneratedRegex(@"[a-zA-Z][-_0-9]*\.[0-9]+$", RegexOptions.NonBacktracking)]
    private static partial Regex AfterDot();
}
