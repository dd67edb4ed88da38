using GossipLab.Teaching.Lessons;
using GossipLab.Tests.Services.Scheduling;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>The answers with other seeds, which all learners share.</summary>
public sealed class SharedLessonBandTests : IDisposable
{
    private readonly SchedulerRig _server = new();

    public void Dispose() => _server.Dispose();

    [Fact]
    public async Task Results_for_one_learner_are_immediately_available_to_the_next()
    {
        var catalog = new LessonCatalog();
        var step = catalog.All[0].Steps[0];

        var first = await BandsAsync(catalog, new LessonAttempt(step, step.Scenario));
        var second = await BandsAsync(catalog, new LessonAttempt(step, step.Scenario));

        Assert.Equal(LessonBand.Seeds, first[^1].Answers.Count);
        Assert.Same(first[^1], Assert.Single(second));
    }

    // All bands that a learner sees until the runs are complete.
    private async Task<List<LessonBand>> BandsAsync(LessonCatalog catalog, LessonAttempt attempt)
    {
        var bands = new List<LessonBand>();
        var isComplete = new TaskCompletionSource();
        using var watch = _server.Runs.CreateWatch();
        attempt.FollowBand(catalog, watch, () =>
        {
            bands.Add(attempt.Band);
            if (attempt.Band.Answers.Count == LessonBand.Seeds)
            {
                isComplete.TrySetResult();
            }
        });
        await isComplete.Task.WaitAsync(TestContext.Current.CancellationToken);
        return bands;
    }
}
