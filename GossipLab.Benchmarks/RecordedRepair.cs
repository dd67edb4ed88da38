using System.Globalization;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks;

/// <summary>
/// The logs of a real cluster of Redis before a repair in a random order, as Assets/logs/situations/record.sh writes
/// them with REPAIRS=1.
/// </summary>
/// <param name="Name">The name of the recording.</param>
/// <param name="LostKeys">Number of acknowledged keys that were missing after the repair.</param>
/// <param name="IsWarned">Whether the diagnosis of the logs says to save keys, or that some may be lost.</param>
public sealed record RecordedRepair(string Name, int LostKeys, bool IsWarned)
{
    /// <summary>Prints the recordings in a folder that lost keys.</summary>
    /// <returns>Whether each of them had a warning. Without any, nothing was checked, and it is false.</returns>
    public static bool Print(string folder, TextWriter output)
    {
        var all = Directory.GetFiles(folder, "*.lost").Order(StringComparer.Ordinal).Select(Read).ToList();
        var losses = all.FindAll(repair => repair.LostKeys > 0);
        foreach (var loss in losses)
        {
            output.WriteLine($"{loss.Name} | {loss.LostKeys} keys lost | {(loss.IsWarned ? "warned" : "NOT WARNED")}");
        }

        var unwarned = losses.Count(loss => !loss.IsWarned);
        var needless = all.Count(repair => repair is { LostKeys: 0, IsWarned: true });
        output.WriteLine($"{all.Count} repairs: {losses.Count} lost keys, {unwarned} of them without a warning. "
            + $"{needless} had a warning and lost none.");
        return losses.Count > 0 && unwarned == 0;
    }

    private static RecordedRepair Read(string countPath)
    {
        var reader = new ClusterLogReader();
        reader.Append(File.ReadAllText(Path.ChangeExtension(countPath, ".log")));
        var diagnosis = ClusterDiagnosis.Of(reader.Finish());
        var lostKeys = int.Parse(File.ReadAllText(countPath), CultureInfo.InvariantCulture);
        var isWarned = diagnosis.Rescues.Count + diagnosis.DataWarnings.Count > 0;
        return new RecordedRepair(Path.GetFileNameWithoutExtension(countPath), lostKeys, isWarned);
    }
}
