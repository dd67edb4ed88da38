using GossipLab.Analysis.Detectors;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Views.Links;
using GossipLab.Views.Stage;

namespace GossipLab.Views.Race;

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
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(1);

    /// <summary>The legend of all clusters.</summary>
    public static IReadOnlyList<LegendEntry> Legend { get; } =
    [
        LegendEntry.Of(MemberState.Alive, DetectorText.Alive),
        LegendEntry.Of(MemberState.Suspect, DetectorText.Suspect),
        LegendEntry.Of(MemberState.Dead, DetectorText.Dead),
        LegendEntry.Of(MemberState.Left, DetectorText.Removed),
        new("gauge-0", DetectorText.Gauge),
    ];

    /// <summary>The first moment that is shown, shortly before the fault.</summary>
    public Instant Start => FaultAt - Lead;

    /// <summary>The moment of the fault.</summary>
    public Instant FaultAt => Entries[0].Trial.FaultAt;

    /// <summary>The length of the pause; null for a kill.</summary>
    public TimeSpan? Pause => Entries[0].Trial.Pause;

    /// <summary>The moment at which all clusters have settled.</summary>
    public Instant End => Entries.Max(entry => entry.Outcome.End);

    /// <summary>Simulates the runs of a choice.</summary>
    public static DetectorRace Run(DetectorChoice choice)
    {
        // The same for every choice, so that the run of a cluster does not depend on the others.
        var warmUp = ComparedDetector.All.Max(detector => choice.TrialOf(detector).WarmUp);
        var entries = from detector in choice.Detectors
                      let trial = choice.TrialOf(detector) with { WarmUp = warmUp }
                      select new RaceEntry(detector, trial, trial.Run());
        return new DetectorRace([.. entries]);
    }

    /// <summary>Returns the address at which the lab shows a run shortly before its fault.</summary>
    public static string? LinkTo(DetectorTrial trial) => LabLinkWriter.Share(trial.Scenario, trial.FaultAt - Lead);

    /// <summary>Returns what the lab of a cluster shows.</summary>
    public Scene SceneOf(RaceEntry entry) =>
        new(entry.Trial.Scenario) { End = End, Subject = StageSubject.Of(Entries[0].Trial.Victim) };

    /// <summary>Returns the detector that noticed a kill first; null before that moment, and for a pause.</summary>
    public ComparedDetector? WinnerAt(Instant now) => Entries
        .Where(entry => Pause is null && entry.Outcome.FirstDeath <= now - FaultAt)
        .MinBy(entry => entry.Outcome.FirstDeath)?.Detector;
}
