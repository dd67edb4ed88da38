using GossipLab.Labs.Playback;
using GossipLab.Simulation.Topology;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.Services.Labs;
using Microsoft.Extensions.Time.Testing;
using static GossipLab.Teaching.Courses.CourseRequest;

namespace GossipLab.Tests.Services.Courses;

/// <summary>What the stage shows during a lesson step.</summary>
public sealed class CoursePlayerTests
{
    private static readonly LessonCatalog Catalog = new();

    [Fact]
    public async Task The_run_waits_for_the_answer_and_its_counters_then_show_the_result()
    {
        await using var lab = LabRig.Open();
        var player = await ShowAsync(lab, "rumour", 0);
        Assert.Equal(LabStatus.Paused, lab.View.Status);
        Assert.Equal([new("Round", "0"), new("Informed nodes", "1")], player.Slide.Counters);

        await player.SendAsync(new Answer(null));
        await player.SendAsync(new Skip());

        Assert.Equal([new("Round", "1"), new("Informed nodes", "3")], player.Slide.Counters);
    }

    [Fact]
    public async Task A_question_about_four_graphs_shows_each_of_them_and_draws_its_point()
    {
        await using var lab = LabRig.Open();
        var player = await ShowAsync(lab, "neighbors", 1);
        await player.SendAsync(new Answer(null));
        var shown = new List<(OverlayKind, int)>();

        foreach (var scene in Enumerable.Range(0, player.Slide.SceneNames.Count))
        {
            await player.SendAsync(new ChooseScene(scene));
            await NextAsync(player);
            shown.Add((lab.View.Scenario.Overlay.Kind, player.Slide.Plot!.Run.Count));
        }

        Assert.Equal(
            [(OverlayKind.Ring, 1), (OverlayKind.Grid, 2), (OverlayKind.RandomRegular, 3), (OverlayKind.Complete, 4)],
            shown);
    }

    [Fact]
    public async Task The_subject_of_a_step_stays_although_its_run_has_further_commands()
    {
        await using var lab = LabRig.Open();
        var player = await ShowAsync(lab, "a-budget", 6);

        await player.SendAsync(new Answer(null));
        await NextAsync(player);

        Assert.Equal("n9", lab.View.Subject.ToString());
    }

    [Fact]
    public async Task An_action_that_arrives_twice_is_carried_out_once()
    {
        await using var lab = LabRig.Open();
        var player = await ShowAsync(lab, "rumour", 0);
        var phases = new List<(int, SlidePhase)>();

        for (var press = 0; press < 3; press++)
        {
            var next = new Next(player.Slide.Next!.Id);
            await Task.WhenAll(player.SendAsync(next), player.SendAsync(next));
            phases.Add((player.Slide.Index, player.Slide.Phase));
        }

        Assert.Equal([(0, SlidePhase.Running), (0, SlidePhase.Done), (1, SlidePhase.Waiting)], phases);
    }

    [Fact]
    public async Task A_step_that_is_left_during_its_jump_does_not_complete_the_next_one()
    {
        await using var lab = LabRig.Open();
        var player = await ShowAsync(lab, "a-budget", 6);

        await Task.WhenAll(
            player.SendAsync(new Answer(null)), player.SendAsync(new Skip()),
            player.SendAsync(new GoTo(new CoursePosition(0))), player.SendAsync(new Answer(null)));

        Assert.Equal((0, SlidePhase.Running), (player.Slide.Index, player.Slide.Phase));
        Assert.Same(player.Slide.Scene, lab.View.Scene);
    }

    [Fact]
    public async Task On_a_shared_lab_a_step_is_answered_and_skipped_although_the_run_cannot_be_changed()
    {
        var lesson = Catalog.Find("neighbors")!;
        var scene = new LessonAttempt(lesson.Steps[1], lesson.Steps[1].Scenario).OwnScene;
        await using var labs = LabRig.Directory(new LabLimits(), new FakeTimeProvider());
        var course = Course.Of(lesson, new LessonOptions { ShowsOneRun = true });
        var player = new CoursePlayer(course, labs.Share(scene.Scenario, () => scene), new CoursePosition(1));

        await player.SendAsync(new Answer(null));
        await player.SendAsync(new Skip());

        Assert.Equal((SlidePhase.Done, null), (player.Slide.Phase, player.Refusal));
    }

    private static Task NextAsync(CoursePlayer player) => player.SendAsync(new Next(player.Slide.Next!.Id));

    private static async Task<CoursePlayer> ShowAsync(Lab lab, string slug, int index)
    {
        var player = new CoursePlayer(Course.Of(Catalog.Find(slug)!), lab, new CoursePosition(index));
        await player.Opened;
        return player;
    }
}
