using GossipLab.Core.Primitives;
using GossipLab.Services.Labs;
using GossipLab.Services.Visitors;

namespace GossipLab.Web.Features.Compare;

/// <summary>
/// Two labs that always show the same simulated time. Both are first played to the end of the comparison, so that every
/// time can be selected.
/// </summary>
public sealed class LabPair(ComparePair pair, Lab first, Lab second) : IDisposable
{
    private readonly List<IDisposable> _subscriptions = [];

    /// <summary>The compared runs.</summary>
    public ComparePair Pair => pair;

    /// <summary>The lab on the left.</summary>
    public Lab First => first;

    /// <summary>The lab on the right.</summary>
    public Lab Second => second;

    /// <summary>Whether both labs have been played to the end once.</summary>
    public bool IsReady { get; private set; }

    /// <summary>The views of both labs at the end, with the whole curves; empty until <see cref="IsReady"/>.</summary>
    public IReadOnlyList<LabView> Ends { get; private set; } = [];

    /// <summary>Whether both labs play as soon as they are ready. Default false.</summary>
    public bool PlaysAtOnce { get; init; }

    /// <summary>Whether at least one of the labs is playing.</summary>
    public bool IsPlaying => IsReady
        && (first.View.Status == LabStatus.Live || second.View.Status == LabStatus.Live);

    /// <summary>The simulated time that is shown.</summary>
    public Instant Now => first.View.Now < second.View.Now ? first.View.Now : second.View.Now;

    /// <summary>Playback speed in simulated seconds per second.</summary>
    public double Speed { get; private set; } = 1;

    /// <summary>Length of one step: half a gossip interval.</summary>
    public TimeSpan StepLength => pair.First.Scenario.Node.Dissemination.Interval / 2;

    /// <summary>Calls a function whenever the view of either lab changes.</summary>
    /// <param name="changed">Renders the latest views; completes when they are rendered.</param>
    /// <param name="visitor">The visitor who owns the page.</param>
    public void Watch(Func<Task> changed, Visitor? visitor = null)
    {
        _subscriptions.Add(first.Subscribe(changed, visitor));
        _subscriptions.Add(second.Subscribe(changed, visitor));
    }

    /// <summary>Moves both labs back to the start once both have been played to the end.</summary>
    public async Task UpdateAsync()
    {
        if (!IsReady && HasEnded(first) && HasEnded(second))
        {
            (IsReady, Ends) = (true, [first.View, second.View]);
            await GoAsync(Instant.Zero);
            await (PlaysAtOnce ? PlayAsync() : Task.CompletedTask);
        }
    }

    /// <summary>Moves both labs to a time and pauses them there.</summary>
    public async Task GoAsync(Instant moment)
    {
        var at = moment < Instant.Zero ? Instant.Zero : moment > pair.Until ? pair.Until : moment;
        await Task.WhenAll(first.ScrubAsync(at).AsTask(), second.ScrubAsync(at).AsTask());
    }

    /// <summary>Plays both labs, or pauses both at the same time.</summary>
    public async Task ToggleAsync()
    {
        if (IsPlaying)
        {
            await Task.WhenAll(first.PauseAsync().AsTask(), second.PauseAsync().AsTask());
            await GoAsync(Now);
            return;
        }

        if (Now >= pair.Until)
        {
            await GoAsync(Instant.Zero);
        }

        await PlayAsync();
    }

    /// <summary>Sets the playback speed of both labs.</summary>
    public Task SetSpeedAsync(double speed)
    {
        Speed = speed;
        return Task.WhenAll(
            first.SetPaceAsync(Pace.At(speed)).AsTask(), second.SetPaceAsync(Pace.At(speed)).AsTask());
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        foreach (var subscription in _subscriptions)
        {
            subscription.Dispose();
        }

        _subscriptions.Clear();
    }

    private Task PlayAsync() => Task.WhenAll(
        first.PlayToAsync(pair.Until, Pace.At(Speed)).AsTask(),
        second.PlayToAsync(pair.Until, Pace.At(Speed)).AsTask());

    private bool HasEnded(Lab lab) => lab.View.Status == LabStatus.Paused && lab.View.Now >= pair.Until;
}
