using System.Buffers.Binary;
using Bunit;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.SpaceTime;

namespace GossipLab.Tests.Web.Features;

/// <summary>The space-time diagram is drawn from a second simulation of the lab's run.</summary>
public sealed class SpaceTimeTests : MudContext
{
    [Fact]
    public async Task The_second_simulation_equals_the_run_of_the_lab()
    {
        await using var lab = await LabRig.OpenAtAsync(LabRig.Rumour(), Instant.FromMilliseconds(4_000));
        var trace = new Trace();
        _ = new SimulatedCluster(lab.CurrentScenario, trace).RunUntil(Instant.FromMilliseconds(4_000));
        var run = new SpaceTimeRun();

        Assert.True(run.Follow(lab.View, static () => true));

        Assert.Equal(
            trace.Entries.Where(entry => entry.Kind is TraceKind.Sent or TraceKind.Arrived or TraceKind.Lost)
                .Select(entry => entry.Stamp.Id),
            run.Recorder.Events.Where(one => one.Kind is DiagramEventKind.Sent or DiagramEventKind.Arrived
                or DiagramEventKind.Lost).Select(one => one.Id));
    }

    [Fact]
    public async Task The_recorder_follows_the_lab_and_restarts_when_the_lab_goes_back()
    {
        await using var lab = await LabRig.OpenAtAsync(LabRig.Rumour(), Instant.FromMilliseconds(4_000));
        var run = new SpaceTimeRun();
        run.Follow(lab.View, static () => true);

        var before = run.Recorder.Events.Count;
        await lab.SendAsync(new StepForward(StepKind.Round));
        run.Follow(lab.View, static () => true);
        Assert.Equal(1, run.RestartCount);
        Assert.True(run.Recorder.Events.Count > before);

        await lab.SendAsync(new StepBack(StepKind.Round));
        run.Follow(lab.View, static () => true);
        Assert.Equal(2, run.RestartCount);
        Assert.All(run.Recorder.Events, one => Assert.True(one.Entry.Stamp.At <= lab.View.Now));
    }

    [Fact]
    public async Task A_command_appears_at_its_node()
    {
        await using var lab = await LabRig.OpenAtAsync(LabRig.Rumour(), Instant.FromMilliseconds(1_000));
        var run = new SpaceTimeRun();
        run.Follow(lab.View, static () => true);

        await lab.PostAsync(new KillNode(new NodeId(3)));
        run.Follow(lab.View, static () => true);

        var killed = Assert.Single(run.Recorder.Events, one => one.Kind == DiagramEventKind.Killed);
        Assert.Equal(new NodeId(3), killed.Line);
    }

    [Fact]
    public void A_full_recorder_keeps_the_latest_events_and_the_state_before_them()
    {
        var recorder = new SpaceTimeRecorder(16, capacity: 100);
        var cluster = new SimulatedCluster(LabRig.Rumour(), recorder);

        cluster.RunUntil(Instant.FromMilliseconds(30_000));

        Assert.Equal(100, recorder.Events.Count);
        Assert.True(recorder.DiscardedCount > 100);
        var holders = recorder.InitialState.Concat(recorder.Events).Where(one => one.Kind == DiagramEventKind.Value)
            .Select(one => one.Line).Distinct();
        Assert.Equal(16, holders.Count());
        Assert.True(recorder.InitialState.Count <= 16 * 18);
    }

    [Fact]
    public void A_lost_message_has_the_time_of_its_loss()
    {
        var scenario = LabRig.Rumour() with { Network = new NetworkOptions { Loss = new Ratio(1, 2) } };
        var recorder = new SpaceTimeRecorder(16);

        new SimulatedCluster(scenario, recorder).RunUntil(Instant.FromMilliseconds(6_000));

        var lost = recorder.Events.Where(one => one.Kind == DiagramEventKind.Lost).ToList();
        Assert.NotEmpty(lost);
        Assert.All(lost, one => Assert.True(one.End >= one.Entry.Flight.SentAt && one.End <= one.Entry.Flight.DueAt));
    }

    [Fact]
    public void An_event_is_encoded_in_32_bytes()
    {
        var recorder = new SpaceTimeRecorder(2);
        new SimulatedCluster(LabRig.Rumour(2), recorder).RunUntil(Instant.FromMilliseconds(2_100));
        var sent = recorder.Events.First(one => one.Kind == DiagramEventKind.Sent);

        var bytes = SpaceTimeFeed.Encode([sent]);

        Assert.Equal(32, bytes.Length);
        Assert.Equal(sent.Id, BinaryPrimitives.ReadUInt32LittleEndian(bytes));
        Assert.Equal(sent.Entry.Stamp.At.Microseconds, BinaryPrimitives.ReadDoubleLittleEndian(bytes.AsSpan(4)));
        Assert.Equal((byte)DiagramEventKind.Sent, bytes[28]);
    }

    [Fact]
    public async Task The_table_lists_the_events_with_their_causes()
    {
        await using var lab = await LabRig.OpenAtAsync(LabRig.Rumour(), Instant.FromMilliseconds(2_300));
        var run = new SpaceTimeRun();
        run.Follow(lab.View, static () => true);
        DiagramEvent? chosen = null;

        var table = Render<DiagramEventTable>(parameters => parameters.Add(one => one.Events, [.. run.Recorder.Events])
            .Add(one => one.Describe, entry => $"{entry.Kind} {entry.Flight.Id}")
            .Add(one => one.EventChosen, one => chosen = one));

        var arrival = table.FindAll("tbody tr")
            .First(row => row.QuerySelectorAll("td")[2].TextContent.StartsWith("Arrived", StringComparison.Ordinal));
        Assert.Contains("Sent", arrival.QuerySelectorAll("td")[3].TextContent, StringComparison.Ordinal);
        await arrival.QuerySelector("button")!.ClickAsync(new()); // Each row has a button.
        Assert.Equal(DiagramEventKind.Arrived, chosen?.Kind);
    }
}
