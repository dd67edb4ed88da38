using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Pages.Learn;

/// <summary>Finds the lesson or story of an address, and opens a lab for it.</summary>
public sealed partial class LessonPage : IDisposable
{
    private readonly PageLifetime _lifetime = new();
    private Lesson? _lesson;
    private PageLab? _own;
    private string? _read;
    private HashSet<int> _done = [];
    private int _index;

    /// <summary>The slug of the lesson; null for the built-in story.</summary>
    [Parameter]
    public string? Slug { get; set; }

    /// <summary>The number of the step, from 1.</summary>
    [Parameter]
    public int? Step { get; set; }

    [Inject]
    private LessonCatalog Catalog { get; set; } = null!;

    [Inject]
    private LessonProgress Progress { get; set; } = null!;

    [Inject]
    private LessonFiles Files { get; set; } = null!;

    [Inject]
    private VisitorRuns Runs { get; set; } = null!;

    [Inject]
    private LabDirectory Labs { get; set; } = null!;

    [Inject]
    private Visitor Visitor { get; set; } = null!;

    private string Name => Slug ?? Catalog.Stories[0].Slug;

    private bool IsOwn => Name.StartsWith(ImportedLessons.Prefix, StringComparison.Ordinal);

    public void Dispose() => _lifetime.Dispose();

    protected override void OnParametersSet() => FindLesson();

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_read != Name)
        {
            _read = Name;
            if (_lesson is null && IsOwn)
            {
                await ImportAsync();
            }

            _done = [.. (await Progress.ReadAsync()).GetValueOrDefault(Name, [])];
            StateHasChanged();
        }
    }

    private void FindLesson()
    {
        var before = _lesson;
        _lesson = Catalog.Find(Name);
        if (_lesson is null)
        {
            return;
        }

        _index = Math.Clamp((Step ?? 1) - 1, 0, _lesson.StepCount - 1);
        if (RendererInfo.IsInteractive && (_own?.Lab is null or { IsShared: true } || before != _lesson))
        {
            Open(_lesson);
        }
    }

    // After a restart the server has no imported lessons, but the visitors' browsers still store them.
    private async Task ImportAsync()
    {
        foreach (var text in await Files.ReadAsync())
        {
            await Runs.AnswerAsync(_ => Catalog.Imported.Import(text, out var _), _lifetime.Closed);
        }

        FindLesson();
    }

    // On a full server all learners of a step share one run. It ends where the question is answered, and repeats.
    private void Open(Lesson lesson)
    {
        _own = new PageLab(Labs, Visitor);
        if (lesson.Steps.ElementAtOrDefault(_index) is { } step)
        {
            _own.OpenOrShare(step.Scenario, LabStart.Paused, () => new LessonAttempt(step, step.Scenario).OwnScene);
        }
        else
        {
            _own.Open(lesson.FirstScenario, LabStart.Paused);
        }
    }

    private Task NoteAsync(int index)
    {
        _done.Add(index);
        return Progress.SaveAsync(Name, index);
    }
}
