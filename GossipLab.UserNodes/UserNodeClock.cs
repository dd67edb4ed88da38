namespace GossipLab.UserNodes;

/// <summary>The calendar of nodes in virtual time.</summary>
public static class UserNodeClock
{
    /// <summary>The date at time zero of a run. The shims have the same number.</summary>
    public static readonly DateTimeOffset Epoch = DateTimeOffset.FromUnixTimeSeconds(1_700_000_000);
}
