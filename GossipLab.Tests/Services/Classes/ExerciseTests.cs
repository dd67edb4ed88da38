using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Classes.Activities;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Classes;

/// <summary>What a phone gets before a graded answer, and which answers it may give.</summary>
[RealTime]
public sealed class ExerciseTests
{
    [Theory]
    [InlineData("rumour")]
    [InlineData("ask-a-friend")]
    [InlineData("who-may-declare")]
    public async Task The_run_of_an_exercise_has_no_caption_or_counter_that_states_the_answer(string slug)
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(slug: slug) with { Kind = ActivityKind.Exercise }, students: 1);
        var watch = new StudentRequest(StudentAction.Watch) { Question = $"{slug}/1/exercise" };

        Assert.Null(await rig.Live.ActAsync(ClassRig.TokenOf(1), watch));
        Assert.Null(await rig.ActAsync(1, StudentAction.Jump, number: 1_000_000));
        var phone = await rig.SeeAsync(
            1, phone => phone["own"]?["run"] is { } run && $"{run["nowMs"]}" == $"{run["endMs"]}");

        var stage = phone["own"]?["run"]?["stage"];
        Assert.Equal(
            """{"lead":[],"detail":"Read the picture and the clock. Estimate what you cannot count."}""",
            stage?["sentence"]?.ToJsonString());
        Assert.Equal("[]", stage?["counters"]?.ToJsonString());
    }

    [Theory]
    [InlineData(ActivityKind.Exercise, "rumour/1/exercise")]
    [InlineData(ActivityKind.Lesson, "rumour/1/1")]
    public async Task More_nodes_than_the_cluster_has_are_refused_with_the_range(ActivityKind kind, string question)
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(slug: "rumour") with { Kind = kind }, students: 1);

        var refusal = await rig.AnswerAsync(1, question, 300);

        Assert.Equal("The answer must be a number from 0 to 16.", refusal?.Text);
        Assert.Null(await rig.AnswerAsync(1, question, 16));
    }

    [Fact]
    public void No_built_in_question_for_a_number_of_nodes_refuses_its_own_answer()
    {
        var questions = ClassRig.Lessons.All.SelectMany(lesson => lesson.Steps.Index()
            .Where(step => step.Item.Question.Unit is "nodes" or "members")
            .Select(step => ExerciseQuestion.Of(lesson, step.Index, student: 1))).ToList();

        Assert.NotEmpty(questions);
        Assert.All(questions, one => Assert.Null(one.Task.Question.FindRefusal(one.Answer?.Values ?? [])));
    }
}
