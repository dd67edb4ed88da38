using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Courses;

namespace GossipLab.Teaching.Classes;

/// <summary>A run that one student controls: a branch of the teacher's run, or a run of an exercise.</summary>
/// <param name="lab">The lab of the run.</param>
/// <param name="exercise">The player of an exercise, whose run cannot be changed; null for a branch.</param>
internal sealed class StudentRun(ClassLab lab, CoursePlayer? exercise = null)
{
    private const long MaxMs = 365 * TimeSpan.MillisecondsPerDay;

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

    /// <summary>Carries out an action on the run. It completes when the run has arrived.</summary>
    /// <returns>Null, or the reason why nothing has changed.</returns>
    public async Task<Refusal?> ActAsync(StudentRequest request)
    {
        PlaybackRequest[] requests = request.Action switch
        {
            StudentAction.Play => [new TogglePlay()],
            StudentAction.Jump => [new JumpTo(Instant.FromMilliseconds(Math.Clamp(request.Number, 0, MaxMs)))],
            _ when IsBranch && CommandOf(request, new NodeId(request.Node)) is { } command =>
                [new PostCommand(command), new Play()],
            _ => [],
        };
        return requests.Length == 0 ? ClassRefusals.NotNow : (await lab.Lab.SendAsync(requests)).Refusal;
    }

    public async Task<RunPage> DescribeAsync()
    {
        var stage = StagePage.Of(lab.Lab);
        if (exercise is not null)
        {
            await exercise.UpdateAsync();
            stage = StagePage.OfExercise(lab.Lab, exercise.Slide);
        }

        var view = lab.Lab.View;
        var start = IsBranch ? null : view.Scene.Start;
        var end = view.Scene.End ?? view.Timeline.Branch.Edge;
        return new RunPage(stage, view.IsPlaying, start?.Milliseconds ?? 0, view.Now.Milliseconds, end.Milliseconds,
            view.Nodes, string.Concat(view.NodeRows.Select(LetterOf)));
    }

    public void Close() => lab.Close();

    private static char LetterOf(ClusterNode node) => node switch
    {
        { IsUp: false } => 'd',
        { Process: ProcessState.Paused } => 'p',
        _ => 'r',
    };
}
