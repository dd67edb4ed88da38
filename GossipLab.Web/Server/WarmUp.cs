using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Web.Server;

/// <summary>Does work early for which the first visitor would wait, in the order in which it is needed.</summary>
/// <param name="lessons">The lessons, which are read once the first page has had its turn.</param>
/// <param name="time">The clock for that delay.</param>
internal sealed class WarmUp(LessonCatalog lessons, TimeProvider time) : BackgroundService
{
    private static readonly TimeSpan LessonsAfter = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Loads the code of the run on the home page by making its first frame. The start of the web server keeps only one
    /// processor busy, so this can run beside it.
    /// </summary>
    public static async Task PlayHomeAsync()
    {
        var logger = NullLogger<LabDirectory>.Instance;
        await using var labs = new LabDirectory(new LabLimits(), TimeProvider.System, logger);
        var lab = labs.Open(new Scene(ScenarioLibrary.All[0].Scenario), new LabStart());
        await lab.FramesAsync(CancellationToken.None).Take(2).CountAsync();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Delay(LessonsAfter, time, stoppingToken);
        _ = lessons.All;
    }
}
