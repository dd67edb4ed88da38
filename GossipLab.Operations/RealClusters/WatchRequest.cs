using GossipLab.Node.Settings;

namespace GossipLab.Operations.RealClusters;

/// <summary>
/// A cluster that a visitor wants to watch. It is a class, because the text of a record would contain the secrets.
/// </summary>
/// <param name="program">The program of the cluster.</param>
/// <param name="address">The host or host:port of any member.</param>
public sealed class WatchRequest(WatchedProgram program, string address)
{
    /// <summary>The program of the cluster.</summary>
    public WatchedProgram Program => program;

    /// <summary>
    /// The host or host:port of any member. For nodes behind address translation, those of all members, separated by
    /// commas.
    /// </summary>
    public string Address => address;

    /// <summary>The encryption key, the password or the shared secret; empty if there is none.</summary>
    public string Secret { get; init; } = "";

    /// <summary>The label of a memberlist cluster; empty if there is none.</summary>
    public string Label { get; init; } = "";

    /// <summary>
    /// The host:port of the RPC interfaces of Serf agents whose logs are read, separated by commas. An entry such as
    /// ":7373" means this port at all members. Empty for none.
    /// </summary>
    public string AgentAddresses { get; init; } = "";

    /// <summary>The key of these interfaces, Serf's "rpc_auth"; empty if there is none.</summary>
    public string AgentKey { get; init; } = "";

    /// <summary>
    /// The settings of the cluster, for the simulation beside it and for a join; null for the defaults of the
    /// recognized program.
    /// </summary>
    public MembershipPreset? Settings { get; init; }

    /// <summary>Whether the servers of Consul and Nomad are not asked for their leader. Default false.</summary>
    public bool IsGossipOnly { get; init; }

    /// <summary>Whether the nodes of a Redis Cluster accept only TLS.</summary>
    public bool UsesTls { get; init; }

    /// <summary>The certificates for TLS in PEM format: authorities, and a client's with its private key.</summary>
    public string Certificates { get; init; } = "";

    /// <summary>The name of the Redis user; empty for the default user.</summary>
    public string User { get; init; } = "";
}
