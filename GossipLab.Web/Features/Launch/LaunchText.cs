using System.Globalization;
using GossipLab.Operations.RealClusters;

namespace GossipLab.Web.Features.Launch;

/// <summary>The texts of the page that starts real clusters.</summary>
internal static class LaunchText
{
    public const string Lead =
        "Real nodes are programs with their own sockets and clocks, started on this machine. This page shows what "
        + "the nodes report. Anything not reported is shown as unknown.";

    public const string Watched = "watched";
    public const string Processes = "Processes";
    public const string InProcess = "In this process";
    public const string Where = "Where the nodes run";
    public const string ProcessesHint = "Each node is a process that can really be killed and paused";
    public const string InProcessHint = "Many nodes at low cost, each with its own server and port";
    public const string Nodes = "Nodes";
    public const string Program = "Program";
    public const string Interval = "Interval";
    public const string Milliseconds = "ms";
    public const string FanOut = "Fan-out";
    public const string TieBreak = "Tie-break";
    public const string HighestWriter = "highest writer wins";
    public const string HighestValue = "highest value wins";
    public const string KeepMine = "keep mine (article)";
    public const string Membership = "Failure detector";
    public const string Lan = "LAN: probes every second";
    public const string Wan = "WAN: probes every 5 seconds";
    public const string Local = "local: like LAN, with shorter suspicions";
    public const string LargeHint =
        "For more than 250 nodes choose WAN: one machine cannot carry the traffic of the LAN detector.";

    public const string KeepsData = "Keep values on disk, so that they survive a kill";
    public const string Start = "Start nodes";
    public const string Starting = "Starting";
    public const string NotANumber =
        "Nodes, interval and fan-out must be whole numbers, for example 5, 1000 and 2.";
    public const string AlreadyThere = "Running clusters";
    public const string Gone = "That cluster was stopped. Start a new one here.";

    public const string Panel = "Cluster";
    public const string Stopped = "The cluster and all its nodes were stopped.";

    /// <summary>Returns the text for a kind, for example <c>processes</c>.</summary>
    public static string KindOf(NodeKind kind) => kind switch
    {
        NodeKind.Processes => Processes.ToLowerInvariant(),
        NodeKind.InProcess => InProcess.ToLowerInvariant(),
        _ => Watched,
    };

    public static string Running(string count, string kind) => $"{count} {kind}";

    public static string Title(int count, string kind) =>
        string.Create(CultureInfo.InvariantCulture, $"{count} {(count == 1 ? "node" : "nodes")}, {kind}");
}

/// <summary>The texts of the form that attaches to a running cluster.</summary>
internal static class AttachText
{
    public const string Name = "Watch a running cluster";
    public const string Lead = "Enter the address of any member; the others are found through it.";
    public const string Program = "Program";
    public const string Memberlist = "Serf, Consul";
    public const string Redis = "Redis Cluster";
    public const string GossipLab = "GossipLab";
    public const string AddressHint = "host or host:port";
    public const string RedisAddressHint = "host or host:port; behind NAT those of all nodes, with commas";
    public const string Secret = "Secret";
    public const string EncryptedOrLabelled = "Encrypted or labelled";
    public const string WithPassword = "User, password and TLS";
    public const string WithSecret = "Shared secret";
    public const string Key = "Encryption key (Base64)";
    public const string Label = "Label";
    public const string Password = "Password";
    public const string User = "User";
    public const string UserHint = "empty for the default user";
    public const string LogsAndSettings = "Agent logs and settings";
    public const string AgentLogs = "RPC addresses of Serf agents";
    public const string AgentLogsHint =
        "to see who accused whom; \":7373\" for all members. Each agent logs the connection";

    public const string AgentKey = "RPC key";
    public const string Settings = "Settings of the cluster";
    public const string SettingsHint = "for the simulation and for joining";
    public const string ProgramDefaults = "Defaults of the recognized program";
    public const string GossipOnly = "Check only the gossip";
    public const string GossipOnlyHint = "Servers of Consul and Nomad are not asked for their leader at their RPC port";
    public const string UsesTls = "The nodes use TLS";
    public const string Certificates = "Certificates (PEM)";
    public const string CertificatesHint =
        "of your authority, and a client certificate with its key if the nodes want one";

    public const string Start = "Watch cluster";
    public const string Looking = "Connecting…";

    public const string Stopped = "You stopped watching. The nodes keep running.";
}

/// <summary>The test ids of the page that starts real clusters.</summary>
internal static class LaunchTestIds
{
    public const string RealStart = "real-start";
    public const string RealTitle = "real-title";
    public const string RealNodes = "real-nodes";
    public const string RealInterval = "real-interval";
    public const string RealFanOut = "real-fan-out";
    public const string RealTieBreak = "real-tie-break";
    public const string RealMembership = "real-membership";
    public const string RealKeepsData = "real-keeps-data";
    public const string RealProcesses = "real-processes";
    public const string RealInProcess = "real-in-process";
    public const string RealError = "real-fault";
    public const string AttachAddress = "attach-address";
    public const string AttachSecret = "attach-secret";
    public const string AttachTls = "attach-tls";
    public const string AttachGossipOnly = "attach-gossip-only";
    public const string AttachMore = "attach-more";
    public const string AttachAgents = "attach-agents";
    public const string AttachAccess = "attach-access";
    public const string AttachMemberlist = "attach-memberlist";
    public const string AttachRedis = "attach-redis";
    public const string AttachGossipLab = "attach-gossiplab";
    public const string AttachError = "attach-fault";
    public const string AttachStart = "attach-start";
    public const string AttachCancel = "attach-cancel";
}
