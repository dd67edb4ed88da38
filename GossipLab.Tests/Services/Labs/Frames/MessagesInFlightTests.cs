using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs.Frames;

/// <summary>After a jump, the stage draws the messages that it drew when the run played to that moment.</summary>
public sealed class MessagesInFlightTests
{
    private static readonly Scenario Hello = ScenarioLibrary.Find("hello")!.Scenario; // In the library.

    [Theory]
    [InlineData("hello")]
    [InlineData("lossy-32")]
    [InlineData("partition-heal")]
    [InlineData("crash-detection")]
    public void A_jump_back_shows_every_message_that_was_on_the_stage(string name)
    {
        var run = new LabRun(ScenarioLibrary.Find(name)!.Scenario); // In the library.
        run.RunWhile(Instant.FromMilliseconds(20_000), static () => true);
        var drawn = run.Flights.Marks.Where(mark => mark.Fate != FlightFate.ReceiverDown).ToList();

        foreach (var mark in drawn.GroupBy(one => one.Fate).SelectMany(alike => alike.Take(10)))
        {
            JumpTo(run, mark.SentAt);

            Assert.Contains(run.MessagesInFlight(), one => (one.Id, one.Traits) == (mark.Id, mark.Traits));
        }

        Assert.NotEmpty(drawn);
    }

    [Fact]
    public void A_lost_message_is_gone_where_it_has_ended()
    {
        var run = new LabRun(ScenarioLibrary.Find("lossy-32")!.Scenario); // In the library.
        run.RunWhile(Instant.FromMilliseconds(20_000), static () => true);
        var lost = run.Flights.Marks.First(mark => mark.Fate == FlightFate.Lost);

        JumpTo(run, lost.DueAt);

        Assert.DoesNotContain(run.MessagesInFlight(), one => one.Id == lost.Id);
    }

    [Fact]
    public void The_value_is_still_on_its_way_after_a_kill_unless_the_visitor_has_chosen_another_member()
    {
        var kill = new TimedCommand(Instant.FromMilliseconds(4_001), new KillNode(new NodeId(3)));
        var run = new LabRun(Hello with { Commands = [.. Hello.Commands, kill] });
        run.RunWhile(Instant.FromMilliseconds(6_000), static () => true);

        JumpTo(run, kill.At);
        var afterKill = run.MessagesInFlight().Count(mark => mark.Kind == MessageKind.Push);
        run.Narrator.Choose(StageSubject.Of(new NodeId(4)));

        Assert.Equal(6, afterKill); // Three nodes tell two each.
        Assert.DoesNotContain(run.MessagesInFlight(), mark => mark.Kind == MessageKind.Push);
    }

    private static void JumpTo(LabRun run, Instant at)
    {
        run.History.BeginJump(run.History.Branch, Destination.To(at));
        run.History.ContinueJump(static () => true);
    }
}
