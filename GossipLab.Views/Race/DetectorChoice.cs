using System.Globalization;
using GossipLab.Analysis.Detectors;
using GossipLab.Views.Links;

namespace GossipLab.Views.Race;

/// <summary>What the comparison of failure detectors shows. The address of the page keeps it.</summary>
/// <param name="Keys">The keys of 2 to 4 detectors, with commas between them.</param>
/// <param name="Place">The place of the pause in <see cref="PauseCurve.Lengths"/>; the next one is a kill.</param>
/// <param name="Seed">The seed of the runs on the stages.</param>
public sealed record DetectorChoice(string Keys, int Place, ulong Seed)
{
    /// <summary>The value of <c>pair</c> in the address.</summary>
    public const string PairKey = "who-notices";

    /// <summary>Minimum number of compared detectors.</summary>
    public const int MinCount = 2;

    /// <summary>Maximum number of compared detectors.</summary>
    public const int MaxCount = 4;

    /// <summary>Four programs and a kill.</summary>
    public static DetectorChoice Default { get; } = new("swim,redis33,akka,cassandra", PauseCurve.Lengths.Count, 1);

    /// <summary>The detectors, in the order of the screen.</summary>
    public IReadOnlyList<ComparedDetector> Detectors =>
        [.. ComparedDetector.All.Where(detector => Keys.Split(',').Contains(detector.Key))];

    /// <summary>The length of the pause; null for a kill.</summary>
    public TimeSpan? Pause => Place < PauseCurve.Lengths.Count ? TimeSpan.FromSeconds(PauseCurve.Lengths[Place]) : null;

    /// <summary>Whether the results are shown before the race has ended: if the address names the fault.</summary>
    public bool ShowsResults { get; init; }

    /// <summary>The address of the page.</summary>
    public string Link => $"{PageRoutes.Detectors}&clusters={Keys}&seed={Seed}"
        + (ShowsResults ? $"&pause={Pause?.TotalSeconds.ToString(CultureInfo.InvariantCulture) ?? "kill"}" : "");

    /// <summary>Reads the parameters of an address. A missing or invalid one gets its default.</summary>
    /// <returns>The choice, and a sentence for each invalid parameter.</returns>
    public static (DetectorChoice Choice, string Errors) Read(string? clusters, string? pause, string? seed)
    {
        var choice = Default with { ShowsResults = pause is not null };
        var errors = new List<string>();
        Take(clusters, DetectorText.BadClusters, text => choice with { Keys = text } is var read
            && read.Detectors.Count is >= MinCount and <= MaxCount && read.Detectors.Count == text.Split(',').Length
            ? read : null);
        Take(pause, DetectorText.BadPause, text => text == "kill" ? choice : WithPause(text));
        Take(seed, DetectorText.BadSeed, text =>
            ulong.TryParse(text, CultureInfo.InvariantCulture, out var number) ? choice with { Seed = number } : null);
        return (choice, string.Join(' ', errors));

        DetectorChoice? WithPause(string text) =>
            double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var seconds)
            && PauseCurve.Lengths.ToList().IndexOf(seconds) is >= 0 and var place
                ? choice with { Place = place }
                : null;

        void Take(string? text, string error, Func<string, DetectorChoice?> read)
        {
            var result = text is null ? choice : read(text);
            errors.AddRange(result is null ? [error] : []);
            choice = result ?? choice;
        }
    }

    /// <summary>Adds or removes a detector. A fifth one replaces the last other; the last two stay.</summary>
    public DetectorChoice Toggle(ComparedDetector detector)
    {
        ComparedDetector[] chosen = Detectors.Contains(detector) ? [.. Detectors.Where(other => other != detector)]
            : [.. Detectors.Take(MaxCount - 1), detector];
        return chosen.Length < MinCount ? this : this with { Keys = string.Join(',', chosen.Select(each => each.Key)) };
    }

    /// <summary>Returns the run of a detector.</summary>
    public DetectorTrial TrialOf(ComparedDetector detector) => new(detector.Node, Pause) { Seed = Seed };
}
