using GossipLab.Core.Primitives;
using GossipLab.Simulation.Checkpoints;

namespace GossipLab.Tests.Simulation.Checkpoints;

/// <summary>Which checkpoints are evicted when the memory limit is reached.</summary>
public sealed class CheckpointStoreTests
{
    private const int Room = 60;
    private const int Steps = 1_800;
    private const long CostOfStep = 16_000;

    private readonly Branch _branch = new(0, "run", null, Instant.Zero);
    private readonly CheckpointStore _store = new(Room);

    [Fact]
    public void Checkpoints_stay_evenly_spaced_after_many_jumps()
    {
        Keep(Enumerable.Range(1, Steps));
        var draws = new Random(20170129);
        for (var jump = 0; jump < 400; jump++)
        {
            var to = draws.Next(Steps);
            var from = StepBefore(to);
            Keep([.. Enumerable.Range(1, 4).Select(part => from + part * (to - from) / 4).Where(step => step > from)]);

            Assert.InRange(_store.Count, 1, Room);
            Assert.InRange(WidestGap(), 1, 4 * Steps / Room);
        }
    }

    [Fact]
    public void A_checkpoint_near_the_end_is_kept()
    {
        Keep(Enumerable.Range(1, Steps));
        var draws = new Random(20170129);
        for (var jump = 0; jump < 400; jump++)
        {
            Keep([draws.Next(1, Steps)]);
        }

        Assert.InRange(Steps - StepBefore(Steps), 0, Steps / Room);
    }

    private int WidestGap()
    {
        var widest = 0;
        for (var end = Steps; end > 0;)
        {
            var before = StepBefore(end - 1);
            widest = Math.Max(widest, end - before);
            end = before;
        }

        return widest;
    }

    private int StepBefore(int step) =>
        (int)(_store.Find(_branch, Destination.To(PositionOf(step)))?.Position.Step ?? 0);

    private static RunPosition PositionOf(int step) => new(step, Instant.Zero + TimeSpan.FromMilliseconds(step));

    private void Keep(IEnumerable<int> steps)
    {
        foreach (var step in steps)
        {
            _store.Add(new Checkpoint
            {
                Branch = _branch,
                Position = PositionOf(step),
                Events = step,
                Cost = step * CostOfStep,
                Cluster = _branch,
                Observers = [],
                Bytes = 1,
            });
        }
    }
}
