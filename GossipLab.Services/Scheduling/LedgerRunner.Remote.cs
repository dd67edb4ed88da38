using System.Text.Json;
using GossipLab.Analysis.Runs;

namespace GossipLab.Services.Scheduling;

/// <content>Runs that are measured on other machines.</content>
public sealed partial class LedgerRunner<TLedger, TResult>
{
    // When no other run is open, those that another machine has had for longer are measured again: it may be lost.
    private static readonly TimeSpan MaxAway = TimeSpan.FromSeconds(2);

    private readonly List<(Queue<RunCell> Cells, long Since)> _away = [];

    /// <inheritdoc/>
    public async Task<bool> MeasureNextAsync(RemoteCore core, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(core);
        var cells = BeginSeveral(core.RunsPerCall);
        if (cells.Count == 0)
        {
            return false;
        }

        var away = (new Queue<RunCell>(cells), time.GetTimestamp());
        IReadOnlyList<TResult>? results = null;
        try
        {
            var definition = Read(ledger => { _away.Add(away); return ledger.Definition; }).ToJson();
            results = (await core.MeasureAsync(definition, cells, cancel))?.Select(Parse).ToList();
        }
        finally
        {
            Read(_ => _away.Remove(away));
            Complete(cells, results);
        }

        Store();
        return true;
    }

    private static TResult Parse(string json) =>
        JsonSerializer.Deserialize<TResult>(json) ?? throw new InvalidOperationException("A run has no result.");

    // The last runs are divided between all processors, so that they end at about the same time.
    private List<RunCell> BeginSeveral(int most)
    {
        var cells = new List<RunCell>();
        lock (_turn)
        {
            var share = (ledger.Needed - ledger.Done) / (2 * (_clock.Measuring + 1));
            while (cells.Count < Math.Clamp(share, 1, most) && (ledger.Next() ?? NextOverdue()) is { } cell)
            {
                cells.Add(cell);
            }

            if (cells.Count > 0)
            {
                _clock.Begin();
            }
        }

        return cells;
    }

    // Each run is returned once per call to another machine. The first result counts.
    private RunCell? NextOverdue()
    {
        foreach (var (cells, since) in _away)
        {
            while (time.GetElapsedTime(since) > MaxAway && cells.TryDequeue(out var cell))
            {
                if (ledger.IsOpen(cell))
                {
                    return cell;
                }
            }
        }

        return null;
    }
}
