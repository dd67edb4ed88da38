using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Labs;

/// <summary>Labs that compute as much as they may share the processors.</summary>
public sealed class BusyLabsTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(20);

    private readonly FakeTimeProvider _time = new();
    private readonly BusyLabs _busy;

    public BusyLabsTests() => _busy = new BusyLabs(_time, processors: 4);

    [Fact]
    public void The_busy_labs_of_one_visitor_share_one_processor()
    {
        string[] labs = ["first", "second", "third", "first"];

        Assert.Equal([0 * Tick, Tick, 2 * Tick, 2 * Tick], labs.Select(lab => _busy.FindRest(lab, new("Ann"), Tick)));
        Assert.Equal(TimeSpan.Zero, _busy.FindRest("fourth", new("Ben"), Tick));
    }

    [Fact]
    public void The_busy_labs_of_one_address_share_half_of_the_processors()
    {
        var rests = Enumerable.Range(0, 4).Select(
            _ => _busy.FindRest(new object(), VisitorId.New() with { Address = "a" }, Tick));

        Assert.Equal([0 * Tick, 0 * Tick, Tick / 2, Tick], rests);
    }

    [Fact]
    public void A_lab_that_is_no_longer_busy_does_not_count()
    {
        _busy.FindRest("first", new("Ann"), Tick);

        _time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(TimeSpan.Zero, _busy.FindRest("second", new("Ann"), Tick));
    }
}
