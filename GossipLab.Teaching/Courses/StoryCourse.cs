using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Teaching.Lessons.Stories;

namespace GossipLab.Teaching.Courses;

/// <summary>The steps of a story with the choices of one reader, on simulated nodes or on real processes.</summary>
public abstract class StoryCourse : Course
{
    private readonly NodeId?[] _chosen;
    private readonly bool[] _isTaken;

    /// <summary>Creates the course with the suggested nodes and without the optional steps.</summary>
    /// <param name="lesson">A lesson with a story.</param>
    protected StoryCourse(Lesson lesson)
        : base(lesson)
    {
        ArgumentNullException.ThrowIfNull(lesson?.Story);
        Story = lesson.Story;
        _chosen = [.. Story.Steps.Select(step => step.SuggestedNode)];
        _isTaken = [.. Story.Steps.Select(step => !step.IsOptional)];
    }

    /// <inheritdoc/>
    public override string Choices
    {
        get => string.Join(',', Story.Steps.Index()
            .Where(one => one.Item.IsOptional ? _isTaken[one.Index] : ChosenAt(one.Index) != one.Item.SuggestedNode)
            .Select(one => FormattableString.Invariant($"{one.Index + 1}{ChosenAt(one.Index)}")));
        set
        {
            var parts = (value ?? "").Split(',', Story.Steps.Count + 1);
            foreach (var (index, step) in Story.Steps.Index())
            {
                var number = FormattableString.Invariant($"{index + 1}");
                var node = step.SuggestedNode is null ? null : Enumerable.Range(0, Story.MaxNodes)
                    .Select(other => (NodeId?)new NodeId(other)).FirstOrDefault(id => parts.Contains($"{number}{id}"));
                _chosen[index] = node ?? step.SuggestedNode;
                _isTaken[index] = !step.IsOptional || node is not null || parts.Contains(number);
            }
        }
    }

    /// <summary>The story.</summary>
    protected Story Story { get; }

    /// <summary>The index of the open step, from 0.</summary>
    protected int Index { get; private set; }

    /// <summary>The open step.</summary>
    protected StoryStep Step => Story.Steps[Index];

    /// <inheritdoc/>
    protected internal override string? Button => Step.Button is { } label ? Before.Fill(label) : null;

    /// <summary>The state at the end of the previous step.</summary>
    protected abstract StoryState StateBefore { get; }

    /// <summary>The result of the open step, or the failure of an earlier one; null while it is not known.</summary>
    protected abstract StoryOutcome? Outcome { get; }

    /// <summary>The numbers of the open step's comparison, once it has begun. Default none.</summary>
    protected virtual IReadOnlyList<(string Label, double Number)> Bars => [];

    // The state at the start of the step, with the node that the step is about.
    private StoryState Before => ChosenAt(Index) is { } node ? StateBefore with { Node = node } : StateBefore;

    /// <inheritdoc/>
    public override bool IsLeftOut(int index) => !_isTaken[index];

    /// <inheritdoc/>
    protected internal override void Open(CoursePosition position) => Index = position.Step;

    /// <inheritdoc/>
    protected internal override void Begin(LessonAnswer? prediction) => _isTaken[Index] = true;

    /// <inheritdoc/>
    protected internal override void Choose(NodeId node)
    {
        if (Step.SuggestedNode is not null && node.Index >= 0 && node.Index < StateBefore.Beliefs.Nodes)
        {
            _chosen[Index] = node;
        }
    }

    /// <inheritdoc/>
    protected internal override Slide Describe(Slide slide)
    {
        var before = Before;
        var outcome = slide.Phase is SlidePhase.Done or SlidePhase.Failed ? Outcome : null;
        var commands = Step.Commands.Select(given => given.For(before.Node)).ToList();
        var result = outcome?.Result ?? outcome?.State.Fill(Step.Result) ?? "";
        if (slide is { Scene: not null, HasSceneEnded: false })
        {
            result = LessonText.Stories.AtTheEnd(result);
        }

        var chart = outcome is { Problem: null } && Step.Comparison is { } comparison
            ? new StoryChart(comparison.Title, Bars, result) : null;
        return slide with
        {
            Chapter = Step.Chapter,
            Title = Step.Title,
            Text = before.Fill(Step.Text),
            Result = outcome switch
            {
                null => "",
                { Problem: { } problem } => LessonText.Stories.Failed(problem),
                _ => chart?.Text ?? result,
            },
            Chart = chart,
            Places = Step.Chapter == 0 ? Story.Places : 0,
            Chosen = slide.Phase == SlidePhase.Waiting && Step.SuggestedNode is not null ? before.Node : null,
            Story = new StoryAction(Step, before, commands, outcome, AccessTo),
        };
    }

    /// <summary>Returns how a terminal reaches a node.</summary>
    protected abstract NodeAccess AccessTo(NodeId node);

    /// <summary>
    /// Returns the node that a step is about; null for that of the previous step. While the optional step that adds a
    /// chosen node is left out, the suggested node takes its place.
    /// </summary>
    protected NodeId? ChosenAt(int index)
    {
        var number = _chosen[index]?.Index;
        var isLeftOut = number >= CountNodesBefore(index, step => _isTaken[step])
            && number < CountNodesBefore(index, _ => true);
        return isLeftOut ? Story.Steps[index].SuggestedNode : _chosen[index];
    }

    /// <summary>Leaves out the open step, if it is optional, until the reader presses its button again.</summary>
    protected void LeaveOut() => _isTaken[Index] = !Step.IsOptional;

    private int CountNodesBefore(int index, Func<int, bool> isTaken)
    {
        var count = 0;
        foreach (var step in Enumerable.Range(0, index).Where(isTaken).Select(earlier => Story.Steps[earlier]))
        {
            count = (step.NewCluster?.Nodes ?? count) + step.Commands.Count(given => given.Command is AddNode);
        }

        return Story.Steps[index].NewCluster?.Nodes ?? count;
    }
}

/// <summary>What a step of a story does to its cluster.</summary>
/// <param name="Step">The step.</param>
/// <param name="Before">The state at its start, with the node that it is about.</param>
/// <param name="Commands">Its commands, for that node.</param>
/// <param name="Outcome">Its result; null until it has ended.</param>
/// <param name="AccessTo">Returns how a terminal reaches a node.</param>
public sealed record StoryAction(
    StoryStep Step, StoryState Before, IReadOnlyList<ClusterCommand> Commands, StoryOutcome? Outcome,
    Func<NodeId, NodeAccess> AccessTo);

/// <summary>How a terminal reaches a node.</summary>
/// <param name="Address">The host and port of the node.</param>
/// <param name="ProcessId">The id of its process; null if there is none.</param>
/// <param name="TokenFile">The file with the token that a client needs for a set; null if it needs none.</param>
public sealed record NodeAccess(string Address, int? ProcessId = null, string? TokenFile = null)
{
    /// <summary>Whether GossipLab starts the process, with the secret of its cluster and on a free port.</summary>
    public bool IsManaged { get; init; }
}
