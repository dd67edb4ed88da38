using GossipLab.Analysis.Runs;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Curve;

/// <summary>
/// The band of one visitor's run: the same run with other seeds. A scenario that differs only in its seed keeps the
/// band. Used by one circuit only.
/// </summary>
/// <param name="runs">Measures the runs.</param>
/// <param name="bounds">Limits the work for one band.</param>
public sealed class BandService(VisitorRuns runs, EnsembleBounds bounds) : IDisposable
{
    private SpreadEnsemble? _ensemble;
    private RunSeries<SpreadRun, SpreadBand?>? _series;
    private Scenario? _scenario;
    private JobWatch? _watch;

    /// <summary>Raised when the band or the progress changes.</summary>
    public event EventHandler? Changed;

    /// <summary>Whether the visitor has switched the band on.</summary>
    public bool IsOn { get; private set; }

    /// <summary>Whether runs are being played or are waiting to be played.</summary>
    public bool IsBusy => _watch?.IsRunning == true;

    /// <summary>Number of completed runs.</summary>
    public int CompletedRuns => _series?.Done ?? 0;

    /// <summary>Number of runs for a complete band.</summary>
    public int TotalRuns => bounds.Runs;

    /// <summary>The band of the completed runs; null before the first 20 runs are complete.</summary>
    public SpreadBand? Band => _series?.Summary;

    /// <summary>Whether the band is complete and no further run follows.</summary>
    public bool IsComplete => _series?.IsComplete == true;

    /// <summary>A sentence that explains why there is no band; null if there is one or one may follow.</summary>
    public string? UnavailableReason => IsComplete && Band is null ? _ensemble?.UnavailableReason : null;

    /// <summary>
    /// Returns the percentile of the run's convergence time among the other runs; null until both are known.
    /// </summary>
    public int? Percentile(LabView view)
    {
        ArgumentNullException.ThrowIfNull(view);
        return IsComplete && view.InformedAt is { } reached ? Band?.Percentile(view.SetAt, reached) : null;
    }

    /// <summary>Switches the band on or off. While it is off, no runs are played.</summary>
    public void SetOn(bool isOn)
    {
        IsOn = isOn;
        if (!isOn)
        {
            Discard();
        }

        Changed?.Invoke(this, EventArgs.Empty);
    }

    /// <summary>
    /// Sets the view that is shown. Discards the band of another run at once and starts a new one for this run.
    /// </summary>
    public void Follow(LabView view)
    {
        ArgumentNullException.ThrowIfNull(view);
        var hasBand = IsOn && view.Newest != Generation.Zero;
        if (!hasBand || (_scenario is not null && !IsSame(_scenario, view.Scenario)))
        {
            Discard();
        }

        _scenario = view.Scenario;
        if (hasBand && _series is null)
        {
            _ensemble = new SpreadEnsemble(view.Scenario, bounds);
            _series = new(bounds.Runs, _ensemble.Simulate, SpreadBand.Of);
            Resume();
        }
    }

    /// <summary>Stops playing further runs. Keeps the results of the completed runs.</summary>
    public void Stop() => _watch?.Job?.Cancel();

    /// <summary>Resumes playing runs after a stop.</summary>
    public void Resume()
    {
        _watch?.Dispose();
        _watch = _series is null ? null : runs.Start(_series, () =>
        {
            Changed?.Invoke(this, EventArgs.Empty);
            return Task.CompletedTask;
        });
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        IsOn = false;
        Discard();
    }

    // Compares everything except the seed, which differs between the runs of a band anyway.
    private static bool IsSame(Scenario one, Scenario other) => ReferenceEquals(one, other)
        || (one.Commands.SequenceEqual(other.Commands) && WithoutSeed(one) == WithoutSeed(other));

    private static Scenario WithoutSeed(Scenario scenario) => scenario with { Seed = 0, Commands = [], Branches = [] };

    private void Discard()
    {
        Stop();
        _watch?.Dispose();
        _watch = null;
        _scenario = null;
        _ensemble = null;
        _series = null;
    }
}
