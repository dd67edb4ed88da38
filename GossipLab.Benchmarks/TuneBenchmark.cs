using System.Diagnostics;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Tuning;
using GossipLab.Services.Visitors;
using GossipLab.Web.Features.Tune;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Benchmarks;

/// <summary>Measures the search that the unchanged form of /tune starts, as the first search of a server.</summary>
internal static class TuneBenchmark
{
    private const int Threads = 2;
    private const double MaxFirstSeconds = 5;
    private const double MaxSeconds = 20;
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(400); // As on the page.

    /// <summary>Prints each change of the recommendation, and the times of the first answer and of the end.</summary>
    /// <returns>Whether both times are within their limits.</returns>
    public static async Task<bool> RunAsync(TextWriter output)
    {
        using var scheduler = new RunScheduler(
            new RunLimits { MaxParallel = Threads }, TimeProvider.System, NullLogger<RunScheduler>.Instance);
        var (draft, owner, watch) = (new TuneDraft(), VisitorId.New(), Stopwatch.StartNew());
        var plan = draft.Plan(draft.Configuration, out var error) ?? throw new UnreachableException(error);
        var search = new TuningService(scheduler, TimeProvider.System)
            .Start(plan, draft.Configuration, owner, out error) ?? throw new UnreachableException(error);
        var job = scheduler.Find(search.Runner, owner)!; // It has just begun.
        using var page = job.RegisterPage();
        var (first, shown) = (double.PositiveInfinity, -1);
        while (job.IsRunning)
        {
            await Task.WhenAny(job.Ended, Task.Delay(RefreshInterval));
            if (search.Runner.Read(TuningPicture.Of) is { HasAnswer: true, Best.Candidate: var best } picture
                && best.Index != shown)
            {
                (first, shown) = (Math.Min(first, watch.Elapsed.TotalSeconds), best.Index);
                var changes = search.Configuration.ChangesTo(best.Options).Select(one => $"{one.Key} {one.After}");
                await output.WriteLineAsync($"{watch.Elapsed.TotalSeconds:0.0} s, best of {picture.Ranked.Count} "
                    + $"settings: {string.Join(", ", changes.DefaultIfEmpty("no change"))}");
            }
        }

        var (seconds, last) = (watch.Elapsed.TotalSeconds, search.Runner.Read(TuningPicture.Of));
        await output.WriteLineAsync($"{draft.Nodes} members, {Threads} threads, {last.Ranked.Count} settings, "
            + $"{search.Runner.Progress.Done} runs: first answer after {first:0.0} s (limit {MaxFirstSeconds}), "
            + $"end after {seconds:0.0} s (limit {MaxSeconds})");
        return last.IsComplete && first <= MaxFirstSeconds && seconds <= MaxSeconds;
    }
}
