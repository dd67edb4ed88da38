using GossipLab.Core.Hosting;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Expressions;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Courses;

/// <summary>
/// Plays a lesson or story in a lab, and publishes a <see cref="Courses.Slide"/>. It takes one request at a time, from
/// any thread; a request does not wait for the jump of an earlier one.
/// </summary>
public sealed class CoursePlayer
{
    // The end of one of several runs stays in view for this time.
    private static readonly TimeSpan BetweenScenes = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly Course _course;
    private readonly CourseCursor _cursor;
    private volatile Slide _slide;
    private volatile bool _hasShownScene; // Until then the lab has the run with which it was opened.
    private string? _delayedAction;

    /// <summary>Opens a step, and begins to show it in a lab.</summary>
    /// <param name="course">The steps.</param>
    /// <param name="lab">The lab, whose run is replaced at every step.</param>
    /// <param name="position">The first step.</param>
    public CoursePlayer(Course course, Lab lab, CoursePosition position)
    {
        _course = course;
        _cursor = new CourseCursor(course);
        Lab = lab;
        var requests = _cursor.Apply(new CourseRequest.GoTo(position));
        _slide = _cursor.Describe();
        Opened = ShowAsync(requests);
    }

    /// <summary>Completes when the lab shows the first step.</summary>
    public Task Opened { get; }

    /// <summary>The lab.</summary>
    public Lab Lab { get; }

    /// <summary>The clock by which the runs of a step follow each other; null if each waits for "next".</summary>
    public TimeProvider? SceneClock { get; init; }

    /// <summary>What is shown, as of the last request or <see cref="UpdateAsync"/>.</summary>
    public Slide Slide => _slide;

    /// <summary>The cluster on the stage; null before its first node has started, or the lab has any scene.</summary>
    public IClusterSession? Session => _slide.Scene is not null && _hasShownScene ? Lab : _course.Cluster;

    /// <summary>Why the lab has not carried out the last request; null if it has.</summary>
    public Refusal? Refusal { get; private set; }

    /// <summary>Calls a page when the lab or the course has changed, until the result is disposed.</summary>
    /// <param name="changed">Calls <see cref="UpdateAsync"/> and draws the slide.</param>
    /// <param name="visitor">The visitor who has the page open; null for one that counts as connected.</param>
    public IDisposable Subscribe(Func<Task> changed, Visitor? visitor = null) =>
        new CompositeSubscription(Lab.Subscribe(changed, visitor), _course.Subscribers.Add(changed, visitor));

    /// <summary>Carries out a request. It completes when the lab has arrived and the slide shows that.</summary>
    public Task SendAsync(CourseRequest request)
    {
        lock (_gate)
        {
            var requests = _cursor.Apply(request);
            Publish(null);
            return ShowAsync(requests); // Within the lock, so that the lab gets the requests in the same order.
        }
    }

    /// <summary>Publishes the slide for the moment that the lab shows now.</summary>
    public async Task UpdateAsync()
    {
        var before = _slide;
        var counters = await ReadCountersAsync(before);
        lock (_gate)
        {
            var view = Lab.View;
            var shown = Lab.IsShared ? _cursor.Scene : view.Scene;
            _hasShownScene |= ReferenceEquals(shown, _cursor.Scene) && view.Status != LabStatus.Moving;
            _cursor.Note(shown, view.HasEnded);
            Publish(ReferenceEquals(before.Scene, _cursor.Scene) ? counters : null);
            if (SceneClock is { } clock && _slide.Next is { Kind: SlideActionKind.NextScene, Id: var id }
                && _delayedAction != id)
            {
                _delayedAction = id;
                ContinueLaterAsync(id, clock).Observe();
            }
        }
    }

    private async Task ShowAsync(IReadOnlyList<PlaybackRequest> requests)
    {
        var scene = _cursor.Scene;
        var result = PlaybackResult.Done;
        if (requests.Count > 0 && !Lab.IsShared)
        {
            result = await Lab.SendAsync(requests);
            Refusal = result.Refusal;
        }

        // A shared lab cannot jump, and a run that the server refuses has no end to wait for.
        if (requests is [.., JumpTo] && (Lab.IsShared || result.Refusal is not null))
        {
            lock (_gate)
            {
                _cursor.Note(scene, hasEnded: true);
            }
        }

        await UpdateAsync();
        _course.Subscribers.Notify();
    }

    private void Publish(IReadOnlyList<LabeledText>? counters)
    {
        var slide = _cursor.Describe();
        var earlier = ReferenceEquals(slide.Attempt, _slide.Attempt) ? _slide.Counters : [];
        _slide = slide with { Counters = counters ?? earlier };
    }

    private async Task ContinueLaterAsync(string actionId, TimeProvider clock)
    {
        await Task.Delay(BetweenScenes, clock);
        _delayedAction = null;
        await SendAsync(new CourseRequest.Next(actionId));
    }

    private async Task<IReadOnlyList<LabeledText>> ReadCountersAsync(Slide slide)
    {
        if (slide.Attempt?.Step.View.Counters is not { Count: > 0 } counters)
        {
            return [];
        }

        try
        {
            return await Lab.ReadAsync(
                run => counters.Select(counter => new LabeledText(counter.Label, Measure(counter, run))).ToList());
        }
        catch (LabLimitException)
        {
            return []; // The lab is closed, and its view says so at the next request.
        }
    }

    private static string Measure(LessonCounter counter, LabRun run)
    {
        try
        {
            return Phrase.FormatNumber(counter.Number.ValueIn(run.Observations).Number);
        }
        catch (ExpressionException)
        {
            return "–";
        }
    }
}
