using System.Diagnostics;
using GossipLab.Analysis.Tuning;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.Tuning;
using GossipLab.Services.Scheduling;
using GossipLab.Web.Features.Tune;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Benchmarks.Tuning;

/// <summary>Measures the searches that the form of /tune starts if only the size is changed.</summary>
internal static class TuneBenchmark
{
    private const int Threads = 2;
    private const double MaxRatio = 6;
    private const long MaxMegabytes = 500;

    // The first search also compiles the code, as the first search of a server does.
    private static readonly int[] Sizes = [150, 1_000, 5_000, 10_000];

    /// <summary>Prints the processor time of the whole process, its memory and the answer for each size.</summary>
    /// <returns>Whether all searches found settings that hold, within the limits for time and memory.</returns>
    public static async Task<bool> RunAsync(TextWriter output)
    {
        using var scheduler = new RunScheduler(
            new RunLimits { MaxParallel = Threads }, TimeProvider.System, NullLogger<RunScheduler>.Instance);
        await output.WriteLineAsync(
            "| members | CPU (s) | ratio | peak (MB) | runs | answer |\n|--:|--:|--:|--:|--:|---|");
        var first = (double?)null;
        var isGood = true;
        foreach (var nodes in Sizes)
        {
            var before = Environment.CpuUsage.TotalTime;
            var search = await SearchAsync(new TuneDraft { Nodes = nodes }, scheduler);
            var seconds = (Environment.CpuUsage.TotalTime - before).TotalSeconds;
            using var process = Process.GetCurrentProcess();
            first ??= seconds;
            var ratio = seconds / first.Value;
            var megabytes = process.PeakWorkingSet64 / 1_000_000;
            var picture = search.Runner.Read(TuningPicture.Of);
            var best = picture.Best ?? throw new UnreachableException();
            var advice = TuningAdvice.Of(picture, search.ChangeTo(best.Candidate.Options));
            await output.WriteLineAsync($"| {nodes:N0} | {seconds:0.0} | {ratio:0.0} | {megabytes} "
                + $"| {search.Runner.Progress.Done} | {advice?.Sentence} |");
            isGood &= best.Verdict == TuningVerdict.Holds && ratio <= MaxRatio && megabytes <= MaxMegabytes;
        }

        return isGood;
    }

    private static async Task<TuningSearch> SearchAsync(TuneDraft draft, RunScheduler scheduler)
    {
        var owner = VisitorId.New();
        var plan = draft.Plan(draft.Configuration, out var error) ?? throw new UnreachableException(error);
        var search = new TuningService(scheduler, TimeProvider.System)
            .Start(plan, draft.Configuration, owner, out error) ?? throw new UnreachableException(error);
        var job = scheduler.Find(search.Runner, owner)!; // It has just begun.
        using var page = job.RegisterPage(new());
        await job.Ended;
        return search;
    }
}
