using System.Threading.Channels;
using Bunit;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Pages.Operate;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Services.RealClusters;

/// <summary>
/// A cluster of another program is shown by the same panels, although only one of its nodes reports its member list.
/// </summary>
[RealTime]
public sealed class OtherProgramTests : MudContext
{
    private static readonly WatchedMember[] Members =
    [
        new("web-1", "10.0.0.1:7373", IsAlive: true), new("web-2", "10.0.0.2:7373", IsAlive: true),
        new("web-3", "10.0.0.3:7373", IsAlive: false),
    ];

    public OtherProgramTests() => Services.AddSingleton(TimeProvider.System);

    [Fact]
    public async Task Only_the_beliefs_that_an_agent_reports_are_known()
    {
        await using var rig = new RealClusterRig();
        var cluster = await rig.OpenAsync(Options);

        await RealClusterRig.UntilAsync(cluster, view => view.NodeRows[2].BelievingDead == 1);
        var beliefs = await cluster.ReadBeliefsAsync();

        Assert.Equal((ObservedBelief.Alive, ObservedBelief.Dead), (beliefs.Belief(0, 1), beliefs.Belief(0, 2)));
        Assert.Equal(ObservedBelief.Unknown, beliefs.Belief(1, 2));
        Assert.Equal(ProcessState.Unknown, cluster.View.NodeRows[1].Process);
        Assert.Contains("only be watched", (await cluster.PostAsync(new KillNode(new NodeId(1))))?.Text);
    }

    [Fact]
    public async Task The_screen_shows_its_members_and_offers_no_actions()
    {
        await using var rig = new RealClusterRig();
        var cluster = await rig.OpenAsync(Options);
        await RealClusterRig.UntilAsync(cluster, view => view.NodeRows[2].BelievingDead == 1);
        await cluster.SelectAsync(new NodeId(0));
        RenderPopovers();

        var screen = Render<RealScreen>(parameters => parameters.Add(one => one.Cluster, cluster));
        await screen.InvokeAsync(() => Find(screen, "tab-node").ClickAsync(new()));

        Assert.Contains("2 of 3 nodes believed alive by all", Find(screen, "caption").TextContent);
        Assert.Equal("dead", Find(screen, "view-n2").GetAttribute("data-state"));
        Assert.StartsWith("web-3", Find(screen, "view-n2").TextContent.Trim(), StringComparison.Ordinal);
        Assert.Contains("Seen by others as", Find(screen, "watched-members").TextContent);
        Assert.Contains("Agent 1.0", Find(screen, "left-panel").TextContent);
        Assert.Empty(screen.FindAll("[data-testid=node-actions]"));
        Assert.Empty(screen.FindAll("[data-testid=network-tools]"));
    }

    private static RealClusterOptions Options => new()
    {
        Kind = NodeKind.Watched,
        Nodes = Members.Length,
        Watched = new AgentCluster(Members) { Settings = [("Profile", "LAN")] },
    };

    private sealed record AgentCluster(IReadOnlyList<WatchedMember> Members) : WatchedCluster(Members)
    {
        public override string Program => "Agent 1.0";

        internal override IClusterReader Open(ChannelWriter<NodeObservation> observations, NodeReach reach) =>
            new AgentReader(observations);
    }

    private sealed class AgentReader(ChannelWriter<NodeObservation> observations) : IClusterReader
    {
        public string AddressOf(NodeId id) => Members[id.Index].Address;

        public void StartAll()
        {
            var agent = new NodeId(0);
            MemberReport[] members =
                [new(agent, MemberState.Alive, 1), new(new(1), MemberState.Alive, 1), new(new(2), MemberState.Dead, 1)];
            NodeObservation[] reports =
            [
                new NodeAnswered(agent, 0), new StreamOpened(agent, 0),
                new StateStated(agent, 0, new NodeReport(null, null, null, members)),
            ];
            Assert.All(reports, report => Assert.True(observations.TryWrite(report)));
        }

        public ValueTask DisposeAsync() => default;
    }
}
