using GossipLab.Core.Protocol;
using GossipLab.Services.Labs;
using GossipLab.Services.Lessons;
using GossipLab.Services.Lessons.Stories;
using GossipLab.Services.Storytelling;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;

namespace GossipLab.Tests.Services.Storytelling;

/// <summary>The story of the one-value database on simulated nodes.</summary>
public sealed class SimulatedStoryTests
{
    private const int SetStep = 4;
    private const int MoreNodesStep = 6;
    private const int KillStep = 7;

    private static readonly Story Story = new LessonCatalog().Stories[0].Story!;

    [Fact]
    public async Task Every_step_shows_its_terminal_lines_and_its_measured_result()
    {
        await using var lab = LabRig.Open();
        await using var player = new SimulatedStoryPlayer(Story, lab);
        var told = new List<string>();

        foreach (var index in Enumerable.Range(0, Story.Steps.Count).Where(index => !Story.Steps[index].IsOptional))
        {
            await FinishAsync(player, index);
            told.AddRange(TerminalLines.Of(player).Select(line => $"  $ {line.Command} {line.Output}".TrimEnd()));
            told.Add(player.Outcome!.State.Fill(player.Step.Result));
        }

        File.WriteAllLines("/tmp/told.txt", told);
        Assert.Equal("""
            RESULTS
            """, string.Join('\n', told), ignoreLineEndingDifferences: true);
    }

    [Fact]
    public async Task The_reader_selects_the_node_and_later_steps_are_about_it()
    {
        await using var lab = LabRig.Open();
        await using var player = new SimulatedStoryPlayer(Story, lab);
        await player.GoToAsync(KillStep);

        player.Choose(new NodeId(99));
        Assert.Equal("Kill n3", player.Before.Fill(player.Step.Button!));
        player.Choose(new NodeId(0));
        await player.GoToAsync(KillStep + 2);

        Assert.Equal([new RestartNode(new NodeId(0), KeepDisk: false)], player.Commands);
        Assert.False(lab.View.NodeRows[0].IsUp);
    }

    [Fact]
    public async Task An_optional_step_is_part_of_the_run_only_after_its_button()
    {
        await using var lab = LabRig.Open();
        await using var player = new SimulatedStoryPlayer(Story, lab);

        await FinishAsync(player, MoreNodesStep);
        await player.GoToAsync(KillStep);
        Assert.Equal(8, lab.View.Nodes);
        await player.GoToAsync(MoreNodesStep);
        await player.GoToAsync(KillStep);

        Assert.Equal(4, lab.View.Nodes);
    }

    [Fact]
    public async Task A_second_press_of_a_button_does_nothing()
    {
        await using var lab = LabRig.Open();
        await using var player = new SimulatedStoryPlayer(Story, lab);

        await FinishAsync(player, SetStep);
        await player.ActAsync();

        Assert.Single(lab.View.Scenario.Commands, timed => timed.Command is SetValue);
    }

    [Fact]
    public async Task A_jump_to_a_step_gives_the_same_run_as_the_way_through_all_steps()
    {
        await using var walked = LabRig.Open();
        await using var jumped = LabRig.Open();
        await using var walker = new SimulatedStoryPlayer(Story, walked);
        await using var jumper = new SimulatedStoryPlayer(Story, jumped);

        foreach (var index in Enumerable.Range(0, KillStep + 2).Where(index => index != MoreNodesStep))
        {
            await FinishAsync(walker, index);
        }

        await FinishAsync(jumper, KillStep + 1);

        Assert.Equal(walked.View.TraceHash, jumped.View.TraceHash);
    }

    private static async Task FinishAsync(SimulatedStoryPlayer player, int index)
    {
        await player.GoToAsync(index);
        await player.ActAsync();
        await player.SkipAsync();
        await LabRig.StandsAtAsync(player.Lab, player.Scene!.End);
        Assert.Equal((StoryPhase.Done, LabStatus.Paused), (player.Phase, player.Lab.View.Status));
    }
}
