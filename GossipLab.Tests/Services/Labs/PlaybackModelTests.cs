using CsCheck;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Expressions;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.Services.Labs;

/// <summary>
/// Requests to a lab have the same effect as in a model in which jumps and steps take no time. The budget is a count of
/// events, so a jump is interrupted anywhere, and repeatably.
/// </summary>
public sealed class PlaybackModelTests
{
    private const int Nodes = 5;

    private static readonly Scenario Swim = new()
    {
        Nodes = Nodes,
        Node = GossipNodeOptions.Swim,
        Commands = [new TimedCommand(Instant.FromMilliseconds(400), new SetValue(new NodeId(0), 7))],
    };

    private static readonly Gen<Instant> Moments =
        Gen.Int[0, 30].Select(tenth => Instant.FromMilliseconds(100 * tenth));

    private static readonly Gen<NodeId> Members = Gen.Int[0, Nodes - 1].Select(index => new NodeId(index));

    private static readonly Gen<StepKind> Steps = Gen.OneOf(StepKind.Event, StepKind.Round, StepKind.Period);

    private static readonly Gen<Scene> Scenes = Gen.Select(Gen.ULong[1, 3], Moments, Moments, Gen.Bool,
        (seed, start, end, hasEnd) => new Scene(Swim with { Seed = seed })
        {
            Start = start,
            End = hasEnd ? end + (start - Instant.Zero) : null,
        });

    private static readonly Gen<PlaybackRequest> Requests = Gen.Frequency<PlaybackRequest>(
        (6, Moments.Select(at => new JumpTo(at))),
        (1, Moments.Select(at => new JumpTo(at) { ExtendsBranch = true })),
        (2, Gen.Const(new JumpToLive())),
        (1, Gen.Int[0, 2].Select(id => new JumpToBranch(id))),
        (2, Gen.Const(new Play())),
        (1, Moments.Select(until => new Play(until))),
        (3, Gen.Const(new Pause())),
        (2, Gen.Const(new TogglePlay())),
        (2, Steps.Select(kind => new StepForward(kind))),
        (2, Steps.Select(kind => new StepBack(kind))),
        (1, Gen.Const(new RunUntil(Condition("now >= 2")))),
        (3, Members.Select(node => new PostCommand(new KillNode(node)))),
        (1, Members.Select(node => new PostCommand(new SetValue(node, 9)))),
        (1, Gen.Const(new Fork())),
        (1, Gen.Int[0, 2].Select(id => new DeleteBranch(id))),
        (1, Gen.Int[1, 4].Select(speed => new SetPace(Pace.At(speed)))),
        (1, Members.Select(node => new SelectNode(node))),
        (1, Gen.Select(Scenes, Gen.Bool, (scene, plays) => new ShowScene(scene, plays))));

    [Fact]
    public void Any_sequence_of_requests_ends_as_if_jumps_took_no_time()
    {
        var turns = Gen.Select(Requests.Array[1, 3], Gen.OneOf(0, 0, 1, 7, 60), (list, events) => (list, events));

        Gen.Select(Scenes, turns.Array[1, 8]).Sample((scene, sequence) =>
        {
            var model = new SimpleLab(scene, events: long.MaxValue);
            var lab = new SimpleLab(scene, events: 0);
            foreach (var (list, events) in sequence)
            {
                // By design a pause ends a step, and any request a run to a condition. This sender waits for them.
                if (lab.Player.State is PlaybackState.Stepping step && (step.IsRun || list[0] is Pause))
                {
                    lab.Arrive();
                }

                model.Send(list, long.MaxValue);
                lab.Send(list, events);
            }

            lab.Arrive();
            Assert.Equal(model.State, lab.State);
            Assert.Equal(sequence.Length, lab.Results.Count);
            Assert.All(lab.Results.Where(one => !one.Value.IsSuperseded),
                one => Assert.Equal(model.Results[one.Key], one.Value));
        }, iter: 10_000, threads: 1);
    }

    [Fact]
    public void A_scene_without_length_does_not_play_past_its_end()
    {
        var lab = new SimpleLab(Swim, events: 0);

        lab.Send([new ShowScene(new Scene(Swim) { Start = At(1), End = At(1) }, Plays: true)], events: long.MaxValue);

        Assert.Equal((false, true), (lab.Player.IsPlaying, lab.Player.HasEnded));
    }

    [Fact]
    public void A_newer_jump_supersedes_one_that_has_not_arrived()
    {
        var lab = new SimpleLab(new Scene(Swim) { Start = At(3) }, events: long.MaxValue);

        lab.Send([new JumpTo(At(2))], events: 0);
        lab.Send([new JumpTo(At(1))], events: 0);
        Assert.Equal([PlaybackResult.Superseded], lab.Results.Values);
        lab.Arrive();

        Assert.Equal((At(1), PlaybackResult.Done), (lab.Player.Run.Cluster.Now, lab.Results[1]));
    }

