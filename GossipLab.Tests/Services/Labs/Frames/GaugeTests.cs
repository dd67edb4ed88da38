using GossipLab.Analysis.Detectors;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs.Frames;

/// <summary>A gauge shows what decides: its node acts when the value has reached the limit, and not before.</summary>
public sealed class GaugeTests
{
    private static readonly NodeId Victim = new(3);

    /// <summary>Akka and Cassandra check once a second, and Redis ten times.</summary>
    [Theory]
    [InlineData("redis5", "ping", 0.11)]
    [InlineData("akka", "phi", 1)]
    [InlineData("cassandra", "phi", 1)]
    public void The_first_accusation_comes_at_the_next_check_after_its_gauge_is_full(
        string key, string name, double checkSeconds)
    {
        for (var seed = 1UL; seed <= 10; seed++)
        {
            var trial = TrialOf(key, pause: null) with { Seed = seed };
            var outcome = trial.Run();
            var accusedAt = trial.FaultAt + (outcome.FirstSuspicion ?? outcome.FirstDeath)!.Value;
            var run = Open(trial);

            var earlier = ReadAt(run, accusedAt - TimeSpan.FromSeconds(checkSeconds), name);
            var justBefore = ReadAt(run, accusedAt - TimeSpan.FromMicroseconds(1), name);

            Assert.NotEmpty(earlier);
            Assert.All(earlier, gauge => Assert.InRange(gauge.Value, 0, gauge.Limit));
            Assert.Contains(justBefore, gauge => gauge.Value >= gauge.Limit);
        }
    }

    [Fact]
    public void Redis_flags_a_failure_when_one_node_lacks_only_one_vote_of_a_majority()
    {
        var trial = TrialOf("redis5", pause: null);

        var votes = ReadAt(Open(trial), trial.FaultAt + trial.FindFirstDeath()!.Value - TimeSpan.FromMicroseconds(1),
            "votes");

        Assert.All(votes, gauge => Assert.Equal(4, gauge.Limit));
        Assert.InRange(votes.Max(gauge => gauge.Value), 3, 5);
    }

    [Fact]
    public void The_leader_of_Akka_downs_a_member_when_its_timer_is_full()
    {
        var trial = TrialOf("akka", pause: null);

        var timers = ReadAt(Open(trial), trial.FaultAt + trial.Run().Downed!.Value - TimeSpan.FromMicroseconds(1),
            "leader");

        Assert.InRange(Assert.Single(timers).Value, 20, 21);
    }

    [Fact]
    public void A_paused_node_has_no_gauge_but_its_view_shows_what_it_will_find()
    {
        var trial = TrialOf("akka", TimeSpan.FromSeconds(8));
        var run = Open(trial);
        var late = trial.FaultAt + TimeSpan.FromSeconds(7);

        var ofOthers = ReadAt(run, late, "phi");
        run.Lens = Victim;
        var ofVictim = ReadAt(run, late, "phi");

        Assert.DoesNotContain(ofOthers, gauge => gauge.Node == Victim);
        Assert.Equal(5, ofVictim.Count(gauge => gauge.Value > gauge.Limit));
    }

    [Fact]
    public void A_node_that_shuts_itself_down_is_not_drawn_as_killed_until_it_restarts_and_is_killed()
    {
        const int ShutDown = 128;
        var trial = TrialOf("akka", TimeSpan.FromSeconds(30));
        var run = Open(trial);

        run.RunWhile(trial.FaultAt + TimeSpan.FromSeconds(40), static () => true);
        var exited = run.MarkOf(Victim);
        run.RunWhile(run.Post(new RestartNode(Victim, KeepDisk: true)), static () => true);
        run.RunWhile(run.Post(new KillNode(Victim)), static () => true);

        Assert.Equal(ShutDown, exited.Fill & ShutDown);
        Assert.Equal(0, run.MarkOf(Victim).Fill & ShutDown);
    }

    [Theory]
    [InlineData("redis5")]
    [InlineData("akka")]
    [InlineData("cassandra")]
    public void Reading_the_gauges_changes_no_run_and_gives_numbers_also_after_restarts_and_joins(string key)
    {
        var trial = TrialOf(key, pause: null);
        var scenario = trial.Scenario with
        {
            Commands =
            [
                .. trial.Scenario.Commands,
                new(trial.FaultAt + TimeSpan.FromSeconds(9), new RestartNode(Victim, KeepDisk: false)),
                new(trial.FaultAt + TimeSpan.FromSeconds(12), new RestartNode(new NodeId(1), KeepDisk: true)),
                new(trial.FaultAt + TimeSpan.FromSeconds(15), new AddNode(new NodeId(0))),
            ],
        };
        var end = trial.FaultAt + TimeSpan.FromSeconds(40);
        var unread = new LabRun(scenario);
        var read = new LabRun(scenario);

        unread.RunWhile(end, static () => true);
        read.RunWhile(end, () =>
        {
            read.Lens = new NodeId((int)(read.Cluster.EventCount % 7));
            Assert.All(GaugeMark.AllOf(read), gauge => Assert.True(double.IsFinite(gauge.Value) && gauge.Value >= 0));
            return true;
        });

        Assert.Equal(unread.HashText, read.HashText);
    }

    [Theory]
    [InlineData("swim", "All 6 nodes have 42.")]
    [InlineData("redis5", "The cluster has 6 nodes.")]
    public void The_first_caption_names_a_value_only_if_the_discs_show_one(string key, string caption) =>
        Assert.Equal(caption, new LabRun(TrialOf(key, pause: null).Scenario).Narrator.Describe().Sentence.Text);

    [Fact]
    public void The_name_of_every_gauge_fits_into_a_disc() => Assert.All(
        ProtocolCatalog.All.SelectMany(protocol => protocol.Gauges), gauge => Assert.InRange(gauge.Name.Length, 1, 6));

    private static DetectorTrial TrialOf(string key, TimeSpan? pause) =>
        new(ComparedDetector.All.Single(detector => detector.Key == key).Node, pause);

    private static LabRun Open(DetectorTrial trial)
    {
        var run = new LabRun(trial.Scenario);
        run.Narrator.Choose(StageSubject.Of(Victim));
        return run;
    }

    private static List<GaugeMark> ReadAt(LabRun run, Instant moment, string name)
    {
        run.RunWhile(moment, static () => true);
        return [.. GaugeMark.AllOf(run).Where(mark => run.Options.Protocol!.Gauges[mark.Gauge].Name == name)];
    }
}
