using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Analysis.Runs;

/// <summary>
/// History of one run: the number of informed nodes at evenly spaced times, and when all nodes were informed. The
/// memory is bounded: when there are too many points, every second one is removed.
/// </summary>
public sealed class SpreadRun
{
    private const int MaxMoments = 960;
    private const int MaxWrites = 64;

    private readonly List<(Instant Written, Instant? Reached)> _writes = [];
    private List<int> _counts = [];
    private Generation _newest = Generation.Zero;
    private int _informed;

    internal SpreadRun(TimeSpan unit) => Unit = unit;

    /// <summary>Smallest distance between two points in time.</summary>
    internal TimeSpan Unit { get; }

    /// <summary>Distance between two points of this run in units; a power of two.</summary>
    internal int Stride { get; private set; } = 1;

    internal int Count => _counts.Count;

    /// <summary>
    /// Returns the number of informed nodes after a number of units. The last count holds for all later times.
    /// </summary>
    internal int At(int units) =>
        units / Stride is var place && place < _counts.Count ? _counts[place] : _informed;

    internal bool Wrote(Instant written) => _writes.Exists(write => write.Written == written);

    internal Instant? Reached(Instant written) => _writes.Find(write => write.Written == written).Reached;

    internal void Update(Instant now, int informed, ValueCensus census)
    {
        Fill(now);
        _informed = informed;
        if (census.Newest != _newest)
        {
            _newest = census.Newest;
            _writes.Add((now, null));
            if (_writes.Count > MaxWrites)
            {
                _writes.RemoveAt(0);
            }
        }

        if (_informed > 0 && census.IsConverged && _writes is [.., { Reached: null } last])
        {
            _writes[^1] = (last.Written, now);
        }
    }

    // The count has not changed since the last event.
    private void Fill(Instant now)
    {
        while (Instant.Zero + Unit * ((long)_counts.Count * Stride) < now)
        {
            _counts.Add(_informed);
            if (_counts.Count == MaxMoments)
            {
                _counts = [.. _counts.Where((_, place) => place % 2 == 0)];
                Stride *= 2;
            }
        }
    }
}
