using GossipLab.Labs.Clusters;
using GossipLab.Teaching.Classes;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Classes;

/// <summary>One phone cannot shut a class out, and a school behind one router gets in.</summary>
[RealTime]
public sealed class ClassAdmissionTests
{
    [Fact]
    public async Task One_address_gets_its_share_of_the_seats_until_the_teacher_lets_more_in()
    {
        await using var rig = new ClassRig(new() { MaxStudentsPerAddress = 2 });
        await rig.StartAsync(ClassRig.Lesson(), students: 0);

        Assert.Equal([null, null, ClassRefusals.SharedAddress, null],
            [await JoinAsync(rig, 1), await JoinAsync(rig, 2), await JoinAsync(rig, 3), await JoinAsync(rig, 4, "b")]);
        Assert.Equal(NoticeKind.SharedAddress, Assert.Single((await rig.ViewAsync()).Notices).Kind);

        await rig.Live.ChangeAsync(settings => settings with { SharesAddress = true });
        Assert.Null(await JoinAsync(rig, 3));
    }

    [Fact]
    public async Task One_address_gets_half_of_the_runs()
    {
        await using var rig = new ClassRig(new() { MaxRuns = 2 });
        await rig.StartAsync(new ClassContent(ActivityKind.Lab), students: 0);
        await Task.WhenAll(JoinAsync(rig, 1), JoinAsync(rig, 2), JoinAsync(rig, 3, "b"));

        Assert.Null(await rig.ActAsync(1, StudentAction.Branch));
        Assert.Equal(RefusalKind.Full, (await rig.ActAsync(2, StudentAction.Branch))?.Kind);
        Assert.Null(await rig.ActAsync(3, StudentAction.Branch));
        Assert.Single((await rig.ViewAsync()).Notices);
    }

    [Fact]
    public async Task A_dismissed_notice_stays_away_for_ten_minutes()
    {
        await using var rig = new ClassRig(new() { MaxStudents = 1 });
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        await JoinAsync(rig, 2);

        rig.Live.Dismiss(NoticeKind.Full);
        await JoinAsync(rig, 2);
        Assert.Empty((await rig.ViewAsync()).Notices);

        rig.Time.Ahead = TimeSpan.FromMinutes(10);
        await JoinAsync(rig, 2);
        Assert.Single((await rig.ViewAsync()).Notices);
    }

    [Fact]
    public async Task Wrong_codes_do_not_block_the_right_one_for_the_address_of_a_student()
    {
        await using var rig = new ClassRig(new() { MaxWrongCodes = 1 });
        await rig.StartAsync(ClassRig.Lesson(), students: 0);
        await JoinAsync(rig, 1, "school");
        Refusal? TryBoth(string address)
        {
            _ = rig.Classes.TryCode("AAAAAA", address, false, out _);
            return rig.Classes.TryCode(rig.Live.Code, address, false, out _);
        }

        Assert.Null(TryBoth("school"));
        Assert.Equal(ClassRefusals.TooManyWrongCodes, TryBoth("other"));
        Assert.Equal(ClassText.WrongCodesOfAddress, Assert.Single((await rig.ViewAsync()).Notices).Text);

        await rig.Live.ChangeAsync(settings => settings with { SharesAddress = true });
        Assert.Null(TryBoth("other"));
    }

    [Fact]
    public async Task After_a_new_code_the_students_stay_and_the_old_code_lets_nobody_in()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 4);
        var old = rig.Live.Code;

        await rig.Live.RemoveAsync(2, 3, 4);
        await rig.Classes.ChangeCodeAsync(rig.Live);
        await rig.RestartAsync();

        Assert.Equal(ClassRefusals.WrongCode, rig.Classes.TryCode(old, "a", false, out _));
        Assert.Null(rig.Classes.TryCode(rig.Live.Code, "a", false, out _));
        Assert.Same(rig.Live, rig.Classes.Find(old, isFromNetwork: false));
        Assert.Equal(["nick1"], (await rig.ViewAsync()).Students.Select(student => student.Name));
    }

    [Theory]
    [InlineData("\u3164")]
    [InlineData("\u2800")]
    [InlineData("Ada\u3164")]
    [InlineData("\uFE0F")]
    [InlineData("Stud\u0435nt 7")]
    public void A_nickname_has_no_invisible_character_and_does_not_look_like_a_number(string name) =>
        Assert.False(Nickname.IsValid(name));

    [Theory]
    [InlineData("Zoë")]
    [InlineData("李明")]
    [InlineData("Оля 2")]
    [InlineData("Ada \u2764\uFE0F")]
    [InlineData("Student Ann")]
    public void A_nickname_may_be_in_any_script(string name) => Assert.True(Nickname.IsValid(name));

    [Theory]
    [InlineData("Anna", "\u0410nn\u0430", true)]
    [InlineData("Paul", "PauI", true)]
    [InlineData("Bob", "B0b", true)]
    [InlineData("Ada", "\uFF21da", true)]
    [InlineData("Ada", "\U0001D5A0da", true)]
    [InlineData("Ada", "Ada\uFE0F", true)]
    [InlineData("Оля", "оля", true)]
    [InlineData("Eli", "Ell", false)]
    [InlineData("Anna", "Анна", false)]
    public void Nicknames_that_look_alike_count_as_the_same(string one, string other, bool isSame) =>
        Assert.Equal(isSame, Nickname.LookAlike(one, other));

    [Fact]
    public async Task No_formula_follows_a_semicolon_in_the_results()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 0);
        await rig.Live.JoinAsync(ClassRig.TokenOf(1), "a;=1+1; @b;c");
        await rig.AnswerAsync(1, "two-truths/1/1", 1);

        Assert.Contains("1,\"a;'=1+1;' @b;c\",two-truths", await rig.Live.ToCsvAsync());
    }

    private static Task<Refusal?> JoinAsync(ClassRig rig, int student, string address = "a") =>
        rig.Live.JoinAsync(ClassRig.TokenOf(student), "", address);
}
