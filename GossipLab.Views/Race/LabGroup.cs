using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;

namespace GossipLab.Views.Race;

/// <summary>
/// Labs that always show the same simulated time. All are first played to the end of the comparison, so that every time
/// can be selected.
/// </summary>
/// <param name="labs">The labs, each paused in a scene that ends at <paramref name="until"/>; at least one.</param>
/// <param name="until">The end of the comparison.</param>
public sealed class LabGroup(IReadOnlyList<Lab> labs, Instant until) : IDisposable
{
    private readonly List<IDisposable> _subscriptions = [];
    private bool _isDisposed;

    /// <summary>The labs, from left to right.</summary>
    public IReadOnlyList<Lab> Labs => labs;

    /// <summary>The first time that is shown. Default zero.</summary>
    public Instant From { get; init; }

    /// <summary>The last time that is shown.</summary>
    public Instant Until => until;

    /// <summary>Whether all labs have been at the end once, and have returned to the start.</summary>
    public bool IsReady { get; private set; }

    /// <summary>The views of the labs at the end, with the whole curves; empty until <see cref="IsReady"/>.</summary>
    public IReadOnlyList<LabView> Ends { get; private set; } = [];

    /// <summary>Whether the labs play as soon as they are ready. Default false.</summary>
    public bool PlaysAtOnce { get; init; }

    /// <summary>Whether at least one of the labs is playing.</summary>
    public bool IsPlaying => labs.Any(lab => lab.View.IsPlaying);

    /// <summary>The simulated time that is shown; <see cref="From"/> while a lab has not got that far.</summary>
    public Instant Now => Clamp(labs.Min(lab => lab.View.Now));

    /// <summary>Playback speed in simulated seconds per second.</summary>
    public double Speed { get; private set; } = 1;

    /// <summary>Length of one step: half a gossip interval.</summary>
    public TimeSpan StepLength => labs[0].View.InitialScenario.Rounds.Interval / 2;

    /// <summary>Calls a function whenever the view of a lab changes.</summary>
    /// <param name="changed">Renders the latest views; completes when they are rendered.</param>
    /// <param name="visitor">The visitor who owns the page.</param>
    public void Watch(Func<Task> changed, Visitor? visitor = null) =>
        _subscriptions.AddRange(labs.Select(lab => lab.Subscribe(changed, visitor)));

    /// <summary>Jumps to the end and back to the start, so that every time can be selected.</summary>
    /// <returns>Null, or why one of the labs does not take part.</returns>
    public async Task<Refusal?> PrepareAsync()
    {
        var result = await ArriveAtAsync(until);
        if (result.IsDone)
        {
            Ends = [.. labs.Select(lab => lab.View)];
            result = await ArriveAtAsync(From);
        }

        IsReady = result.IsDone;
        if (IsReady && PlaysAtOnce)
        {
            await PlayAsync();
        }

        return result.Refusal;
    }

    /// <summary>Jumps to a time and pauses there. It has no effect before the labs are ready.</summary>
    public async Task JumpAsync(Instant moment)
    {
        if (IsReady)
        {
            await SendAsync(new JumpTo(Clamp(moment)));
        }
    }

    /// <summary>Plays the labs, or pauses all at the same time. At the end, plays them again.</summary>
    public async Task ToggleAsync()
    {
        if (IsPlaying)
        {
            await SendAsync(new Pause());
            await JumpAsync(Now);
        }
        else if (Now < until || (await SendAsync(new JumpTo(From))).IsDone)
        {
            await PlayAsync();
        }
    }

    /// <summary>Sets the playback speed of the labs.</summary>
    public Task SetSpeedAsync(double speed)
    {
        Speed = speed;
        return SendAsync(new SetPace(Pace.At(speed)));
    }

    /// <summary>Ends the subscriptions. The group sends no further request, so its labs may show other runs.</summary>
    public void Dispose()
    {
        _isDisposed = true;
        _subscriptions.ForEach(subscription => subscription.Dispose());
        _subscriptions.Clear();
    }

    private Instant Clamp(Instant moment) =>
        new(Math.Clamp(moment.Microseconds, From.Microseconds, until.Microseconds));

    // A lab that is still on its way would start later than the others.
    private async Task PlayAsync()
    {
        if ((await SendAsync(new SetPace(Pace.At(Speed)), new Pause())).IsDone)
        {
            await SendAsync(new Play(until));
        }
    }

    // A lab gives up a jump while its visitor is disconnected, and when it has no memory left.
    private async Task<PlaybackResult> ArriveAtAsync(Instant moment)
    {
        var result = PlaybackResult.Superseded;
        while (result.IsSuperseded && !_isDisposed)
        {
            result = await SendAsync(new JumpTo(moment));
            if (labs.Select(lab => lab.View.Problem).FirstOrDefault(text => text is not null) is { } problem)
            {
                return PlaybackResult.Refused(result.Refusal ?? new Refusal(RefusalKind.Full, problem));
            }
        }

        return result;
    }

    private async Task<PlaybackResult> SendAsync(params PlaybackRequest[] requests)
    {
        if (_isDisposed)
        {
            return PlaybackResult.Superseded;
        }

        var results = await Task.WhenAll(labs.Select(lab => lab.SendAsync(requests)));
        return Array.Find(results, result => !result.IsDone) ?? PlaybackResult.Done;
    }
}
