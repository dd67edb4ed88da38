using System.Diagnostics;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes.Activities;

/// <summary>
/// What a class does. An activity keeps its place in the <see cref="SavedClass"/>, and continues from there when it is
/// opened. Its class calls one method at a time.
/// </summary>
/// <param name="host">The class.</param>
internal abstract class ClassActivity(ActivityHost host) : IDisposable
{
    /// <summary>The teacher's lab; null if the activity has none.</summary>
    public Lab? Lab => Held?.Lab;

    /// <summary>The teacher's lab, in an activity that has opened one.</summary>
    protected Lab Own => Lab ?? throw new UnreachableException("the activity has no lab");

    protected ActivityHost Host => host;

    protected SavedClass Saved => host.Saved;

    protected ClassLab? Held { get; private set; }

    /// <summary>Returns the activity for the content of a class; null if its lesson does not exist.</summary>
    public static ClassActivity? Create(ActivityHost host)
    {
        var content = host.Saved.Content;
        var lesson = host.Server.Lessons.Find(content.Slug);
        if (lesson is null && content.File is { } file)
        {
            host.Server.Lessons.Imported.Import(file, out lesson);
        }

        return (content.Kind, lesson) switch
        {
            (ActivityKind.Nodes, _) => new NodeActivity(host),
            (ActivityKind.Lab, _) => new LabActivity(host),
            (ActivityKind.Story, { Story: not null }) => new CourseActivity(host, lesson),
            (ActivityKind.Lesson, { Story: null }) => new PredictionActivity(host, lesson),
            (ActivityKind.Exercise, { Story: null }) => new ExerciseActivity(host, lesson),
            _ => null,
        };
    }

    /// <exception cref="LabLimitException">The server has no room for the run.</exception>
    public abstract Task OpenAsync();

    /// <summary>Returns what the projector shows now.</summary>
    public abstract Task<ClassView> DescribeAsync();

    /// <summary>Returns what a student sees besides, at the moment of the last <see cref="DescribeAsync"/>.</summary>
    public virtual StudentPage PageOf(Seat seat) => new();

    /// <returns>Null, or the reason why nothing has changed.</returns>
    public virtual Task<Refusal?> ActAsync(Seat seat, StudentRequest request) =>
        Task.FromResult<Refusal?>(
            request.Action == StudentAction.Answer ? ClassRefusals.TooLate : ClassRefusals.NotNow);

    /// <summary>Stores what has changed without a request.</summary>
    /// <returns>Whether anything had changed.</returns>
    public virtual Task<bool> SaveAsync() => Task.FromResult(false);

    public virtual Task GoToAsync(int step) => Task.CompletedTask;

    /// <summary>Does what the button with an id says; nothing if the activity has gone on since it was shown.</summary>
    public virtual Task AdvanceAsync(string actionId) => Task.CompletedTask;

    public virtual Task RepeatAsync() => Task.CompletedTask;

    public virtual Task ChooseAsync(NodeId node) => Task.CompletedTask;

    public virtual void Dispose() => Held?.Close();

    /// <summary>Opens the teacher's lab, in place of an earlier one.</summary>
    protected Lab Begin(Scene scene, LabStart start) =>
        Hold(new ClassLab(host.Server.Labs, scene, start, NotifyAsync));

    /// <summary>Opens a saved lab as the teacher's; null if there is none.</summary>
    protected Lab? Restore(string? text) =>
        ClassLab.Restore(host.Server.Labs, text, NotifyAsync) is { } lab ? Hold(lab) : null;

    protected Task NotifyAsync()
    {
        host.Changed();
        return Task.CompletedTask;
    }

    private Lab Hold(ClassLab lab)
    {
        Held?.Close();
        Held = lab;
        return lab.Lab;
    }
}

/// <summary>What an activity uses of its class.</summary>
/// <param name="Saved">The stored state.</param>
/// <param name="Roster">The students.</param>
/// <param name="Runs">The runs of single students.</param>
/// <param name="Server">The parts of the server.</param>
/// <param name="Changed">Asks for a refresh of the screens; any thread may call it.</param>
internal sealed record ActivityHost(
    SavedClass Saved, Roster Roster, StudentRuns Runs, ClassHost Server, Action Changed);
