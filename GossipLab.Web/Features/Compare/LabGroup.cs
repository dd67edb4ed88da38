using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;

namespace GossipLab.Web.Features.Compare;

/// <summary>
/// Labs that always show the same simulated time. All are first played to the end of the comparison, so that every time
/// can be selected.
/// </summary>
/// <param name="labs">The labs, each started with <see cref="StartOf"/>; at least one.</param>
/// <param name="until">The end of the comparison.</param>
public sealed class LabGroup(IReadOnlyList<Lab> labs, Instant until) : IDisposable
{
    private readonly List<IDisposable> _subscriptions = [];
    private bool _playsNext;

    /// <summary>The labs, from left to right.</summary>
    public IReadOnlyList<Lab> Labs => labs;

    /// <summary>The first time that is shown. Default zero.</summary>
    public Instant From { get; init; }

    /// <summary>The last time that is shown.</summary>
    public Instant Until => until;

    /// <summary>Whether all labs have been played to the end once.</summary>
    public bool IsReady { get; private set; }

    /// <summary>The views of the labs at the end, with the whole curves; empty until <see cref="IsReady"/>.</summary>
    public IReadOnlyList<LabView> Ends { get; private set; } = [];

    /// <summary>Whether the labs play as soon as they are ready. Default false.</summary>
    public bool PlaysAtOnce { get; init; }

    /// <summary>Whether at least one of the labs is playing.</summary>
    public bool IsPlaying => IsReady && (_playsNext || labs.Any(lab => lab.View.Status == LabStatus.Live));

    /// <summary>The simulated time that is shown; <see cref="From"/> while a lab has not got that far.</summary>
    public Instant Now => labs.Min(lab => lab.View.Now) is var earliest && earliest > From ? earliest : From;

    /// <summary>Playback speed in simulated seconds per second.</summary>
    public double Speed { get; private set; } = 1;

    /// <summary>Length of one step: half a gossip interval.</summary>
    public TimeSpan StepLength => labs[0].View.InitialScenario.Node.Dissemination.Interval / 2;

    /// <summary>Returns how a lab of a group starts.</summary>
    /// <param name="until">The end of the comparison.</param>
    public static LabStart StartOf(Instant until) => new() { IsPlaying = false, PauseAt = until };

    /// <summary>Calls a function whenever the view of a lab changes.</summary>
    /// <param name="changed">Renders the latest views; completes when they are rendered.</param>
    /// <param name="visitor">The visitor who owns the page.</param>
    public void Watch(Func<Task> changed, Visitor? visitor = null) =>
        _subscriptions.AddRange(labs.Select(lab => lab.Subscribe(changed, visitor)));

    /// <summary>
    /// Moves the labs back to the start once all have been played to the end, and starts them when all have arrived.
    /// </summary>
    public async Task UpdateAsync()
    {
        if (!IsReady && labs.All(lab => lab.View.Status == LabStatus.Paused && lab.View.Now >= until))
        {
            (IsReady, Ends) = (true, [.. labs.Select(lab => lab.View)]);
            await GoAsync(From);
            _playsNext = PlaysAtOnce;
        }

        if (_playsNext && labs.All(lab => lab.View.Status == LabStatus.Paused))
        {
            _playsNext = false;
            await ForAllAsync(lab => lab.PlayToAsync(until, Pace.At(Speed)));
        }
    }

    /// <summary>Moves the labs to a time and pauses them there.</summary>
    public Task GoAsync(Instant moment)
    {
        _playsNext = false;
        return ForAllAsync(lab => lab.ScrubAsync(moment < From ? From : moment > until ? until : moment));
    }

    /// <summary>Plays the labs, or pauses all at the same time.</summary>
    public async Task ToggleAsync()
    {
        if (_playsNext)
        {
            _playsNext = false;
            return;
        }

        if (IsPlaying)
        {
            await ForAllAsync(lab => lab.PauseAsync());
            await GoAsync(Now);
            return;
        }

        if (Now >= until)
        {
            await GoAsync(From);
        }

        _playsNext = true;
        await UpdateAsync();
    }

    /// <summary>Sets the playback speed of the labs.</summary>
    public Task SetSpeedAsync(double speed)
    {
        Speed = speed;
        return ForAllAsync(lab => lab.SetPaceAsync(Pace.At(speed)));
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

    private Task ForAllAsync(Func<Lab, ValueTask> act) => Task.WhenAll(labs.Select(lab => act(lab).AsTask()));
}
