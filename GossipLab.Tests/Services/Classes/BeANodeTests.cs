using System.Text.Json.Nodes;
using GossipLab.Cli;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Classes;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Classes;

/// <summary>Each student owns a node.</summary>
[RealTime]
public sealed class BeANodeTests
{
    private const NodePermissions All =
        NodePermissions.Set | NodePermissions.Crash | NodePermissions.Pause | NodePermissions.Restart;

    [Fact]
    public async Task The_session_of_100_students_has_the_same_trace_hash_on_the_command_line()
    {
        await using var rig = new ClassRig();
        await StartAsync(rig, students: 100, All);
        StudentAction[] actions = [StudentAction.Set, StudentAction.Set, StudentAction.Crash, StudentAction.Pause];
        foreach (var group in Enumerable.Range(1, 100).Chunk(20))
        {
            await PlayToAsync(rig, group[0] / 10 + 1);
            Assert.All(await Task.WhenAll(group.Select(one => rig.ActAsync(one, actions[one % 4], one))), Assert.Null);
        }

        await rig.RestartAsync();
        await rig.SeeAsync(2, phone => NodeOf(phone, "actions").Contains("restart"));
        Assert.Null(await rig.ActAsync(2, StudentAction.Restart));
        await rig.Live.JoinAsync(ClassRig.TokenOf(101), "late");
        var lab = await PlayToAsync(rig, 20);
        var file = Path.Combine(rig.Folder, "saved.gossiplab");
        var cancel = TestContext.Current.CancellationToken;
        await File.WriteAllTextAsync(file, ScenarioJson.Write(await lab.ToScenarioAsync()), cancel);
        await using var output = new StringWriter();
        await CommandLine.RunAsync(["simulate", file, "--until", "20000"], new Terminal(output, output), cancel);

        Assert.Equal((101, 102), (lab.View.Nodes, lab.View.Scenario.Commands.Count));
        Assert.Contains($"\"hash\": \"{lab.View.TraceHash}\"", output.ToString());
    }

    [Fact]
    public async Task A_phone_gets_the_rumor_and_cannot_tell_a_paused_member_from_a_crashed_one()
    {
        await using var rig = new ClassRig();
        await StartAsync(rig, students: 6, All);
        await rig.ActAsync(2, StudentAction.Set, number: 7);
        await rig.ActAsync(3, StudentAction.Crash, node: 0);
        await rig.ActAsync(4, StudentAction.Pause);
        var before = await rig.SeeAsync(1);
        await PlayToAsync(rig, 60);

        Assert.Equal(("42", "aaaaaa", null),
            (NodeOf(before, "value"), NodeOf(before, "beliefs"), before["class"]?["stage"]));
        var after = await rig.SeeAsync(1, phone => NodeOf(phone, "value") == "7");
        Assert.Equal(NodeOf(after, "beliefs")[2], NodeOf(after, "beliefs")[3]);
        Assert.NotEqual('a', NodeOf(after, "beliefs")[2]);
        await rig.SeeAsync(4, phone => (NodeOf(phone, "state"), NodeOf(phone, "value")) == ("p", "42"));
        await rig.SeeAsync(3, phone => (NodeOf(phone, "state"), NodeOf(phone, "beliefs")) == ("d", ""));
    }

    [Fact]
    public async Task Students_do_only_what_is_allowed_not_too_fast_and_not_in_the_past()
    {
        await using var rig = new ClassRig();
        await StartAsync(rig, students: 4, NodePermissions.Set);
        Assert.Equal(ClassRefusals.NotAllowed, await rig.ActAsync(1, StudentAction.Crash));
        Assert.Equal(ClassRefusals.NotNow, await rig.ActAsync(1, StudentAction.Branch));
        Assert.Null(await rig.ActAsync(1, StudentAction.Set));
        rig.Time.Ahead -= TimeSpan.FromMinutes(1);
        Assert.Equal(ClassRefusals.TooFast, await rig.ActAsync(1, StudentAction.Set));
        rig.Time.Ahead += TimeSpan.FromMinutes(1);

        await (await PlayToAsync(rig, 5)).SendAsync(new JumpTo(Instant.Zero + TimeSpan.FromSeconds(1)));
        Assert.Equal(ClassRefusals.InThePast, await rig.ActAsync(2, StudentAction.Set));
    }

    [Fact]
    public async Task Nodes_have_the_nicknames_until_they_are_hidden_or_removed()
    {
        await using var rig = new ClassRig();
        await StartAsync(rig, students: 2, All);
        async Task<string> NamesAsync() => string.Join(' ', (await rig.ViewAsync()).Lab?.View.Names.Full ?? []);

        Assert.Equal("nick1 nick2 n2 n3", await NamesAsync());
        await rig.Live.RemoveAsync(1);
        Assert.Equal("n0 nick2 n2 n3", await NamesAsync());
        await rig.Live.ChangeAsync(settings => settings with { HidesNicknames = true });
        Assert.Equal("n0 Student 2 n2 n3", await NamesAsync());
    }

    private static string NodeOf(JsonNode phone, string field) => $"{phone["own"]?["node"]?[field]}";

    private static async Task StartAsync(ClassRig rig, int students, NodePermissions allowed)
    {
        await rig.StartAsync(new ClassContent(ActivityKind.Lab), students);
        await rig.Live.ShowAsync(new ClassContent(ActivityKind.Nodes));
        await (await rig.ViewAsync()).Lab!.SendAsync(new Pause()); // This activity has a lab.
        await rig.Live.ChangeAsync(settings => settings with { Allowed = allowed });
    }

    private static async Task<Lab> PlayToAsync(ClassRig rig, int seconds)
    {
        var (lab, end) = ((await rig.ViewAsync()).Lab!, Instant.Zero + TimeSpan.FromSeconds(seconds)); // As above.
        var reached = new TaskCompletionSource();
        using var subscription = lab.Subscribe(() => Task.FromResult(lab.View.Now >= end && reached.TrySetResult()));
        await lab.SendAsync(new SetPace(Pace.Max), new Play(end));
        await reached.Task.WaitAsync(Patience.Max);
        await rig.Live.RefreshAsync();
        return lab;
    }
}
