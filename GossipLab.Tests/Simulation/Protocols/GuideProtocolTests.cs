using GossipLab.Analysis.Runs;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Stage;
using GossipLab.Web.Features.EventLog;
using GossipLab.Web.Features.Nodes;

namespace GossipLab.Tests.Simulation.Protocols;

/// <summary>The code of docs/guide/WRITE-A-PROTOCOL.md does what the guide says.</summary>
public sealed class GuideProtocolTests
{
    private static readonly NodeId N0 = new(0);
    private static readonly NodeId N3 = new(3);

    private readonly Scenario _crash = new()
    {
        Nodes = 8,
        Node = new GossipNodeOptions { MembershipKind = CompiledProtocol.OfGuide },
        Commands = [new(At(2), new KillNode(N3)), new(At(10), new RestartNode(N3, KeepDisk: true))],
    };

    [Fact]
    public void All_nodes_learn_of_a_crash_and_of_the_restart()
    {
        var cluster = new SimulatedCluster(_crash);

        cluster.RunUntil(At(7));
        var afterCrash = BeliefsAboutN3(cluster);
        cluster.RunUntil(At(13));

        Assert.Equal([MemberState.Dead], afterCrash);
        Assert.Equal([MemberState.Alive], BeliefsAboutN3(cluster));
        Assert.Equal([new NodeFact("Watches", "n4")], cluster.View(N3).Facts);
    }

    [Fact]
    public void A_longer_timeout_delays_the_detection()
    {
        var node = CompiledProtocol.OfGuide.Settings[0].With(_crash.Node, TimeSpan.FromSeconds(6));
        var cluster = new SimulatedCluster(_crash with { Node = node });

        cluster.RunUntil(At(7));

        Assert.Equal([MemberState.Alive], BeliefsAboutN3(cluster));
    }

    [Fact]
    public void Why_leads_from_a_belief_over_the_notice_and_the_timeout_to_the_crash()
    {
        var inquiry = Ask(CauseQuestion.OfBelief(N0, N3));

        var graph = inquiry.Explain();

        Assert.NotNull(graph);
        Assert.Equal(["Ring.Told", "Ring.Timeout"], graph.Nodes.Select(node => node.OwnRule?.Name).OfType<string>());
        Assert.Contains(graph.Nodes, node => node.Text == "command at 2.0 s: kill n3");
        Assert.Contains(graph.Nodes, node => node.Text == "RingTimeout is 3 s");
        Assert.Contains(new CounterfactualSearch(inquiry, graph).Candidates,
            change => change.Text == "if \"Ring timeout\" had been 6 s");
    }

    [Fact]
    public void The_log_shows_the_sentences_and_the_content_of_messages()
    {
        var lines = Ask(CauseQuestion.OfEvent(1)).Record.Entries
            .Select(entry => $"{EventText.RuleOf(entry)}: {EventText.Of(entry)}").ToList();

        Assert.Contains("Ring.Timeout: n2 receives no answer from n3 and believes it dead", lines);
        Assert.Contains("Sent.Notice: n2 sends a notice (n3 is dead) to n0", lines);
    }

    [Fact]
    public void The_legend_and_the_scene_have_the_symbols()
    {
        var legend = LegendEntries.Of(new LabView { Scenario = _crash });
        var scene = SceneText.Of(new StageScene(8, 1) { Protocol = _crash.Protocol });

        Assert.Equal(["call", "answer", "notice"], legend.Where(one => one.Shape is not null).Select(one => one.Text));
        Assert.Contains("""{"kind":49,"name":"notice","points":[[1,0],[0,1],[-1,0],[0,-1]],"letter":"!",""", scene);
    }

    [Fact]
    public void The_bandwidth_of_an_idle_ring_is_a_call_and_an_answer_of_18_bytes()
    {
        var cluster = new SimulatedCluster(_crash with { Commands = [] });

        cluster.RunUntil(At(100));

        Assert.InRange(SteadyTraffic.BytesPerNodeSecond(cluster, TimeSpan.FromSeconds(100)), 35.8, 36);
    }

    [Fact]
    public void The_inspector_and_the_answers_claim_nothing_that_only_SWIM_has()
    {
        var inquiry = Ask(CauseQuestion.OfNotCleared(N0, N3));
        var view = inquiry.Cluster.View(N0).Membership;
        Assert.NotNull(view);

        var facts = MembershipText.Facts(view, inquiry.At, isUp: true, isSwim: false);

        Assert.Equal(["Own incarnation", "Next round"], facts.Select(fact => fact.Name));
        Assert.Equal("n3 has not refuted: the protocol \"ring\" has other rules. n0 lists n3 as dead.",
            inquiry.ExplainNot()?.Text);
    }

    [Fact]
    public void A_notice_is_not_lost_at_random()
    {
        var lossy = _crash with { Network = new NetworkOptions { Loss = new Ratio(1, 2) }, Commands = [] };
        var inquiry = new Inquiry(lossy, CauseQuestion.OfEvent(1), At(30));

        inquiry.Play(() => true);

        var kinds = inquiry.Record.Entries.ToLookup(entry => entry.Kind, entry => entry.Message.KindName);
        Assert.Contains("Notice", kinds[TraceKind.Sent]);
        Assert.Equal(["Answer", "Call"], kinds[TraceKind.Lost].Distinct().Order());
    }

    private static Instant At(int seconds) => Instant.FromMilliseconds(1_000 * seconds);

    private static MemberState?[] BeliefsAboutN3(SimulatedCluster cluster) =>
    [
        .. cluster.Scenario.FirstNodes().Where(id => id != N3)
            .Select(id => MemberBeliefs.StateOf(cluster.Node(id), N3)).Distinct(),
    ];

    private Inquiry Ask(CauseQuestion question)
    {
        var inquiry = new Inquiry(_crash, question, At(7));
        inquiry.Play(() => true);
        return inquiry;
    }
}
