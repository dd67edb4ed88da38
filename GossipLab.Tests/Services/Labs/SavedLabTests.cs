using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs;

/// <summary>A lab continues on another server from the copy that a browser has kept.</summary>
public sealed class SavedLabTests
{
    private static readonly Scenario Hello = ScenarioLibrary.All[0].Scenario;

    [Fact]
    public async Task After_random_actions_a_restored_lab_has_the_same_events_branches_and_settings()
    {
        for (var seed = 0; seed < 60; seed++)
        {
            await using var lab = LabRig.Open(Hello);
            await ActAsync(lab, new Random(seed));
            var saved = SavedLab.Read(await TextOfAsync(lab));

            await using var restored = LabRig.Open(saved!.Initial, LabRig.Manual with { Saved = saved });
            await restored.SendAsync();

            Assert.Equal($"seed {seed}: {StateOf(lab.View)}", $"seed {seed}: {StateOf(restored.View)}");
        }
    }

    [Fact]
    public async Task Going_back_to_before_the_selected_node_was_added_shows_no_selection()
    {
        await using var lab = LabRig.Open(Hello);
        await lab.SendAsync(new StepForward(StepKind.Round));
        await lab.PostAsync(new AddNode(new NodeId(0)));
        await lab.SelectAsync(new NodeId(16));
        await lab.SetLensAsync(new NodeId(16));

        await lab.SendAsync(new JumpTo(Instant.Zero));

        Assert.Equal((null, null), (lab.View.Selected, lab.View.Lens));
    }

    [Fact]
    public async Task A_restored_lab_has_both_of_its_links_and_is_opened_only_once()
    {
        await using var before = LabRig.Directory(new LabLimits());
        await using var after = LabRig.Directory(new LabLimits());
        var lab = before.Open(Hello, LabRig.Manual);
        var saved = SavedLab.Read(await TextOfAsync(lab))!;

        var restored = after.Restore(lab.Id, saved, isManual: true, visitor: null);

        Assert.Same(restored, after.FindWatched(lab.WatchId));
        Assert.Same(restored, after.Restore(lab.Id, saved, isManual: true, visitor: null));
    }

    [Theory]
    [InlineData("\"branch\":0", "\"branch\":1")]
    [InlineData("\"speed\":1", "\"speed\":0")]
    [InlineData("\"microseconds\":0", "\"microseconds\":9223372036854775807")]
    [InlineData("\"rules\":[]", "\"rules\":[null]")]
    [InlineData("\"selected\":null", "\"selected\":-5")]
    [InlineData("\"played\":", "\"other\":")]
    public async Task A_damaged_copy_is_not_used(string part, string damage)
    {
        await using var lab = LabRig.Open(Hello);
        var text = await TextOfAsync(lab);

        Assert.NotNull(SavedLab.Read(text));
        Assert.Null(SavedLab.Read(text.Replace(part, damage, StringComparison.Ordinal)));
    }

    [Fact]
    public void A_run_that_exceeds_the_limits_of_a_file_is_not_saved()
    {
        var commands = Enumerable.Range(1, 30_000)
            .Select(ms => new TimedCommand(Instant.FromMilliseconds(ms), new SetValue(new NodeId(0), ms)));
        var playback = new SavedPlayback([default], 0, default, false, Pace.Max, null, null, [], false);

        Assert.Null(new SavedLab(Hello, Hello with { Commands = [.. commands] }, playback).WriteRun());
    }

    private static async Task<string> TextOfAsync(Lab lab) => await lab.SaveAsync() is { } saved
        ? $$"""{"run":{{saved.WriteRun()}},"playback":{{saved.WritePlayback()}}}""" : "";

    private static async Task ActAsync(Lab lab, Random random)
    {
        await lab.AddRuleAsync("informed < 3");
        for (var action = 0; action < 30; action++)
        {
            var node = new NodeId(random.Next(lab.View.Nodes));
            var branch = lab.View.Timeline.Branches[random.Next(lab.View.Timeline.Branches.Count)];
            Task done = random.Next(12) switch
            {
                < 3 => lab.SendAsync(new StepForward((StepKind)random.Next(4))),
                < 5 => lab.SendAsync(new StepBack((StepKind)random.Next(4))),
                5 => lab.PostAsync(new KillNode(node)).AsTask(),
                6 => lab.PostAsync(new AddNode(node)).AsTask(),
                7 => lab.SendAsync(new Fork()),
                8 => lab.SendAsync(new JumpToBranch(branch.Id)),
                9 => lab.SendAsync(new DeleteBranch(branch.Id)),
                10 => lab.SendAsync(new SetPace(Pace.At(1 + action))),
                _ => lab.SelectAsync(node).AsTask(),
            };
            await done;
        }
    }

    private static string StateOf(LabView view) => string.Join(", ",
        view.TraceHash, view.Now, view.Event, view.Pace, view.Selected?.Id, view.Timeline.Branch.Name,
        view.InitialScenario.Commands.Count, view.Scenario.Commands.Count, view.Rules[0].Sentence,
        string.Join(" ", view.Timeline.Branches.Select(one => $"{one.Name} {one.ForkedAt} {one.Edge}").Order()));
}
