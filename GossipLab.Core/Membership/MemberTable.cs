using System.Runtime.CompilerServices;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>
/// The member table of one node: at most one record per member number. The protocol rules use only this class. A node
/// in its own process therefore keeps its own records (<see cref="DenseTable"/>), while the nodes of a simulation share
/// the records on which they agree. All orders are by member number, because random draws select numbers.
/// </summary>
public abstract class MemberTable : IRoster
{
    private CountByState _countByState;
    private int _maxMembers;

    /// <summary>Creates an empty table.</summary>
    /// <param name="maxMembers">Member numbers must be lower than this; at least 1.</param>
    protected MemberTable(int maxMembers) => _maxMembers = maxMembers;

    /// <inheritdoc/>
    public int Count { get; private set; }

    /// <inheritdoc/>
    public int PlaceCount { get; private set; }

    /// <inheritdoc/>
    public NodeId this[int place]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)place, (uint)PlaceCount, nameof(place));
            var id = new NodeId(place);
            return MarkOf(id) > 0 ? id : NodeId.None;
        }
    }

    /// <summary>Returns the number of members in a state.</summary>
    /// <param name="state">The state.</param>
    public int CountOf(MemberState state) => _countByState[(int)state];

    /// <summary>Returns whether the number of a member is within the limit of the table.</summary>
    /// <param name="id">Any number, or <see cref="NodeId.None"/>.</param>
    public bool IsInRange(NodeId id) => (uint)id.Index < (uint)_maxMembers;

    /// <summary>Returns whether the table has a record of a member.</summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    public bool Contains(NodeId id) => MarkOf(id) > 0;

    /// <inheritdoc/>
    public bool IsLive(NodeId id) => MarkOf(id) is (byte)MemberState.Alive + 1 or (byte)MemberState.Suspect + 1;

    /// <summary>Returns the state of a member; null if the member is unknown.</summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    public MemberState? StateOf(NodeId id)
    {
        var mark = MarkOf(id);
        return mark == 0 ? null : (MemberState)(mark - 1);
    }

    /// <summary>The update store that all nodes share; null if each node has its own.</summary>
    internal virtual UpdateStore? Updates => null;

    /// <summary>
    /// Reads the next update of a packet. If the table records which updates the node has processed, those updates are
    /// skipped, because they cannot change anything.
    /// </summary>
    /// <param name="packet">The updates of the packet.</param>
    /// <param name="cursor">The position in the packet; 0 to start.</param>
    /// <param name="update">The next update.</param>
    /// <returns>Whether there was another update.</returns>
    internal virtual bool TryNextUnprocessed(in MemberUpdates packet, ref int cursor, out MemberUpdate update) =>
        TryNext(packet.Items, ref cursor, out update);

    /// <summary>Records that the node has processed an update about another member.</summary>
    /// <param name="update">The processed update.</param>
    internal virtual void MarkProcessed(in MemberUpdate update)
    {
    }

    /// <summary>
    /// Returns the running suspicion of a member, or a null reference. Valid until a suspicion is added or removed.
    /// </summary>
    internal abstract ref Suspicion FindSuspicion(NodeId id);

    /// <summary>Adds the suspicion of a member that has none.</summary>
    internal abstract void AddSuspicion(NodeId id, in Suspicion suspicion);

    /// <summary>Removes the suspicion of a member that has one.</summary>
    internal abstract void RemoveSuspicion(NodeId id);

    /// <summary>Returns the state of a member and the incarnation that it refers to.</summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    /// <param name="incarnation">The incarnation that the state refers to.</param>
    /// <returns>The state; null if the member is unknown.</returns>
    internal abstract MemberState? StateOf(NodeId id, out Incarnation incarnation);

    /// <summary>Looks up the record of a member.</summary>
    /// <param name="id">Any member, or <see cref="NodeId.None"/>.</param>
    /// <param name="member">The record, if it exists.</param>
    /// <returns>Whether the record exists.</returns>
    public abstract bool TryFind(NodeId id, out Member member);

    /// <summary>Returns all records, sorted by member number.</summary>
    public Member[] AllMembers()
    {
        var members = new Member[Count];
        var count = 0;
        for (var place = 0; count < members.Length; place++)
        {
            if (TryFind(new NodeId(place), out members[count]))
            {
                count++;
            }
        }

        return members;
    }

    /// <summary>Returns all records in the form that a message carries, sorted by member number.</summary>
    /// <param name="from">The node that sends the records.</param>
    public virtual MemberUpdates AllRecords(NodeId from)
    {
        var members = AllMembers();
        return new MemberUpdates(Array.ConvertAll(members, member => member.ToUpdate(from)), members.Length);
    }

    /// <summary>Adds the members that are known from the start as alive, with incarnation 1.</summary>
    /// <param name="known">The members; existing records are kept.</param>
    /// <param name="now">The current time.</param>
    public virtual void AddFounders(ReadOnlySpan<NodeId> known, Instant now)
    {
        foreach (var id in known)
        {
            if (!Contains(id))
            {
                Add(Founder(id, now));
            }
        }
    }

    /// <summary>
    /// Reads the next record that another node sent. Records that match the node's own table are skipped if the table
    /// can tell this without a comparison.
    /// </summary>
    /// <param name="records">The received records.</param>
    /// <param name="cursor">The position in the records; 0 to start.</param>
    /// <param name="record">The next record.</param>
    /// <returns>Whether there was another record.</returns>
    internal virtual bool TryNextRecord(in MemberUpdates records, ref int cursor, out MemberUpdate record) =>
        TryNext(records.Items, ref cursor, out record);

    /// <summary>
    /// Returns whether the protocol version that each member sends is supported by all alive members, in the received
    /// records and in this table (memberlist's verifyProtocol).
    /// </summary>
    /// <param name="records">The received records.</param>
    internal virtual bool AreVersionsCompatible(in MemberUpdates records) =>
        VersionAgreement.Holds(this, records.Items);

    /// <summary>Adds a record to the table.</summary>
    /// <param name="member">The record of a member that is unknown and whose number is within the limit.</param>
    public void Add(in Member member)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)member.Id.Index, (uint)_maxMembers, nameof(member));
        PlaceCount = Math.Max(PlaceCount, member.Id.Index + 1);
        CountIn(member.State);
        Write(member);
    }

    /// <summary>Replaces the record of a known member.</summary>
    /// <param name="member">The new record.</param>
    public void Set(in Member member)
    {
        CountOut((MemberState)(MarkOf(member.Id) - 1));
        CountIn(member.State);
        Write(member);
    }

    /// <summary>Removes members that have been dead or left for long enough; never the node itself.</summary>
    /// <param name="before">Members are removed if they were dead or left before this time.</param>
    /// <param name="self">The node that owns the table.</param>
    /// <param name="reaped">Receives the removed records, sorted by member number.</param>
    public void Reap(Instant before, NodeId self, List<Member> reaped)
    {
        foreach (var place in MayBeGone())
        {
            if (TryFind(new NodeId(place), out var member) && member.IsGone && member.Since < before
                && member.Id != self)
            {
                reaped.Add(member);
                CountOut(member.State);
                Erase(member.Id);
            }
        }
    }

    /// <summary>Sets the counters to those of an empty table.</summary>
    private protected void ResetCounts(int maxMembers)
    {
        _maxMembers = maxMembers;
        _countByState = default;
        Count = 0;
        PlaceCount = 0;
    }

    /// <summary>Writes the counters to a serializer, or reads them from one.</summary>
    private protected void SyncCounts(StateSerializer state)
    {
        Count = state.Sync(Count);
        PlaceCount = state.Sync(PlaceCount);
        for (var index = 0; index <= (int)MemberState.Left; index++)
        {
            _countByState[index] = state.Sync(_countByState[index]);
        }
    }

    /// <summary>Returns the record of a member that is known from the start.</summary>
    internal static Member Founder(NodeId id, Instant now) =>
        new(id, MemberState.Alive, Incarnation.Zero.Next, now)
        {
            Address = NodeAddress.Of(id),
            Versions = ProtocolVersions.Current,
        };

    /// <summary>Returns the state of a member plus one; 0 if the member is unknown.</summary>
    private protected abstract byte MarkOf(NodeId id);

    private protected abstract void Write(in Member member);

    private protected abstract void Erase(NodeId id);

    /// <summary>Returns the numbers of all dead and left members, and possibly others, in ascending order.</summary>
    private protected virtual IEnumerable<int> MayBeGone() => Enumerable.Range(0, PlaceCount);

    /// <summary>Adds members to the counters that are alive and whose records are stored elsewhere.</summary>
    private protected void AddAlive(int count, int places)
    {
        _countByState[(int)MemberState.Alive] += count;
        Count += count;
        PlaceCount = Math.Max(PlaceCount, places);
    }

    private static bool TryNext(ReadOnlySpan<MemberUpdate> items, ref int cursor, out MemberUpdate item)
    {
        item = cursor < items.Length ? items[cursor] : default;
        return cursor++ < items.Length;
    }

    private void CountIn(MemberState state)
    {
        _countByState[(int)state]++;
        Count++;
    }

    private void CountOut(MemberState state)
    {
        _countByState[(int)state]--;
        Count--;
    }

    [InlineArray((int)MemberState.Left + 1)]
    private struct CountByState
    {
        private int _count;
    }
}
