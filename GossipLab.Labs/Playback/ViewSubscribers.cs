using GossipLab.Core.Hosting;
using GossipLab.Labs.Visitors;

namespace GossipLab.Labs.Playback;

/// <summary>
/// Notifies pages that a view changed. Each page renders in a turn of its own. A page that is still rendering is
/// notified once more when it is done, regardless of the number of views in between. A slow page therefore renders
/// fewer views and does not delay the others. A hidden page renders nothing until it is visible again.
/// </summary>
public sealed class ViewSubscribers
{
    private readonly Lock _lock = new(); // Pages subscribe on their own threads while the pump notifies.
    private Subscription[] _subscriptions = [];

    /// <summary>Whether the browser of any subscriber is connected.</summary>
    public bool IsAnyConnected => Array.Exists(
        Volatile.Read(ref _subscriptions), subscription => subscription.Visitor is null or { IsConnected: true });

    /// <summary>Whether any subscriber is connected and not in a hidden tab.</summary>
    public bool IsAnyVisible => Array.Exists(
        Volatile.Read(ref _subscriptions),
        subscription => subscription.Visitor is null or { IsConnected: true, IsHidden: false });

    /// <summary>Adds a subscriber until the result is disposed.</summary>
    /// <param name="changed">Calls back when the view changed; completes when the page is drawn.</param>
    /// <param name="visitor">
    /// The visitor who has the page open; null for a subscriber that counts as connected until it ends.
    /// </param>
    /// <param name="ended">Called once when the subscription ends.</param>
    public IDisposable Add(Func<Task> changed, Visitor? visitor = null, Action? ended = null)
    {
        var subscription = new Subscription(this, changed, ended, visitor);
        lock (_lock)
        {
            _subscriptions = [.. _subscriptions, subscription];
        }

        return subscription;
    }

    /// <summary>Notifies all subscribers and returns immediately.</summary>
    public void Notify()
    {
        foreach (var subscription in Volatile.Read(ref _subscriptions))
        {
            subscription.Notify();
        }
    }

    private bool Remove(Subscription subscription)
    {
        lock (_lock)
        {
            var before = _subscriptions.Length;
            _subscriptions = [.. _subscriptions.Where(other => other != subscription)];
            return _subscriptions.Length < before;
        }
    }

    private sealed class Subscription : IDisposable
    {
        private const int Idle = 0, Drawing = 1, Outdated = 2;

        private readonly ViewSubscribers _owner;
        private readonly Func<Task> _changed;
        private readonly Action? _ended;
        private int _state;

        public Subscription(ViewSubscribers owner, Func<Task> changed, Action? ended, Visitor? visitor)
        {
            _owner = owner;
            _changed = changed;
            _ended = ended;
            Visitor = visitor;
            if (visitor is not null)
            {
                visitor.Shown += OnShown;
            }
        }

        public Visitor? Visitor { get; }

        public void Notify()
        {
            if (Visitor is { IsHidden: true })
            {
                return;
            }

            if (Interlocked.Exchange(ref _state, Outdated) == Idle)
            {
                DrawAsync().Observe();
            }
        }

        public void Dispose()
        {
            if (Visitor is not null)
            {
                Visitor.Shown -= OnShown;
            }

            if (_owner.Remove(this))
            {
                _ended?.Invoke();
            }
        }

        private void OnShown(object? sender, EventArgs change) => Notify();

        private async Task DrawAsync()
        {
            // The caller of Notify does not wait for the page.
            await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
            do
            {
                Volatile.Write(ref _state, Drawing);

                // A page that closes while it renders may fail; its circuit reports the error.
                await ChangeAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            while (Interlocked.CompareExchange(ref _state, Idle, Drawing) != Drawing);
        }

        private async Task ChangeAsync() => await _changed().ConfigureAwait(false);
    }
}
