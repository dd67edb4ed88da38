using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>For hosts of clusters in which names come and go without end: makes room before the usual time.</content>
public sealed partial class SwimMembership
{
    /// <summary>Number of failed members that the node tries to reconnect to.</summary>
    internal int FailedCount => _optional?.Failed.Count ?? 0;

    /// <summary>Ends the attempts to reconnect to a member.</summary>
    internal void ForgetFailed(NodeId id) => _optional?.Failed.Remove(id);

    /// <summary>Ends the attempts to reconnect to all but the members that failed last.</summary>
    internal void KeepNewestFailed(int count) => _optional?.Failed.KeepNewest(count);

    /// <summary>Removes the oldest records of dead and left members, until at most a given number is left.</summary>
    internal void KeepNewestGone<TEffects>(in Turn<TEffects> turn, int count)
        where TEffects : struct, IEffects
    {
        var gone = _table.AllMembers().Where(member => member.IsGone).Select(member => member.Since)
            .OrderDescending().ToList();
        if (gone.Count > count)
        {
            ResetOrder(turn, reapBefore: gone[count] + TimeSpan.FromMicroseconds(1));
        }
    }
}
