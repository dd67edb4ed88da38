using GossipLab.Core.Primitives;

namespace GossipLab.Simulation.Engine.Tables;

/// <content>Copies for checkpoints.</content>
internal sealed partial class SharedTables
{
    /// <summary>Returns an independent copy without any tables.</summary>
    public SharedTables Copy()
    {
        var copy = new SharedTables(options)
        {
            Details = Details.Copy(),
            Updates = Updates.ForCopy(),
            FounderBytes = FounderBytes,
            Settled = Settled,
            _founders = _founders,
            _matching = _matching.Copy(),
        };
        copy.UpdateNumbers.Common = UpdateNumbers.Common;
        copy._newcomers = _newcomers.Copy();
        foreach (var cohort in _cohorts)
        {
            copy._cohorts.Add(cohort.Copy());
            if (cohort == _founderCohort)
            {
                copy._founderCohort = copy._cohorts[^1];
            }
        }

        return copy;
    }

    /// <summary>
    /// Reads or writes the tables in use with a serializer, in the order of their cohorts. Read them into a result of
    /// <see cref="Copy()"/>.
    /// </summary>
    public void SyncState(StateSerializer state)
    {
        Beliefs.SyncState(state, static (state, belief) => belief.SyncState(state));
        Suspicions.SyncState(state, static (state, suspicion) => suspicion.SyncState(state));
        SyncState(state, _newcomers);
        _cohorts.ForEach(cohort => SyncState(state, cohort));
    }

    /// <summary>
    /// Reads or writes with a serializer which table a node has, and the whole table if it is frozen.
    /// </summary>
    public SharedTable SyncTable(StateSerializer state, SharedTable? table, int node)
    {
        UpdateNumbers.Received.MakeRoomFor(node);
        var place = _cohorts.Count; // the index of the newcomers
        if (table is not null)
        {
            if (table.IsFrozen)
            {
                place = -1;
            }
            else if (table.Cohort != _newcomers)
            {
                place = _cohorts.IndexOf(table.Cohort);
            }
        }

        place = state.Sync(place);
        if (place >= 0)
        {
            var inCohort = state.Sync(table?.PlaceInCohort ?? 0);
            table = (place == _cohorts.Count ? _newcomers : _cohorts[place]).Tables[inCohort];
            table.Node = node;
            return table;
        }

        var frozen = state.Sync(table?.Baseline, static baseline => baseline);
        table ??= new SharedTable(this, _newcomers, options.MaxMembers, frozen) { Node = node };
        table.SyncState(state);
        return table;
    }

    private void SyncState(StateSerializer state, Cohort cohort)
    {
        var count = state.Sync(cohort.Tables.Count);
        while (cohort.Tables.Count < count)
        {
            _ = new SharedTable(this, cohort, options.MaxMembers);
        }

        foreach (var table in cohort.Tables)
        {
            table.SyncState(state);
        }
    }
}
