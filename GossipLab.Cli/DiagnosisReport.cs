using System.Text;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Cli;

/// <summary>Writes the result of <c>diagnose</c> as text: the state, the incidents, messages, members.</summary>
internal static class DiagnosisReport
{
    private const int MaxMembers = 20;

    /// <summary>Returns the report.</summary>
    public static string Write(ClusterDiagnosis diagnosis)
    {
        var text = new StringBuilder();
        var log = diagnosis.Log;
        var effects = diagnosis.Interruptions.ToLookup(one => one.IsOngoing, one => one.Text);
        text.Append(diagnosis.State is { } state ? Line(state.Headline) : "");
        text.AppendJoin("", effects[true].Select(effect => Line($"Effect now: {effect}")));
        text.Append(diagnosis.State?.Details is [_, ..] details ? Line(details) : "");
        text.Append(diagnosis.Coverage is { } coverage ? Line(coverage) : "");
        text.Append(diagnosis.Causes.Count == 0 ? Line(diagnosis.Summary) : "");
        text.AppendJoin("", diagnosis.Rescues.Select(note => Line($"{ClusterDiagnosis.RescueLabel}: {note}")));
        text.AppendJoin("", diagnosis.Notes.Except(diagnosis.Rescues).Select(note => Line($"Note: {note}")));
        foreach (var (index, cause) in diagnosis.OngoingFirst.Index())
        {
            text.Append(Line($"\nIncident {index + 1}, {diagnosis.Describe(cause)}:"));
            text.Append(Line(cause.Title));
            cause.For.ToList().ForEach(evidence => Add(text, "+", evidence));
            cause.Against.ToList().ForEach(evidence => Add(text, "-", evidence));
            AddSteps(text, cause.Steps);
        }

        text.Append(effects[false].Any() ? "\n" : "");
        text.AppendJoin("", effects[false].Select(effect => Line($"Effect: {effect}")));
        AddRoles(text, diagnosis);
        if (log.UnknownWarnings is { } unknown)
        {
            Add(text.Append('\n'), "?", unknown);
        }

        if (diagnosis.Check is { } check)
        {
            text.Append(Line($"\nSimulation{SubjectOf(diagnosis)}: {check.Summary}"));
            text.AppendJoin("", check.Figures.Select(figure => Line($"  {figure.Name}: {figure.Logged:N0} in the logs, "
                + $"{figure.Simulated:N0} simulated{(figure.IsMatch ? "" : " (differs)")}")));
        }

        if (diagnosis.Premise is { } premise)
        {
            text.Append(Line($"\n{premise}"));
        }

        AddMessages(text, log);
        text.Append(Line($"\n{log.Lines:N0} {(log.Lines == 1 ? "line" : "lines")}, "
            + $"{log.KnownLines:N0} about the cluster, "
            + log.DescribeMemberCount()));
        AddMembers(text, diagnosis);
        return text.ToString();
    }

    private static string SubjectOf(ClusterDiagnosis diagnosis) =>
        diagnosis is { Causes: [var first, ..], OngoingFirst: { Count: > 1 } all }
            ? $" of incident {all.ToList().IndexOf(first) + 1}" : "";

    private static void AddSteps(StringBuilder text, IReadOnlyList<string> steps)
    {
        if (steps is [var only])
        {
            text.Append(Line($"  Next: {only}"));
            return;
        }

        text.Append(Line("  Next:"));
        text.AppendJoin("", steps.Select((step, place) => Line($"   {place + 1}. {step}")));
    }

    private static void AddRoles(StringBuilder text, ClusterDiagnosis diagnosis)
    {
        if (diagnosis.State?.Roles is not [_, ..] roles)
        {
            return;
        }

        var log = diagnosis.Log;
        string[][] rows =
        [
            ["node", "role in its last line", "state at the end", "last line"],
            .. roles.Select(node =>
                new[] { log.Members[node.Member].Name, node.Role, node.State, log.Times.Write(node.LastLine) }),
        ];
        var widths = rows[0].Select((_, column) => rows.Max(row => row[column].Length)).ToList();
        text.Append('\n');
        foreach (var row in rows)
        {
            text.Append(Line(string.Join("  ", row.Select((cell, column) => cell.PadRight(widths[column]))).TrimEnd()));
        }
    }

    private static void AddMessages(StringBuilder text, ClusterLog log)
    {
        text.Append(log.Messages.Count == 0 ? "" : Line("\nWhat the messages mean:"));
        foreach (var (note, count) in log.Messages)
        {
            text.Append(Line($"  {note.Message} ({count:N0} {(count == 1 ? "line" : "lines")}, {note.Rating})"));
            text.Append(Line($"      {note.Meaning}"));
        }
    }

    private static void AddMembers(StringBuilder text, ClusterDiagnosis diagnosis)
    {
        var log = diagnosis.Log;
        var table = new AccusationTable(log);
        var members = Enumerable.Range(0, log.Members.Count)
            .Where(member => table.MadeBy(member) != default || table.ReceivedBy(member) != default)
            .OrderByDescending(member => table.ReceivedBy(member).Suspicions).Take(MaxMembers).ToList();
        if (members.Count > 0)
        {
            text.Append(Line($"\n{"member",-24} {"suspected",10} {"suspects",10} {"no answer",10} {"got none",10}"
                + "  max refutations/min  longest gap (s)  confirmations  health score"));
        }

        foreach (var member in members)
        {
            var totals = table.TotalsOf(member);
            var own = diagnosis.Activities[member];
            text.Append(Line($"{log.Members[member].Name,-24} {Cell(totals.Suspected),10} {Cell(totals.Suspects),10} "
                + $"{Cell(totals.Unanswered),10} {Cell(totals.GotNone),10} {Cell(own.RefutationsPerMinute),20} "
                + $"{Cell(own.LongestGapSeconds),16} {Cell(own.Confirmations),14} {Cell(own.HealthScore),13}"));
        }
    }

    private static string Cell(long? number) => number is null ? "-" : $"{number:N0}";

    private static void Add(StringBuilder text, string sign, LogEvidence evidence)
    {
        text.Append(Line($"  {sign} {evidence.Text}"));
        foreach (var line in evidence.Lines)
        {
            text.Append(Line($"      {line}"));
        }
    }

    private static string Line(string text) => text + "\n"; // The culture is invariant everywhere.
}
