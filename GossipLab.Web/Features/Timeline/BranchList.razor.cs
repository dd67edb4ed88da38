using System.Diagnostics;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Observers;
using GossipLab.Views.Texts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;

namespace GossipLab.Web.Features.Timeline;

/// <summary>The branches of a run, each with the span of time that it has of its own.</summary>
public sealed partial class BranchList(VisitorRuns runs) : IDisposable
{
    private const int MaxDrawn = 6;
    private static readonly TimeSpan MaxSearchTime = TimeSpan.FromSeconds(10);

    private readonly PageLifetime _lifetime = new();
    private string? _name;
    private string? _difference;
    private bool _isComparing;
    private int _shown;
    private int _comparisons;

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    [Parameter, EditorRequired]
    public TimelineView Timeline { get; set; } = null!;

    /// <summary>The number of comparisons requested by keyboard. A change starts a comparison.</summary>
    [Parameter]
    public int Comparisons { get; set; }

    /// <summary>Returns the description of an event.</summary>
    [Parameter, EditorRequired]
    public Func<TraceEntry, string> Describe { get; set; } = null!;

    // The displayed branch is always included.
    private List<BranchView> Drawn =>
    [
        .. Timeline.Branches.OrderByDescending(branch => branch.Id == 0)
            .ThenByDescending(branch => branch.Id == Timeline.Branch.Id)
            .ThenByDescending(branch => branch.Id).Take(MaxDrawn).OrderBy(branch => branch.Id),
    ];

    public void Dispose() => _lifetime.Dispose();

    protected override void OnInitialized() => _comparisons = Comparisons;

    protected override async Task OnParametersSetAsync()
    {
        if (_shown != Timeline.Branch.Id)
        {
            _shown = Timeline.Branch.Id;
            _name = null;
            _difference = null;
        }

        if (_comparisons != Comparisons)
        {
            _comparisons = Comparisons;
            await CompareAsync();
        }
    }

    private async Task CompareAsync()
    {
        var gone = _lifetime.Closed; // The list can close while the lab answers.
        if (_isComparing || await Lab.PairAsync(Timeline.Branch.Id) is not { } pair)
        {
            return;
        }

        _isComparing = true;
        _difference = TimelineText.Comparing;
        StateHasChanged();
        var start = Stopwatch.GetTimestamp();
        var until = pair.Branch.Edge > pair.ParentEdge ? pair.Branch.Edge : pair.ParentEdge;
        var found = await runs.AnswerAsync(isCancelled => RunDifference.Find(
            pair.Run, pair.ParentRun, pair.Branch.ForkedAt, until,
            () => !isCancelled() && Stopwatch.GetElapsedTime(start) < MaxSearchTime), gone);
        _isComparing = false;
        _difference = DifferenceText.Of(found, Describe);
    }

    private async Task RenameAsync()
    {
        if (_name is { } name
            && await Lab.SendAsync(new RenameBranch(Timeline.Branch.Id, name.Trim())) is { Refusal: { } refusal })
        {
            _difference = UiSentence.Of(refusal.Text);
            return;
        }

        _name = null;
    }

    private async Task PressAsync(KeyboardEventArgs key)
    {
        if (key.Key == "Enter")
        {
            await RenameAsync();
        }
        else if (key.Key == "Escape")
        {
            _name = null;
        }
    }

    private static string TextOf(BranchView branch) =>
        branch.Parent is null ? branch.Name : TimelineText.Branch(branch.Name, TimeText.Of(branch.ForkedAt));
}
