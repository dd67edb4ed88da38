using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;

namespace GossipLab.Workers;

/// <summary>Measures the runs of requests. Several threads can use it at the same time.</summary>
internal sealed class RunMeasurer
{
    // The definition of the last request with its function. It is replaced as a whole.
    private volatile Tuple<string, Func<RunCell, Func<bool>, string?>>? _last;

    /// <summary>Measures runs, one after the other.</summary>
    /// <param name="request">The runs.</param>
    /// <param name="cancel">Cancels the runs.</param>
    /// <exception cref="OperationCanceledException">The runs were canceled.</exception>
    public RunAnswer Measure(RunRequest request, CancellationToken cancel)
    {
        if (request.Version != RunDefinition.Version)
        {
            return new RunAnswer([], Refusal: VersionText.Mismatch(
                Environment.MachineName, RunDefinition.Version, request.Version));
        }

        Func<RunCell, Func<bool>, string?> measure;
        try
        {
            measure = Read(request.Definition);
        }
        catch (FormatException unknown)
        {
            // The caller could read it, so it has another build.
            return new RunAnswer([], Refusal: $"{Environment.MachineName} needs the same build: {unknown.Message}");
        }

        try
        {
            return new RunAnswer([.. request.Points.Zip(request.Runs, (point, run) =>
                measure(new RunCell(point, run), () => cancel.IsCancellationRequested)
                ?? throw new OperationCanceledException(cancel))]);
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or OutOfMemoryException))
        {
            // The run would also fail elsewhere. Memory may suffice elsewhere.
            return new RunAnswer([], Failure: failure.Message);
        }
    }

    private Func<RunCell, Func<bool>, string?> Read(string definition)
    {
        if (_last is { } last && last.Item1 == definition)
        {
            return last.Item2;
        }

        var measure = RunDefinition.Read(definition);
        _last = Tuple.Create(definition, measure);
        return measure;
    }
}

/// <summary>Explains that two versions do not work together.</summary>
internal static class VersionText
{
    /// <summary>Returns the explanation for the log and the list of machines.</summary>
    /// <param name="machine">Name of the machine with the other version.</param>
    /// <param name="version">Its version.</param>
    /// <param name="needed">The version that the runs need.</param>
    public static string Mismatch(string machine, string version, string needed) =>
        $"{machine} has engine {version}, but these runs need {needed}: install the same version";
}
