using GossipLab.Core.Hosting;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;
using GossipLab.Views.Why;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace GossipLab.Web.Features.Why;

/// <summary>
/// A question about the run, the explanation as a drawing and a list, and changes that would have altered the result.
/// </summary>
public sealed partial class WhyDialog(VisitorRuns runs) : IDisposable
{
    private WhyRun _run = null!; // Set before the first render.
    private string? _error;
    private bool _isInformed;

    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    /// <summary>The question. It refers to the simulated time that the lab shows when the dialog opens.</summary>
    [Parameter, EditorRequired]
    public CauseQuestion Question { get; set; } = null!;

    /// <summary>Returns the address of a run, or null if the scenario is too long for an address.</summary>
    [Parameter, EditorRequired]
    public Func<Scenario, Instant, string?> LinkTo { get; set; } = null!;

    [CascadingParameter]
    private IMudDialogInstance Dialog { get; set; } = null!;

    /// <summary>Opens the dialog for a question about the moment that a lab shows.</summary>
    /// <param name="dialogs">Opens dialogs.</param>
    /// <param name="lab">The lab, which should be paused.</param>
    /// <param name="question">The question.</param>
    /// <param name="linkTo">Returns the address of a run, or null if it is too long.</param>
    public static Task ShowAsync(
        IDialogService dialogs, Lab lab, CauseQuestion question, Func<Scenario, Instant, string?> linkTo)
    {
        ArgumentNullException.ThrowIfNull(dialogs);
        var parameters = new DialogParameters<WhyDialog>
        {
            { dialog => dialog.Lab, lab },
            { dialog => dialog.Question, question },
            { dialog => dialog.LinkTo, linkTo },
        };
        var options = new DialogOptions { MaxWidth = MaxWidth.ExtraLarge, FullWidth = true };
        return dialogs.ShowAsync<WhyDialog>(UiText.Why.Ask, parameters, options);
    }

    public void Dispose() => _run.Dispose();

    protected override Task OnInitializedAsync()
    {
        var view = Lab.View;
        _isInformed = Question.Node.IsValid && WhyQuestion.IsInformed(view, Question.Node);
        return AnswerAsync(new WhyMoment(view.Scenario, view.Timeline.Branch.Id, view.Now, view.Event), Question);
    }

    private Task AskAsync(CauseQuestion other)
    {
        var moment = _run.Moment;
        _run.Dispose();
        return AnswerAsync(moment, other);
    }

    // The run reports its progress and stops when the dialog closes.
    private Task AnswerAsync(WhyMoment moment, CauseQuestion question)
    {
        _error = null;
        _run = new WhyRun(runs, moment, question, () => InvokeAsync(StateHasChanged).Observe());
        return _run.AnswerAsync();
    }

    private async Task BranchAsync(RunChange change)
    {
        var fork = new ForkWithChange(_run.Moment.Branch, change, _run.Moment.At);
        if (await Lab.SendAsync(fork) is { Refusal: { } refusal })
        {
            _error = UiSentence.Of(refusal.Text);
            return;
        }

        Dialog.Close();
    }
}
