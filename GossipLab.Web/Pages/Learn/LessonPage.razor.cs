using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Features.Lessons;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Pages.Learn;

/// <summary>Finds the lesson or story of an address, and opens a lab for it.</summary>
public sealed partial class LessonPage
{
    private Lesson? _lesson;
    private Lab? _lab;
    private string? _problem;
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

        // Prerendered components are discarded after the response, so they must not open a lab.
        if (RendererInfo.IsInteractive && (_lab is null or { IsShared: true } || before != _lesson))
        {
            Open(_lesson);
        }
    }

    // After a restart the server has no imported lessons, but the visitors' browsers still store them.
    private async Task ImportAsync()
    {
        foreach (var text in await Files.ReadAsync())
        {
            await Runs.AnswerAsync(_ => Catalog.Imported.Import(text, out var _));
        }

        FindLesson();
    }

    private void Open(Lesson lesson)
    {
        try
        {
            _lab = OpenLab(new LessonLink(lesson, _index));
        }
        catch (LabLimitException limit)
        {
            (_lab, _problem) = (null, limit.Message);
        }
    }

    // On a full server all learners of a step share one run. It ends where the question is answered, and repeats.
    private Lab OpenLab(LessonLink link)
    {
        try
        {
            return Labs.Open(link.Scenario, new LabStart { IsPlaying = false }, Visitor);
        }
        catch (LabLimitException) when (link.Lesson.Story is null)
        {
            return Labs.Share(link.Scenario, () =>
            {
                var scene = new LessonAttempt(link.Step, link.Scenario).OwnScene;
                return new LabStart { Pace = scene.Pace, RepeatsAfter = scene.End };
            });
        }
    }

    private Task NoteAsync(int index)
    {
        _done.Add(index);
        return Progress.SaveAsync(Name, index);
    }
}
