using System.Globalization;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks;

/// <summary>Logs of real agents under real faults, each with its true cause.</summary>
/// <param name="Name">Name of the file without ending.</param>
/// <param name="Expected">
/// The true cause with its members, for example "FrozenProcess n4"; "none" if healthy; "Unclear" if the logs hide it.
/// </param>
public sealed record RecordedLog(string Name, string Expected)
{
    /// <summary>The folder with the logs, their causes and the script that records them.</summary>
    public static string Folder => Path.Combine(BenchmarkDocument.Docs, "..", "GossipLab.Tests", "Assets", "logs");

    /// <summary>Returns the logs that the file causes.txt lists.</summary>
    public static IReadOnlyList<RecordedLog> All() =>
    [
        .. File.ReadLines(Path.Combine(Folder, "causes.txt")).Select(line => line.Split(' ', 2))
            .Select(parts => new RecordedLog(parts[0], parts[1].Trim())),
    ];

    /// <summary>Returns the diagnosis of the log.</summary>
    public ClusterDiagnosis Diagnose()
    {
        var reader = new ClusterLogReader();
        reader.Append(File.ReadAllText(Path.Combine(Folder, $"{Name}.log")));
        return ClusterDiagnosis.Of(reader.Finish()).WithSimulation();
    }

    /// <summary>Returns the first cause in the format of the true cause.</summary>
    public static string NameOf(ClusterDiagnosis diagnosis)
    {
        if (diagnosis.Causes is [var first, ..])
        {
            var names = first.Members.Select(member => diagnosis.Log.Members[member].Name);
            return string.Join(' ', names.Prepend($"{first.Kind}"));
        }

        return diagnosis.Verdict == DiagnosisVerdict.Healthy ? "none" : $"{diagnosis.Verdict}";
    }

    /// <summary>Prints the true and the named cause of each log.</summary>
    /// <returns>Whether at most one fault is not named first, and no cause is named for a healthy cluster.</returns>
    public static bool Print(TextWriter output)
    {
        var faults = 0;
        var named = 0;
        var isHealthyClean = true;
        output.WriteLine("log | true cause | named first | explains | program | replay");
        foreach (var log in All())
        {
            var diagnosis = log.Diagnose();
            var answer = NameOf(diagnosis);
            var share = diagnosis.Causes is [var first, ..] ? first.Share : 0;
            var isRight = answer == log.Expected;
            if (log.Expected != "none")
            {
                faults++;
                if (isRight)
                {
                    named++;
                }
            }

            isHealthyClean &= isRight || log.Expected != "none";
            output.WriteLine(string.Create(CultureInfo.InvariantCulture,
                $"{log.Name} | {log.Expected} | {(isRight ? "" : "WRONG ")}{answer} | {share:0 %} | ")
                + $"{diagnosis.Log.Program.Name} | {Describe(diagnosis.Check)}");
        }

        output.WriteLine($"{named} of {faults} logs with a fault get the expected answer.");
        return isHealthyClean && named >= faults - 1;
    }

    private static string Describe(ReplayCheck? check)
    {
        if (check is null)
        {
            return "none";
        }

        return check.IsMatch
            ? "matches"
            : string.Join("; ", check.Figures.Where(figure => !figure.IsMatch)
                .Select(figure => $"{figure.Name} {figure.Logged:0} logged, {figure.Simulated:0} simulated"));
    }
}
