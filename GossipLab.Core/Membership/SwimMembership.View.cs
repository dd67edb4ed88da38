using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>Snapshots for inspectors and checkpoints.</content>
public sealed partial class SwimMembership
{
    /// <summary>Returns a snapshot of the membership state.</summary>
    public MembershipView View() => new()
    {
        Incarnation = Incarnation,
        Members = MemberViews(),
        Live = CountOf(MemberState.Alive),
        Suspects = CountOf(MemberState.Suspect),
        Dead = CountOf(MemberState.Dead),
        Left = CountOf(MemberState.Left),
        Failed = _optional?.Failed.Count ?? 0,
        Health = _health.Score,
        WorstHealth = _health.WorstScore,
        Rumors = _rumors?.ToArray() ?? [],
        RumorLimit = RumorLimit,
        Probe = ViewOfProbe(),
        Relays = _optional?.Relays.Count ?? 0,
        NextProbe = _nextProbe,
        NextGossip = OrNever(_nextGossip),
        NextSync = OrNever(_nextSync),
        NextReconnect = OrNever(_nextReconnect),
        IsJoining = IsJoining,
        NameConflict = NameConflict,
        IsLeaving = IsLeaving,
    };

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    /// <param name="state">The serializer.</param>
    /// <param name="withTable">
    /// Whether the member table is included; false if the caller stores shared tables separately.
    /// </param>
    internal void SyncState(StateSerializer state, bool withTable)
    {
        Incarnation = new Incarnation(state.Sync(Incarnation.Number));
        _health.SyncState(state);
        _sequence = state.Sync(_sequence);
        _firstGossip = state.Sync(_firstGossip);
        _nextGossip = state.Sync(_nextGossip);
        _nextProbe = state.Sync(_nextProbe);
        _nextSync = state.Sync(_nextSync);
        _nextReconnect = state.Sync(_nextReconnect);
        IsLeaving = state.Sync(IsLeaving);
        HasLeft = state.Sync(HasLeft);
        _order.SyncState(state);
        _probe.SyncState(state);
        _lastSuspicionToken = state.Sync(_lastSuspicionToken);
        _rumors = RumorQueue.SyncState(state, _rumors, _table.Updates);
        _optional = OptionalMembershipState.SyncState(state, _optional);
        if (withTable)
        {
            _table = state.Sync((DenseTable)_table, static table => table.Copy())!;
        } // never null
    }

    private static Instant? OrNever(Instant next) => next == Instant.Max ? null : next;

    private MemberView[] MemberViews()
    {
        var members = _table.AllMembers();
        return Array.ConvertAll(members, member => new MemberView(member, ViewOfSuspicion(member.Id)));
    }

    private SuspicionView? ViewOfSuspicion(NodeId subject)
    {
        if (FindSuspicion(subject) is not { } suspicion)
        {
            return null;
        }

        var accusers = new NodeId[suspicion.Confirmations + 1];
        for (var index = 0; index < accusers.Length; index++)
        {
            accusers[index] = suspicion.Accuser(subject, index, _optional);
        }

        return new SuspicionView(
            suspicion.Started, suspicion.Deadline(_options), suspicion.Confirmations, suspicion.Wanted, accusers);
    }

    private ProbeView? ViewOfProbe() => !_probe.IsRunning ? null : new ProbeView
    {
        Subject = _probe.Subject,
        Sequence = _probe.Sequence,
        Phase = _probe.Phase,
        Began = _probe.Began,
        Timeout = _probe.Began + DirectTimeout,
        Deadline = _probe.Began + ProbeDuration,
        Helpers = _probe.Helpers.ToArray(),
        NacksHeard = _probe.NacksHeard,
        NacksWanted = _probe.NacksWanted,
    };
}
