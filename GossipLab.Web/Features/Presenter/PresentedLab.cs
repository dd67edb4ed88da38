using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.Presenter;

/// <summary>A lab presented to an audience. Each key press of the remote is one step in simulated time.</summary>
/// <param name="lab">The lab.</param>
public sealed class PresentedLab(Lab lab) : IPresentable
{
    private const int MaxAhead = 4;
    private const int MaxChapters = 9;

    private readonly ViewSubscribers _subscribers = new();

    /// <summary>The step of one key press.</summary>
    public StepKind Stride { get; private set; } = StepKind.Round;

    /// <inheritdoc/>
    public string Title => LibraryText.TitleOf(lab.View.Scenario);

    /// <inheritdoc/>
    public string Position => "";

    /// <inheritdoc/>
    public string NextLabel => Stride switch
    {
        StepKind.Event => UiText.Playback.Event,
        StepKind.Belief => UiText.Playback.Belief,
        _ => UiText.Playback.Round,
    };

    /// <inheritdoc/>
    public string NextId => "";

    /// <inheritdoc/>
    public IReadOnlyList<SpeakerNote> Notes
    {
        get
        {
            var view = lab.View;
            var ahead = view.Scenario.Commands.Where(timed => timed.At > view.Now).Take(MaxAhead)
                .Select(timed => new SpeakerNote(PresenterText.At(TimeText.Of(timed.At)),
                    CommandText.Of(timed.Command, view.Scenario.Payload)));
            var sentence = LibraryText.FindDescription(view.Scenario);
            return
            [
                .. sentence is null ? [] : new[] { new SpeakerNote(PresenterText.About, sentence) },
                new SpeakerNote(PresenterText.Now, UiText.Labels.Now(
                    TimeText.Of(view.Now), ClusterSummary.Of(view).Line)),
                .. ahead,
            ];
        }
    }

    /// <inheritdoc/>
    public IReadOnlyList<string> Chapters =>
        [PresenterText.Start, .. Commands.Select(timed => CommandText.Of(timed.Command, lab.View.Scenario.Payload))];

    /// <inheritdoc/>
    public int Chapter => Commands.Count(timed => timed.At <= lab.View.Now);

    // Each command of the run begins a chapter, also one that the presenter gave.
    private IEnumerable<TimedCommand> Commands => lab.View.Scenario.Commands
        .Where(timed => timed.At > Instant.Zero).DistinctBy(timed => timed.At).Take(MaxChapters - 1);

    /// <inheritdoc/>
    public Task GoToAsync(int chapter) =>
        lab.SendAsync(new JumpTo(Commands.Take(chapter).LastOrDefault()?.At ?? Instant.Zero) { ExtendsBranch = true });

    /// <inheritdoc/>
    public Task TogglePlayAsync() => lab.SendAsync(new TogglePlay());

    /// <summary>Sets the step of one key press.</summary>
    public void SetStride(StepKind stride)
    {
        Stride = stride;
        _subscribers.Notify();
    }

    /// <inheritdoc/>
    public Task NextAsync(string id) => lab.SendAsync(new StepForward(Stride));

    /// <inheritdoc/>
    public Task BackAsync() => lab.SendAsync(new StepBack(Stride));

    /// <inheritdoc/>
    public Task UpdateAsync() => Task.CompletedTask; // The page shows the lab's view directly.

    /// <inheritdoc/>
    public IDisposable Subscribe(Func<Task> changed, Visitor visitor) =>
        new CompositeSubscription(lab.Subscribe(changed, visitor), _subscribers.Add(changed, visitor));
}
