using GossipLab.Benchmarks.LiveClusters;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>How to run six members of a real program at its default log level.</summary>
/// <param name="Name">Name of the program.</param>
/// <param name="Detection">Time in which the others usually report a fault.</param>
/// <param name="CommandLine">Returns the command line for a network, a member and its data folder.</param>
internal sealed record RecordedProgram(
    string Name, TimeSpan Detection, Func<ProgramNetwork, int, string, string[]> CommandLine)
{
    /// <summary>Number of the servers of Consul. They are the first members, and the contacts of all.</summary>
    public const int Servers = 3;

    /// <summary>Consul has three servers and three clients, the others three primaries with a replica each.</summary>
    public static IReadOnlyList<RecordedProgram> All { get; } =
    [
        new("consul", TimeSpan.FromSeconds(12), Consul)
        {
            Leave = (network, member) => network.At(member, "consul", "leave"),
        },
        RedisLike("redis"),
        RedisLike("valkey"),
    ];

    /// <summary>Returns the command that makes a cluster of the running members; null if they join alone.</summary>
    public Func<ProgramNetwork, string[]>? Create { get; private init; }

    /// <summary>Returns the command that makes a member leave and end; null if there is none.</summary>
    public Func<ProgramNetwork, int, string[]>? Leave { get; private init; }

    private static string[] Consul(ProgramNetwork network, int member, string folder) =>
    [
        "consul", "agent", .. member < Servers ? new[] { "-server", $"-bootstrap-expect={Servers}" } : [],
        $"-node={SequenceStep.NameOf(member)}", $"-bind={network.AddressOf(member)}", $"-data-dir={folder}",
        "-disable-host-node-id", "-hcl=disable_update_check=true", "-retry-interval=5s",
        .. Enumerable.Range(0, Servers).Select(server => $"-retry-join={network.AddressOf(server)}"),
    ];

    private static RecordedProgram RedisLike(string name) => new(name, TimeSpan.FromSeconds(5), (_, _, folder) =>
    [
        $"{name}-server", "--protected-mode", "no", "--cluster-enabled", "yes", "--cluster-node-timeout", "3000",
        "--repl-diskless-sync-delay", "0", "--dir", folder,
    ])
    {
        Create = network =>
        [
            "redis-cli", "--cluster", "create",
            .. Enumerable.Range(0, SequencePlan.Members).Select(member => $"{network.AddressOf(member)}:6379"),
            "--cluster-replicas", "1", "--cluster-yes",
        ],
    };
}
