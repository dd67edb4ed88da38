using GossipLab.Analysis.Detectors;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Protocols.Heartbeat;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Labs.Narration;

/// <summary>What a visitor reads while a run plays. transcripts.txt has the sentences and the named moments.</summary>
public sealed class NarratorTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50);

    [Theory]
    [InlineData("hello", 20)]
    [InlineData("simultaneous-sets", 20)]
    [InlineData("false-suspicion", 20)]
    [InlineData("stall-false-death", 30)]
    [InlineData("crash-detection", 30)]
    [InlineData("partition-heal", 90)]
    [InlineData("slow-node", 40)]
    [InlineData("lossy-32", 40)]
    [InlineData("one-value-database", 70)]
    [InlineData("tie-break", 20)]
    [InlineData("leave", 20)]
    [InlineData("heartbeats", 30)]
    [InlineData("redis5-pause", 45)]
    [InlineData("redis5-kill", 35)]
    [InlineData("akka-pause", 35)]
    [InlineData("akka-kill", 55)]
    [InlineData("cassandra-kill", 145)]
    public void A_run_reads_as_its_transcript(string name, int seconds)
    {
        var (said, run) = Play(Find(name), seconds, Pace.Watchable);

        var actual = $"{name}\n{string.Join('\n', said.Select(one => one.Text))}\n"
            + $"Moments: {string.Join(" | ", run.Narration.Moments.Select(moment => moment.Label))}\n";
        var expected = Repository.Read("GossipLab.Tests/Services/Labs/Narration/transcripts.txt").Split("# ")
            .FirstOrDefault(part => part.StartsWith(name + "\n", StringComparison.Ordinal));
        Assert.True(expected?.TrimEnd() == actual.TrimEnd(), $"The transcript is now:\n# {actual}");

        // The first sentence describes the start, and gives way at once.
        Assert.All(said.Skip(1).Zip(said.Skip(2)), pair => Assert.True(pair.Second.At - pair.First.At >= Seconds(2.5)));
    }

    [Fact]
    public void Commands_and_endings_are_said_also_at_a_fixed_speed()
    {
        string[] expected =
            ["n3 is paused.", "All 31 believe that n3 is dead.", "n3 resumes.", "All 31 list n3 as alive."];

        var said = Play(Find("stall-false-death"), 30, Pace.At(2)).Said.Select(one => one.Text);

        Assert.Equal(expected, said.Select(text => text[..(text.IndexOf('.') + 1)]).Where(expected.Contains));
    }

    [Fact]
    public void A_timer_is_said_to_run_out_only_if_no_confirmation_has_just_ended_it()
    {
        var verdicts = from seed in Enumerable.Range(1, 12)
                       let scenario = Small(4, TieBreak.KeepMine, (1, new KillNode(N(1)))) with { Seed = (ulong)seed }
                       from sentence in Play(scenario, 30, Pace.Watchable).Said
                       where sentence.Text.Contains("declares n1 dead: ", StringComparison.Ordinal)
                       select sentence.Text.Split(": ")[1];

        Assert.Equal(["a confirmation has cut its timer short.", "its timer ran out."], verdicts.Distinct().Order());
    }

    [Fact]
    public void After_a_quick_restart_a_count_of_alive_that_falls_says_why()
    {
        foreach (var (seed, restart) in from seed in Enumerable.Range(1, 6)
                                        from second in Enumerable.Range(2, 3)
                                        select (seed, second))
        {
            var scenario = Small(
                16, TieBreak.KeepMine, (1, new KillNode(N(5))), (restart, new RestartNode(N(5), KeepDisk: true)));
            var run = new LabRun(scenario with { Seed = (ulong)seed });
            var before = (Count: 0, Detail: "");
            for (var now = At(restart); now < At(restart + 3); now += Tick)
            {
                run.Cluster.RunUntil(now);
                var sentence = run.Narrator.Describe().Sentence;
                var words = sentence.Text.Split(' ');
                var count = words is [var first, "of", _, "list" or "lists", ..] ? int.Parse(first) : 0;
                var hasFallen = count > 0 && count < before.Count;

                Assert.True(!hasFallen || before.Detail.Contains("races"), $"seed {seed}, {now}: {sentence.Text}");
                before = (count, sentence.Detail);
            }
        }
    }

    [Fact]
    public void With_a_tie_break_the_tie_is_explained_by_its_winner_whoever_hears_of_it_first()
    {
        foreach (var seed in Enumerable.Range(1, 8))
        {
            var said = Play(Find("tie-break") with { Seed = (ulong)seed }, 20, Pace.Watchable).Said;

            var transcript = string.Join(' ', said.Select(one => one.Text));
            Assert.DoesNotContain("refuses", transcript, StringComparison.Ordinal);
            Assert.Contains("the tie-break", transcript, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void The_rules_that_end_a_sentence_exist()
    {
        var named = Enum.GetValues<Rule>().Select(BuiltInRules.Find).OfType<ProtocolRule>();
        var own = ProtocolCatalog.All.SelectMany(protocol => protocol.Rules).ToList();
        var names = Enum.GetValues<Rule>().Select(RuleNames.Of).Concat(own.Select(rule => rule.Name));

        Faults.AssertNone(named.Concat(own).SelectMany(rule => rule.Validity.EndingRules).Except(names));
    }

    [Fact]
    public void Commands_of_one_kind_and_one_moment_are_one_sentence()
    {
        var scenario = Small(4, TieBreak.KeepMine,
            (1, new AddNode(N(0))), (1, new AddNode(N(0))), (5, new KillNode(N(1))), (5, new KillNode(N(2))));

        var said = Play(scenario, 6, Pace.Watchable).Said.Select(one => one.Text).ToList();

        Assert.Equal("2 nodes start.", said[1]);
        Assert.Contains("2 nodes are killed. Nobody is told about a crash.", said);
    }

    [Fact]
    public void A_rewound_run_says_what_it_said_then_and_keeps_its_later_moments()
    {
        var run = new LabRun(Find("crash-detection"));
        run.RunWhile(At(6), () => true);
        var then = (run.Narrator.Describe().Sentence.Text, run.Narrator.RunningRule?.Name, run.MarkOf(N(9)));
        run.RunWhile(At(200), () => true);

        run.History.JumpTo(run.History.Branch, Destination.To(At(6)));

        Assert.Equal(then, (run.Narrator.Describe().Sentence.Text, run.Narrator.RunningRule?.Name, run.MarkOf(N(9))));
        Assert.Equal("all know", run.Narration.Moments[^1].Label);
    }

    [Fact]
    public async Task The_subject_follows_the_last_command_unless_a_visitor_chose_one_since()
    {
        await using var lab = LabRig.Open(Find("hello"));
        var subjects = new List<StageSubject> { lab.View.Subject };

        await lab.PostAsync(new KillNode(N(3)));
        subjects.Add(lab.View.Subject);
        await lab.SetSubjectAsync(StageSubject.AllMessages);
        subjects.Add(lab.View.Subject);
        await lab.SetSubjectAsync(StageSubject.Of(N(99)));
        subjects.Add(lab.View.Subject);
        await lab.SetSubjectAsync(StageSubject.Of(N(4)));
        subjects.Add(lab.View.Subject);
        await lab.PostAsync(new SetValue(N(1), 9));
        subjects.Add(lab.View.Subject);

        Assert.Equal("value n3 all n3 n4 value", string.Join(' ', subjects));
    }

    [Fact]
    public void The_stage_gets_only_the_messages_about_its_subject()
    {
        var run = new LabRun(Find("hello"));
        run.RunWhile(At(5), () => true);
        var aboutValue = run.Flights.Marks.Select(mark => mark.Kind).Distinct().ToList();
        run.RunWhile(run.Post(new KillNode(N(3))), () => true);
        run.Flights.Clear();

        run.RunWhile(At(20), () => true);

        Assert.Equal([MessageKind.Push], aboutValue);
        Assert.DoesNotContain(run.Flights.Marks, mark => mark.Kind == MessageKind.Push);
        Assert.Equal([3], run.Flights.Marks.Where(mark => mark.Kind == MessageKind.Ping).Select(mark => mark.Member)
            .Distinct());
        Assert.Contains(Enumerable.Range(0, 16), index => run.MarkOf(N(index)).ToldBy > 0);
    }

    [Fact]
    public void The_remarks_and_moments_of_a_long_run_are_bounded()
    {
        var run = new LabRun(LabRig.Rumour(nodes: 2) with
        {
            Commands = [.. Enumerable.Range(1, 70).Select(count => new TimedCommand(At(count), new HealNetwork()))],
        });

        run.RunWhile(At(71), () => true);

        Assert.Equal((8, 60), (run.Narrator.Log.Remarks.Count, run.Narration.Moments.Count));
        Assert.Equal(Moment.Stretch(At(1), At(11)), run.Narration.Moments[0]);
    }

    [Fact]
    public void Each_rule_has_pseudocode_with_a_running_line_and_a_section_of_the_document()
    {
        var document = Repository.Read("docs/reference/PROTOCOL.md").ToLowerInvariant().Replace(' ', '-');
        var own = ProtocolCatalog.All.SelectMany(protocol => protocol.Rules).Select(rule => rule.Code);

        Assert.All(Enum.GetValues<Rule>().Select(BuiltInCode.Find).Concat(own), code =>
        {
            Assert.NotNull(code);
            Assert.NotEmpty(code.Running);
            Assert.All(code.Lines, line => Assert.InRange(line.Length, 1, 38));
            Assert.Contains($"#-{code.Section}\n", document, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void A_protocol_can_bring_its_own_words_for_the_states_of_members()
    {
        var run = new LabRun(Find("crash-detection"));
        var words = new MemberWords { Dead = new("down", "reports {subject} down", "report {subject} down") };
        run.RunWhile(At(20), () => true);
        var narrator = new Narrator(run.Narration, words);

        narrator.Choose(StageSubject.Of(N(3)));

        Assert.Equal("All 31 report n3 down.", narrator.Describe().Sentence.Text);
    }

    [Fact]
    public void Numbers_agree_with_their_words() => Assert.Equal(
        ["1 node has the value 5", "10,000 nodes have the value 7", "1 round", "0 rounds"],
        [Quantity.Holders(1, 5), Quantity.Holders(10_000, 7), Quantity.Of(1, "round"), Quantity.Of(0, "round")]);

    // Plays as a lab does, with a virtual wall clock, until all remarks have been said.
    private static (List<(TimeSpan At, string Text)> Said, LabRun Run) Play(Scenario scenario, int seconds, Pace pace)
    {
        var (run, writer) = (new LabRun(scenario), new CaptionWriter());
        var player = new LabPlayer(run, new Scene(scenario) { Pace = pace }, new LabStart());
        var said = new List<(TimeSpan, string)>();
        for (var wall = TimeSpan.Zero; run.Cluster.Now < At(seconds) || player.Caption != CaptionState.Idle;
            wall += Tick)
        {
            writer.Update(run.Narrator, wall, isPaused: false);
            if (writer.Count > said.Count)
            {
                said.Add((wall, writer.Sentence.Text));
            }

            player.Caption = writer.StateAt(run.Narrator, wall);
            player.Apply(run.Cluster.Now < At(seconds) ? new Play() : new Pause());
            player.Advance(Tick, WorkBudget.Of(TimeSpan.FromMinutes(1)));
        }

        return (said, run);
    }

    private static Scenario Find(string name) => name switch
    {
        "one-value-database" => Small(1, TieBreak.KeepMine,
            (1, new AddNode(N(0))), (3, new AddNode(N(0))), (5, new AddNode(N(0))), (8, new SetValue(N(1), 7)),
            (16, new KillNode(N(2))), (32, new RestartNode(N(2), KeepDisk: false)), (50, new SetValue(N(0), 5)),
            (50, new SetValue(N(3), 9))),
        "tie-break" => Small(4, TieBreak.HighestWriter, (1, new SetValue(N(0), 5)), (1, new SetValue(N(3), 9))),
        "leave" => Small(8, TieBreak.HighestWriter, (1, new LeaveNode(N(3)))),
        "heartbeats" => Small(8, TieBreak.HighestWriter, (1, new KillNode(N(3)))) with
        {
            Node = new GossipNodeOptions { MembershipKind = HeartbeatProtocol.Definition },
        },
        _ when ComparedDetector.All.FirstOrDefault(one => one.Key == name.Split('-')[0]) is { } detector =>
            new DetectorTrial(detector.Node, name.EndsWith("kill", StringComparison.Ordinal) ? null : Seconds(9))
                .Scenario,
        _ => ScenarioLibrary.Find(name)!.Scenario, // In the library.
    };

    private static Scenario Small(int nodes, TieBreak tieBreak, params (int At, ClusterCommand Command)[] commands) =>
        new()
        {
            Nodes = nodes,
            Seed = 7,
            Node = GossipNodeOptions.Swim with
            {
                Value = new ValueOptions { TieBreak = tieBreak },
                Dissemination = new DisseminationOptions { Phase = TickPhase.LockStep },
            },
            Commands = [.. commands.Select(timed => new TimedCommand(At(timed.At), timed.Command))],
        };

    private static NodeId N(int index) => new(index);

    private static Instant At(int seconds) => Instant.Zero + Seconds(seconds);

    private static TimeSpan Seconds(double seconds) => TimeSpan.FromSeconds(seconds);
}
