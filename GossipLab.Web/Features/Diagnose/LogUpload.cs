using GossipLab.Analysis.Diagnosis;
using GossipLab.Labs.Scheduling;
using GossipLab.Services.Files;

namespace GossipLab.Web.Features.Diagnose;

/// <summary>A log that a visitor chose.</summary>
/// <param name="Name">Name of the file.</param>
/// <param name="Size">Size in bytes.</param>
/// <param name="OpenAsync">Opens the parts of the text one after the other.</param>
public sealed record LogUpload(
    string Name, long Size, Func<CancellationToken, IAsyncEnumerable<Stream>> OpenAsync)
{
    /// <summary>Maximum size of a file in bytes, and of all text together in characters.</summary>
    public const long MaxSize = 200_000_000;

    // A browser that sends nothing gives its place to others.
    private static readonly TimeSpan MaxStall = TimeSpan.FromSeconds(30);

    /// <summary>Logs of eight Serf agents, one of which had a thousandth of a CPU.</summary>
    public static LogUpload Example { get; } = new("example.log", 1, _ => new[]
    {
        typeof(LogUpload).Assembly.GetManifestResourceStream(typeof(LogUpload), "Example.log")!, // It is embedded.
    }.ToAsyncEnumerable());

    /// <summary>When the file was last written; null if that is not known.</summary>
    public DateTimeOffset? Saved { get; init; }

    /// <summary>Reads logs and explains them, after a wait if the server is busy.</summary>
    /// <param name="logs">The logs.</param>
    /// <param name="runs">Computes the diagnosis, which includes simulated runs.</param>
    /// <param name="places">Decides when the reading may begin.</param>
    /// <param name="report">Receives the progress: the share that was read, and the number of lines found.</param>
    /// <param name="cancel">Stops waiting and reading.</param>
    /// <exception cref="TimeoutException">The browser sent nothing for 30 s.</exception>
    public static async Task<LogResult> DiagnoseAsync(
        IReadOnlyList<LogUpload> logs, VisitorRuns runs, DiagnosisPlaces places, Action<double, long> report,
        CancellationToken cancel)
    {
        report(0, 0);
        using var place = await places.TakeAsync(runs.Owner, cancel);
        return await ReadAsync(logs, runs, report, cancel);
    }

    private static async Task<LogResult> ReadAsync(
        IReadOnlyList<LogUpload> logs, VisitorRuns runs, Action<double, long> report, CancellationToken cancel)
    {
        var total = Math.Max(1, logs.Sum(log => log.Size));
        var reader = new LogFileReader { MaxLength = MaxSize };
        using var stalled = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        try
        {
            Advance();
            foreach (var log in logs)
            {
                await log.ReadIntoAsync(reader, Advance, stalled.Token);
            }
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new TimeoutException("The browser sent nothing for too long.");
        }

        return await runs.AnswerAsync(_ => Explain(reader), cancel);

        void Advance()
        {
            stalled.CancelAfter(MaxStall);
            report(Math.Min(1, (double)reader.Length / total), reader.Log.KnownLines);
        }
    }

    // An archive has one part.
    private async Task ReadIntoAsync(LogFileReader reader, Action advanced, CancellationToken cancel)
    {
        var isArchive = LogFileReader.IsArchive(Name);
        if (!isArchive)
        {
            reader.BeginFile(Name, Saved);
        }

        await foreach (var part in OpenAsync(cancel))
        {
            if (isArchive)
            {
                await reader.ReadFileAsync(Name, part, advanced, cancel);
            }
            else
            {
                await reader.ReadAsync(part, advanced, cancel);
            }

            if (reader.IsTruncated)
            {
                break;
            }
        }
    }

    private static LogResult Explain(LogFileReader reader)
    {
        var diagnosis = ClusterDiagnosis.Of(reader.Log.Finish()).WithSimulation();
        return new LogResult(diagnosis, new AccusationTable(diagnosis.Log)) { IsTruncated = reader.IsTruncated };
    }
}

/// <summary>What the page shows about logs.</summary>
/// <param name="Diagnosis">The diagnosis.</param>
/// <param name="Table">Who accused whom.</param>
public sealed record LogResult(ClusterDiagnosis Diagnosis, AccusationTable Table)
{
    /// <summary>The comparison with a simulation; null if there was none, or if it refuted the cause.</summary>
    public ReplayCheck? Check => Diagnosis.Causes.Count > 0 ? Diagnosis.Check : null;

    /// <summary>Whether text was left out because it was too long.</summary>
    public bool IsTruncated { get; init; }
}
