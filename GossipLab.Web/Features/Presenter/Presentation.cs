using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.Presenter;

/// <summary>
/// A lab shown to an audience. The screen and the speaker notes are separate windows, possibly on two machines. Both
/// show this presentation and both can control it.
/// </summary>
/// <param name="lab">The lab.</param>
/// <param name="talk">The presented content.</param>
/// <param name="time">The clock that measures the duration of the presentation.</param>
public sealed class Presentation(Lab lab, IPresentable talk, TimeProvider time)
{
    private readonly ViewSubscribers _subscribers = new();
    private long _began = time.GetTimestamp();

    /// <summary>The lab.</summary>
    public Lab Lab => lab;

    /// <summary>The presented content.</summary>
    public IPresentable Talk => talk;

    /// <summary>Whether the audience's screen is black.</summary>
    public bool IsBlack { get; private set; }

    /// <summary>Timestamp at which the timer was started.</summary>
    public long StartedAt => Interlocked.Read(ref _began);

    /// <summary>Time since the timer was started.</summary>
    public TimeSpan Elapsed => time.GetElapsedTime(StartedAt);

    /// <summary>Calls back when the lab, the content or the screen changes, until the result is disposed.</summary>
    public IDisposable Subscribe(Func<Task> changed, Visitor visitor) =>
        new CompositeSubscription(talk.Subscribe(changed, visitor), _subscribers.Add(changed, visitor));

    /// <summary>Restarts the timer.</summary>
    public void RestartClock()
    {
        Interlocked.Exchange(ref _began, time.GetTimestamp());
        _subscribers.Notify();
    }

    /// <summary>Carries out the action of a remote's key. While the screen is black, any key shows it again.</summary>
    public Task DoAsync(RemoteAction act)
    {
        if (act == RemoteAction.Black || IsBlack)
        {
            IsBlack = !IsBlack;
            _subscribers.Notify();
            return Task.CompletedTask;
        }

        return act switch
        {
            RemoteAction.Next => talk.NextAsync(talk.NextId),
            RemoteAction.Back => talk.BackAsync(),
            RemoteAction.Start => talk.GoToAsync(0),
            _ => talk.TogglePlayAsync(),
        };
    }
}

/// <summary>The actions of a presenter's remote.</summary>
public enum RemoteAction
{
    /// <summary>Goes to the next step.</summary>
    Next,

    /// <summary>Goes to the previous step.</summary>
    Back,

    /// <summary>Goes to the start.</summary>
    Start,

    /// <summary>Plays or pauses the run.</summary>
    Play,

    /// <summary>Turns the screen black, or shows it again.</summary>
    Black,
}
