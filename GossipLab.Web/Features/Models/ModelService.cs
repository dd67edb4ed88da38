using GossipLab.Analysis.Models;
using GossipLab.Labs.Scheduling;

namespace GossipLab.Web.Features.Models;

/// <summary>Measures the accuracy of the models once per server process, on the first request.</summary>
public sealed class ModelService
{
    /// <summary>The measured error of each model; null until all are measured.</summary>
    public IReadOnlyList<ModelCheck>? Checks => Runs.IsComplete ? Runs.Summary : null;

    /// <summary>The runs that measure the errors.</summary>
    public RunSeries<ModelCheck, IReadOnlyList<ModelCheck>> Runs { get; } =
        new(ModelChecks.All.Count, static (index, _) => ModelChecks.All[index](), static checks => checks);
}
