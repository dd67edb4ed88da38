using GossipLab.Simulation.Causes;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Why;

/// <summary>
/// Changes that would have altered the result: first those that prevent it, then those that only shift its time.
/// </summary>
public sealed partial class WhatIfList
{
    [Parameter, EditorRequired]
    public WhyRun Run { get; set; } = null!;

    [Parameter, EditorRequired]
    public Func<RunChange, string?> LinkTo { get; set; } = null!;

    [Parameter]
    public EventCallback<RunChange> BranchWanted { get; set; }

    private IEnumerable<(string Heading, List<Counterfactual> Results)> Groups => Run.Results
        .Where(result => result.Flips)
        .GroupBy(result => result.Prevents)
        .OrderByDescending(group => group.Key)
        .Select(group => (group.Key ? WhyText.Prevents : WhyText.Moves, group.ToList()));

    private List<Counterfactual> Same => [.. Run.Results.Where(result => !result.Flips)];

    private string Status => Run.Candidates == 0 ? WhyText.NothingToTry
        : WhyText.Tried(Numbers.Of(Run.Results.Count), Numbers.Of(Run.Candidates),
            Numbers.Of(Run.Results.Count(result => result.Prevents)));

    private string Sentence(Counterfactual result)
    {
        if (Run.Question.Kind != CauseQuestionKind.Belief)
        {
            return UiSentence.Of($"{result.Change.Text}: {result.Outcome}");
        }

        var effect = result.Prevents
            ? WhyText.Never(Run.Question, Run.Graph?.Root.Belief)
            : $"it happens {result.Recurrence(Run.Moment.At)}; {result.Outcome}";
        return UiSentence.Of($"{result.Change.Text}: {effect}");
    }
}
