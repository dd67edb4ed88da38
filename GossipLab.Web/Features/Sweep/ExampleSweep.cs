using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Services.Scheduling;

namespace GossipLab.Web.Features.Sweep;

/// <summary>The sweep that the page shows before the visitor starts one. It runs once per server process.</summary>
public sealed class ExampleSweep(TimeProvider time)
{
    /// <summary>The runs: those of the empty form. Fewer seeds gave a traffic that falls with the fan-out.</summary>
    public LedgerRunner<SweepLedger, RunResult> Runner { get; } =
        new(new SweepLedger(new SweepDraft().Plan(out _)!), time); // The defaults are valid.
}
