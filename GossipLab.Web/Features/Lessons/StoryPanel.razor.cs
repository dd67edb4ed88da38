using GossipLab.Operations.Storytelling;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Views.Links;
using GossipLab.Views.Why;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Lessons;

/// <summary>A step of a story beside the stage: its text, its action, and what the action produced.</summary>
public sealed partial class StoryPanel(IJSRuntime js)
{
    private const string HeadingId = "story-step";
    private const string StateId = "story-state";

    private (int Index, SlidePhase Phase)? _shown;

    /// <summary>A step of a story.</summary>
    [Parameter, EditorRequired]
    public Slide Slide { get; set; } = null!;

    /// <summary>The processes on which the story runs; null if it is simulated.</summary>
    [Parameter]
    public RealStory? Real { get; set; }

    /// <summary>Raised with what the reader asks of the player.</summary>
    [Parameter]
    public EventCallback<CourseRequest> Requested { get; set; }

    /// <summary>Raised when the reader wants new processes that go through the story up to this step.</summary>
    [Parameter]
    public EventCallback AgainPressed { get; set; }

    /// <summary>Explains the result of the step. Without a handler there is no button.</summary>
    [Parameter]
    public EventCallback WhyPressed { get; set; }

    /// <summary>The label of the button that explains the result.</summary>
    [Parameter]
    public string WhyText { get; set; } = "";

    /// <summary>The story that is offered at the end of this one; null for none.</summary>
    [Parameter]
    public Lesson? Following { get; set; }

    /// <summary>Content below the result, such as the rule that is running.</summary>
    [Parameter]
    public RenderFragment? ChildContent { get; set; }

    private Story Story => Slide.Lesson.Story!; // The screen shows this panel only for a story.

    private string NextAddress => Slide.IsLast ? PageRoutes.Learn : LessonPath.AddressOf(Slide, Slide.Index + 1);

    private string Place => LessonText.Stories.Place(Slide.Chapter + 1,
        Slide.Index - Story.FirstStepOf(Slide.Chapter) + 1, Story.Steps.Count(step => step.Chapter == Slide.Chapter));

    // The button of a step disappears when it is pressed, so the focus moves to the result.
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        var before = _shown;
        _shown = (Slide.Index, Slide.Phase);
        if (before != _shown)
        {
            await js.MoveFocusAsync(before?.Index == Slide.Index ? StateId : HeadingId, firstRender);
        }
    }

    private string Progress(RealStory real) => LessonText.Stories.Preparing(
        Math.Min(real.PlayedCount + 1, Slide.Index), Slide.Index,
        Story.Steps[Math.Min(real.PlayedCount, Slide.Index)].Title);
}
