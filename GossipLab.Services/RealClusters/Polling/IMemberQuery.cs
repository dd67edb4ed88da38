using GossipLab.Core.Protocol;
using GossipLab.Node.Settings;

namespace GossipLab.Services.RealClusters.Polling;

/// <summary>
/// Asks members of a cluster for their member lists without joining the cluster. Each supported program has its own
/// implementation.
/// </summary>
internal interface IMemberQuery
{
    /// <summary>Asks one member. Does not throw: a failure is an answer with a problem.</summary>
    /// <param name="address">The host and port of the member.</param>
    /// <param name="cancel">Cancels the question.</param>
    Task<PollAnswer> AskAsync(string address, CancellationToken cancel);
}

/// <summary>The answer of a member.</summary>
/// <param name="Self">The name of the member that answered; null if its list does not tell.</param>
/// <param name="Members">The members that it lists, itself included.</param>
/// <param name="Problem">The reason why there is no answer; null after an answer.</param>
internal sealed record PollAnswer(string? Self, IReadOnlyList<PolledMember> Members, string? Problem = null)
{
    /// <summary>The program of the members, such as "Redis Cluster"; empty if there is no answer.</summary>
    public string Program { get; init; } = "";

    /// <summary>The default intervals and timeouts of the program; LAN if they are unknown.</summary>
    public MembershipPreset Preset { get; init; } = MembershipPreset.Lan;

    /// <summary>The Redis ids of the nodes that it suspects or calls failed.</summary>
    public IReadOnlyList<string> FailingIds { get; init; } = [];

    /// <summary>Creates an answer for a question that failed.</summary>
    public static PollAnswer Failed(string problem) => new(null, [], problem);
}

/// <summary>A member as another member lists it.</summary>
/// <param name="Name">The unique name of the member.</param>
/// <param name="Address">The host and port at which it can be asked.</param>
/// <param name="State">The state that the other member believes it to be in.</param>
/// <param name="Incarnation">The incarnation that the other member knows.</param>
internal sealed record PolledMember(string Name, string Address, MemberState State, uint Incarnation)
{
    /// <summary>Why the other member suspects it, as far as it tells; null if it does not.</summary>
    public string? Note { get; init; }

    /// <summary>The version of the program, or else of its protocol; null if the list contains neither.</summary>
    public string? Version { get; init; }

    /// <summary>The data center or rack that the member's tags name; null if they name none.</summary>
    public string? Zone { get; init; }
}
