using GossipLab.Services.Labs;
using GossipLab.Services.Lessons;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Visitors;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Scenarios;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Pages;

/// <summary>A lesson beside a lab.</summary>
public sealed partial class LessonPage
{
    private Lesson? _lesson;
    private LabLink? _link;
    private Lab? _lab;
    private string? _problem;
    private string? _read;
    private HashSet<int> _done = [];
    private int _index;

    [Parameter]
    public string Slug { get; set; } = "";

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

    private bool IsOwn => Slug.StartsWith(ImportedLessons.Prefix, StringComparison.Ordinal);

    protected override void OnParametersSet() => FindLesson();

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_read != Slug)
        {
            _read = Slug;
            if (_lesson is null && IsOwn)
            {
                await ImportAsync();
            }

            _done = [.. (await Progress.ReadAsync()).GetValueOrDefault(Slug, [])];
            StateHasChanged();
        }
    }

    private void FindLesson()
    {
        var before = _lesson;
        _lesson = Catalog.Find(Slug);
        if (_lesson is null)
        {
            return;
        }

        _index = Math.Clamp((Step ?? 1) - 1, 0, _lesson.Steps.Count - 1);
        var step = _lesson.Steps[_index];
        _link = _link is null ? null : _link with { Scenario = step.Scenario, Tab = TabOf(step) };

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
            _link = new LabLink
            {
                Scenario = lesson.Steps[_index].Scenario,
                Plays = false,
                Tab = TabOf(lesson.Steps[_index]),
            };
            _lab = OpenLab(lesson.Steps[_index], _link);
        }
        catch (LabLimitException limit)
        {
            _problem = limit.Message;
        }
    }

    // A selected node is shown in its panel.
    private static string? TabOf(LessonStep step) => step.View.Panel ?? (step.View.Node is null ? null : "node");

    // On a full server all learners of a step share one run. It ends where the question is answered, and repeats.
    private Lab OpenLab(LessonStep step, LabLink link)
    {
        try
        {
            return Labs.Open(link.Scenario, link.Start, Visitor);
        }
        catch (LabLimitException)
        {
            return Labs.Share(link.Scenario, () =>
            {
                var play = new LessonAttempt(step, step.Scenario);
                play.Play(null);
                return new LabStart { Pace = play.Pace, RepeatsAfter = play.EndsAt };
            });
        }
    }

    private Task NoteAsync(int index)
    {
        _done.Add(index);
        return Progress.SaveAsync(Slug, index);
    }
}
