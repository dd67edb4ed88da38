using GossipLab.Labs.Scheduling;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Pages.Learn;

/// <summary>A printable lesson: the questions, and the answers on a separate page.</summary>
public sealed partial class HandoutPage(LessonCatalog catalog, VisitorRuns runs) : IDisposable
{
    private readonly PageLifetime _lifetime = new();
    private Lesson? _lesson;
    private IReadOnlyList<HandoutAnswer>? _answers;

    [Parameter]
    public string Slug { get; set; } = "";

    public void Dispose() => _lifetime.Dispose();

    protected override void OnParametersSet() => _lesson = catalog.Find(Slug) is { Story: null } found ? found : null;

    // The runs are played after the questions are rendered.
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender && _lesson is { } lesson)
        {
            _answers = await runs.AnswerAsync(_ => lesson.Steps.Select(HandoutAnswer.Of).ToList(), _lifetime.Closed);
            StateHasChanged();
        }
    }
}
