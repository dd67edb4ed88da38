using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes;

/// <summary>A run that one student controls: a branch of the teacher's run, or a run of an exercise.</summary>
/// <param name="lab">The lab of the run.</param>
/// <param name="exercise">The player of an exercise, whose run cannot be changed; null for a branch.</param>
internal sealed class StudentRun(ClassLab lab, LessonPlayer? exercise = null)
{
    public ClassLab Lab => lab;

    public bool IsBranch => exercise is null;

    /// <summary>Returns the command for an action on a node; null for other actions.</summary>
    public static ClusterCommand? CommandOf(StudentRequest request, NodeId node) => request.Action switch
    {
        StudentAction.Set => new SetValue(node, request.Number),
        StudentAction.Crash => new KillNode(node),
        StudentAction.Pause => new PauseNode(node, null),
        StudentAction.Resume => new ResumeNode(node),
        StudentAction.Restart => new RestartNode(node, KeepDisk: false),
        _ => null,
    };

    /// <returns>Null, or the reason why nothing has changed.</returns>
    public async Task<string?> ActAsync(StudentRequest request)
    {
        var (own, view) = (lab.Lab, lab.Lab.View);
        switch (request.Action)
        {
            case StudentAction.Play when exercise is not null:
                await exercise.TogglePlayAsync();
                return null;
            case StudentAction.Play:
                await (view.Status == LabStatus.Paused ? own.PlayAsync() : own.PauseAsync());
                return null;
            case StudentAction.Scrub:
                var last = (long)Math.Ceiling(view.Timeline.Branch.Edge.Milliseconds);
                await own.ScrubAsync(Instant.Zero + TimeSpan.FromMilliseconds(Math.Clamp(request.Number, 0, last)));
                return null;
            case var _ when IsBranch && CommandOf(request, new NodeId(request.Node)) is { } command:
                var error = await own.PostAsync(command);
                await (error is null ? own.PlayAsync() : default);
                return error;
            default:
                return ClassText.NotNow;
        }
    }

    public async Task<RunPage> DescribeAsync()
    {
        var stage = exercise is null ? StagePage.Of(lab.Lab) : await StagePage.OfAsync(exercise);
        var view = lab.Lab.View;
        var states = view.NodeRows.Select(node => !node.IsUp ? 'd' : node.Process == ProcessState.Paused ? 'p' : 'r');
        return new RunPage(stage, view.Status != LabStatus.Paused, exercise?.Scene.Start.Milliseconds ?? 0,
            view.Now.Milliseconds, (exercise?.Scene.End ?? view.Timeline.Branch.Edge).Milliseconds, view.Nodes,
            string.Concat(states));
    }

    public void Close() => lab.Close();
}
