namespace GossipLab.Benchmarks.Trust;

/// <summary>Many browsers, each with its own page.</summary>
internal sealed class LabCrowd : IAsyncDisposable
{
    // A class of students opens its pages within about a minute; more parallel page loads would only measure the first
    // rendering.
    private const int AtOnce = 4;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly LabVisitor?[] _visitors;

    private LabCrowd(int count) => _visitors = new LabVisitor?[count];

    /// <summary>The open browsers.</summary>
    public IEnumerable<LabVisitor> Visitors => _visitors.OfType<LabVisitor>();

    /// <summary>The frame readers of all browsers.</summary>
    public IReadOnlyList<FrameReading> Frames => [.. Visitors.Select(visitor => visitor.Frames).OfType<FrameReading>()];

    /// <summary>Distinct reasons why pages or their frame streams ended.</summary>
    public IReadOnlyList<string> Errors =>
        [.. Visitors.Select(visitor => visitor.Error ?? visitor.Frames?.Error).OfType<string>().Distinct()];

    /// <summary>Number of different labs that the browsers show.</summary>
    public int Labs => Frames.Select(frames => frames.WatchId).Distinct().Count();

    /// <summary>Opens a number of pages.</summary>
    /// <param name="dashboard">The address of the dashboard.</param>
    /// <param name="count">Number of pages.</param>
    /// <param name="pageOf">Returns the path of a page by its index.</param>
    public static async Task<LabCrowd> OpenAsync(Uri dashboard, int count, Func<int, string> pageOf)
    {
        var crowd = new LabCrowd(count);
        try
        {
            var options = new ParallelOptions { MaxDegreeOfParallelism = AtOnce };
            await Parallel.ForAsync(0, count, options, async (index, _) =>
            {
                crowd._visitors[index] = await LabVisitor.OpenAsync(dashboard, pageOf(index));
                await crowd._visitors[index]!.StageAsync(Patience); // The visitor was opened in the previous line.
            });
            return crowd;
        }
        catch
        {
            await crowd.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(Visitors.Select(visitor => visitor.DisposeAsync().AsTask()));
}
