using System.Threading.Channels;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.RealClusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Teaching.Lessons.Stories;

namespace GossipLab.Operations.Storytelling;

/// <summary>
/// The steps of a story on real processes. They cannot wait for the reader or go back in time, so one loop carries out
/// the steps in order and records their results, and steps without a button follow their predecessor at once.
/// </summary>
public sealed class RealStory : StoryCourse, IAsyncDisposable
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(50);

    // Processes take longer than simulated nodes: they have to start, and the machine may be busy.
    private static readonly TimeSpan MaxWait = 2 * StoryRun.MaxWait;

    private readonly RealClusterDirectory _clusters;
    private readonly Visitor _visitor;
    private readonly TimeProvider _time;
    private readonly StoryOutcome?[] _outcomes;
    private readonly Channel<bool> _wishes =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    private readonly HashSet<NodeId> _stopped = []; // By commands of the story. Used only by the loop.
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _loop;
    private volatile RealCluster? _cluster;
    private volatile int _played;
    private volatile int _wanted;
    private IDisposable? _subscription;
    private StoryState _state = StoryState.Empty;

    /// <summary>Creates the course. No process starts before a step needs it.</summary>
    /// <param name="lesson">A lesson with a story.</param>
    /// <param name="clusters">Starts and stops the processes.</param>
    /// <param name="visitor">The reader.</param>
    /// <param name="time">The wall clock.</param>
    public RealStory(Lesson lesson, RealClusterDirectory clusters, Visitor visitor, TimeProvider time)
        : base(lesson)
    {
        _clusters = clusters;
        _visitor = visitor;
        _time = time;
        _outcomes = new StoryOutcome?[Story.Steps.Count];
        _loop = Task.Run(RunAsync);
    }

    /// <summary>The processes; null before the first one has started.</summary>
    public override RealCluster? Cluster => _cluster;

    /// <summary>Whether the processes go on after the story is closed, because another page shows them.</summary>
    public bool KeepsCluster { get; set; }

    /// <summary>Number of steps that the processes have been through.</summary>
    public int PlayedCount => _played;

    /// <summary>Whether the processes have carried out a command of a later step than the one that is shown.</summary>
    public bool IsAhead => Story.Steps.Take(_played).Skip(Index + 1)
        .Any(step => step.Button is not null && !step.IsOptional);

    /// <summary>Whether the reader went past an optional step, which the processes then left out.</summary>
    public bool WasSkipped => Index < _played && IsLeftOut(Index);

    /// <inheritdoc/>
    protected override StoryOutcome? Outcome => _outcomes[Index]
        ?? _outcomes.Take(Index).FirstOrDefault(outcome => outcome?.Problem is not null);

    /// <inheritdoc/>
    protected override StoryState StateBefore =>
        _outcomes.Take(Index).LastOrDefault(outcome => outcome is not null)?.State ?? StoryState.Empty;

    /// <summary>Stops the processes, unless <see cref="KeepsCluster"/> is set.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _loop.ConfigureAwait(false);
        _subscription?.Dispose();
        if (_cluster is { } cluster && !KeepsCluster)
        {
            await _clusters.StopAsync(cluster.Id).ConfigureAwait(false);
        }

        _stop.Dispose();
    }

    /// <inheritdoc/>
    protected internal override SlidePhase PhaseOf(SlidePhase shown) => Outcome switch
    {
        { Problem: null } => SlidePhase.Done,
        not null => SlidePhase.Failed,
        _ when _played < Index => SlidePhase.Preparing,
        _ when _wanted > Index || Step.Button is null => SlidePhase.Running,
        _ => SlidePhase.Waiting,
    };

    /// <inheritdoc/>
    protected override NodeAccess AccessTo(NodeId node)
    {
        var processId = _cluster?.View.NodeRows.ElementAtOrDefault(node.Index)?.ProcessId;
        return new NodeAccess(_cluster?.AddressOf(node) ?? "", processId, _cluster?.TokenFile) { IsManaged = true };
    }

    /// <inheritdoc/>
    protected internal override void Open(CoursePosition position)
    {
        base.Open(position);
        var index = position.Step;
        if (_played <= index && _wanted <= index)
        {
            LeaveOut();
        }

        Want(index);
    }

    /// <inheritdoc/>
    protected internal override void Begin(LessonAnswer? prediction)
    {
        base.Begin(prediction);
        Want(Index + 1);
    }

    /// <inheritdoc/>
    protected internal override Scene? SceneAt(int index) => null;

    // Returns whether the reports of the nodes show that a command was carried out.
    private static bool HasTakenEffect(ClusterCommand command, StoryState before, StoryState now) => command switch
    {
        SetValue set => now.ValueOf(set.Node)?.Generation > before.ValueOf(set.Node)?.Generation,
        KillNode kill => !now.Beliefs.IsUp(kill.Node.Index),
        LeaveNode leave => !now.Beliefs.IsUp(leave.Node.Index),
        _ => true,
    };

    private void Want(int count)
    {
        _wanted = Math.Max(_wanted, count);
        _ = _wishes.Writer.TryWrite(true);
    }

    private Task NotifyAsync()
    {
        Subscribers.Notify();
        return Task.CompletedTask;
    }

    private async Task RunAsync()
    {
        try
        {
            while (_played < Story.Steps.Count && _outcomes.All(outcome => outcome?.Problem is null))
            {
                if (_played >= _wanted && (_played == 0 || Story.Steps[_played].Button is not null))
                {
                    _ = await _wishes.Reader.ReadAsync(_stop.Token).ConfigureAwait(false);
                    continue;
                }

                _outcomes[_played] = IsLeftOut(_played)
                    ? new StoryOutcome(_state, null) : await PlayAsync(_played).ConfigureAwait(false);
                _played++;
                Subscribers.Notify();
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The reader has left.
        }
    }

    private async Task<StoryOutcome> PlayAsync(int index)
    {
        var step = Story.Steps[index];
        try
        {
            var refusal = step.NewCluster is null ? null : await OpenAsync(index).ConfigureAwait(false);
            _state = _state with { Node = ChosenAt(index) ?? _state.Node };
            refusal ??= await PostAsync(step).ConfigureAwait(false)
                ?? await WaitAsync(step.Goal).ConfigureAwait(false);
            var problem = refusal?.Text;
            if (problem is null && step.Hold > TimeSpan.Zero && index >= Index)
            {
                await Task.Delay(step.Hold, _time, _stop.Token).ConfigureAwait(false);
                await ObserveAsync().ConfigureAwait(false);
                problem = _state.Has(step.Goal) ? null : StoryOutcome.DescribeMissedGoal(step.Goal, _state);
            }

            var nodes = step.Reads && problem is null ? StoryOutcome.NodesToRead(_state) : [];
            return new StoryOutcome(_state, problem)
            {
                Answers = await Task.WhenAll(nodes.Select(ReadAsync)).ConfigureAwait(false),
            };
        }
        catch (LabLimitException limit)
        {
            return new StoryOutcome(_state, limit.Message); // The server is full, or the cluster was stopped.
        }
    }

    private async Task<Refusal?> OpenAsync(int index)
    {
        var scenario = Story.Steps[index].NewCluster!; // Checked by the caller.
        _subscription?.Dispose();
        if (_cluster is { } previous)
        {
            await _clusters.StopAsync(previous.Id).ConfigureAwait(false);
        }

        var cluster = await _clusters.OpenAsync(new RealClusterOptions
        {
            Nodes = scenario.Nodes,
            SpareNodes = Story.CountAddedFrom(index),
            Interval = scenario.Node.Dissemination.Interval,
            FanOut = scenario.Node.Dissemination.FanOut,
            TieBreak = scenario.Node.Value.TieBreak,
        }, _visitor).ConfigureAwait(false);
        _cluster = cluster;
        _state = StoryState.Empty;
        _stopped.Clear();
        _subscription = cluster.Subscribe(NotifyAsync, _visitor);
        return await WaitAsync(StoryGoal.Joined).ConfigureAwait(false);
    }

    // The requests of all commands are on their way at the same time.
    private async Task<Refusal?> PostAsync(StoryStep step)
    {
        await ObserveAsync().ConfigureAwait(false);
        var before = _state;
        var cluster = _cluster!; // The first step starts a cluster.
        var commands = step.Commands.Select(given => given.For(before.Node)).ToList();
        var errors = await Task.WhenAll(commands.Select(command => cluster.PostAsync(command).AsTask()))
            .ConfigureAwait(false);
        if (Array.Find(errors, error => error is not null) is { } refusal)
        {
            return refusal;
        }

        _stopped.UnionWith(commands.Where(one => one is KillNode or LeaveNode).Select(CommandValidator.NodeOf));
        _stopped.ExceptWith(commands.OfType<RestartNode>().Select(restart => restart.Node));
        if (commands.Exists(command => command is AddNode))
        {
            _state = _state with { Node = new NodeId(cluster.View.Nodes - 1) };
        }

        return await WaitAsync(StoryGoal.Done, now => commands.TrueForAll(one => HasTakenEffect(one, before, now)))
            .ConfigureAwait(false);
    }

    private async Task<Refusal?> WaitAsync(StoryGoal goal, Func<StoryState, bool>? also = null)
    {
        var start = _time.GetTimestamp();
        await ObserveAsync().ConfigureAwait(false);
        while (FindEnded() is not null || !_state.Has(goal) || also?.Invoke(_state) == false)
        {
            if (FindEnded() is { } ended)
            {
                return new Refusal(RefusalKind.Failed, $"the process of {ended} ended without a command of the story");
            }

            // Nodes that agree will not split without another command.
            if (_time.GetElapsedTime(start) > MaxWait || (goal == StoryGoal.Split && _state.Has(StoryGoal.Informed)))
            {
                return new Refusal(RefusalKind.Failed, StoryOutcome.DescribeMissedGoal(goal, _state));
            }

            await Task.Delay(LookEvery, _time, _stop.Token).ConfigureAwait(false);
            await ObserveAsync().ConfigureAwait(false);
        }

        return null;
    }

    // Without this, the remaining nodes could reach a goal that is meant for all of them.
    private NodeId? FindEnded() => Enumerable.Range(0, _state.Beliefs.Nodes).Select(index => (NodeId?)new NodeId(index))
        .FirstOrDefault(node => node is { } id && !_state.Beliefs.IsUp(id.Index) && !_stopped.Contains(id));

    private async Task ObserveAsync() => _state = _state with
    {
        Beliefs = await _cluster!.ReadBeliefsAsync().ConfigureAwait(false), // The first step starts a cluster.
    };

    private async Task<(NodeId Node, long? Value)> ReadAsync(NodeId node) =>
        (node, await _cluster!.ReadValueAsync(node).ConfigureAwait(false)); // The first step starts a cluster.
}
