using System.Diagnostics.CodeAnalysis;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Teaching.Storytelling;

namespace GossipLab.Teaching.Classes.Activities;

/// <summary>The class follows a story.</summary>
internal sealed class StoryActivity(ActivityHost host, Lesson lesson, Story story) : ClassActivity(host)
{
    [SuppressMessage("Usage", "CA2213", Justification = "A simulated player holds only the lab, which is closed.")]
    private SimulatedStoryPlayer _player = null!; // Set when the activity is opened.

    public override async Task OpenAsync()
    {
        var content = Saved.Content;
        var lab = Begin(story.Steps[0].NewCluster!, new LabStart { IsPlaying = false }); // A first step has a cluster.
        _player = new SimulatedStoryPlayer(story, lab) { Choices = content.Choices };
        await _player.GoToAsync(content.Step);
        if (content.HasActed)
        {
            await _player.ActAsync();
            await _player.SkipAsync();
        }

        Keep();
    }

    public override Task<ClassView> DescribeAsync()
    {
        var (step, phase, scene) = (_player.Step, _player.Phase, _player.Scene);
        var page = new ClassPage(
            ActivityKind.Story, PlaceIn(lesson, _player.Index), step.Title, _player.Before.Fill(step.Text))
        {
            Phase = phase switch
            {
                StoryPhase.Waiting => ClassPhase.Waiting,
                StoryPhase.Running => ClassPhase.Running,
                _ => ClassPhase.Result,
            },
            Result = _player.Outcome is not { } outcome || phase == StoryPhase.Running ? ""
                : outcome.Problem is { } problem ? LessonText.Stories.Failed(problem) : outcome.State.Fill(step.Result),
            KeyPoint = phase == StoryPhase.Done && _player.Index + 1 == story.Steps.Count ? lesson.Takeaway : "",
            Stage = scene is null ? null
                : StagePage.Of(_player.Lab) with { Places = step.Chapter == 0 ? story.Places : 0 },
            CanBranch = scene is not null,
        };
        return Task.FromResult(new ClassView(page)
        {
            Steps = [.. story.Steps.Select(one => one.Title)],
            Action = phase == StoryPhase.Waiting ? _player.Before.Fill(step.Button ?? "")
                : phase == StoryPhase.Running ? LessonText.Skip : null,
            Chosen = _player.CanChoose ? _player.Before.Node.Index : null,
            Lab = scene is null ? null : _player.Lab,
            Scene = scene is null ? null : new LessonScene(scene.Scenario, scene.Start, scene.End, Pace.Watchable),
        });
    }

    public override async Task GoToAsync(int step)
    {
        await _player.GoToAsync(step);
        Keep();
    }

    public override async Task AdvanceAsync()
    {
        await (_player.Phase == StoryPhase.Waiting ? _player.ActAsync() : _player.SkipAsync());
        Keep();
    }

    public override Task TogglePlayAsync() => _player.TogglePlayAsync();

    public override Task ChooseAsync(NodeId node)
    {
        _player.Choose(node);
        Keep();
        return Task.CompletedTask;
    }

    private void Keep() => Saved.Content = Saved.Content with
    {
        Step = _player.Index,
        Choices = _player.Choices,
        HasActed = _player.Phase != StoryPhase.Waiting,
    };
}
