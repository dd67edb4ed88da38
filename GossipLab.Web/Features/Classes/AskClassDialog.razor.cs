using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace GossipLab.Web.Features.Classes;

/// <summary>Offers the questions that a run answers from its present moment on, and shows one in the class.</summary>
public sealed partial class AskClassDialog(
    ClassDirectory classes, LessonCatalog catalog, Visitor visitor, VisitorRuns runs, NavigationManager navigation)
    : IDisposable
{
    private readonly PageLifetime _lifetime = new();
    private readonly List<MomentQuestion> _questions = [];
    private string _status = TeacherText.FindingQuestions;
    private string? _error;
    private bool _isAsking;

    /// <summary>The lab. It is paused when the dialog opens.</summary>
    [Parameter, EditorRequired]
    public Lab Lab { get; set; } = null!;

    [CascadingParameter]
    private IMudDialogInstance Dialog { get; set; } = null!;

    public void Dispose() => _lifetime.Dispose();

    protected override async Task OnInitializedAsync()
    {
        var closed = _lifetime.Closed;
        try
        {
            await Lab.SendAsync(new Pause());
            var drafts = await Lab.ReadAsync(run => MomentQuestions.Draft(run.Observations));
            _questions.AddRange(await runs.AnswerAsync(
                isCancelled => drafts.Where(draft => !isCancelled() && HasAnswer(draft)).ToList(), closed));
            _status = (drafts.Count, _questions.Count) switch
            {
                (0, _) => TeacherText.NothingUndecided,
                (_, 0) => TeacherText.NoAnswerInTime,
                _ => "",
            };
        }
        catch (LabLimitException limit)
        {
            _status = limit.Message;
        }
        catch (OperationCanceledException)
        {
            // The teacher has closed the dialog.
        }
    }

    private static bool HasAnswer(MomentQuestion question) => LessonCatalog.Check(question.File, out _).Count == 0;

    private async Task AskAsync(MomentQuestion question)
    {
        if (_isAsking)
        {
            return;
        }

        _isAsking = true;
        var refusal = await ShowInClassAsync(question);
        _isAsking = false;
        _error = refusal?.Text;
        if (refusal is null)
        {
            Dialog.Close();
            navigation.NavigateTo(PageRoutes.Class);
        }
    }

    private async Task<Refusal?> ShowInClassAsync(MomentQuestion question)
    {
        var (errors, lesson) =
            await runs.AnswerAsync(_ => (catalog.Imported.Import(question.File, out var read), read), _lifetime.Closed);
        if (lesson is null)
        {
            return new Refusal(RefusalKind.Invalid, errors[0].Reason);
        }

        return await classes.StartAsync(visitor, ClassContent.Of(lesson) with { Question = question.Text });
    }
}
