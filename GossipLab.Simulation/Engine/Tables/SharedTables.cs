using System.Runtime.CompilerServices;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>
/// The membership tables of all nodes of a simulation. They need memory for differences, not for every pair of nodes:
/// nodes that agree share a baseline, and what nearly all nodes have learned becomes part of it (<see cref="Cohort"/>).
/// Each side of a partition has its own baseline. Sharing never changes what a node believes.
/// </summary>
internal sealed partial class SharedTables(MembershipOptions options)
{
    private readonly List<Cohort> _cohorts = [];
    private readonly Stack<SharedRecords> _spare = [];
    private readonly List<int> _toHear = [];
    private readonly List<int> _changed = [];
    private CohortMatching _matching = new();
    private Cohort _newcomers = new(Baseline.Empty);
    private readonly TimeSpan _settling = options.GossipToTheDeadTime > options.DeadNodeReclaimTime
        ? options.GossipToTheDeadTime : options.DeadNodeReclaimTime;

    private NodeId[] _founders = [];
    private Cohort? _founderCohort;

    /// <summary>Creates empty tables, in the memory of those of a finished run if there are any.</summary>
    public SharedTables(MembershipOptions options, SharedTables? finished)
        : this(options)
    {
        if (finished is not null)
        {
            Beliefs = finished.Beliefs;
            Suspicions = finished.Suspicions;
            Updates = finished.Updates;
            Beliefs.Reset();
            Suspicions.Reset();
            Updates.Reset();
        }
    }

    public MemberDetails Details { get; private init; } = new();

    /// <summary>The beliefs in which nodes differ from their baselines.</summary>
    public MemberColumns<MemberBelief> Beliefs { get; } = new();

    /// <summary>The running suspicions of all nodes.</summary>
    public MemberColumns<Suspicion> Suspicions { get; } = new();

    /// <summary>The updates that the nodes send each other.</summary>
    public SharedUpdateStore Updates { get; private init; } = new();

    /// <summary>The numbers of the facts that updates state.</summary>
    public UpdateNumbers UpdateNumbers => Updates.UpdateNumbers;

    /// <summary>Total size of the records of all founders in a message, in bytes.</summary>
    public int FounderBytes { get; private set; }

    /// <summary>Rules treat all members that died or left before this time alike.</summary>
    public Instant Settled { get; private set; }

    public IReadOnlyList<Cohort> Cohorts => _cohorts;

    /// <summary>Creates the table of a node that starts. Its earlier table must be frozen.</summary>
    public SharedTable Add(int node, SharedTable? ofFinishedRun = null)
    {
        UpdateNumbers.Begin(node);
        Beliefs.MakeRoomFor(node);
        Suspicions.MakeRoomFor(node);
        ofFinishedRun?.Reset(this, _newcomers, options.MaxMembers);
        return ofFinishedRun ?? new SharedTable(this, _newcomers, options.MaxMembers) { Node = node };
    }

    /// <summary>Returns <see cref="SwimMembership.IsCurrent"/> without reading the node.</summary>
    public bool IsCurrent(int node, in Timer timer)
    {
        ref var running = ref Suspicions.Find(node, timer.Subject.Index);
        return !Unsafe.IsNullRef(ref running) && running.Token == timer.Token;
    }

    /// <summary>
    /// Returns whether a node has already received all updates of a packet, so that the packet has no effect. Also
    /// returns false if this cannot be determined quickly.
    /// </summary>
    public bool HasHeard(int node, PacketUpdates packet) => UpdateNumbers.Received.Contains(node, packet.Facts);

    /// <summary>Prefetches what a node stores about the subjects of those updates that are new to it.</summary>
    public void Prefetch(int node, PacketUpdates packet)
    {
        for (var place = 0; place < packet.Count; place++)
        {
            if (!UpdateNumbers.Received.Contains(node, Updates.FactOf(packet[place])))
            {
                Prefetch(node, Updates[packet[place]].Subject);
            }
        }
    }

    /// <summary>Prefetches what a node stores about a member.</summary>
    public void Prefetch(int node, NodeId member)
    {
        Beliefs.Prefetch(node, member.Index);
        Suspicions.Prefetch(node, member.Index);
    }

    /// <summary>Finds the cohort of the founders, the nodes that know each other from the beginning.</summary>
    /// <returns>
    /// Whether the given nodes are the founders: the first nodes passed to this method, at time zero.
    /// </returns>
    public bool TryFindFounders(ReadOnlySpan<NodeId> known, Instant now, out Cohort cohort)
    {
        if (_founderCohort is null && known.Length > 0)
        {
            _founders = known.ToArray();
            _founderCohort = new Cohort(FoundersAt(now));
            _cohorts.Add(_founderCohort);
            UpdateNumbers.Common = _founderCohort.Baseline;
        }

        cohort = _founderCohort ?? _newcomers;
        return known.Length > 0 && now == Instant.Zero && known.Length == _founders.Length
            && (known[0], known[^1]) == (_founders[0], _founders[^1]);
    }

    public SharedRecords Copy(SharedTable table, NodeId from)
    {
        var records = _spare.TryPop(out var spare) ? spare : new SharedRecords(Details, _spare);
        records.Take(table, from);
        return records;
    }

    /// <summary>
    /// Finds the next record that may be new to a node. All other records match what it already believes.
    /// </summary>
    public bool TryNextToHear(SharedTable table, SharedRecords records, ref int cursor, out MemberUpdate record)
    {
        if (cursor == 0)
        {
            Gather(table, records);
        }

        while (cursor < _toHear.Count)
        {
            if (records.TryRead(_toHear[cursor++], out record))
            {
                return true;
            }
        }

        record = default;
        return false;
    }

    /// <summary>
    /// Shares beliefs that have become equal. No node's beliefs change, so it can be called at any time.
    /// </summary>
    /// <param name="now">The current virtual time.</param>
    public void Tidy(Instant now)
    {
        Settled = now - _settling;
        var largest = _newcomers;
        foreach (var cohort in _cohorts)
        {
            cohort.Rebase(now, Settled);
            if (cohort.Tables.Count > largest.Tables.Count)
            {
                largest = cohort;
            }
        }

        UpdateNumbers.Common = largest.Baseline;

        _newcomers.TrimExcess();
        _matching.AddNewNodes(_newcomers, _cohorts);
        _matching.Match(_cohorts, now, Settled);
    }

    public List<int> DifferencesOf(Baseline one, Baseline other)
    {
        _changed.Clear();
        one.AddDifferences(other, Settled, _changed);
        return _changed;
    }

    private void Gather(SharedTable table, SharedRecords records)
    {
        _toHear.Clear();
        table.AddDifferences(_toHear);
        records.Own.AddNumbers(_toHear);
        records.Baseline.AddDifferences(table.Baseline, Instant.Zero, _toHear);
        _toHear.Sort();
        var kept = 0;
        for (var place = 0; place < _toHear.Count; place++)
        {
            if (kept == 0 || _toHear[kept - 1] != _toHear[place])
            {
                _toHear[kept++] = _toHear[place];
            }
        }

        _toHear.RemoveRange(kept, _toHear.Count - kept);
    }

    private Baseline FoundersAt(Instant now)
    {
        var places = 0;
        foreach (var id in _founders)
        {
            places = Math.Max(places, id.Index + 1);
        }

        var beliefs = new MemberBelief[places];
        foreach (var id in _founders)
        {
            var founder = MemberTable.Founder(id, now);
            beliefs[id.Index] = Details.Encode(founder);
            FounderBytes += SharedRecords.BytesOf(founder);
        }

        return Baseline.Of(beliefs);
    }
}
