using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Tests.Services.Classes;
using GossipLab.Tests.Services.Labs;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>"Ask the class about this moment" turns the moment of a lab into a lesson with one question.</summary>
public sealed class MomentQuestionTests
{
    private static readonly Scenario Quiet = new() { Nodes = 8, Seed = 7, Node = GossipNodeOptions.Swim };

    public static TheoryData<string> SmallScenarios =>
        [.. ScenarioLibrary.All.Where(entry => entry.Scenario.Nodes <= 64).Select(entry => entry.Name)];

    [Theory]
    [MemberData(nameof(SmallScenarios))]
    public async Task Each_question_is_a_valid_lesson_that_begins_in_the_state_of_the_lab(string name)
    {
        var scenario = ScenarioLibrary.Find(name)!.Scenario;
        foreach (var at in scenario.Commands.TakeLast(2).SelectMany(timed => new[] { timed.At, timed.At + Seconds(3) }))
        {
            await using var lab = await LabRig.OpenAtAsync(scenario, at);
            foreach (var question in await DraftAsync(lab))
            {
                var start = new LessonAttempt(StepOf(question), StepOf(question).Scenario).Start.Observations;
                var played = scenario with { Commands = [.. scenario.Commands.Where(timed => timed.At <= at)] };

                Assert.Equal(ScenarioJson.Write(played), ScenarioJson.Write(start.Cluster.Scenario));
                Assert.Equal((lab.View.Event, lab.View.Informed), (start.Cluster.EventCount, start.Informed));
            }
        }
    }

    [Fact]
    public async Task The_answer_is_what_the_lab_shows_when_it_goes_on()
    {
        await using var lab = await LabRig.OpenAtAsync(LabRig.Rumour(), Instant.Zero + Seconds(2.5));
        var interval = lab.View.Scenario.Node.Dissemination.Interval;
        var before = lab.View.Informed;
        var attempt = Play((await DraftAsync(lab))[0], new LessonAnswer(before));

        await lab.SendAsync(new JumpTo(lab.View.Now + interval) { ExtendsBranch = true });

        Assert.True(lab.View.Informed > before + 1);
        Assert.Equal(new LessonAnswer(lab.View.Informed), attempt.Answer);
        Assert.Equal(("surprised", ""), (attempt.Verdict.Mark, attempt.BandText));
    }

    [Fact]
    public async Task A_command_in_the_paused_lab_is_a_part_of_the_question_and_a_later_one_is_not()
    {
        var restart = new TimedCommand(Instant.Zero + Seconds(6), new RestartNode(new NodeId(3), KeepDisk: true));
        await using var lab = await LabRig.OpenAtAsync(Quiet with { Commands = [restart] }, Instant.Zero + Seconds(5));
        Assert.Empty(await DraftAsync(lab));

        await lab.PostAsync(new KillNode(new NodeId(3)));
        var attempt = Play((await DraftAsync(lab))[0], null);

        Assert.Equal("How many seconds after the crash does the first node believe n3 dead?", attempt.QuestionText);
        Assert.IsType<KillNode>(Assert.Single(attempt.Scenario.Commands).Command);
        Assert.InRange(attempt.Answer!.Value, 2, 30);
    }

    [Fact]
    public async Task The_time_of_a_verdict_is_not_asked_while_its_timer_is_on_the_stage()
    {
        var kill = new TimedCommand(Instant.Zero + Seconds(1), new KillNode(new NodeId(3)));
        await using var lab = await LabRig.OpenAtAsync(Quiet with { Commands = [kill] }, kill.At);
        while (lab.View.Beliefs.Suspected == 0)
        {
            await lab.SendAsync(new JumpTo(lab.View.Now + Seconds(0.5)) { ExtendsBranch = true });
        }

        var attempt = Play(Assert.Single(await DraftAsync(lab)), null);

        Assert.EndsWith("How many seconds later do all believe it?", attempt.QuestionText, StringComparison.Ordinal);
        Assert.InRange(attempt.Answer!.Value, 0.001, 2);
    }

    [Theory]
    [InlineData(0.2, "no")]
    [InlineData(60, "yes")]
    public async Task Whether_a_paused_node_is_believed_dead_depends_on_the_length_of_the_pause(
        double seconds, string answer)
    {
        await using var lab = await LabRig.OpenAtAsync(Quiet, Instant.Zero + Seconds(5));
        await lab.PostAsync(new PauseNode(new NodeId(3), Seconds(seconds)));

        Assert.Equal(answer, Play(Assert.Single(await DraftAsync(lab)), null).AnswerText);
    }

    [Theory]
    [InlineData(9.0, "n3 is paused, and resumes in ")]
    [InlineData(null, "n3 is paused, and stays paused.")]
    public async Task A_question_says_whether_a_pause_ends_by_itself(double? seconds, string start)
    {
        await using var lab = await LabRig.OpenAtAsync(Quiet, Instant.Zero + Seconds(5));
        await lab.PostAsync(new PauseNode(new NodeId(3), seconds is { } length ? Seconds(length) : null));

        Assert.StartsWith(start, Play(Assert.Single(await DraftAsync(lab)), null).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_class_keeps_its_questions_through_a_restart_and_they_make_one_lesson()
    {
        await using var lab = await LabRig.OpenAtAsync(LabRig.Rumour(), Instant.Zero + Seconds(2.5));
        var questions = await DraftAsync(lab);
        await using var rig = new ClassRig();
        await rig.StartAsync(new ClassContent(ActivityKind.Lab), students: 1);
        foreach (var question in questions.Append(questions[^1]))
        {
            Assert.Empty(ClassRig.Lessons.Imported.Import(question.File, out var asked));
            Assert.Null(await rig.Live.ShowAsync(ClassContent.Of(asked!) with { Question = question.Text }));
            Assert.Equal(question.Text, (await rig.ViewAsync()).Page.Question?.Text);
        }

        await rig.RestartAsync();
        var files = (await rig.ViewAsync()).Questions.Select(asked => asked.File!);

        Assert.Empty(LessonCatalog.Check(MomentQuestions.Join(files), out var lesson));
        Assert.Equal(questions.Select(one => one.Text), lesson!.Steps.Select(step => step.Question.Text.Source));
        Assert.True(questions.Count > 1);
    }

    private static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);

    private static async Task<IReadOnlyList<MomentQuestion>> DraftAsync(Lab lab) =>
        await lab.ReadAsync(run => MomentQuestions.Draft(run.Observations));

    private static LessonStep StepOf(MomentQuestion question)
    {
        Assert.Empty(LessonCatalog.Read(question.File, out var lesson));
        return Assert.Single(lesson!.Steps);
    }

    private static LessonAttempt Play(MomentQuestion question, LessonAnswer? prediction)
    {
        Assert.Empty(LessonCatalog.Check(question.File, out _));
        var step = StepOf(question);
        var attempt = new LessonAttempt(step, step.Scenario);
        attempt.Play(prediction);
        return attempt;
    }
}
