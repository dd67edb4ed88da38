using GossipLab.Analysis.Runs;

namespace GossipLab.Services.Scheduling;

/// <summary>
/// Measures runs on another machine. Returns their results as JSON, or null if the machine was lost or the call was
/// canceled.
/// </summary>
/// <param name="definition">The definition of the runs, as JSON.</param>
/// <param name="cells">The runs to measure.</param>
/// <param name="cancel">Cancels the runs.</param>
public delegate Task<IReadOnlyList<string>?> MeasureRemotely(
    string definition, IReadOnlyList<RunCell> cells, CancellationToken cancel);
