using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs.Frames;

/// <summary>The arrow that shows from whom the member that is the subject has its value.</summary>
public sealed class SubjectArrowTests
{
    private static readonly NodeId Member = new(9);
    private static readonly Scenario Hello = ScenarioLibrary.Find("hello")!.Scenario; // In the library.

    [Fact]
    public void A_paused_member_has_no_arrow_for_a_value_that_it_learned_long_before()
    {
        var run = new LabRun(With(new TimedCommand(At(20), new PauseNode(Member, Duration: null))));

        Assert.NotEqual(0, SenderAt(run, seconds: 19));
        Assert.Equal(0, SenderAt(run, seconds: 21));
    }

    [Fact]
    public void A_restarted_member_has_an_arrow_for_the_value_that_it_learns_again()
    {
        var run = new LabRun(With(
            new TimedCommand(At(20), new KillNode(Member)),
            new TimedCommand(At(22), new RestartNode(Member, KeepDisk: false))));

        Assert.NotEqual(0, SenderAt(run, seconds: 30));
        Assert.Equal(Member, run.Narrator.Subject.Member);
    }

    [Fact]
    public void An_attempt_to_reconnect_to_a_dead_member_is_not_drawn_as_a_join()
    {
        var run = new LabRun(With(
            new TimedCommand(At(20), new KillNode(Member)),
            new TimedCommand(At(200), new RestartNode(Member, KeepDisk: false))));

        run.RunWhile(At(201), static () => true);

        var requests = run.Flights.Marks.Where(mark => mark.Kind == MessageKind.SyncRequest).ToList();
        Assert.Contains(requests, mark => mark.To == Member && mark.Traits == FlightMark.Reconnects);
        Assert.Equal([Member], requests.Where(mark => mark.Traits == FlightMark.Joins).Select(mark => mark.From));
    }

    private static Scenario With(params TimedCommand[] commands) =>
        Hello with { Commands = [.. Hello.Commands, .. commands] };

    private static int SenderAt(LabRun run, int seconds)
    {
        run.RunWhile(At(seconds), static () => true);
        return run.MarkOf(Member).InformedBy;
    }

    private static Instant At(int seconds) => Instant.Zero + TimeSpan.FromSeconds(seconds);
}
