using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// A group of nodes that believe almost the same: their baseline, and for each member the number of nodes that differ
/// from it.
/// </summary>
internal sealed class Cohort
{
    // Number of tables between prefetching a table and reading it.
    private const int Stride = 16;

    private static readonly TimeSpan CommonCheckInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan UncommonCheckInterval = TimeSpan.FromSeconds(8);

    private readonly List<SharedTable> _tables = [];
    private readonly List<int> _differingMembers = [];
    private int[] _differing = [];

    // For each member, the earliest time at which comparing all beliefs about it can be useful.
    private Instant[] _compareAt = [];
    private Instant _now;

    // The members that all nodes believe alive: nearly all members, nearly always. Compact enough to stay in the cache.
    private NumberSet _alive;

    public Cohort(Baseline baseline)
        : this(baseline, default)
    {
        for (var id = 0; id < baseline.Places; id++)
        {
            NoteWhetherAlive(id);
        }
    }

    private Cohort(Baseline baseline, NumberSet alive)
    {
        Baseline = baseline;
        _alive = alive;
    }

    public Baseline Baseline { get; private set; }

    public IReadOnlyList<SharedTable> Tables => _tables;

    /// <summary>Total number of differences of its nodes from the baseline.</summary>
    public long DifferenceCount { get; private set; }

    /// <summary>Returns whether all its nodes believe a member alive. The number must not be negative.</summary>
    public bool IsAliveToAll(int id) => _alive.Contains(id);

    public void Enter(SharedTable table)
    {
        table.PlaceInCohort = _tables.Count;
        _tables.Add(table);
    }

    public void Leave(SharedTable table)
    {
        var last = _tables[^1];
        _tables[table.PlaceInCohort] = last;
        last.PlaceInCohort = table.PlaceInCohort;
        _tables.RemoveAt(_tables.Count - 1);
    }

    public void TrimExcess() => _tables.TrimExcess();

    public void CountDifference(int id, int change)
    {
        if (id >= _differing.Length)
        {
            var length = Math.Max(id + 1, 2 * _differing.Length);
            Array.Resize(ref _differing, length);
            Array.Resize(ref _compareAt, length);
        }

        if (_differing[id] == 0)
        {
            _differingMembers.Add(id);
            _compareAt[id] = _now + UncommonCheckInterval;
            _alive.Remove(id);
        }

        _differing[id] += change;
        DifferenceCount += change;
        if (_differing[id] == 0)
        {
            NoteWhetherAlive(id);
        }
    }

    /// <summary>Returns an independent copy without the tables.</summary>
    public Cohort Copy()
    {
        var copy = new Cohort(Baseline, _alive.Copy()) { DifferenceCount = DifferenceCount };
        copy._differing = [.. _differing];
        copy._compareAt = [.. _compareAt];
        copy._now = _now;
        copy._differingMembers.AddRange(_differingMembers);
        return copy;
    }

    /// <summary>Updates the baseline with what nearly all nodes have learned, member by member.</summary>
    /// <param name="now">The current virtual time.</param>
    /// <param name="settled">Rules treat all members that died or left before this time alike.</param>
    public void Rebase(Instant now, Instant settled)
    {
        _now = now;
        for (var place = _differingMembers.Count - 1; place >= 0; place--)
        {
            var id = _differingMembers[place];

            // Nodes can agree on something new only if nearly all differ from the baseline. If few do, it is enough to
            // look later: by then, the times of their beliefs may no longer matter.
            var isCommon = _differing[id] * 8L >= _tables.Count * 7L;
            if (_differing[id] > 0
                && now >= _compareAt[id] - (isCommon ? UncommonCheckInterval - CommonCheckInterval : TimeSpan.Zero))
            {
                _compareAt[id] = now + UncommonCheckInterval;
                if (TryFindCommon(id, settled, out var common, out var young))
                {
                    Rebase(id, common);
                }
                else if (young is { } since)
                {
                    _compareAt[id] = since + (now - settled) + UncommonCheckInterval - CommonCheckInterval;
                }
            }

            if (_differing[id] == 0)
            {
                _differingMembers[place] = _differingMembers[^1];
                _differingMembers.RemoveAt(_differingMembers.Count - 1);
            }
        }
    }

    /// <summary>
    /// Changes the baseline for one member and adjusts the differences of the nodes, so that no node's belief changes.
    /// </summary>
    public void Rebase(int id, in MemberBelief common)
    {
        var before = Baseline[id];
        if (!before.Agrees(common) || before.Since != common.Since)
        {
            Baseline = Baseline.With(id, common);
        }

        for (var place = 0; place < _tables.Count; place++)
        {
            PrefetchNext(place);
            _tables[place].OnBaselineChanged(id, before, common);
        }

        NoteWhetherAlive(id);
    }

    private void NoteWhetherAlive(int id)
    {
        if ((id >= _differing.Length || _differing[id] == 0) && Baseline[id].Mark == MemberBelief.AliveMark)
        {
            _alive.Add(id);
        }
        else
        {
            _alive.Remove(id);
        }
    }

    private void PrefetchNext(int place)
    {
        if (place + Stride < _tables.Count)
        {
            CacheLine.FetchObject(_tables[place + Stride], SharedTable.Lines);
        }
    }

    // Finds the belief that at least seven of eight nodes share. Suspicions have timers, and the age of recent deaths
    // matters, so these stay with the nodes. If only recent deaths prevent a result, the latest of them tells when to
    // look again.
    private bool TryFindCommon(int id, Instant settled, out MemberBelief common, out Instant? young)
    {
        common = default;
        young = Instant.Zero;
        var others = 0;
        var any = false;
        var latest = Instant.Zero;
        for (var place = 0; place < _tables.Count; place++)
        {
            PrefetchNext(place);
            var belief = _tables[place].BeliefOf(id);
            var isYoung = belief.IsGone && belief.Since >= settled;
            if (belief.IsSuspect || isYoung || (any && !belief.Agrees(common)))
            {
                if (!isYoung)
                {
                    young = null;
                }
                else if (belief.Since > young)
                {
                    young = belief.Since;
                }

                if (++others * 8L > _tables.Count)
                {
                    return false;
                }

                continue;
            }

            if (!any)
            {
                common = belief;
            }

            any = true;
            if (belief.Since > latest)
            {
                latest = belief.Since;
            }
        }

        common = common.LearntAt(latest);
        return any;
    }
}
