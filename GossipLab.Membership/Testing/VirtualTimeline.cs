namespace GossipLab.Membership.Testing;

/// <summary>The actions of a test in the order of their virtual times. Those of one time keep their order.</summary>
internal sealed class VirtualTimeline
{
    private readonly PriorityQueue<Action, (TimeSpan At, long Order)> _actions = new();

    // A test can cancel a token, or complete a task, on another thread.
    private readonly Lock _gate = new();
    private long _order;

    public TimeSpan Now { get; private set; }

    public void Add(TimeSpan delay, Action action)
    {
        lock (_gate)
        {
            _actions.Enqueue(action, (Now + delay, _order++));
        }
    }

    /// <summary>Advances to the next action and returns it, or else advances to a time and returns null.</summary>
    public Action? Take(TimeSpan until)
    {
        lock (_gate)
        {
            var isDue = _actions.TryPeek(out _, out var next) && next.At <= until;
            Now = isDue ? next.At : until;
            return isDue ? _actions.Dequeue() : null;
        }
    }
}
