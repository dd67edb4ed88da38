using System.Diagnostics;
using System.Net.NetworkInformation;
using GossipLab.Core.Primitives;

namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>
/// Gives each real program an IP address of its own, so that all use their default ports. Needs Linux. In a network
/// namespace from <see cref="RunIsolatedAsync"/>, programs can be cut off from each other; otherwise they use loopback
/// addresses.
/// </summary>
internal sealed class ProgramNetwork
{
    private const string Marker = "GOSSIPLAB_ISOLATED";

    private static readonly Lazy<Task> Bridge = new(() => ShellAsync("mount -t tmpfs none /run; ip link set lo up; "
        + "ip link add hub type bridge; ip addr add 10.77.0.1/16 dev hub; ip link set hub up"));

    private static int _networks;

    private readonly int _number = Interlocked.Increment(ref _networks);
    private readonly string _prefix;
    private readonly List<string> _repairs = [];

    private ProgramNetwork() => _prefix = IsIsolated
        ? $"10.77.{_number}" : $"127.{Random.Shared.Next(16, 255)}.{Random.Shared.Next(256)}";

    /// <summary>Whether this process has a network of its own, in which it may change everything.</summary>
    public static bool IsIsolated { get; } = Environment.GetEnvironmentVariable(Marker) is not null
        && NetworkInterface.GetAllNetworkInterfaces().All(one => one.GetIPProperties().UnicastAddresses.Count == 0);

    /// <summary>The address of this process. It reaches all programs, also during a partition.</summary>
    public static string OwnAddress => IsIsolated ? "10.77.0.1" : "127.0.0.1";

    /// <summary>The network of the programs, in CIDR notation.</summary>
    public string Range => $"{_prefix}.0/24";

    /// <summary>The command line that starts this program again.</summary>
    public static string[] Self => ["dotnet", typeof(ProgramNetwork).Assembly.Location];

    /// <summary>Runs a check in namespaces of its own, and returns the exit code: 0 if it passes.</summary>
    public static async Task<int> RunIsolatedAsync(Func<Task<bool>> check, CancellationToken stop)
    {
        if (!IsIsolated)
        {
            return await IsolateAsync(stop);
        }

        return await check() ? 0 : 1;
    }

    // Runs the present command again, and returns its exit code.
    private static async Task<int> IsolateAsync(CancellationToken stop)
    {
        if (Environment.GetEnvironmentVariable(Marker) is not null)
        {
            throw new InvalidOperationException($"{Marker} is set, but the network of this process has addresses.");
        }

        using var process = Process.Start(new ProcessStartInfo("unshare",
        [
            "--map-root-user", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc", .. Self,
            .. Environment.GetCommandLineArgs()[1..],
        ]) { Environment = { [Marker] = "1" } })!; // Start throws if it fails.
        using var ends = stop.Register(process.Kill); // It ignores other signals. All programs end with it.
        await process.WaitForExitAsync(CancellationToken.None);
        return process.ExitCode;
    }

    /// <summary>Creates the addresses for a number of programs.</summary>
    public static async Task<ProgramNetwork> CreateAsync(int nodes)
    {
        var network = new ProgramNetwork();
        if (IsIsolated)
        {
            await Bridge.Value;
            await ShellAsync(string.Concat(Enumerable.Range(0, nodes).Select(network.ScriptOf)));
        }

        return network;
    }

    public string AddressOf(int node) => $"{_prefix}.{node + 1}";

    /// <summary>Returns a command line that runs at the address of a node, with the same process id.</summary>
    public string[] At(int node, params string[] line) =>
        IsIsolated ? ["nsenter", $"--net=/run/netns/{NameOf(node)}", .. line] : line;

    /// <summary>Silently loses all packets between two groups of nodes.</summary>
    public Task CutAsync(IReadOnlyList<int> side, IEnumerable<int> others) => DropAsync(
        others.Except(side).SelectMany(other => side.SelectMany(one => new[] { (one, other), (other, one) })));

    /// <summary>Silently loses all packets from some nodes to others, but not the other way round.</summary>
    public Task DropAsync(IReadOnlyList<int> senders, IReadOnlyList<int> receivers) =>
        DropAsync(senders.SelectMany(sender => receivers.Select(receiver => (sender, receiver))));

    /// <summary>Loses a share of the packets that arrive at the first nodes, of UDP and TCP alike.</summary>
    public Task LoseAsync(int nodes, Ratio share) => ShellAsync(string.Join("; ", Enumerable.Range(0, nodes).Select(
        node => $"nsenter --net=/run/netns/{NameOf(node)} iptables -A INPUT -i eth0 -m statistic --mode random "
            + FormattableString.Invariant($"--probability {share.Value} -j DROP"))));

    public async Task HealAsync()
    {
        await ShellAsync(string.Join("; ", _repairs));
        _repairs.Clear();
    }

    private static Task<string> ShellAsync(string script) => ChildProgram.RunAsync("sh", "-ec", script);

    private Task<string> DropAsync(IEnumerable<(int From, int To)> ways)
    {
        var links = ways.Select(way => (Ip: $"ip -n {NameOf(way.From)} neigh", To: $"{AddressOf(way.To)} dev eth0"))
            .ToList();
        _repairs.AddRange(links.Select(link => $"{link.Ip} del {link.To}"));
        return ShellAsync(string.Join("; ", links.Select(
            link => $"{link.Ip} replace {link.To} lladdr 02:00:00:00:00:01 nud permanent")));
    }

    private string NameOf(int node) => $"n{_number}-{node}";

    private string ScriptOf(int node) => $"""
        ip netns add {NameOf(node)}
        ip link add {NameOf(node)} type veth peer name eth0 netns {NameOf(node)}
        ip link set {NameOf(node)} master hub up
        ip -n {NameOf(node)} addr add {AddressOf(node)}/16 dev eth0
        ip -n {NameOf(node)} link set eth0 up
        ip -n {NameOf(node)} link set lo up

        """;
}
