using System.Threading.RateLimiting;
using GossipLab.Labs.Visitors;

namespace GossipLab.Web.Features.Diagnose;

/// <summary>
/// Limits the diagnoses that read logs at once, each with up to 200 MB of memory. A slow upload keeps its place
/// for long, so one visitor or one address cannot have all of them. Others wait.
/// </summary>
public sealed class DiagnosisPlaces : IDisposable
{
    /// <summary>Maximum number of diagnoses at the same time on this server.</summary>
    public const int MaxParallel = 4;

    private const int MaxOfAddress = MaxParallel - 1;

    private readonly PartitionedRateLimiter<VisitorId>[] _limits =
    [
        Limit(static visitor => visitor.Text, 1),
        Limit(static visitor => visitor.Address ?? visitor.Text, MaxOfAddress),
        Limit(static _ => "", MaxParallel),
    ];

    private readonly PartitionedRateLimiter<VisitorId> _all;

    /// <summary>Creates free places.</summary>
    public DiagnosisPlaces() => _all = PartitionedRateLimiter.CreateChained(_limits);

    /// <summary>Waits for a place, which is free again when the result is disposed.</summary>
    /// <exception cref="OperationCanceledException">The wait was canceled.</exception>
    public async Task<IDisposable> TakeAsync(VisitorId visitor, CancellationToken cancel) =>
        await _all.AcquireAsync(visitor, 1, cancel);

    /// <inheritdoc/>
    public void Dispose()
    {
        _all.Dispose();
        Array.ForEach(_limits, static limit => limit.Dispose());
    }

    // Each open page waits at most once, so the queue needs no limit of its own.
    private static PartitionedRateLimiter<VisitorId> Limit(Func<VisitorId, string> keyOf, int places) =>
        PartitionedRateLimiter.Create<VisitorId, string>(visitor => RateLimitPartition.GetConcurrencyLimiter(
            keyOf(visitor), _ => new ConcurrencyLimiterOptions { PermitLimit = places, QueueLimit = int.MaxValue }));
}
