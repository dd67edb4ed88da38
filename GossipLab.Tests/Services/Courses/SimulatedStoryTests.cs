using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Operations.Storytelling;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Teaching.Courses;
using GossipLab.Tests.Services.Labs;
using static GossipLab.Teaching.Courses.CourseRequest;

namespace GossipLab.Tests.Services.Courses;

/// <summary>The story of the one-value database on simulated nodes.</summary>
public sealed class SimulatedStoryTests
{
    private const int SetStep = 4;
    private const int MoreNodesStep = 6;
    private const int KillStep = 7;

    private static readonly Lesson Lesson = new LessonCatalog().Stories[0];
    private static readonly Story Story = Lesson.Story!;

    [Fact]
    public async Task Over_a_rewound_run_the_result_says_that_it_is_about_the_end()
    {
        await using var lab = LabRig.Open();
        var player = Open(lab);
        await FinishAsync(player, KillStep);
        var atEnd = player.Slide.Result;

        await lab.SendAsync(new JumpTo(lab.View.Now - TimeSpan.FromMilliseconds(100)));
        await player.UpdateAsync();

        Assert.Equal("n3 answered no ping, so it is suspected.", atEnd);
        Assert.Equal($"At the end of this step: {atEnd}", player.Slide.Result);
    }

    [Fact]
    public async Task Every_step_shows_its_terminal_lines_and_its_measured_result()
    {
        await using var lab = LabRig.Open();
        var player = Open(lab);
        var told = new List<string>();

        foreach (var index in Enumerable.Range(0, Story.Steps.Count).Where(index => !Story.Steps[index].IsOptional))
        {
            await FinishAsync(player, index);
            var lines = TerminalLines.Of(player.Slide).ToLookup(line => line.Output is not null);
            var reads = lines[true].Any() ? $" ({string.Join(", ", lines[true].Select(line => line.Output))})" : "";
            told.AddRange(lines[false].Select(line => $"$ {line.Command}"));
            told.Add(player.Slide.Result + reads);
        }

        Assert.Equal("""
            $ dotnet run --project GossipLab.Node -- --name n0 --port 8080 --tie-break keep-mine
            n0 runs, and has the initial value 42. (42)
            $ dotnet run --project GossipLab.Node -- --name n1 --port 8081 --join 127.0.0.1:8080 --tie-break keep-mine
            n0 and n1 know each other.
            $ dotnet run --project GossipLab.Node -- --name n2 --port 8082 --join 127.0.0.1:8080 --tie-break keep-mine
            All 3 nodes know each other.
            $ dotnet run --project GossipLab.Node -- --name n3 --port 8083 --join 127.0.0.1:8080 --tie-break keep-mine
            All 4 nodes have 42. (42, 42, 42, 42)
            $ curl 127.0.0.1:8080/set/7
            n0 has 7 in generation 1. It answered the client without asking another node.
            All 4 nodes have 7. (7, 7, 7, 7)
            $ pkill -KILL -f 'GossipLab.Node.*name n3 '
            n3 answered no ping, so it is suspected.
            All 3 running nodes believe n3 dead. Reads still work at each of them. (7, 7, 7, no answer)
            $ dotnet run --project GossipLab.Node -- --name n3 --port 8083 --join 127.0.0.1:8080 --tie-break keep-mine
            n3 runs again and has 42. It keeps 42 only until gossip reaches it. (7, 7, 7, 42)
            All believe n3 alive, and it has 7 again. Nobody had to repair it. (7, 7, 7, 7)
            $ curl 127.0.0.1:8080/set/5 &
            $ curl 127.0.0.1:8082/set/9 &
            One generation, two values: 1 node has 5 and 3 nodes have 9.
            Three rounds later 1 node has 5 and 3 nodes have 9. That stays so until the next write. (5, 9, 9, 9)
            $ dotnet run --project GossipLab.Node -- --name n0 --port 8080
            $ # and 3 more, each with --join
            $ curl 127.0.0.1:8080/set/5 &
            $ curl 127.0.0.1:8082/set/9 &
            All 4 nodes agree on 9. The other write was confirmed to its client, and is lost. (9, 9, 9, 9)
            """, string.Join('\n', told), ignoreLineEndingDifferences: true);
    }

    [Fact]
    public async Task The_reader_selects_the_node_and_later_steps_are_about_it()
    {
        await using var lab = LabRig.Open();
        var player = Open(lab);
        await player.SendAsync(new GoTo(new(KillStep)));

        await player.SendAsync(new Choose(new NodeId(99)));
        Assert.Equal("Kill n3", player.Slide.Next?.Label);
        await player.SendAsync(new Choose(new NodeId(0)));
        await player.SendAsync(new GoTo(new(KillStep + 2)));

        Assert.Equal([new RestartNode(new NodeId(0), KeepDisk: false)], player.Slide.Story?.Commands);
        Assert.False(lab.View.NodeRows[0].IsUp);
    }

