using GossipLab.Core.Protocol;
using GossipLab.Membership;
using GossipLab.Membership.Testing;

namespace GossipLab.Tests.Membership;

/// <summary>What a member knows about its place in the cluster.</summary>
public sealed class MemberContactTests : KitTest
{
    private const string Key = "AAECAwQFBgcICQoLDA0ODw==";
    private const string OtherKey = "Dw4NDAsKCQgHBgUEAwIBAA==";

    [Fact]
    public void A_member_that_is_cut_off_is_out_of_contact_after_10_s_and_learns_later_that_it_was_declared_dead()
    {
        var members = StartCluster(5);
        var changes = Collect(members[4].WatchAsync(Cancel));

        Network.Partition(members[4]);
        Run(10.01);
        Assert.False(Network.RunUntil(() => members[4].IsInContact, TimeSpan.FromMinutes(10)));
        Network.Heal();
        Until(() => members[4].IsInContact && members.TrueForAll(member => CountAlive(member) == 5), seconds: 90);
        Run(1);

        Assert.Contains(changes, change => change.Kind == GossipMemberChangeKind.SelfDeclaredDead);
        Assert.Contains("m4 has lost the contact with the cluster", Lines);
        Assert.Contains("m4 is in contact with the cluster again", Lines);
    }

    [Fact]
    public void A_member_stays_in_contact_while_most_others_fail()
    {
        var members = StartCluster(12);

        members[2..].ForEach(Network.Kill);

        Assert.False(Network.RunUntil(() => !members[0].IsInContact, TimeSpan.FromMinutes(3)));
    }

    [Fact]
    public void The_last_member_is_in_contact_if_the_others_left_and_not_if_they_failed()
    {
        var members = StartCluster(2);
        Network.Complete(members[1].LeaveAsync(Cancel));
        Network.Kill(members[1]);
        Assert.False(Network.RunUntil(() => !members[0].IsInContact, TimeSpan.FromMinutes(2)));

        var other = Network.Start("other");
        Run(5);
        Network.Kill(other);
        Run(120);
        Assert.False(members[0].IsInContact);

        Network.Complete(members[0].ForceLeaveAsync("other", cancel: Cancel));
        Until(() => members[0].IsInContact, seconds: 2);
    }

    [Theory]
    [InlineData(3.5, GossipMemberChangeKind.SelfSuspected)]
    [InlineData(20, GossipMemberChangeKind.SelfDeclaredDead)]
    public void A_paused_member_is_told_what_the_others_believed(double seconds, GossipMemberChangeKind last)
    {
        var members = StartCluster(5);
        var changes = Collect(members[4].WatchAsync(Cancel));

        Network.Pause(members[4]);
        Run(seconds);
        Network.Resume(members[4]);
        Run(60);

        Assert.Equal(last, changes.Last(change => change.Member.Name == "m4").Kind);
        Assert.All(members, member => Assert.Equal(5, CountAlive(member)));
    }

    [Fact]
    public void The_list_has_the_members_of_the_contact_as_soon_as_the_join_is_reported()
    {
        StartCluster(3);
        var member = Network.Start("new");
        var count = 0;

        Network.StartTask(async () =>
        {
            await member.WaitForJoinAsync(Cancel);
            count = member.Members.Count;
        });
        Run(1);

        Assert.Equal(4, count);
    }

    [Fact]
    public void Waiting_for_the_join_ends_with_an_early_leave()
    {
        var member = Network.Start("lonely", options => options.Contacts.Add("10.9.9.9"));
        var join = member.WaitForJoinAsync(Cancel);

        Network.Complete(member.LeaveAsync(Cancel));

        Assert.Equal("The member left before it had joined a cluster.",
            Assert.Throws<InvalidOperationException>(() => Network.Complete(join)).Message);
    }

    [Fact]
    public void An_error_in_a_callback_is_logged_and_the_member_joins_later()
    {
        var first = Network.Start("first");
        var second = Network.Start("second");
        second.JoinRefused = _ => throw new FormatException("broken");
        Network.Partition(first);
        Run(15);

        Network.Heal();

        Network.Complete(second.WaitForJoinAsync(Cancel));
        Assert.Contains("second: CallbackFailed: JoinRefused threw FormatException: broken (1 so far)", Lines);
    }

    [Fact]
    public void A_later_join_makes_one_cluster_of_two()
    {
        var members = StartCluster(2);
        var other = Network.Start("other", options => options.Contacts.Clear());
        Run(5);

        Assert.Throws<IOException>(() => Network.Complete(other.JoinAsync("10.9.9.9", Cancel)));
        Network.Complete(other.JoinAsync($"{members[1].Address}", Cancel));

        Assert.Equal(3, CountAlive(other));
        Until(() => CountAlive(members[0]) == 3, seconds: 40);
    }

    [Theory]
    [InlineData(false, GossipMemberChangeKind.Left)]
    [InlineData(true, GossipMemberChangeKind.Removed)]
    public void A_forced_leave_reaches_the_other_members(bool prune, GossipMemberChangeKind last)
    {
        var members = StartCluster(3);
        var changes = Collect(members[1].WatchAsync(Cancel));
        Network.Kill(members[2]);
        Until(() => members[..2].TrueForAll(member => member.Members["m2"].State == MemberState.Dead), seconds: 30);

        Network.Complete(members[0].ForceLeaveAsync("m2", prune, Cancel));
        Run(1);

        Assert.Equal((last, "m2"), (changes[^1].Kind, changes[^1].Member.Name));
        Assert.Equal(!prune, members[1].Members.ContainsKey("m2"));
    }

    [Fact]
    public void Traffic_with_another_key_is_logged_until_the_member_gets_the_key()
    {
        var members = StartCluster(3, options => options.EncryptionKeys.Add(Key));

        members[..2].ForEach(member => member.SetEncryptionKeys([OtherKey]));
        Run(11);
        Assert.False(members[2].IsInContact);
        members[2].SetEncryptionKeys([OtherKey]);

        Until(() => members.TrueForAll(member => member.IsInContact && CountAlive(member) == 3), seconds: 60);
        Assert.InRange(Lines.Count(line => line.StartsWith("m2 refused") && line.Contains("keys decrypts it")), 1, 2);
        Assert.DoesNotContain(Lines, line => line.Contains(Key) || line.Contains(OtherKey));
    }

    [Fact]
    public void The_same_seed_gives_the_same_changes()
    {
        static string Play(ulong seed)
        {
            using var network = new GossipTestNetwork(seed) { Loss = 0.2 };
            var members = Enumerable.Range(0, 5).Select(number => network.Start($"m{number}")).ToList();
            var seen = "";
            network.StartTask(async () =>
            {
                await foreach (var change in members[0].WatchAsync(Cancel))
                {
                    seen += $"{network.Elapsed} {change.Kind} {change.Member.Name}\n";
                }
            });
            network.Run(TimeSpan.FromSeconds(20));
            network.Kill(members[3]);
            network.Run(TimeSpan.FromSeconds(60));
            return seen;
        }

        Assert.Equal(Play(7), Play(7));
        Assert.NotEqual(Play(7), Play(8));
    }

    [Fact]
    public void An_error_of_the_tested_code_fails_the_run()
    {
        var clock = Network.ClockOf(Network.Start("first"));
        Network.StartTask(() => new TaskCompletionSource().Task.WaitAsync(TimeSpan.FromSeconds(3), clock, Cancel));

        Assert.Throws<TimeoutException>(() => Run(60));
        Assert.Equal(TimeSpan.FromSeconds(3), Network.Elapsed);
    }
}
