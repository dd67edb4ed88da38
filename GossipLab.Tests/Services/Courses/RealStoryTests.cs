using System.Net;
using System.Net.Http.Headers;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.Storytelling;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.Services.RealClusters;
using GossipLab.Tests.TestKit;
using static GossipLab.Teaching.Courses.CourseRequest;

namespace GossipLab.Tests.Services.Courses;

/// <summary>The story of the one-value database on real processes. A browser test reads it to its end.</summary>
[RealTime]
public sealed class RealStoryTests
{
    private static readonly Lesson Lesson = new LessonCatalog().Stories[0];

    [Fact]
    public async Task The_processes_catch_up_with_a_step_and_end_with_the_story()
    {
        await using var rig = new RealClusterRig();
        await using var lab = LabRig.Open();
        var story = new RealStory(Lesson, rig.Clusters, rig.Teacher, TimeProvider.System);
        var player = new CoursePlayer(story, lab, new CoursePosition(0));

        await player.SendAsync(new GoTo(new(1)));
        Assert.Equal(SlidePhase.Preparing, player.Slide.Phase);
        await UntilAsync(player, SlidePhase.Waiting);
        await player.SendAsync(new Answer(null));
        await UntilAsync(player, SlidePhase.Done);
        Assert.Equal("n0 and n1 know each other.", player.Slide.Result);
        await player.SendAsync(new GoTo(new(0)));
        Assert.Equal((SlidePhase.Done, true), (player.Slide.Phase, story.IsAhead));
        Assert.Equal(HttpStatusCode.OK, await SetAsInTerminalAsync(player.Slide.Story!.AccessTo(new NodeId(1))));
        Assert.Equal(7, await story.Cluster!.ReadValueAsync(new NodeId(1)));
        await story.DisposeAsync();

        Assert.Empty(rig.Clusters.All);
    }

    [Fact]
    public async Task A_process_that_ends_by_itself_fails_the_step_although_the_others_agree()
    {
        await using var rig = new RealClusterRig();
        await using var lab = LabRig.Open();
        await using var story = new RealStory(Lesson, rig.Clusters, rig.Teacher, TimeProvider.System);
        var player = new CoursePlayer(story, lab, new CoursePosition(0));
        await player.SendAsync(new GoTo(new(1)));
        await UntilAsync(player, SlidePhase.Waiting);

        await story.Cluster!.PostAsync(new KillNode(new NodeId(0)));
        await player.SendAsync(new Answer(null));
        await UntilAsync(player, SlidePhase.Failed);

        Assert.Equal("the process of n0 ended without a command of the story", player.Slide.Story?.Outcome?.Problem);
    }

    [Fact]
    public async Task A_server_without_room_for_the_processes_says_so()
    {
        await using var rig = new RealClusterRig(new RealClusterLimits { MaxProcesses = 4 });
        await using var lab = LabRig.Open();
        await using var story = new RealStory(Lesson, rig.Clusters, rig.Teacher, TimeProvider.System);
        var player = new CoursePlayer(story, lab, new CoursePosition(0));

        await player.SendAsync(new GoTo(new(5)));
        await UntilAsync(player, SlidePhase.Failed);

        Assert.Contains("This server allows 1 to 4 nodes", player.Slide.Result, StringComparison.Ordinal);
    }

    private static async Task<HttpStatusCode> SetAsInTerminalAsync(NodeAccess node)
    {
        var cancel = TestContext.Current.CancellationToken;
        using var client = new HttpClient();
        client.DefaultRequestHeaders.Authorization =
            new AuthenticationHeaderValue("Bearer", await File.ReadAllTextAsync(node.TokenFile!, cancel));
        using var answer = await client.GetAsync(new Uri($"http://{node.Address}/set/7"), cancel);
        return answer.StatusCode;
    }

    private static async Task UntilAsync(CoursePlayer player, SlidePhase phase)
    {
        var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var subscription = player.Subscribe(LookAsync);
        await LookAsync();
        await reached.Task.WaitAsync(Patience.Max, TestContext.Current.CancellationToken);
        Assert.True(player.Slide.Phase == phase, player.Slide.Result);

        async Task LookAsync()
        {
            await player.UpdateAsync();
            if (player.Slide.Phase == phase || player.Slide.Phase == SlidePhase.Failed)
            {
                reached.TrySetResult();
            }
        }
    }
}
