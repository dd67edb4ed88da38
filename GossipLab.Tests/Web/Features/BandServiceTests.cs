using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.Services.Scheduling;
using GossipLab.Web.Features.Curve;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Web.Features;

/// <summary>Runs with other seeds: started, stopped, resumed, and discarded when they no longer apply.</summary>
public sealed class BandServiceTests : IDisposable
{
    private static readonly EnsembleBounds Few = new() { Runs = 20 };

    private readonly SchedulerRig _server = new(threads: 1, new FakeTimeProvider());
    private readonly BandService _service;

    public BandServiceTests() => _service = new BandService(_server.Runs, Few);

    public void Dispose()
    {
        _service.Dispose();
        _server.Dispose();
    }

    [Fact]
    public async Task No_run_is_played_while_the_band_is_off_or_without_a_value()
    {
        _service.Follow(View());
        Assert.False(_service.IsBusy);

        _service.SetOn(true);
        _service.Follow(View() with { Newest = Generation.Zero });
        Assert.False(_service.IsBusy);

        await PlayAsync(View());
        Assert.Equal(20, _service.Band!.Runs);
        _service.SetOn(false);
        Assert.Null(_service.Band);
    }

    [Fact]
    public async Task The_percentile_is_known_once_all_nodes_are_informed()
    {
        await PlayAsync(View());

        Assert.Null(_service.Percentile(View()));
        Assert.Equal(100, _service.Percentile(View() with { InformedAt = new Instant(900_000_000) }));
        Assert.Equal(0, _service.Percentile(View() with { InformedAt = new Instant(400_001) }));
    }

    [Fact]
    public async Task The_same_run_with_another_seed_keeps_its_band_and_any_other_loses_it()
    {
        await PlayAsync(View());
        var band = _service.Band;

        _service.Follow(View(LabRig.Rumour(seed: 99)));
        Assert.Same(band, _service.Band);

        var killed = LabRig.Rumour();
        _service.Follow(View(killed with
        {
            Commands = [.. killed.Commands, new TimedCommand(new Instant(900_000), new KillNode(new NodeId(3)))],
        }));
        Assert.NotSame(band, _service.Band);
        await _server.IdleAsync();
        Assert.Equal(15, _service.Band!.Points[^1].High);
    }

    [Fact]
    public async Task After_a_stop_the_runs_can_be_resumed()
    {
        var others = new GatedRuns(1);
        _server.Scheduler.SubmitAnswer(SchedulerRig.Visitor, others);
        await others.BegunAsync();
        _service.SetOn(true);
        _service.Follow(View());

        _service.Stop();

        Assert.Equal((0, false, false), (_service.CompletedRuns, _service.IsBusy, _service.IsComplete));
        Assert.Null(_service.Band);

        others.Release(1);
        _service.Resume();
        await _server.IdleAsync();
        Assert.Equal((20, false, true), (_service.CompletedRuns, _service.IsBusy, _service.IsComplete));
    }

    [Fact]
    public async Task A_cluster_that_is_too_large_gets_an_explanation_instead()
    {
        using var small = new BandService(_server.Runs, Few with { MaxNodes = 15 });
        small.SetOn(true);
        small.Follow(View());
        await _server.IdleAsync();

        Assert.Null(small.Band);
        Assert.Contains("16 nodes, more than 15", small.UnavailableReason, StringComparison.Ordinal);
        Assert.False(small.IsBusy);
    }

    private static LabView View(Scenario? scenario = null) => new()
    {
        Scenario = scenario ?? LabRig.Rumour(),
        Newest = new Generation(1),
        SetAt = new Instant(400_000),
    };

    private async Task PlayAsync(LabView view)
    {
        _service.SetOn(true);
        _service.Follow(view);
        await _server.IdleAsync();
    }
}
