using GossipLab.Teaching.Classes;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Classes;

/// <summary>What a student was allowed to open earlier does not give away what is asked now.</summary>
[RealTime]
public sealed class StudentAccessTests
{
    [Fact]
    public async Task The_next_question_ends_the_visit_of_a_branch()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson(), students: 1);
        await rig.AdvanceAsync();
        await rig.RevealAsync();
        Assert.Null(await rig.ActAsync(1, StudentAction.Branch));

        await rig.Live.GoToAsync(1);

        var phone = await rig.SeeAsync(1, phone => $"{phone["class"]?["phase"]}" == "asking");
        Assert.Null(phone["own"]?["run"]);
        Assert.Equal(ClassRefusals.NotNow, await rig.ActAsync(1, StudentAction.Play));
        Assert.Equal(["Two simultaneous writes"], await TakeHomeAsync(rig));
    }

    [Fact]
    public async Task The_cluster_of_the_students_can_be_taken_home_only_when_the_class_has_left_it()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(new ClassContent(ActivityKind.Nodes), students: 2);
        await rig.Live.ChangeAsync(settings => settings with { Allowed = NodePermissions.Crash });
        Assert.Null(await rig.ActAsync(1, StudentAction.Crash));

        Assert.Empty(await TakeHomeAsync(rig));
        await rig.Live.ShowAsync(ClassRig.Lesson());
        Assert.Equal([ClassText.Nodes], await TakeHomeAsync(rig));
    }

    [Fact]
    public async Task A_lesson_that_was_an_exercise_keeps_its_results_while_the_class_predicts_it()
    {
        await using var rig = new ClassRig();
        await rig.StartAsync(ClassRig.Lesson() with { Kind = ActivityKind.Exercise }, students: 1);
        await rig.AdvanceAsync();
        Assert.NotEmpty(await TakeHomeAsync(rig));

        await rig.Live.ShowAsync(ClassRig.Lesson());

        Assert.Empty(await TakeHomeAsync(rig));
    }

    private static async Task<List<string>> TakeHomeAsync(ClassRig rig) =>
        [.. (await rig.Live.FindRecordingAsync(ClassRig.TokenOf(1)))?.Plan.Parts.Select(part => part.Title) ?? []];
}
