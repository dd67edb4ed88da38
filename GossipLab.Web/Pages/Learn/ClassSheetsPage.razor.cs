using System.Diagnostics.CodeAnalysis;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Classes;
using GossipLab.Teaching.Classes.Activities;
using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;
using GossipLab.Views.Texts;
using GossipLab.Web.Features.Classes;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Learn;

/// <summary>The exercise of a class on paper: a sheet for each seed, and one answer key for all.</summary>
public sealed partial class ClassSheetsPage(
    ClassDirectory classes, Visitor visitor, LessonCatalog catalog, VisitorRuns runs, IJSRuntime js) : IDisposable
{
    private const int MaxSheets = 1_000;

    private static readonly int[] UsualCounts = [4, 10, 20, 30, 50, 100];

    private readonly PageLifetime _lifetime = new();
    private readonly List<List<PrintedQuestion>> _sheets = [];
    private Lesson? _lesson;
    private int _students;
    private int _count;
    private bool _isPreparing;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private IEnumerable<SelectOption<int>> Counts => UsualCounts.Append(_students).Where(count => count > 0).Distinct()
        .Order().Select(count => new SelectOption<int>(count, Numbers.Of(count)));

    private bool IsOnLaptop => new Uri(Navigation.BaseUri).IsLoopback;

    public void Dispose() => _lifetime.Dispose();

    protected override async Task OnInitializedAsync()
    {
        var live = classes.Find(visitor);
        await (live?.RefreshAsync() ?? Task.CompletedTask);
        if (live?.View is { } view && catalog.Find(view.Content.Slug) is { Story: null } lesson)
        {
            _lesson = lesson;
            _students = view.Students is [.., var last] ? Math.Min(last.Number, MaxSheets) : 0;
            _count = _students > 0 ? _students : UsualCounts[0];
        }
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_sheets.Count < _count)
        {
            await PrepareAsync(_count);
        }
    }

    private static string AnswerOf(ExerciseQuestion question) => question is { Tolerance: > 0, Answer: not null }
        ? TeacherText.Within(question.Expected, Phrase.FormatNumber(question.Tolerance)) : question.Expected;

    private string LinkOf(Lesson lesson, int step, ulong seed) =>
        Navigation.ToAbsoluteUri(PageRoutes.Exercise(lesson.Slug, step, seed)).AbsoluteUri;

    [SuppressMessage("Usage", "BL0012", Justification = "Each sheet is shown as soon as it is ready.")]
    private async Task PrepareAsync(int count)
    {
        _count = count;
        if (_isPreparing || _lesson is not { } lesson)
        {
            return;
        }

        _isPreparing = true;
        try
        {
            while (_sheets.Count < _count && !_lifetime.Closed.IsCancellationRequested)
            {
                var student = _sheets.Count + 1;
                _sheets.Add(await runs.AnswerAsync(
                    _ => lesson.Steps.Select((_, step) => ExerciseQuestion.ToPrint(lesson, step, student)).ToList(),
                    _lifetime.Closed));
                StateHasChanged();
            }

            _isPreparing = false;
        }
        catch (OperationCanceledException)
        {
            // The teacher has left the page.
        }
    }

    private Task PrintAsync() => js.CallModuleAsync(PaperPicture.Module, "printWhenDrawn");
}