    [Fact]
    public async Task An_optional_step_is_part_of_the_run_only_after_its_button()
    {
        await using var lab = LabRig.Open();
        var player = Open(lab);

        await FinishAsync(player, MoreNodesStep);
        await player.SendAsync(new GoTo(new(KillStep)));
        Assert.Equal(8, lab.View.Nodes);
        await player.SendAsync(new GoTo(new(MoreNodesStep)));
        await player.SendAsync(new GoTo(new(KillStep)));

        Assert.Equal(4, lab.View.Nodes);
    }

    [Fact]
    public async Task A_chosen_node_gives_way_to_the_suggested_one_while_the_step_that_adds_it_is_left_out()
    {
        await using var lab = LabRig.Open();
        var player = Open(lab, "7,8n5");

        await player.SendAsync(new GoTo(new(MoreNodesStep)));
        await player.SendAsync(new GoTo(new(KillStep)));
        Assert.Equal(("Kill n3", ""), (player.Slide.Next?.Label, player.Slide.Position.Choices));
        await FinishAsync(player, MoreNodesStep);
        await player.SendAsync(new GoTo(new(KillStep)));

        Assert.Equal(("Kill n5", "7,8n5"), (player.Slide.Next?.Label, player.Slide.Position.Choices));
    }

    [Fact]
    public async Task The_stage_never_shows_the_run_with_which_the_lab_was_opened()
    {
        await using var lab = LabRig.Open(Lesson.FirstScenario);

        var player = new CoursePlayer(Course.Of(Lesson), lab, new CoursePosition(KillStep));
        var first = player.Session?.View.Nodes;
        await player.Opened;

        Assert.Equal((4, 4), (first ?? 4, player.Session?.View.Nodes));
    }

    [Theory]
    [InlineData("7,8n6", "7,8n6", 8)]
    [InlineData("8n0,x,99n1,2n1,8n77", "8n0", 4)]
    public async Task An_address_keeps_the_choices_of_the_reader(string given, string kept, int nodes)
    {
        await using var lab = LabRig.Open();
        var player = Open(lab, given);

        await player.SendAsync(new GoTo(new(KillStep + 2)));

        Assert.Equal((kept, nodes), (player.Slide.Position.Choices, lab.View.Nodes));
        Assert.Equal(kept[^2..], lab.View.NodeRows.Single(node => !node.IsUp).Id.ToString());
    }

    [Fact]
    public async Task A_node_that_the_cluster_does_not_have_fails_the_step_in_words()
    {
        await using var lab = LabRig.Open();
        var player = Open(lab, "8n9");

        await player.SendAsync(new GoTo(new(KillStep)));
        await player.SendAsync(new Answer(null));
        await player.SendAsync(new Skip());

        Assert.Equal(SlidePhase.Failed, player.Slide.Phase);
        Assert.Contains("n9", player.Slide.Result, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_second_press_of_a_button_does_nothing()
    {
        await using var lab = LabRig.Open();
        var player = Open(lab);

        await FinishAsync(player, SetStep);
        await player.SendAsync(new Answer(null));

        Assert.Single(lab.View.Scenario.Commands, timed => timed.Command is SetValue);
    }

    [Fact]
    public async Task A_jump_to_a_step_gives_the_same_run_as_the_way_through_all_steps()
    {
        await using var walked = LabRig.Open();
        await using var jumped = LabRig.Open();
        var walker = Open(walked);
        var jumper = Open(jumped);

        foreach (var index in Enumerable.Range(0, KillStep + 2).Where(index => index != MoreNodesStep))
        {
            await FinishAsync(walker, index);
        }

        await FinishAsync(jumper, KillStep + 1);

        Assert.Equal(walked.View.TraceHash, jumped.View.TraceHash);
    }

    private static CoursePlayer Open(Lab lab, string choices = "") =>
        new(Course.Of(Lesson), lab, new CoursePosition(0) { Choices = choices });

    private static async Task FinishAsync(CoursePlayer player, int index)
    {
        await player.SendAsync(new GoTo(new(index)));
        await player.SendAsync(new Answer(null));
        await player.SendAsync(new Skip());
        Assert.Equal((SlidePhase.Done, LabStatus.Paused), (player.Slide.Phase, player.Lab.View.Status));
    }
}
