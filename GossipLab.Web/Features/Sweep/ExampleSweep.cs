using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Services.Scheduling;

namespace GossipLab.Web.Features.Sweep;

/// <summary>The sweep that the page shows before the visitor starts one. It runs once per server process.</summary>
public sealed class ExampleSweep(TimeProvider time)
{
    /// <summary>The runs: those of the empty form, with 20 seeds.</summary>
    public LedgerRunner<SweepLedger, RunResult> Runner { get; } =
        new(new SweepLedger(new SweepDraft { Seeds = 20 }.Plan(out _)!), time); // The defaults are valid.
}
