using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Akka;

/// <summary>
/// Decides which members are downed, by the strategy "keep majority". Source: <c>SplitBrainResolver.cs</c> and
/// <c>DowningStrategy.cs</c> of Akka.NET 1.5.
/// </summary>
/// <param name="self">The node that the resolver runs on.</param>
/// <param name="stableAfter">Time without a change before a decision.</param>
internal sealed class SplitBrainResolver(NodeId self, TimeSpan stableAfter)
{
    private static readonly TimeSpan MinUnstableTime = TimeSpan.FromSeconds(4);

    private NodeId[] _unreachable = [];
    private int _upCount;
    private Instant _firstChange = Instant.Max;
    private Instant _lastChange;

    /// <summary>Restarts the wait if the unreachable members or the members that are up have changed.</summary>
    public void Observe(MembershipState state, Instant now)
    {
        var unreachable = Array.FindAll(
            state.Current, member => member != self && state.IsUnreachable(member) && CanBeDowned(state, member));
        var upCount = state.Current.Count(member => state[member].Status == AkkaStatus.Up);
        if (upCount != _upCount || !unreachable.SequenceEqual(_unreachable))
        {
            _lastChange = now;
            if (unreachable.Length == 0)
            {
                _firstChange = Instant.Max;
            }
            else if (now < _firstChange)
            {
                _firstChange = now;
            }
        }

        _unreachable = unreachable;
        _upCount = upCount;
    }

    /// <summary>Returns the members to down now; none while the resolver waits.</summary>
    /// <param name="state">The cluster.</param>
    /// <param name="seen">By number, whether a member has seen this version.</param>
    /// <param name="now">The current time.</param>
    public NodeId[] Decide(MembershipState state, bool[] seen, Instant now)
    {
        if (_unreachable.Length == 0)
        {
            return [];
        }

        var members = Array.FindAll(state.Current, member => CanBeDowned(state, member));
        var unstableTime = stableAfter * 0.75 > MinUnstableTime ? stableAfter * 0.75 : MinUnstableTime;
        if (now - _firstChange > stableAfter + unstableTime)
        {
            return members; // down-all-when-unstable
        }

        if (!state.IsLeader(self) || now - _lastChange < stableAfter)
        {
            return [];
        }

        // A member that is unreachable and yet takes part in gossip is cut off from only some of the others.
        var records = Array.FindAll(state.Records, record => members.Contains(record.Observer));
        NodeId[] partlyConnected =
        [
            .. records.Select(record => record.Observer).Where(state.IsUnreachable),
            .. records.Where(record => seen[record.Subject.Index])
                .SelectMany(record => new[] { record.Observer, record.Subject }),
        ];
        var cutOff = _unreachable.Except(partlyConnected).ToArray();
        var others = members.Length - cutOff.Length;
        var hasMajority = others > cutOff.Length || (others == cutOff.Length && !cutOff.Contains(members[0]));
        return Array.FindAll(
            members, member => partlyConnected.Contains(member) || cutOff.Contains(member) == hasMajority);
    }

    /// <summary>Returns how long the leader has waited to decide; null at other nodes, or if all is well.</summary>
    public GaugeReading? ReadWait(MembershipState state, Instant now) => _unreachable.Length > 0 && state.IsLeader(self)
        ? AkkaProtocol.Stability.Read(now - _lastChange, stableAfter) : null;

    public void SyncState(StateSerializer state)
    {
        _unreachable = state.SyncArray(_unreachable);
        _upCount = state.Sync(_upCount);
        _firstChange = state.Sync(_firstChange);
        _lastChange = state.Sync(_lastChange);
    }

    private static bool CanBeDowned(MembershipState state, NodeId member) =>
        state[member].Status is AkkaStatus.Joining or AkkaStatus.Up or AkkaStatus.Leaving;
}
