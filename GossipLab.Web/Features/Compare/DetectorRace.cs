using GossipLab.Analysis.Detectors;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;

namespace GossipLab.Web.Features.Compare;

/// <summary>One cluster of a race.</summary>
/// <param name="Detector">Its failure detector.</param>
/// <param name="Trial">Its run.</param>
/// <param name="Outcome">What happens in that run.</param>
public sealed record RaceLane(ComparedDetector Detector, DetectorTrial Trial, DetectorOutcome Outcome)
{
    /// <summary>Returns what the cluster has noticed until a moment, and nothing that comes later.</summary>
    public (string Text, Tone Tone) StatusAt(Instant now)
    {
        var elapsed = now - Trial.FaultAt;
        return Outcome switch
        {
            { FirstDeath: { } first } when first <= elapsed && Trial.Pause is not null =>
                (DetectorText.FalseDeath(first), Tone.Dead),
            { FirstDeath: { } first, LastDeath: { } last } when last <= elapsed =>
                (DetectorText.FirstAndLast(first, last), Tone.Dead),
            { FirstDeath: { } first } when first <= elapsed => (DetectorText.First(first), Tone.Dead),
            { FirstSuspicion: { } suspicion } when suspicion <= elapsed =>
                (DetectorText.Suspected(suspicion), Tone.Suspect),
            _ => ("", default),
        };
    }
}

/// <summary>Clusters with different failure detectors that get the same fault at the same moment.</summary>
/// <param name="Lanes">The clusters; at least one.</param>
public sealed record DetectorRace(IReadOnlyList<RaceLane> Lanes)
{
    /// <summary>The moment of the fault.</summary>
    public Instant FaultAt => Lanes[0].Trial.FaultAt;

    /// <summary>The length of the pause; null for a kill.</summary>
    public TimeSpan? Pause => Lanes[0].Trial.Pause;

    /// <summary>The moment at which all clusters have settled.</summary>
    public Instant End => Lanes.Max(lane => lane.Outcome.End);

    /// <summary>Returns the detector that noticed a kill first; null before that moment, and for a pause.</summary>
    public ComparedDetector? WinnerAt(Instant now) => Lanes
        .Where(lane => Pause is null && lane.Outcome.FirstDeath <= now - FaultAt)
        .MinBy(lane => lane.Outcome.FirstDeath)?.Detector;
}
