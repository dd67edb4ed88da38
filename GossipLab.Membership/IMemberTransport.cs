using System.Net;
using GossipLab.Core.Hosting.Memberlist;

namespace GossipLab.Membership;

/// <summary>The open port of a member, on a real network or on that of a test.</summary>
internal interface IMemberTransport : IMemberlistTransport, IAsyncDisposable
{
    /// <summary>The port on which the transport listens.</summary>
    int Port { get; }

    /// <summary>Passes received messages to a member. May be called once.</summary>
    /// <param name="host">The member.</param>
    /// <param name="self">The address at which others reach it. It does not connect to itself.</param>
    void Start(MemberlistHost host, IPEndPoint self);
}

/// <summary>What a member takes from the outside world.</summary>
/// <param name="Open">Opens the port.</param>
/// <param name="Time">The clock.</param>
internal sealed record MemberEnvironment(Func<MessageCoder, IMemberTransport> Open, TimeProvider Time)
{
    /// <summary>See <see cref="MemberlistHostOptions.Schedule"/>.</summary>
    public Action<Action>? Schedule { get; init; }

    /// <summary>Seed of the random numbers; null for a random seed.</summary>
    public ulong? Seed { get; init; }
}
