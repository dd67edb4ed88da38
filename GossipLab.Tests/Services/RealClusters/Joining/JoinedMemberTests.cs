using GossipLab.Core.Membership;
using GossipLab.Membership;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Joining;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters.Joining;

/// <summary>GossipLab joins a watched cluster of real Serf agents, and leaves it whatever happens.</summary>
[RealTime]
public sealed class JoinedMemberTests
{
    [Fact]
    public async Task A_member_shares_values_names_accusers_and_leaves_when_watching_ends()
    {
        using var agents = await SerfAgents.StartAsync(
            3, "-profile=local", "-log-level=debug", "-event-handler=user:value=cat");
        await using var rig = new RealClusterRig();
        var cluster = await rig.AttachAsync(new WatchRequest(WatchedProgram.Memberlist, agents.AddressOf(0))
        {
            Settings = MembershipPreset.Local,
        });
        var member = cluster.Member!; // Serf clusters can be joined.
        Assert.DoesNotContain("gossiplab", await agents.ListMembersAsync(0));

        Assert.Null(await member.JoinAsync());
        await agents.UntilLoggedAsync(1, $"EventMemberJoin: {member.Name} ");
        await member.SetValueAsync(1234);
        await agents.UntilLoggedAsync(1, "script output: 1234");
        await agents.RunAsync(1, "event", "value", "7");
        await RealClusterRig.UntilAsync(cluster, _ => member.Status?.Value == 7);

        agents.Kill(2);
        await RealClusterRig.UntilAsync(cluster, view => view.Problems.Any(problem =>
            problem.Lines.Any(line => line.Contains("n2 is suspected, reported by ", StringComparison.Ordinal))));

        await rig.Clusters.StopAsync(cluster.Id);
        await agents.UntilLoggedAsync(1, $"EventMemberLeave: {member.Name} ");
    }

    [Fact]
    public async Task After_a_kill_the_next_start_leaves_the_cluster()
    {
        using var agents = await SerfAgents.StartAsync(1, "-profile=local");
        var parent = Directory.CreateTempSubdirectory("gossiplab-tests-").FullName;
        var options = new GossipMembershipOptions
        {
            Name = "gossiplab-killed", BindAddress = "127.0.0.1", Port = 0, Protocol = MembershipOptions.Local,
        };
        options.Contacts.Add(agents.AddressOf(0));
        var killed = new GossipMembership(options);
        killed.Start();
        var record = MemberRecord.Save(options, killed.Address!.Port, parent); // It has started.
        await agents.UntilLoggedAsync(0, "EventMemberJoin: gossiplab-killed ");
        await killed.DisposeAsync();

        var found = MemberRecord.Find(Assert.Single(Directory.GetDirectories(parent)));
        Assert.Null(await AbandonedMembers.LeaveAsync(found!.Value.Options, TestContext.Current.CancellationToken));

        await agents.UntilLoggedAsync(0, "EventMemberLeave: gossiplab-killed ");
        record.Dispose();
        Assert.Equal(0, ClusterFolder.RemoveAbandoned(parent: parent));
        Directory.Delete(parent);
    }
}
