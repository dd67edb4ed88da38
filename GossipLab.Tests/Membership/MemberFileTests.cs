using GossipLab.Membership;

namespace GossipLab.Tests.Membership;

/// <summary>A member with a member file finds its cluster after a restart, also without its contacts.</summary>
public sealed class MemberFileTests : KitTest
{
    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-members-").FullName;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_member_whose_contact_is_gone_joins_the_members_that_it_remembers(bool leaves)
    {
        var members = StartThree();
        Leave(members[0]);
        if (leaves)
        {
            Leave(members[1]);
        }
        else
        {
            Network.Kill(members[1]);
        }

        var restarted = Start("m1");

        Until(() => restarted.IsInContact && CountAlive(restarted) == 2 && CountAlive(members[2]) == 2, seconds: 3);
    }

    [Fact]
    public void Members_that_all_left_find_each_other_without_their_contact()
    {
        StartThree().ForEach(Leave);

        var first = Start("m2");
        Run(600);
        var second = Start("m1");

        Until(() => first.HasJoined && second.HasJoined && CountAlive(first) == 2, seconds: 10);
    }

    [Fact]
    public void A_first_member_is_healthy_although_all_that_it_remembers_are_gone()
    {
        StartThree().ForEach(Leave);

        var first = Start("m0");

        Until(() => first.IsInContact, seconds: 2);
    }

    [Fact]
    public void A_member_does_not_join_another_name_at_a_remembered_address()
    {
        var other = Network.Start("other");
        File.WriteAllText(PathOf("m0"), "10.0.0.1:7946 m1\n");

        var member = Start("m0");
        Run(60);

        Assert.Equal(["m0"], member.Members.Keys);
        Assert.Equal(["other"], other.Members.Keys);
    }

    [Fact]
    public void A_damaged_file_is_reported_and_replaced_by_its_intact_lines()
    {
        Network.Start("other");
        File.WriteAllText(PathOf("m0"), "\0\0\0\n10.0.0.1:7946 other\n10.0.0.");

        var member = Start("m0");

        Until(() => CountAlive(member) == 2, seconds: 2);
        Assert.Single(Lines, line => line.Contains("is damaged; intact lines in use: 1.", StringComparison.Ordinal));
        Assert.Equal("10.0.0.1:7946 other\n", File.ReadAllText(PathOf("m0")));
    }

    [Theory]
    [InlineData("")]
    [InlineData("10.0.0.3:7946 m")]
    [InlineData("\0\u00ff\n\n")]
    public void A_member_without_an_intact_line_says_what_to_do_and_joins_a_member_that_finds_it(string content)
    {
        StartThree().ForEach(Leave);
        File.WriteAllText(PathOf("m1"), content);

        var damaged = Start("m1");
        Start("m2");

        Until(() => damaged.HasJoined && CountAlive(damaged) == 2, seconds: 10);
        Assert.Single(Lines, line => line.Contains("restart with a running member", StringComparison.Ordinal));
    }

    [Fact]
    public void A_file_that_cannot_be_written_is_reported_once_and_written_later()
    {
        var obstacle = Directory.CreateDirectory($"{PathOf("m0")}.new");
        StartThree();
        Run(60);

        obstacle.Delete();
        Run(11);

        Assert.Single(Lines, line => line.Contains("Free disk space", StringComparison.Ordinal));
        Assert.Equal(["10.0.0.2:7946 m1", "10.0.0.3:7946 m2"], File.ReadAllLines(PathOf("m0")).Order());
    }

    [Fact]
    public void Live_members_replace_the_gone_ones_in_a_full_file_which_then_stays_unchanged()
    {
        File.WriteAllLines(PathOf("m0"), Enumerable.Range(1, 5000).Select(number => $"10.9.9.9:{number} old{number}"));
        StartThree();

        var lines = File.ReadAllLines(PathOf("m0"));
        File.Delete(PathOf("m0"));
        Run(600);

        Assert.Equal(16, lines.Length);
        Assert.Equal(["10.0.0.2:7946 m1", "10.0.0.3:7946 m2"], lines[..2].Order());
        Assert.False(File.Exists(PathOf("m0")));
    }

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        Directory.Delete(_folder, recursive: true);
    }

    private string PathOf(string name) => Path.Combine(_folder, name);

    // The only contact is m0.
    private GossipMembership Start(string name) => Network.Start(name, options =>
    {
        options.MemberFile = PathOf(name);
        options.Contacts.Clear();
        if (name != "m0")
        {
            options.Contacts.Add("10.0.0.1");
        }
    });

    private List<GossipMembership> StartThree()
    {
        List<GossipMembership> members = [Start("m0"), Start("m1"), Start("m2")];
        Until(() => members.TrueForAll(member => CountAlive(member) == 3), seconds: 60);
        Run(5);
        return members;
    }

    private void Leave(GossipMembership member)
    {
        Network.Complete(member.LeaveAsync(Cancel));
        Network.Kill(member);
        Run(5);
    }
}
