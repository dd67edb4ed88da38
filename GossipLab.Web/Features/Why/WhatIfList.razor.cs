using GossipLab.Simulation.Causes;
using GossipLab.Views.Why;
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

    private List<Counterfactual> Same => [.. Run.Results.Where(result => !result.Flips)];
}
