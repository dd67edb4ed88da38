using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Classes.Activities;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Classes;

/// <summary>Predictions, branches and exercises of a class, and what a restart or an intruder does to them.</summary>
[RealTime]
public sealed class LiveClassTests
{
    private const string First = "two-truths/1/1", Second = "two-truths/1/2";

    [Fact]
    public async Task The_teacher_has_no_timeline_that_gives_the_answer_away_before_the_run()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        var timelines = new List<bool?>();

        for (var phase = 0; phase < 3; phase++)
        {
            timelines.Add((await rig.ViewAsync()).Slide?.HasTimeline);
            await rig.AdvanceAsync();
        }

        Assert.Equal([false, false, true], timelines);
    }

    [Fact]
    public async Task An_action_of_the_teacher_that_arrives_twice_is_carried_out_once()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        var phases = new List<ClassPhase>();

        while ((await rig.ViewAsync()).Action is { } action)
        {
            await Task.WhenAll(rig.Live.AdvanceAsync(action.Id), rig.Live.AdvanceAsync(action.Id));
            phases.Add((await rig.ViewAsync()).Page.Phase);
        }

        Assert.Equal([ClassPhase.Answers, ClassPhase.Running, ClassPhase.Result], phases);
    }

    [Fact]
    public async Task The_class_sees_the_count_then_the_distribution_of_both_rounds_then_the_result()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 4);
        await Task.WhenAll(rig.AnswerAsync(1, First, 1), rig.AnswerAsync(2, First, 16), rig.AnswerAsync(3, First));
        await rig.AnswerAsync(2, First, 1);
        Assert.Equal((3, null), ((await rig.ViewAsync()).Answered, (await rig.ViewAsync()).Page.Chart));

        await rig.AdvanceAsync();
        await rig.Live.RepeatAsync();
        await Task.WhenAll(rig.AnswerAsync(1, Second, 2), rig.AnswerAsync(2, Second, 1));
        await rig.AdvanceAsync();
        Assert.DoesNotContain("\"isRight\":true", (await rig.SeeAsync(4)).ToJsonString());
        await rig.RevealAsync();

        Assert.Equal(["1 value 2,1 False", "2 values 0,1 True", "I don't know 1,0 False"],
            (await rig.ViewAsync()).Page.Chart?.Bars
                .Select(bar => $"{bar.Label} {string.Join(',', bar.Counts)} {bar.IsRight}"));
        var own = (await rig.SeeAsync(1, phone => phone["own"]?["verdict"] is not null))["own"];
        Assert.Equal("1 value|2 values|right",
            $"{own?["answers"]?[0]?["bar"]}|{own?["answers"]?[1]?["bar"]}|{own?["verdict"]?["mark"]}");
        Assert.Contains("1,nick1,two-truths,1,prediction 2,42,2 values,2 values,right\r\n",
            await rig.Live.ToCsvAsync());
    }

    [Fact]
    public async Task A_late_first_answer_counts_until_the_run_plays_and_a_repeated_one_is_confirmed()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 3);
        await rig.AnswerAsync(1, First, 1);
        await rig.AdvanceAsync();

        Assert.Equal(ClassRefusals.TooLate, await rig.AnswerAsync(1, First, 2));
        Assert.Null(await rig.AnswerAsync(2, First, 2));
        await rig.RevealAsync();
        Assert.Null(await rig.AnswerAsync(2, First, 2));
        Assert.Equal(ClassRefusals.TooLate, await rig.AnswerAsync(3, First, 2));
        Assert.Equal(ClassRefusals.TooLate, await rig.AnswerAsync(3, "two-truths/2/1", 0));
        Assert.Equal(2, (await rig.ViewAsync()).Answered);
    }

    [Fact]
    public async Task A_restart_loses_no_confirmed_answer_and_no_phase()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 200);
        await Task.WhenAll(Enumerable.Range(1, 200).Select(student => rig.AnswerAsync(student, First, student % 4)));
        await rig.RestartAsync();
        await rig.AdvanceAsync();
        await rig.RestartAsync();

        var page = (await rig.ViewAsync()).Page;
        Assert.Equal(ClassPhase.Answers, page.Phase);
        Assert.Equal([50, 50, 50, 50], page.Chart?.Bars.Select(bar => bar.Counts[0]));
        Assert.Equal("3 values", $"{(await rig.SeeAsync(7))["own"]?["answers"]?[0]?["text"]}");
    }

    [Fact]
    public async Task A_story_continues_after_a_restart_with_the_node_that_was_chosen()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(7, "one-value"), students: 1);
        await rig.Live.ChooseAsync(new NodeId(1));
        await rig.AdvanceAsync();
        await rig.RestartAsync();

        await rig.SeeAsync(1, phone => $"{phone["class"]?["result"]}" == "n1 answered no ping, so it is suspected.");
    }

    [Fact]
    public async Task A_branch_leaves_the_class_alone_outlasts_a_restart_and_can_be_projected()
    {
        await using var rig = new ClassRig(new() { MaxRuns = 1 });
        await rig.StartAsync(new ClassContent(ActivityKind.Lab), students: 2);
        Assert.Equal(ClassRefusals.NotNow, await rig.ActAsync(1, StudentAction.Crash, node: 3));
        Assert.Null(await rig.ActAsync(1, StudentAction.Branch));
        Assert.Null(await rig.ActAsync(1, StudentAction.Crash, node: 3));
        Assert.Contains("n15", (await rig.ActAsync(1, StudentAction.Crash, node: 99))?.Text);
        Assert.Equal(ClassText.TooManyRuns(1), (await rig.ActAsync(2, StudentAction.Branch))?.Text);
        await rig.RestartAsync();

        await rig.SeeAsync(1, phone => $"{phone["own"]?["run"]?["states"]}".StartsWith("rrrd"));
        await rig.ActAsync(1, StudentAction.Return);
        await rig.SeeAsync(1, phone => phone["own"]?["run"] is null);
        Assert.DoesNotContain((await rig.ViewAsync()).Lab!.View.Scenario.Commands, one => one.Command is KillNode);
        await rig.Live.ProjectAsync(1);
        Assert.Contains((await rig.ViewAsync()).Lab!.View.Scenario.Commands, one => one.Command is KillNode);
        await rig.SeeAsync(2, phone => $"{phone["class"]?["stage"]?["note"]}" == "Branch of nick1");
    }

    [Fact]
    public async Task While_a_question_is_open_nobody_can_branch_off_or_take_its_answer_home()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        Assert.Equal(ClassRefusals.NotNow, await rig.ActAsync(1, StudentAction.Branch));
        Assert.Null(await rig.Live.FindRecordingAsync(ClassRig.TokenOf(1)));

        await rig.AdvanceAsync();
        await rig.RevealAsync();
        var plan = (await rig.Live.FindRecordingAsync(ClassRig.TokenOf(1)))?.Plan;
        Assert.Equal(["Two simultaneous writes"], plan?.Parts.Select(part => part.Title));
    }

    [Fact]
    public async Task What_the_class_has_finished_stays_in_the_file_and_an_activity_keeps_its_place()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        await rig.AdvanceAsync();
        await rig.RevealAsync();
        await rig.Live.GoToAsync(1);
        await rig.Live.ShowAsync(new ClassContent(ActivityKind.Nodes));
        await rig.Live.ShowAsync(ClassRig.Lesson() with { Kind = ActivityKind.Exercise });

        var plan = (await rig.Live.FindRecordingAsync(ClassRig.TokenOf(1)))?.Plan;
        Assert.Equal(["Two simultaneous writes", "Be a node"], plan?.Parts.Select(part => part.Title));
        Assert.Equal(ClassRig.Lesson(step: 1), (await rig.ViewAsync()).Earlier[0]);
    }

    [Fact]
    public async Task A_student_who_sends_too_many_requests_does_not_hold_up_the_others()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 2);
        await rig.AnswerAsync(1, First, 0);
        rig.Time.Ahead = TimeSpan.FromMinutes(-1); // However long the requests take, they are within one second.
        var errors = await Task.WhenAll(Enumerable.Range(1, 30).Select(value => rig.AnswerAsync(1, First, value)));

        Assert.Equal(11, errors.Count(error => error == ClassRefusals.TooFast));
        Assert.Null(await rig.AnswerAsync(2, First, 2));
    }

    [Fact]
    public async Task In_an_exercise_each_student_is_judged_by_the_run_of_their_own_seed()
    {
        var lesson = ClassRig.Lessons.Find("two-truths")!; // It is built in.
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson() with { Kind = ActivityKind.Exercise }, students: 2);
        var keys = Enumerable.Range(0, 6).Select(step => ExerciseQuestion.Of(lesson, step, student: 2)).ToList();
        var watch = new StudentRequest(StudentAction.Watch) { Question = keys[0].Task.Question.Key };
        Assert.Null(await rig.Live.ActAsync(ClassRig.TokenOf(2), watch));
        Assert.Equal(ClassRefusals.NotNow, await rig.ActAsync(2, StudentAction.Crash));
        foreach (var key in keys)
        {
            Assert.Null(await rig.AnswerAsync(2, key.Task.Question.Key, [.. key.Answer?.Values ?? []]));
        }

        await rig.AnswerAsync(1, keys[0].Task.Question.Key, 1);
        await rig.AnswerAsync(1, keys[0].Task.Question.Key, 2);
        Assert.DoesNotContain("expected", (await rig.SeeAsync(1)).ToJsonString());
        await rig.AdvanceAsync();

        var view = await rig.ViewAsync();
        Assert.Equal([(2, 1), (1, 1), (1, 1), (1, 1), (1, 1), (1, 1)],
            view.Exercise.Select(row => (row.Answered, row.Right ?? 0)));
        Assert.Contains("1,nick1,two-truths,1,exercise,1001,1 value,2 values,wrong", await rig.Live.ToCsvAsync());
        Assert.Equal("close", keys[5].MarkOf([keys[5].Answer?.Value + 1 ?? 0]));
        Assert.True(Enumerable.Range(1, 8).DistinctBy(one => ExerciseQuestion.Of(lesson, 5, one).Expected).Count() > 1);
    }

    [Fact]
    public async Task The_results_of_an_exercise_tell_no_idea_from_a_wrong_answer()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson() with { Kind = ActivityKind.Exercise }, students: 3);
        await rig.AnswerAsync(1, "two-truths/1/exercise", 2);
        await rig.AnswerAsync(2, "two-truths/1/exercise", 9);
        await rig.AnswerAsync(3, "two-truths/1/exercise");

        await rig.AdvanceAsync();

        Assert.True((await rig.ViewAsync()).Exercise[0] is { Answered: 3, Right: 1, Unknown: 1 });
    }

    [Fact]
    public async Task A_negative_count_is_no_answer()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);

        Assert.StartsWith("The answer must be a number from 0 to", (await rig.AnswerAsync(1, First, -400))?.Text);
    }

    [Fact]
    public async Task A_student_without_a_nickname_can_choose_one_once()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        await rig.Live.JoinAsync(ClassRig.TokenOf(2), "");
        Task<Refusal?> NameAsync(string nickname) =>
            rig.Live.ActAsync(ClassRig.TokenOf(2), new(StudentAction.Name) { Nickname = nickname });

        Assert.Equal(ClassRefusals.NicknameTaken, await NameAsync("nick1"));
        Assert.Null(await NameAsync(" Ada "));
        Assert.Equal(ClassRefusals.NotAllowed, await NameAsync("Bob"));
        await rig.RestartAsync();

        Assert.Equal(["nick1", "Ada"], (await rig.ViewAsync()).Students.Select(student => student.Name));
    }

    [Fact]
    public async Task Only_the_teacher_finds_the_class_and_only_a_token_acts_for_its_student()
    {
        await using var rig = new ClassRig(new() { MaxCount = 1 });
        await rig.StartAsync(ClassRig.Lesson(), students: 1);

        Assert.Null(rig.Classes.Find(TestVisitors.Teacher("other")));
        Assert.Null(rig.Classes.Find(TestVisitors.Student("teacher")));
        Assert.Equal(
            ClassRefusals.OnlyTeachers, await rig.Classes.StartAsync(TestVisitors.Student(), ClassRig.Lesson()));
        Assert.Equal(
            ClassRefusals.TooManyClasses(1),
                await rig.Classes.StartAsync(TestVisitors.Teacher("other"), ClassRig.Lesson()));
        Assert.Equal(ClassRefusals.NotInClass, await rig.AnswerAsync(2, First, 1));
        Assert.Null(rig.Live.FollowAsync(ClassRig.TokenOf(2), CancellationToken.None));
        Assert.Equal(ClassRefusals.NicknameTaken, await rig.Live.JoinAsync(ClassRig.TokenOf(2), " NICK1 "));
        Assert.DoesNotContain(ClassRig.TokenOf(1), await ReadFileAsync(rig));
    }

    [Fact]
    public async Task Wrong_codes_are_limited_per_address_and_minute()
    {
        await using var rig = new ClassRig(new() { MaxWrongCodes = 2 });
        await rig.StartAsync(ClassRig.Lesson(), students: 0);
        var typed = rig.Live.Code.ToLowerInvariant().Insert(3, " ");
        Refusal? Try(string code, string address = "a") => rig.Classes.TryCode(code, address, false, out _);

        Assert.Equal([ClassRefusals.WrongCode, ClassRefusals.WrongCode, ClassRefusals.TooManyWrongCodes, null],
            new[] { Try("AAAAAA"), Try(""), Try(typed), Try(typed, "b") });
        rig.Time.Ahead = TimeSpan.FromMinutes(1);
        Assert.Null(Try(typed));
    }

    [Fact]
    public async Task The_teacher_hides_nicknames_removes_a_student_and_locks_a_class_that_has_a_limit()
    {
        await using var rig = new ClassRig(new() { MaxStudents = 2 });
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        Assert.Equal(ClassRefusals.BadNickname(20), await rig.Live.JoinAsync(ClassRig.TokenOf(2), "a\u202Eb"));
        Assert.Equal(ClassRefusals.BadNickname(20), await rig.Live.JoinAsync(ClassRig.TokenOf(2), "student 1"));
        Assert.Equal(ClassRefusals.BadNickname(20), await rig.Live.JoinAsync(ClassRig.TokenOf(2), new string('a', 21)));
        await rig.Live.JoinAsync(ClassRig.TokenOf(2), "=1+\"2\"");
        await rig.AnswerAsync(2, First, 1);
        Assert.Equal(ClassRefusals.Full(2), await rig.Live.JoinAsync(ClassRig.TokenOf(3), ""));
        Assert.Contains("2,\"'=1+\"\"2\"\"\",two-truths", await rig.Live.ToCsvAsync());

        await rig.Live.ChangeAsync(settings => settings with { HidesNicknames = true, IsLocked = true });
        await rig.Live.RemoveAsync(1);

        Assert.Equal(["Student 2"], (await rig.ViewAsync()).Students.Select(student => student.Name));
        Assert.Equal(ClassRefusals.Locked, await rig.Live.JoinAsync(ClassRig.TokenOf(1), "again"));
        Assert.DoesNotContain("nick1", await ReadFileAsync(rig));
    }

    [Fact]
    public async Task When_its_time_is_up_nothing_is_left_of_a_class()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(new ClassContent(ActivityKind.Lab), students: 1);
        await rig.ActAsync(1, StudentAction.Branch);
        rig.Time.Ahead = TimeSpan.FromHours(11.9);
        await rig.Classes.TickAsync();
        var live = rig.Live;

        rig.Time.Ahead = TimeSpan.FromHours(12);
        await rig.Classes.TickAsync();

        Assert.Equal((true, null, 0), (live.IsClosed, rig.Classes.Find(rig.Teacher), rig.Labs.Count));
        Assert.Empty(Directory.GetFiles(rig.Folder));
    }

    [Fact]
    public async Task A_fourth_page_of_a_student_ends_the_stream_of_the_first()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        var cancel = TestContext.Current.CancellationToken;
        var first = rig.Live.FollowAsync(ClassRig.TokenOf(1), cancel)!.CountAsync(cancel).AsTask(); // A valid token.
        await rig.SeeAsync(1);
        await rig.SeeAsync(1);
        Assert.False(first.IsCompleted);

        await rig.SeeAsync(1);
        await first.WaitAsync(Patience.Max, cancel);
    }

    private static Task<string> ReadFileAsync(ClassRig rig) => File.ReadAllTextAsync(rig.Journal);
}
