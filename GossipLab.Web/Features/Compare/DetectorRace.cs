using GossipLab.Analysis.Detectors;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;

namespace GossipLab.Web.Features.Compare;

/// <summary>One cluster of a race.</summary>
/// <param name="Detector">Its failure detector.</param>
/// <param name="Trial">Its run.</param>
/// <param name="Outcome">What happens in that run.</param>
public sealed record RaceEntry(ComparedDetector Detector, DetectorTrial Trial, DetectorOutcome Outcome)
{
    /// <summary>Returns what the cluster has noticed until a moment, and nothing that comes later.</summary>
    public (string Text, Tone Tone) StatusAt(Instant now)
    {
        var elapsed = now - Trial.FaultAt;
        return Outcome switch
        {
            { FirstDeath: { } first } when first <= elapsed && Trial.Pause is not null =>
                (DetectorText.FalseVerdict(Detector, first), Tone.Dead),
            { FirstDeath: { } first, LastDeath: { } last } when last <= elapsed =>
                (DetectorText.FirstAndLast(Detector, first, last), Tone.Dead),
            { FirstDeath: { } first } when first <= elapsed => (DetectorText.First(Detector, first), Tone.Dead),
            { FirstSuspicion: { } suspicion } when suspicion <= elapsed =>
                (DetectorText.Suspected(suspicion), Tone.Suspect),
            _ => ("", default),
        };
    }
}

/// <summary>Clusters with different failure detectors that get the same fault at the same moment.</summary>
/// <param name="Entries">The clusters; at least one.</param>
public sealed record DetectorRace(IReadOnlyList<RaceEntry> Entries)
{
    /// <summary>The moment of the fault.</summary>
    public Instant FaultAt => Entries[0].Trial.FaultAt;

    /// <summary>The length of the pause; null for a kill.</summary>
    public TimeSpan? Pause => Entries[0].Trial.Pause;

    /// <summary>The moment at which all clusters have settled.</summary>
    public Instant End => Entries.Max(entry => entry.Outcome.End);

    /// <summary>Returns the detector that noticed a kill first; null before that moment, and for a pause.</summary>
    public ComparedDetector? WinnerAt(Instant now) => Entries
        .Where(entry => Pause is null && entry.Outcome.FirstDeath <= now - FaultAt)
        .MinBy(entry => entry.Outcome.FirstDeath)?.Detector;
}