    [Fact]
    public void Only_cancel_stops_a_jump_halfway_and_the_command_for_its_destination_is_left_out()
    {
        var lab = new SimpleLab(new Scene(Swim) { Start = At(3) }, events: long.MaxValue);

        lab.Send([new JumpTo(At(2))], events: 20);
        lab.Send([new PostCommand(new KillNode(new NodeId(1)))], events: 0);
        lab.Send([new Cancel()], events: 0);

        Assert.Equal([PlaybackResult.Superseded, PlaybackResult.Superseded, PlaybackResult.Done], lab.Results.Values);
        Assert.InRange(lab.Player.Run.Cluster.Now.Seconds, 0.001, 1.999);
        Assert.Equal((false, Nodes), (lab.Player.IsMoving, lab.Player.Run.Cluster.Census.Running));
    }

    [Fact]
    public void A_pause_ends_a_run_to_a_condition_where_it_is()
    {
        var lab = new SimpleLab(Swim, events: 0);

        lab.Send([new RunUntil(Condition("now < 0"))], events: 50);
        var reached = lab.Player.Run.Cluster.Now;
        lab.Send([new Pause()], events: 50);

        Assert.Equal((false, reached), (lab.Player.IsMoving, lab.Player.Run.Cluster.Now));
    }

    [Fact]
    public void A_kill_during_a_run_to_a_condition_happens_at_the_moment_on_the_stage()
    {
        var lab = new SimpleLab(Swim, events: 0);

        lab.Send([new RunUntil(Condition("now < 0"))], events: 50);
        var reached = lab.Player.Run.Cluster.Now;
        lab.Send([new PostCommand(new KillNode(new NodeId(1)))], events: 50);

        Assert.Equal(Nodes - 1, lab.Player.Run.Cluster.Census.Running);
        Assert.Equal(reached.Seconds, lab.Player.Run.Cluster.Now.Seconds, precision: 5);
    }

    [Fact]
    public void Requests_that_pile_up_behind_a_long_step_are_refused_but_cancel_is_not()
    {
        var lab = new SimpleLab(Swim, events: 0);
        for (var count = 0; count <= PlaybackQueue.MaxPending; count++)
        {
            lab.Send([new StepForward(StepKind.Round)], events: 0);
        }

        Assert.Equal(RefusalKind.TooFast, Assert.Single(lab.Results.Values).Refusal?.Kind);
        lab.Send([new Cancel()], events: 0);
        Assert.Equal((false, PlaybackQueue.MaxPending + 2), (lab.Player.IsMoving, lab.Results.Count));
    }

    [Fact]
    public async Task A_pause_or_kill_after_a_jump_happens_at_its_destination_with_400_split_nodes()
    {
        var half = Enumerable.Range(0, 200).Select(index => new NodeId(index)).ToList();
        var split = new TimedCommand(At(1), new CreatePartition("half", half));
        await using var lab = await LabRig.OpenAtAsync(Swim with { Nodes = 400, Commands = [split] }, At(12));

        foreach (var second in new[] { 11, 9, 7 })
        {
            await Task.WhenAll(lab.SendAsync(new JumpTo(At(second))), lab.SendAsync(new Pause()));
            Assert.Equal(At(second), lab.View.Now);

            var kill = new KillNode(new NodeId(second));
            await Task.WhenAll(lab.SendAsync(new JumpTo(At(second - 1))), lab.SendAsync(new PostCommand(kill)));
            var killedAt = lab.View.Scenario.Commands.Single(timed => timed.Command == kill).At;
            Assert.Equal(second - 1, killedAt.Seconds, precision: 5);
        }
    }

    private static Instant At(int seconds) => Instant.FromMilliseconds(1_000 * seconds);

    private static Expression Condition(string text)
    {
        Expression.Parse(text, ExpressionType.Truth, out var condition);
        return condition ?? throw new ArgumentException("not a condition", nameof(text));
    }

    // A lab without clock, pump and viewers.
    private sealed class SimpleLab : IPlaybackHost
    {
        private readonly PlaybackQueue _queue;
        private int _sent;

        public SimpleLab(Scene scene, long events)
        {
            _queue = new PlaybackQueue(new LabPlayer(scene, LabStart.Paused), this);
            _queue.Continue(WorkBudget.OfEvents(events));
        }

        public SortedDictionary<int, PlaybackResult> Results { get; } = [];

        public LabPlayer Player => _queue.Player;

        public string State => string.Join(", ",
            Player.Run.HashText, Player.Run.History.Position, Player.State, Player.Pace, Player.HasEnded,
            Player.Run.Selected, Player.Run.History.Branch.Id, string.Join(' ', Player.Run.History.Branch.Commands),
            string.Join(' ', Player.Run.History.Branches.Select(branch => $"{branch.Name} {branch.Edge}")));

        public void Send(PlaybackRequest[] requests, long events)
        {
            var number = _sent;
            _sent++;
            _queue.Send(requests, result => Results.Add(number, result), WorkBudget.OfEvents(events));
        }

        public void Arrive()
        {
            while (Player.IsMoving)
            {
                _queue.Continue(WorkBudget.OfEvents(25));
            }
        }

        public Refusal? FindRefusal(Scenario scenario) => null;

        public LabRun CreateRun(Scenario scenario) => new(scenario);

        public void OnCommand()
        {
        }

        public void OnPictureReplaced()
        {
        }
    }
}
