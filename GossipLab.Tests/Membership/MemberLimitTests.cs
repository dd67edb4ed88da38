using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Membership;

namespace GossipLab.Tests.Membership;

/// <summary>A member gets packets of other programs with unusual and with very many names.</summary>
public sealed class MemberLimitTests : KitTest
{
    [Fact]
    public void After_20000_failed_names_a_new_member_is_listed_and_a_slow_reader_starts_again()
    {
        var member = StartCluster(1)[0];
        var reader = member.WatchAsync(Cancel).GetAsyncEnumerator(Cancel);
        Network.Complete(reader.MoveNextAsync().AsTask());

        foreach (var pods in Enumerable.Range(0, 20_000).Select(pod => $"pod-{pod}").Chunk(1_000))
        {
            Send(member, [.. pods.Select(Alive), .. pods.Select(pod => new DeadMessage(pod, 1, "other"))]);
        }

        Send(member, Alive("new"));
        Network.Complete(reader.MoveNextAsync().AsTask());

        Assert.Equal(MemberState.Alive, member.Members["new"].State);
        Assert.InRange(member.Members.Count, 2, MemberlistHost.MaxGone + 2);
        Assert.Equal(GossipMemberChangeKind.Reset, reader.Current.Kind);
        Assert.Contains(Lines, line => line.StartsWith("m0: FailedMembersForgotten"));
        Assert.Equal(0, member.Log.CountOf(DropReason.MemberRefused));
    }

    [Fact]
    public void Names_with_spaces_and_long_names_are_listed_and_others_are_logged()
    {
        var member = StartCluster(1)[0];
        string[] names = ["?", "web server 1", new('x', 129)];

        Send(member, [.. names.Select(Alive), Alive("line\nbreak")]);

        Assert.Equal(names, member.Members.Keys.Where(name => name != "m0"));
        Assert.Contains(Lines, line => line.StartsWith("m0: MemberRefused: \"line break\""));
    }

    [Theory]
    [InlineData("[::1]:23100", "[::1]:23100")]
    [InlineData("[::1]", "[::1]:7946")]
    [InlineData("::1", "[::1]:7946")]
    [InlineData("10.0.0.1:23100", "10.0.0.1:23100")]
    [InlineData("host", "host:7946")]
    public void A_contact_keeps_its_port(string contact, string address) =>
        Assert.Equal(address, GossipOptionsValidator.WithPort(contact));

    private static MemberlistMessage Alive(string name) => new AliveMessage(
        new ListedMember(name, new byte[] { 10, 9, 9, 9 }, 7946, 1, MemberState.Alive)
        {
            Versions = new byte[] { 1, 5, 2, 2, 5, 5 },
        });

    private void Send(GossipMembership member, params MemberlistMessage[] messages)
    {
        Network.Ports[$"{member.Address}"].Send($"{member.Address}", messages);
        Run(0.002);
    }
}
