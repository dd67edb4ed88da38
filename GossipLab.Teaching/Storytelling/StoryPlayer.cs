using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons.Stories;

namespace GossipLab.Teaching.Storytelling;

/// <summary>The phases of a step of a story.</summary>
public enum StoryPhase
{
    /// <summary>Earlier steps are being carried out on real nodes.</summary>
    Preparing,

    /// <summary>The step waits for its button.</summary>
    Waiting,

    /// <summary>The cluster is on its way to the goal of the step.</summary>
    Running,

    /// <summary>The goal was reached.</summary>
    Done,

    /// <summary>The goal of this step or of an earlier one was not reached.</summary>
    Failed,
}

/// <summary>One reader's way through a story, on simulated nodes or on real processes.</summary>
/// <param name="story">The story.</param>
public abstract class StoryPlayer(Story story) : IAsyncDisposable
{
    private readonly NodeId?[] _chosen = [.. story.Steps.Select(step => step.SuggestedNode)];
    private readonly bool[] _isTaken = [.. story.Steps.Select(step => !step.IsOptional)];

    /// <summary>
    /// Called on any thread when the phase or the cluster has changed; completes when the page is drawn.
    /// </summary>
    public Func<Task>? Changed { get; set; }

    /// <summary>The story.</summary>
    public Story Story => story;

    /// <summary>The index of the step that is shown, from 0.</summary>
    public int Index { get; private set; }

    /// <summary>The step that is shown.</summary>
    public StoryStep Step => story.Steps[Index];

    /// <summary>The cluster on the stage; null before its first node has started.</summary>
    public abstract IClusterSession? Session { get; }

    /// <summary>The phase of the step that is shown.</summary>
    public abstract StoryPhase Phase { get; }

    /// <summary>The result of the step in the phases Done and Failed; otherwise null.</summary>
    public abstract StoryOutcome? Outcome { get; }

    /// <summary>Whether the reader may select the node of the step now.</summary>
    public bool CanChoose => Phase == StoryPhase.Waiting && Step.SuggestedNode is not null;

    /// <summary>The state at the start of the step, with the node that the step is about.</summary>
    public StoryState Before => _chosen[Index] is { } node ? StateBefore with { Node = node } : StateBefore;

    /// <summary>The commands of the step, for its node.</summary>
    public IReadOnlyList<ClusterCommand> Commands => [.. Step.Commands.Select(given => given.For(Before.Node))];

    /// <summary>
    /// What the reader chose, for addresses: <c>7,8n0</c> means that the optional step 7 was taken, and that step 8 is
    /// about n0. Empty for the suggested run. The setter ignores parts that do not fit the story.
    /// </summary>
    public string Choices
    {
        get => string.Join(',', story.Steps.Index()
            .Where(one => one.Item.IsOptional ? _isTaken[one.Index] : _chosen[one.Index] != one.Item.SuggestedNode)
            .Select(one => FormattableString.Invariant($"{one.Index + 1}{_chosen[one.Index]}")));
        set
        {
            var parts = (value ?? "").Split(',', story.Steps.Count + 1);
            foreach (var (index, step) in story.Steps.Index())
            {
                var number = FormattableString.Invariant($"{index + 1}");
                var node = step.SuggestedNode is null ? null : Enumerable.Range(0, Story.MaxNodes)
                    .Select(other => (NodeId?)new NodeId(other)).FirstOrDefault(id => parts.Contains($"{number}{id}"));
                _chosen[index] = node ?? step.SuggestedNode;
                _isTaken[index] = !step.IsOptional || node is not null || parts.Contains(number);
            }
        }
    }

    /// <summary>The state at the end of the previous step.</summary>
    protected abstract StoryState StateBefore { get; }

    /// <summary>Shows a step. Earlier steps that the reader has not carried out count as done.</summary>
    /// <param name="index">The index of the step; it is limited to the existing ones.</param>
    public Task GoToAsync(int index)
    {
        Index = Math.Clamp(index, 0, story.Steps.Count - 1);
        return ShowAsync();
    }

    /// <summary>Carries out the step, as its button does. Has no effect unless the step waits for that.</summary>
    public Task ActAsync()
    {
        if (Phase != StoryPhase.Waiting)
        {
            return Task.CompletedTask;
        }

        _isTaken[Index] = true;
        return StartAsync();
    }

    /// <summary>Makes the step be about a node, if the reader may select one and the node exists.</summary>
    public void Choose(NodeId node)
    {
        if (CanChoose && node.Index >= 0 && node.Index < StateBefore.Beliefs.Nodes)
        {
            _chosen[Index] = node;
        }
    }

    /// <summary>Returns how a terminal reaches a node.</summary>
    public abstract NodeAccess AccessTo(NodeId node);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        Changed = null;
        await CloseAsync().ConfigureAwait(false);
        GC.SuppressFinalize(this);
    }

    /// <summary>Brings the cluster to the step that is shown, and starts the step if it has no button.</summary>
    protected abstract Task ShowAsync();

    /// <summary>Starts the step that is shown.</summary>
    protected abstract Task StartAsync();

    /// <summary>Releases the cluster.</summary>
    protected abstract Task CloseAsync();

    /// <summary>Returns the node that a step is about; null for that of the previous step.</summary>
    protected NodeId? ChosenAt(int index) => _chosen[index];

    /// <summary>Returns whether a step is a part of this reader's run.</summary>
    protected bool IsTaken(int index) => _isTaken[index];

    /// <summary>Leaves out an optional step until the reader presses its button again.</summary>
    protected void Reset(int index) => _isTaken[index] = !story.Steps[index].IsOptional;

    /// <summary>Calls <see cref="Changed"/>.</summary>
    protected Task NotifyAsync() => Changed?.Invoke() ?? Task.CompletedTask;
}

/// <summary>How a terminal reaches a node.</summary>
/// <param name="Address">The host and port of the node.</param>
/// <param name="ProcessId">The id of its process; null if there is none.</param>
/// <param name="TokenFile">The file with the token that a client needs for a set; null if it needs none.</param>
public sealed record NodeAccess(string Address, int? ProcessId = null, string? TokenFile = null);
