using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Joining;
using GossipLab.Operations.RealClusters.Polling;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Services.RealClusters.Joining;

/// <summary>When GossipLab can join a watched cluster, and what remains if it is killed.</summary>
public sealed class JoinRequirementTests
{
    [Fact]
    public void A_cluster_with_a_member_that_cannot_be_reached_is_not_joined()
    {
        PolledMember[] listed =
        [
            new("n1", "10.0.0.1:7946", MemberState.Alive, 1),
            new("n2", "10.1.0.2:7946", MemberState.Alive, 1),
            new("old", "10.1.0.3:7946", MemberState.Dead, 1),
        ];
        var request = new WatchRequest(WatchedProgram.Memberlist, "10.0.0.1");

        var refused = PolledSource.FindMembership(
            request, listed, new RealClusterLimits { Networks = "10.0.0.0/24" });
        var accepted = PolledSource.FindMembership(
            request, listed, new RealClusterLimits { Networks = "10.0.0.0/8" });

        Assert.StartsWith("This server may not connect to n2 at 10.1.0.2:7946", refused.Problem);
        Assert.Equal(["10.0.0.1:7946", "10.1.0.2:7946"], accepted.Options!.Contacts); // It is accepted.
    }

    [Fact]
    public void The_version_of_the_protocol_is_shown_only_if_no_member_has_a_build()
    {
        var other = new ListedMember("gossiplab", new byte[4], 1, 1, MemberState.Alive)
        {
            Versions = new byte[] { 1, 5, 2, 2, 5, 5 },
        };
        var consul = other with { Name = "n1", Meta = SerfTags.Write(("build", "1.17.2:7f3c2e1d")) };

        Assert.Equal(["protocol 5"], VersionsOf(other));
        Assert.Equal(["1.17.2", null], VersionsOf(consul, other));
    }

    [Fact]
    public async Task A_record_is_kept_until_the_cluster_was_left()
    {
        var parent = Directory.CreateTempSubdirectory("gossiplab-tests-").FullName;
        var folder = Directory.CreateDirectory(Path.Combine(parent, "gossiplab-killed")).FullName;
        await File.WriteAllTextAsync(folder + ".lock", "", TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(Path.Combine(folder, "member.json"), """
            {"Name":"a","BindAddress":"127.0.0.1","Port":0,"Contacts":["127.0.0.1:1"],"Label":"","IsEncrypted":false}
            """, TestContext.Current.CancellationToken);
        using var members = new AbandonedMembers(
            new RealClusterLimits(), NullLogger<AbandonedMembers>.Instance);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => members.LeaveAllAsync(parent, new CancellationToken(canceled: true)));

        Assert.NotNull(MemberRecord.Find(folder));
        Directory.Delete(parent, recursive: true);
    }

    private static IEnumerable<string?> VersionsOf(params ListedMember[] members) =>
        MemberlistQuery.Read(new PushPullMessage(IsJoin: false, members, default), null).Members
            .Select(member => member.Version);
}
