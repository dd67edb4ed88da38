using GossipLab.Labs.Playback;
using GossipLab.Simulation.Topology;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.Services.Labs;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>What the stage shows during a lesson step.</summary>
public sealed class LessonPlayerTests
{
    private static readonly LessonCatalog Catalog = new();

    [Fact]
    public async Task The_run_waits_for_the_answer_and_its_counters_then_show_the_result()
    {
        await using var lab = LabRig.Open();
        var player = await ShowAsync(lab, "rumour", 0);
        Assert.Equal(LabStatus.Paused, lab.View.Status);
        Assert.Equal([("Round", "0"), ("Informed nodes", "1")], await player.ReadCountersAsync());

        await player.RunAsync(null);
        await player.SkipAsync();
        await LabRig.StandsAtAsync(lab, player.Scene.End);

        Assert.Equal([("Round", "1"), ("Informed nodes", "3")], await player.ReadCountersAsync());
    }

    [Fact]
    public async Task A_question_about_four_graphs_shows_each_of_them_and_draws_its_point()
    {
        await using var lab = LabRig.Open();
        var player = await ShowAsync(lab, "neighbors", 1);
        await player.RunAsync(null);
        var shown = new List<(OverlayKind, int)>();

        foreach (var scene in Enumerable.Range(0, player.Attempt.SceneNames.Count))
        {
            await player.ShowAsync(scene);
            await player.SkipSceneAsync();
            await LabRig.StandsAtAsync(lab, player.Scene.End);
            shown.Add((lab.View.Scenario.Overlay.Kind, player.Plot!.Run.Count));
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

        await player.RunAsync(null);
        await player.SkipSceneAsync();
        await LabRig.StandsAtAsync(lab, player.Scene.End);

        Assert.Equal("n9", lab.View.Subject.ToString());
    }

    private static async Task<LessonPlayer> ShowAsync(Lab lab, string slug, int index)
    {
        var step = Catalog.Find(slug)!.Steps[index];
        var player = new LessonPlayer(lab, new LessonAttempt(step, step.Scenario));
        await player.ShowAsync(0);
        return player;
    }
}
