using System.Globalization;
using GossipLab.Analysis.Detectors;

namespace GossipLab.Services.Sweeps;

/// <summary>
/// The runs of the chart of pauses, which are the same for everybody. The benchmark <c>stored</c> measures them again.
/// </summary>
internal static class StoredPauses
{
    /// <summary>The name of the file beside this one.</summary>
    public const string FileName = "stored-pauses.txt";

    private const string None = "-";

    /// <summary>Returns the runs by the key of their detector and their seed.</summary>
    public static Dictionary<(string Key, int Seed), PauseRuns> Read()
    {
        // The project embeds the file.
        using var file = new StreamReader(typeof(StoredPauses).Assembly.GetManifestResourceStream(FileName)!);
        return file.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Where(line => line[0] != '#').Select(line => line.Split(' '))
            .ToDictionary(words => (words[0], int.Parse(words[1], CultureInfo.InvariantCulture)), RunsOf);
    }

    /// <summary>Returns the line of the file for the runs of a detector with one seed.</summary>
    public static string LineOf(string key, int seed, PauseRuns runs)
    {
        var deaths = string.Concat(runs.Deaths.Select(isDead => isDead ? 'x' : '.'));
        var failover = runs.Failover?.ToString("c") ?? None;
        return FormattableString.Invariant($"{key} {seed} {deaths} {runs.Detection:c} {failover}");
    }

    private static PauseRuns RunsOf(string[] words) => new([.. words[2].Select(mark => mark == 'x')], TimeOf(words[3]))
    {
        Failover = words[4] == None ? null : TimeOf(words[4]),
    };

    private static TimeSpan TimeOf(string word) => TimeSpan.ParseExact(word, "c", CultureInfo.InvariantCulture);
}
