using System.Threading.RateLimiting;
using GossipLab.Node.Security;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Server;

/// <summary>
/// Paces the files that visitors ask for. Sending and compressing them is work outside the scheduler, so each IP
/// address gets 10 MB or 100 files at once, and then 2 MB or 20 files per second. Thread-safe.
/// </summary>
internal sealed class Downloads : IDisposable
{
    private const int BytesPerToken = 100_000;

    // Also the most that one file costs.
    private const int Burst = 100;

    private static readonly TokenBucketRateLimiterOptions PerAddress = new()
    {
        TokenLimit = Burst,
        TokensPerPeriod = 2,
        ReplenishmentPeriod = TimeSpan.FromMilliseconds(100),
        QueueLimit = 24 * Burst, // The files of two minutes.
        AutoReplenishment = false, // The timer of all partitions does it.
    };

    private readonly PartitionedRateLimiter<string> _limiter = PartitionedRateLimiter.Create<string, string>(
        address => RateLimitPartition.GetTokenBucketLimiter(address, _ => PerAddress));

    /// <summary>Waits until the address of a request may have a file.</summary>
    /// <returns>The file, or the status 429 if the address waits for too many files.</returns>
    public static async Task<IResult> SendAsync(HttpContext request, byte[] content, string type, string name)
    {
        var address = ClientAddress.Of(request.Connection.RemoteIpAddress);
        var downloads = request.RequestServices.GetRequiredService<Downloads>();
        return await downloads.WaitAsync(address, content.Length, request.RequestAborted)
            ? Results.File(content, type, name)
            : Results.Text(UiText.Server.TooManyDownloads, statusCode: StatusCodes.Status429TooManyRequests);
    }

    /// <summary>Waits until an address may have a file.</summary>
    /// <returns>False if the address waits for too many files.</returns>
    public async Task<bool> WaitAsync(string address, int bytes, CancellationToken cancel)
    {
        using var lease = await _limiter.AcquireAsync(address, Math.Min(Burst, 1 + bytes / BytesPerToken), cancel);
        return lease.IsAcquired;
    }

    public void Dispose() => _limiter.Dispose();
}
