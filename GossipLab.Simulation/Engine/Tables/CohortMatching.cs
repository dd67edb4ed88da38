using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// Assigns nodes to the cohort that they share most with. Each side of a partition gets a cohort of its own, and
/// cohorts merge after the sides have met.
/// </summary>
internal sealed class CohortMatching
{
    /// <summary>Maximum number of cohorts; more baselines cost more than they save.</summary>
    public const int MaxCohorts = 8;

    // Average number of differences of a node above which another baseline is searched: this number, or one in this
    // many of all members, whichever is higher.
    private const int MinDifferences = 64;
    private const int MinDifferenceShare = 8;

    private static readonly TimeSpan FirstWait = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(16);

    private readonly List<int> _changed = [];
    private readonly List<int> _own = [];
    private readonly List<SharedTable> _movers = [];
    private Instant _splitAt;
    private TimeSpan _wait = FirstWait;

    public CohortMatching Copy() => new() { _splitAt = _splitAt, _wait = _wait };

    /// <summary>Moves new nodes that have learned the members to the largest cohort.</summary>
    public void AddNewNodes(Cohort newcomers, List<Cohort> cohorts)
    {
        if (newcomers.Tables.Count == 0 || Largest(cohorts) is not { } largest)
        {
            return;
        }

        var some = largest.Tables.Count > 0 ? largest.Tables[0].Count / 2 : 0;
        _movers.Clear();
        foreach (var table in newcomers.Tables)
        {
            if (table.Count > some)
            {
                _movers.Add(table);
            }
        }

        _movers.ForEach(table => table.MoveTo(largest));
    }

    /// <summary>Merges and splits cohorts, and moves nodes between them.</summary>
    public void Match(List<Cohort> cohorts, Instant now, Instant settled)
    {
        if (now < _splitAt)
        {
            return;
        }

        _splitAt = now + _wait;
        Merge(cohorts, settled);
        var before = DifferencesIn(cohorts);
        for (var place = cohorts.Count - 1; place >= 0; place--)
        {
            var cohort = cohorts[place];
            if (HasTooManyDifferences(cohort))
            {
                cohorts.ForEach(other => MoveThoseCloserTo(other, cohort, settled));
                Split(cohort, cohorts, settled);
            }
        }

        // As long as nothing is gained, the intervals between attempts grow.
        var gained = DifferencesIn(cohorts) < before * 3 / 4;
        if (gained || before == 0)
        {
            _wait = FirstWait;
        }
        else if (_wait * 2 < MaxWait)
        {
            _wait *= 2;
        }
        else
        {
            _wait = MaxWait;
        }
    }

    private static bool HasTooManyDifferences(Cohort cohort) => cohort.DifferenceCount
        > (long)cohort.Tables.Count * Math.Max(MinDifferences, cohort.Baseline.Places / MinDifferenceShare);

    private static long DifferencesIn(List<Cohort> cohorts)
    {
        var sum = 0L;
        foreach (var cohort in cohorts)
        {
            sum += cohort.DifferenceCount;
        }

        return sum;
    }

    private static Cohort? Largest(List<Cohort> cohorts)
    {
        Cohort? largest = null;
        foreach (var cohort in cohorts)
        {
            if (largest is null || cohort.Tables.Count > largest.Tables.Count)
            {
                largest = cohort;
            }
        }

        return largest;
    }

    private void Merge(List<Cohort> cohorts, Instant settled)
    {
        var largest = Largest(cohorts);
        for (var place = cohorts.Count - 1; place >= 0; place--)
        {
            var cohort = cohorts[place];
            if (cohort == largest || largest is null)
            {
                continue;
            }

            _changed.Clear();
            cohort.Baseline.AddDifferences(largest.Baseline, settled, _changed);
            if (_changed.Count <= MinDifferences / 4)
            {
                Move(cohort.Tables, largest);
            }

            if (cohort.Tables.Count == 0)
            {
                cohorts.RemoveAt(place);
            }
        }
    }

    private void Split(Cohort cohort, List<Cohort> cohorts, Instant settled)
    {
        if (cohorts.Count == MaxCohorts || !HasTooManyDifferences(cohort))
        {
            return;
        }

        var odd = cohort.Tables.MaxBy(table => table.DifferenceCount)!;
        var beliefs = new MemberBelief[odd.PlaceCount];
        for (var id = 0; id < beliefs.Length; id++)
        {
            var belief = odd.BeliefOf(id);
            beliefs[id] = belief.IsSuspect || (belief.IsGone && belief.Since >= settled)
                ? cohort.Baseline[id] : belief;
        }

        var split = new Cohort(Baseline.Of(beliefs));
        MoveThoseCloserTo(split, cohort, settled);
        if (split.Tables.Count > 0)
        {
            cohorts.Add(split);
        }
    }

    private void MoveThoseCloserTo(Cohort target, Cohort cohort, Instant settled)
    {
        if (target == cohort)
        {
            return;
        }

        _changed.Clear();
        target.Baseline.AddDifferences(cohort.Baseline, settled, _changed);
        _movers.Clear();
        foreach (var table in cohort.Tables)
        {
            // A move saves at most one difference for each member in which the baselines differ.
            if (table.DifferenceCount > MinDifferences && 2 * _changed.Count > table.DifferenceCount
                && 2 * CostOf(table, target.Baseline, settled) < table.DifferenceCount)
            {
                _movers.Add(table);
            }
        }

        _movers.ForEach(table => table.MoveTo(target));
    }

    // Returns the number of differences that a node would have from another baseline.
    private int CostOf(SharedTable table, Baseline target, Instant settled)
    {
        var cost = 0;
        foreach (var id in _changed)
        {
            if (!table.BeliefOf(id).CanStandFor(target[id], settled))
            {
                cost++;
            }
        }

        _own.Clear();
        table.AddDifferences(_own);
        foreach (var id in _own)
        {
            if (!table.BeliefOf(id).CanStandFor(target[id], settled)
                && table.Baseline[id].CanStandFor(target[id], settled))
            {
                cost++;
            }
        }

        return cost;
    }

    private void Move(IReadOnlyList<SharedTable> tables, Cohort target)
    {
        _movers.Clear();
        _movers.AddRange(tables);
        _movers.ForEach(table => table.MoveTo(target));
    }
}
