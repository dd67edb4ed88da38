using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes.Activities;

/// <summary>The class follows a story or lesson: projector and phones show the slides of its player.</summary>
internal class CourseActivity(ActivityHost host, Lesson lesson) : ClassActivity(host)
{
    private IDisposable? _subscription;

    protected Lesson Lesson => lesson;

    protected CoursePlayer Player { get; private set; } = null!; // Set when the activity is opened.

    public override async Task OpenAsync()
    {
        var lab = Begin(lesson.FirstScenario, LabStart.Paused);
        var content = Saved.Content;
        var position = PositionOf(content.Step) with { Choices = content.Choices };
        Player = new CoursePlayer(
            CreateCourse(), lab, position with { HasBegun = position.HasBegun || content.HasActed });
        _subscription = Player.Subscribe(NotifyAsync, new Visitor { IsConnected = false });
        await Player.Opened;
        Keep();
    }

    public override async Task<ClassView> DescribeAsync()
    {
        await Player.UpdateAsync();
        var slide = Player.Slide;
        var place = ClassText.Place(lesson.Title, slide.Index + 1, lesson.StepCount);
        var page = new ClassPage(Saved.Content.Kind, place, slide.Title, slide.Text)
        {
            Phase = slide.Phase switch
            {
                SlidePhase.Waiting => ClassPhase.Waiting,
                SlidePhase.Running => ClassPhase.Running,
                _ => ClassPhase.Result,
            },
            Result = slide.Result,
            KeyPoint = slide.KeyPoint,
            Stage = slide.Scene is null ? null : StagePage.Of(Own, slide),
            CanBranch = slide.Scene is not null,
        };
        return new ClassView(page)
        {
            Steps = lesson.Story is { } story ? [.. story.Steps.Select(step => step.Title)] : lesson.Chapters,

            // The teacher has a button of its own for the next step.
            Action = slide.Next is { Kind: not SlideActionKind.NextStep } next ? new(next.Id, next.Label) : null,
            Chosen = slide.Chosen?.Index,
            Lab = slide.Scene is null ? null : Own,
            Slide = slide,
            Problem = Player.Refusal?.Text,
        };
    }

    public override Task GoToAsync(int step) => SendAsync(new CourseRequest.GoTo(PositionOf(step)));

    public override Task AdvanceAsync(string actionId) => SendAsync(new CourseRequest.Next(actionId));

    public override Task ChooseAsync(NodeId node) => SendAsync(new CourseRequest.Choose(node));

    public override void Dispose()
    {
        _subscription?.Dispose();
        base.Dispose();
    }

    protected virtual Course CreateCourse() => Course.Of(lesson);

    /// <summary>Returns the position at which a step opens.</summary>
    protected virtual CoursePosition PositionOf(int step) => new(step);

    /// <summary>Stores the position of the player in the class.</summary>
    protected virtual void Keep()
    {
        var position = Player.Slide.Position;
        Saved.Content = Saved.Content with
        {
            Step = position.Step,
            Choices = position.Choices ?? "",
            HasActed = lesson.Story is not null && position.HasBegun,
        };
    }

    private async Task SendAsync(CourseRequest request)
    {
        await Player.SendAsync(request);
        Keep();
    }
}
