using System.Text.RegularExpressions;
using GossipLab.Analysis.Detectors;
using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Services.Labs.Narration;

/// <summary>A caption is true while it is shown. The output of a test is what a student reads.</summary>
public sealed partial class TrueCaptionTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxStepTime = TimeSpan.FromSeconds(90);
    private static readonly LessonCatalog Catalog = new();

    private static readonly MembershipKind[] Kinds =
    [
        MembershipKind.Swim, ComparedDetector.Redis15.Node.MembershipKind, ComparedDetector.Akka.Node.MembershipKind,
        ComparedDetector.Cassandra.Node.MembershipKind,
    ];

    public static TheoryData<string> Courses => [.. Catalog.Stories.Concat(Catalog.All).Select(course => course.Slug)];

    public static TheoryData<string> Protocols => [.. Kinds.Select(kind => kind.Name)];

    public static TheoryData<string, double> RunsAndSpeeds => new MatrixTheoryData<string, double>(
        ["simultaneous-sets", "false-suspicion", "stall-false-death", "partition-heal", "slow-node"], [1, 16, 100]);

    [Theory]
    [MemberData(nameof(Courses))]
    public void Every_step_at_its_own_pace_shows_true_captions_and_its_commands_when_they_happen(string slug)
    {
        var course = Catalog.Find(slug)!; // From the catalog.

        Faults.AssertNone(ScenesOf(course).SelectMany(shown => FaultsOf(shown.Name, shown.Scene)));
    }

    [Theory]
    [MemberData(nameof(RunsAndSpeeds))]
    public void A_run_at_a_fixed_speed_shows_true_captions_and_no_command_late(string name, double speed) =>
        Faults.AssertNone(FaultsOf(name, MinuteOf(name, speed)));

    /// <summary>Several faults at once, actions that follow each other at once, and some that change nothing.</summary>
    [Fact]
    public void The_actions_of_a_visitor_in_any_order_show_true_captions() =>
        Faults.AssertNone(Enumerable.Range(1, 40).SelectMany(FalseCaptionsOf));

    [Theory]
    [MemberData(nameof(Protocols))]
    public void A_run_that_is_paused_at_any_moment_shows_a_true_caption(string protocol) =>
        Faults.AssertNone(Enumerable.Range(101, 40).SelectMany(seed => FalsePausedCaptionsOf(protocol, seed)));

    /// <summary>Views are fewer than frames. Only a running count may wait for the next one.</summary>
    [Theory]
    [MemberData(nameof(RunsAndSpeeds))]
    public void A_lab_replaces_a_caption_with_the_frame_that_makes_it_false(string name, double speed)
    {
        var time = new FakeTimeProvider();
        var host = new LabHost(new LabLimits { ParkAfter = TimeSpan.FromHours(1) }, time, NullLogger.Instance);
        using var lab = new LabLoop(MinuteOf(name, speed), new LabStart(), host);
        var judge = new CaptionJudge(lab.Player.Run);
        var faults = new List<string>();

        while (lab.Player.IsPlaying)
        {
            time.Advance(Tick / 2);
            lab.Tick(Tick / 2);
            if (judge.FindFalse(lab.View.Sentence.Text) is { } words && !RunningCount().IsMatch(words))
            {
                faults.Add($"{lab.Player.Run.Cluster.Now.Seconds} s: {lab.View.Sentence.Text} [false: {words}]");
            }
        }

        Faults.AssertNone(faults);
    }

    [Theory]
    [InlineData(61_000, "14 of 31 believe that n3 is dead. The others do not list it.")]
    [InlineData(62_000, "No other node lists n3.")]
    public async Task Nodes_that_have_removed_a_dead_member_are_not_called_uninformed(int timeMs, string caption)
    {
        var crash = ScenarioLibrary.Find("crash-detection")!.Scenario; // It exists.

        await using var lab = await LabRig.OpenAtAsync(crash, Instant.FromMilliseconds(timeMs));

        Assert.Equal(caption, lab.View.Sentence.Text);
    }

    [Fact]
    public async Task A_paused_node_is_named_as_the_reason_why_not_all_know_of_a_crash()
    {
        var hello = ScenarioLibrary.Find("hello")!.Scenario; // It exists.
        var at = Instant.FromMilliseconds(3_000);
        TimedCommand[] faults = [new(at, new PauseNode(new(3), Duration: null)), new(at, new KillNode(new(8)))];

        await using var lab = await LabRig.OpenAtAsync(hello with { Commands = [.. faults] }, at + Tick * 130);

        Assert.Equal("14 of 15 believe that n8 is dead. A paused node hears nothing.", lab.View.Sentence.Text);
    }

    [Fact]
    public async Task An_answered_probe_is_not_the_caption_until_the_next_one()
    {
        var cutLink = Catalog.Find("ask-a-friend")!.Steps[3].Scenario; // From the catalog.

        await using var lab = await LabRig.OpenAtAsync(cutLink, Instant.FromMilliseconds(20_000));

        Assert.EndsWith("list n3 as alive.", lab.View.Sentence.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_messages_of_the_first_value_do_not_count_as_the_cost_of_the_second()
    {
        var hello = ScenarioLibrary.Find("hello")!.Scenario; // It exists.
        await using var lab = await LabRig.OpenAtAsync(hello, Instant.FromMilliseconds(13_000));

        await lab.SendAsync(new PostCommand(new SetValue(new NodeId(0), 8)), new RunUntilInformed());

        Assert.Equal("All 16 nodes have 8. That took 5 rounds.", lab.View.Sentence.Text);
    }

    /// <summary>At 4.93 s, n30 becomes the subject, when most nodes already believe it dead.</summary>
    [Fact]
    public async Task A_verdict_that_has_spread_is_not_announced_as_new()
    {
        var lossy = Catalog.Find("ask-a-friend")!.Steps[0].Scenario; // From the catalog.

        await using var lab = await LabRig.OpenAtAsync(lossy, Instant.FromMilliseconds(4_950));

        Assert.Equal(new NodeId(30), lab.View.Subject.Member);
        Assert.DoesNotContain(lab.View.Moments, moment => moment is { At.Seconds: > 4, Label: "declared dead" });
    }

    private static IEnumerable<string> FalseCaptionsOf(int seed)
    {
        var player = new LabPlayer(RandomVisit(seed), new LabStart());
        var judge = new CaptionJudge(player.Run);
        return from tick in Play(player)
               let text = tick.Captions.Sentence.Text
               let words = judge.FindFalse(text)
               where words is not null
               select $"seed {seed}, {player.Run.Cluster.Now.Seconds} s: {text} [false: {words}]";
    }

    // Nodes also leave and join here, and some visitors stay with one member.
    private static IEnumerable<string> FalsePausedCaptionsOf(string protocol, int seed)
    {
        var visit = RandomVisit(seed, kindsOfActions: 9);
        var node = visit.Scenario.Node with { MembershipKind = Kinds.Single(kind => kind.Name == protocol) };
        var scene = visit with
        {
            Scenario = visit.Scenario with { Node = node },
            Subject = seed % 4 == 0 ? StageSubject.Of(new NodeId(1)) : null,
        };
        var run = new LabPlayer(scene, LabStart.Paused).Run;
        var judge = new CaptionJudge(run);
        var captions = new CaptionWriter();
        var reported = new HashSet<string>();
        for (var at = Instant.Zero; at < scene.End; at += 2 * Tick)
        {
            run.RunWhile(at, static () => true);
            captions.Update(run.Narrator, TimeSpan.Zero, isPaused: true);
            if (judge.FindFalse(captions.Sentence.Text) is { } words && reported.Add(words))
            {
                yield return $"seed {seed}, {at.Seconds} s: {captions.Sentence.Text} [false: {words}]";
            }
        }
    }

    private static Scene RandomVisit(int seed, int kindsOfActions = 7)
    {
        int[] gapsMs = [0, 50, 400, 2_000, 6_000, 15_000, 45_000];
        var rng = new KeyedRandom((ulong)seed, 0).Draw(DrawPurpose.Scenario, Instant.Zero);
        var nodes = 3 + rng.Below(6);
        var at = Instant.FromMilliseconds(500);
        var commands = new List<TimedCommand>();
        while (commands.Count < 10)
        {
            at += TimeSpan.FromMilliseconds(gapsMs[rng.Below(gapsMs.Length)]);
            var node = new NodeId(rng.Below(nodes));
            commands.Add(new TimedCommand(at, rng.Below(kindsOfActions) switch
            {
                0 => new SetValue(node, commands.Count),
                1 => new KillNode(node),
                2 => new RestartNode(node, KeepDisk: rng.Below(2) == 0),
                3 => new PauseNode(node, Duration: null),
                4 => new ResumeNode(node),
                5 => new CreatePartition("wall", [.. new[] { node, new NodeId(rng.Below(nodes)) }.Distinct()]),
                6 => new RemovePartition("wall"),
                7 => new LeaveNode(node),
                _ => new AddNode(node),
            }));
        }

        var hello = ScenarioLibrary.Find("hello")!.Scenario; // It exists.
        return new Scene(hello with { Nodes = nodes, Seed = (ulong)seed, Commands = [.. commands] })
        {
            End = at + TimeSpan.FromSeconds(50),
            Lens = seed % 5 == 0 ? new NodeId(0) : null,
        };
    }

    private static Scene MinuteOf(string name, double speed) => new(ScenarioLibrary.Find(name)!.Scenario) // It exists.
    {
        End = Instant.FromMilliseconds(60_000),
        Pace = Pace.At(speed),
    };

    private static IEnumerable<(string Name, Scene Scene)> ScenesOf(Lesson course) =>
        course.Story is { } story ? ScenesOf(story) : course.Steps.SelectMany(
            (step, index) => ScenesOf(step, $"{course.Number}.{index + 1}"));

    // With the optional steps.
    private static IEnumerable<(string Name, Scene Scene)> ScenesOf(Story story)
    {
        var run = new StoryRun();
        foreach (var (index, step) in story.Steps.Index())
        {
            var played = run.Play(step, step.SuggestedNode);
            yield return ($"story {index + 1}", new Scene(played.Scenario) { Start = played.Start, End = played.End });
        }
    }

    // With the variations.
    private static IEnumerable<(string Name, Scene Scene)> ScenesOf(LessonStep step, string name) =>
        from run in step.Variations.Prepend(new LessonExperiment("", step.Scenario))
        let attempt = new LessonAttempt(step, run.Scenario)
        from scene in attempt.SceneNames.Index()
        select ($"{name} {run.Text} {scene.Item}".Trim(), attempt.SceneAt(scene.Index));

    // Plays as a recording does, with a virtual wall clock, and stops after each tick.
    private static IEnumerable<(TimeSpan Wall, CaptionWriter Captions)> Play(LabPlayer player)
    {
        player.Continue(WorkBudget.OfEvents(long.MaxValue));
        var narrator = player.Run.Narrator;
        var captions = new CaptionWriter();
        captions.Skip(narrator);
        for (var wall = TimeSpan.Zero; ; wall += Tick)
        {
            captions.Update(narrator, wall, isPaused: !player.IsPlaying);
            yield return (wall, captions);
            if (!player.IsPlaying)
            {
                yield break;
            }

            player.Caption = captions.StateAt(narrator, wall);
            player.Advance(Tick, WorkBudget.OfEvents(long.MaxValue));
        }
    }

    private static IEnumerable<Instant> TimesOf(TimedCommand timed) =>
        timed.Command is PauseNode { Duration: { } pause } ? [timed.At, timed.At + pause] : [timed.At];

    // The view of one node shows no opinions of all, and the badges name only the subject.
    private static bool IsOnStage(string caption, Scene scene)
    {
        var opinions = Opinions().Match(caption);
        if (!opinions.Success)
        {
            return true;
        }

        return scene.Lens is null && (scene.Subject?.Member is not { } shown || opinions.Groups[1].Value == $"{shown}");
    }

    private static bool NeedsTime(CaptionWriter captions, LabRun run, TimeSpan wall) =>
        captions.StateAt(run.Narrator, wall) is CaptionState.Following or CaptionState.Reading;

    private List<string> FaultsOf(string name, Scene scene)
    {
        var player = new LabPlayer(scene, new LabStart());
        var run = player.Run;
        var start = scene.Start ?? Instant.Zero;
        var judge = new CaptionJudge(run);
        var commands = scene.Scenario.Commands.SelectMany(TimesOf).ToHashSet();
        var unannounced = commands.Where(at => at > start && at < scene.End).ToHashSet();
        var faults = new List<string>();
        var before = (Now: start, Text: "", Count: 0);
        var shownAt = TimeSpan.Zero;
        output.WriteLine($"# {name}: {scene.Pace}");
        foreach (var (wall, captions) in Play(player))
        {
            var now = (run.Cluster.Now, captions.Sentence.Text, captions.Count);
            var line = $"{wall.TotalSeconds,5:0.0} {now.Now.Seconds,8:0.000}  {now.Text}";
            if (now != before && judge.FindFalse(now.Text) is { } words)
            {
                faults.Add($"{name} {line} [false: {words}]");
            }

            if (!IsOnStage(now.Text, scene))
            {
                faults.Add($"{name} {line} [not on the stage]");
            }

            if (now.Text != before.Text)
            {
                shownAt = wall;
            }
            else if (now.Count != before.Count && NeedsTime(captions, run, shownAt + CaptionWriter.ReadingTime))
            {
                faults.Add($"{name} {line} [must be read twice]");
            }

            if (now.Count != before.Count || now.Now == scene.End)
            {
                output.WriteLine(line);
            }

            if (CommandWords().IsMatch(now.Text) && wall > TimeSpan.Zero && now.Text != before.Text)
            {
                var happened = commands.Where(at => at >= before.Now && at <= now.Now).ToList();
                unannounced.ExceptWith(happened);
                if (happened.Count == 0 && now.Count != before.Count && now.Now < scene.End)
                {
                    faults.Add($"{name} {line} [late]");
                }
            }

            before = now;
            if (wall > MaxStepTime)
            {
                return [.. faults, $"{name} {line} [too long]"];
            }
        }

        // At a fixed speed, the next command may come within the same tick.
        if (scene.Pace.Kind != PaceKind.Fixed)
        {
            faults.AddRange(unannounced.Select(at => $"{name}: the command at {at.Seconds} s was not announced"));
        }

        return faults;
    }

    [GeneratedRegex(@"^(A client|Clients|A partition|The (partition|network|link|clock)"
        + @"|\d+ nodes (are killed|(re)?start)"
        + @"|n\d+ (is killed|is paused|is fast|resumes|starts|restarts|leaves|becomes slow|now loses"
        + @"|sends message|asks n\d+ to let it join))")]
    private static partial Regex CommandWords();

    [GeneratedRegex(@"^(?:All \d+|\d+ of \d+) (?:list|suspect|believe|know|flag|mark|have no flag)\D*(n\d+)")]
    private static partial Regex Opinions();

    [GeneratedRegex(@"^\d+ (of \d+|nodes? ha|ha)")]
    private static partial Regex RunningCount();
}
