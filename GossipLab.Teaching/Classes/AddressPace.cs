namespace GossipLab.Teaching.Classes;

/// <summary>
/// Slows down an address whose students act more often than people do. Each of them can have one request waiting, so
/// the wait is short also for a student who shares the address with a flood. Thread-safe.
/// </summary>
/// <param name="perSecond">Number of requests per second of one address in the long run; at least 1.</param>
/// <param name="time">The wall clock.</param>
internal sealed class AddressPace(int perSecond, TimeProvider time)
{
    // An address that was quiet may send the requests of this time at once.
    private static readonly TimeSpan Burst = TimeSpan.FromSeconds(4);

    private readonly Lock _lock = new();
    private readonly long _start = time.GetTimestamp();
    private readonly Dictionary<string, TimeSpan> _bookedUntil = [];
    private readonly HashSet<Seat> _waiting = [];

    /// <summary>Waits until a request of a student may go ahead.</summary>
    /// <returns>False if it would have to wait while another one of the student does.</returns>
    public async Task<bool> WaitAsync(Seat seat)
    {
        if (seat.Address is not { } address)
        {
            return true;
        }

        TimeSpan wait;
        lock (_lock)
        {
            if (_waiting.Contains(seat))
            {
                return false;
            }

            wait = Book(address);
            if (wait <= TimeSpan.Zero)
            {
                return true;
            }

            _waiting.Add(seat);
        }

        await Task.Delay(wait, time);
        lock (_lock)
        {
            _waiting.Remove(seat);
        }

        return true;
    }

    private TimeSpan Book(string address)
    {
        var now = time.GetElapsedTime(_start);
        foreach (var (quiet, _) in _bookedUntil.Where(other => other.Value < now).ToList())
        {
            _bookedUntil.Remove(quiet);
        }

        var until = _bookedUntil.GetValueOrDefault(address, now) + TimeSpan.FromSeconds(1) / perSecond;
        _bookedUntil[address] = until;
        return until - now - Burst;
    }
}
