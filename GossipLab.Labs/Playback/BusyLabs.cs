using GossipLab.Labs.Visitors;

namespace GossipLab.Labs.Playback;

/// <summary>
/// The labs that compute as much as they may. Those of one visitor share one processor, and those of one address half
/// of all processors: each of them rests after its tick. Labs that keep up with their speed never rest. Thread-safe.
/// </summary>
/// <param name="time">The wall clock.</param>
/// <param name="processors">Number of processors of the server; at least 1.</param>
public sealed class BusyLabs(TimeProvider time, int processors)
{
    // A lab counts as busy for this time after its rest, in which its next tick begins.
    private static readonly TimeSpan Linger = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private readonly long _start = time.GetTimestamp();
    private readonly Dictionary<object, (VisitorId Owner, TimeSpan Until)> _busy = [];

    /// <summary>Notes that a lab has used up the budget of a tick, and returns for how long it must rest.</summary>
    /// <param name="lab">Identifies the lab.</param>
    /// <param name="owner">The visitor who opened it.</param>
    /// <param name="took">The length of the tick.</param>
    public TimeSpan FindRest(object lab, VisitorId owner, TimeSpan took)
    {
        var now = time.GetElapsedTime(_start);
        lock (_lock)
        {
            foreach (var (ended, _) in _busy.Where(other => other.Value.Until < now || other.Key == lab).ToList())
            {
                _busy.Remove(ended);
            }

            var ofVisitor = 1 + _busy.Values.Count(other => other.Owner == owner);
            var ofAddress = 1 + _busy.Values.Count(other => owner.SharesAddressWith(other.Owner));
            var sharing = Math.Max(ofVisitor, ofAddress / Math.Max(1, processors / 2.0));
            var rest = took * (sharing - 1);
            _busy.Add(lab, (owner, now + rest + took + Linger));
            return rest;
        }
    }
}
