using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Analysis.Runs;

/// <summary>
/// History of one run: the changes of the number of informed nodes, and when all nodes were informed. The memory is
/// bounded: when there are too many changes, those that are close in time are joined.
/// </summary>
public sealed class SpreadRun
{
    private const int MaxChanges = 480;
    private const int MaxWrites = 64;

    private readonly List<(Instant Written, Instant? Reached)> _writes = [];
    private readonly List<Instant> _times = [];
    private readonly List<int> _counts = [];
    private Generation _newest = Generation.Zero;
    private long _slotMicroseconds = 1; // Of the changes within one slot of time, only the last is kept.

    internal SpreadRun(TimeSpan unit) => Unit = unit;

    /// <summary>Smallest distance between two points of a band.</summary>
    internal TimeSpan Unit { get; }

    /// <summary>The time from which the number no longer changes.</summary>
    internal Instant LastChange => _times.Count == 0 ? Instant.Zero : _times[^1];

    /// <summary>Returns the number of informed nodes after all events of a moment.</summary>
    internal int At(Instant at)
    {
        var found = _times.BinarySearch(at);
        var place = found >= 0 ? found : ~found - 1;
        return place < 0 ? 0 : _counts[place];
    }

    internal bool Wrote(Instant written) => _writes.Exists(write => write.Written == written);

    internal Instant? Reached(Instant written) => _writes.Find(write => write.Written == written).Reached;

    internal void Update(Instant now, int informed, ValueCensus census)
    {
        if (informed != (_counts.Count == 0 ? 0 : _counts[^1]))
        {
            Add(now, informed);
        }

        while (_times.Count > MaxChanges)
        {
            WidenSlots();
        }

        if (census.Newest != _newest)
        {
            _newest = census.Newest;
            _writes.Add((now, null));
            if (_writes.Count > MaxWrites)
            {
                _writes.RemoveAt(0);
            }
        }

        if (informed > 0 && census.IsConverged && _writes is [.., { Reached: null } last])
        {
            _writes[^1] = (last.Written, now);
        }
    }

    private void Add(Instant at, int count)
    {
        if (_times is [.., var last] && last.Microseconds / _slotMicroseconds == at.Microseconds / _slotMicroseconds)
        {
            _times[^1] = at;
            _counts[^1] = count;
            return;
        }

        _times.Add(at);
        _counts.Add(count);
    }

    private void WidenSlots()
    {
        var changes = _times.Zip(_counts).ToList();
        _slotMicroseconds *= 2;
        _times.Clear();
        _counts.Clear();
        foreach (var (at, count) in changes)
        {
            Add(at, count);
        }
    }
}
