using GossipLab.Operations.Storytelling;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Storytelling;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Lessons;

/// <summary>A step of a story beside the stage: its text, its action, and what the action produced.</summary>
public sealed partial class StoryPanel(IJSRuntime js)
{
    private const string HeadingId = "story-step";
    private const string StateId = "story-state";

    private (int Index, StoryPhase Phase)? _shown;

    [Parameter, EditorRequired]
    public Lesson Lesson { get; set; } = null!;

    [Parameter, EditorRequired]
    public StoryPlayer Player { get; set; } = null!;

    [Parameter]
    public EventCallback ActionPressed { get; set; }

    [Parameter]
    public EventCallback SkipPressed { get; set; }

    /// <summary>Raised when the reader wants new processes that go through the story up to this step.</summary>
    [Parameter]
    public EventCallback AgainPressed { get; set; }

    /// <summary>Explains the result of the step. Without a handler there is no button.</summary>
    [Parameter]
    public EventCallback WhyPressed { get; set; }

    /// <summary>The label of the button that explains the result.</summary>
    [Parameter]
    public string WhyText { get; set; } = "";

    /// <summary>Content below the result, such as the rule that is running.</summary>
    [Parameter]
    public RenderFragment? ChildContent { get; set; }

    private RealStoryPlayer? Real => Player as RealStoryPlayer;

    private bool IsLast => Player.Index + 1 == Lesson.StepCount;

    private string NextAddress =>
        IsLast ? PageRoutes.Learn : PageRoutes.StoryStep(Lesson.Slug, Player.Index + 1, Player.Choices);

    private string Place => LessonText.Stories.Place(Player.Step.Chapter + 1,
        Player.Index - Player.Story.FirstStepOf(Player.Step.Chapter) + 1,
        Player.Story.Steps.Count(step => step.Chapter == Player.Step.Chapter));

    // The button of a step disappears when it is pressed, so the focus moves to the result.
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        var before = _shown;
        _shown = (Player.Index, Player.Phase);
        if (before != _shown)
        {
            await js.MoveFocusAsync(before?.Index == Player.Index ? StateId : HeadingId);
        }
    }

    private static string Progress(RealStoryPlayer player) => LessonText.Stories.Preparing(
        Math.Min(player.PlayedCount + 1, player.Index), player.Index,
        player.Story.Steps[Math.Min(player.PlayedCount, player.Index)].Title);
}
