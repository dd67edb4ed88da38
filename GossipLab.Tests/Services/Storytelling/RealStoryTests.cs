using System.Net;
using System.Net.Http.Headers;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.Storytelling;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Teaching.Storytelling;
using GossipLab.Tests.Services.RealClusters;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Storytelling;

/// <summary>The story of the one-value database on real processes. A browser test reads it to its end.</summary>
[RealTime]
public sealed class RealStoryTests
{
    private static readonly Story Story = new LessonCatalog().Stories[0].Story!;

    [Fact]
    public async Task The_processes_catch_up_with_a_step_and_end_with_the_story()
    {
        await using var rig = new RealClusterRig();
        var player = new RealStoryPlayer(Story, rig.Clusters, rig.Teacher, TimeProvider.System);

        await player.GoToAsync(1);
        Assert.Equal(StoryPhase.Preparing, player.Phase);
        await UntilAsync(player, StoryPhase.Waiting);
        await player.ActAsync();
        await UntilAsync(player, StoryPhase.Done);
        Assert.Equal("n0 and n1 know each other.", player.Outcome!.State.Fill(player.Step.Result));
        await player.GoToAsync(0);
        Assert.Equal((StoryPhase.Done, true), (player.Phase, player.IsAhead));
        Assert.Equal(HttpStatusCode.OK, await SetAsInTerminalAsync(player.AccessTo(new NodeId(1))));
        Assert.Equal(7, await player.Cluster!.ReadValueAsync(new NodeId(1)));
        await player.DisposeAsync();

        Assert.Empty(rig.Clusters.All);
    }

    [Fact]
    public async Task A_process_that_ends_by_itself_fails_the_step_although_the_others_agree()
    {
        await using var rig = new RealClusterRig();
        await using var player = new RealStoryPlayer(Story, rig.Clusters, rig.Teacher, TimeProvider.System);
        await player.GoToAsync(1);
        await UntilAsync(player, StoryPhase.Waiting);

        await player.Cluster!.PostAsync(new KillNode(new NodeId(0)));
        await player.ActAsync();
        await UntilAsync(player, StoryPhase.Failed);

        Assert.Equal("the process of n0 ended without a command of the story", player.Outcome!.Problem);
    }

    [Fact]
    public async Task A_server_without_room_for_the_processes_says_so()
    {
        await using var rig = new RealClusterRig(new RealClusterLimits { MaxProcesses = 4 });
        await using var player = new RealStoryPlayer(Story, rig.Clusters, rig.Teacher, TimeProvider.System);

        await player.GoToAsync(5);
        await UntilAsync(player, StoryPhase.Failed);

        Assert.Contains("This server allows 1 to 4 nodes", player.Outcome!.Problem, StringComparison.Ordinal);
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

    private static async Task UntilAsync(StoryPlayer player, StoryPhase phase)
    {
        var reached = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        player.Changed = () =>
        {
            _ = player.Phase is var now && (now == phase || now == StoryPhase.Failed) && reached.TrySetResult();
            return Task.CompletedTask;
        };
        await player.Changed();
        await reached.Task.WaitAsync(Patience.Max, TestContext.Current.CancellationToken);
        Assert.True(player.Phase == phase, player.Outcome?.Problem);
    }
}
