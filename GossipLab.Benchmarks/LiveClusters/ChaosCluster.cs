using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>An encrypted cluster of five programs with the library (0 to 4) and five Serf agents (5 to 9).</summary>
internal sealed class ChaosCluster(ProgramNetwork network) : IDisposable
{
    public const int Count = 10;
    public const int FirstAgent = 5;

    private const string EventMark = "user-event: ";

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-chaos").FullName;
    private readonly ChildProgram?[] _programs = new ChildProgram?[Count];
    private string _key = NewKey();

    public static IEnumerable<int> All => Enumerable.Range(0, Count);

    /// <summary>What each member has printed. For the library, the events of earlier runs count too.</summary>
    public IReadOnlyList<ChaosReport> Reports { get; } = [.. All.Select(_ => new ChaosReport())];

    public ChildProgram this[int node] => _programs[node] ?? throw new InvalidOperationException("not started");

    public static string NameOf(int node) => node < FirstAgent ? $"net{node}" : $"serf{node}";

    public void Start(int node)
    {
        var keyring = Path.Combine(_folder, $"{node}.json");
        if (!File.Exists(keyring))
        {
            File.WriteAllText(keyring, $"[\"{_key}\"]");
        }

        var contacts = All.Where(other => other != node).Select(network.AddressOf);
        string[] line = node < FirstAgent
            ? [.. ProgramNetwork.Self, "chaos-member", NameOf(node), network.AddressOf(node), keyring, .. contacts]
            :
            [
                "serf", "agent", $"-node={NameOf(node)}", $"-bind={network.AddressOf(node)}", RpcOf(node),
                $"-keyring-file={keyring}", "-retry-interval=1s", .. contacts.Select(one => $"-retry-join={one}"),
            ];
        _programs[node]?.Dispose();
        Reports[node].Live = "";
        if (node >= FirstAgent)
        {
            Reports[node].Events.Clear();
        }

        _programs[node] = new ChildProgram(network.At(node, line), text => Read(Reports[node], text));
    }

    /// <summary>Returns the names of the live members in the list of a member, sorted and joined by commas.</summary>
    public async Task<string> ListAsync(int node) => node < FirstAgent ? Reports[node].Live : string.Join(',',
        (await SerfAsync(node, "members", "-status=alive")).Split('\n').Select(line => line.Split(' ')[0])
        .Order(StringComparer.Ordinal));

    public Task SendAsync(int node, string name) =>
        node < FirstAgent ? this[node].WriteLineAsync(name) : SerfAsync(node, "event", "-coalesce=false", name);

    /// <summary>Replaces the key with "serf keys", which fails unless all members answer.</summary>
    public async Task<bool> RotateKeyAsync()
    {
        var old = _key;
        var next = NewKey();
        foreach (var step in (string[])[$"-install={next}", $"-use={next}", $"-remove={old}", "-list"])
        {
            if (!await ChildProgram.UntilAsync(TimeSpan.FromMinutes(1), async () =>
                await SerfAsync(FirstAgent, "keys", step) is var output
                && (step != "-list" || (output.Contains($"[{Count}/{Count}]") && !output.Contains(old)))))
            {
                return false;
            }
        }

        _key = next;
        return true;
    }

    /// <summary>
    /// Tells all members that pods with new names have joined and failed, 200 per second. A busy process loses packets,
    /// and ten members need minutes to find out about a few hundred pods by themselves. The failures that a member has
    /// missed are therefore repeated after each 1,000 names, as the gossip of the other pods would do.
    /// </summary>
    /// <returns>Whether no pod is listed as live at the end.</returns>
    public async Task<bool> ChurnAsync(int first, int count)
    {
        foreach (var pods in Enumerable.Range(first, count).Chunk(1_000))
        {
            await TellAllAsync(pods.SelectMany(LifeOf));
            var isClean = await ChildProgram.UntilAsync(TimeSpan.FromMinutes(2), async () =>
            {
                var live = (await Task.WhenAll(All.Select(ListAsync))).SelectMany(list => list.Split(','))
                    .Where(name => name.StartsWith("pod-", StringComparison.Ordinal)).ToHashSet();
                await TellAllAsync(live.Select(DeathOf));
                return live.Count == 0;
            });
            if (!isClean)
            {
                return false;
            }
        }

        return true;
    }

    public void Dispose()
    {
        Array.ForEach(_programs, program => program?.Dispose());
        Directory.Delete(_folder, recursive: true);
    }

    private static string NewKey() => Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    private static MemberlistMessage[] LifeOf(int pod) =>
    [
        new AliveMessage(new ListedMember($"pod-{pod}", IPAddress.Parse(ProgramNetwork.OwnAddress).GetAddressBytes(),
            (ushort)(10_000 + pod % 50_000), 1, MemberState.Alive) { Versions = new byte[] { 1, 5, 2, 2, 5, 5 } }),
        DeathOf($"pod-{pod}"),
    ];

    private static DeadMessage DeathOf(string pod) => new(pod, 1, NameOf(FirstAgent));

    private static void Read(ChaosReport report, string line)
    {
        if (line.IndexOf(EventMark, StringComparison.Ordinal) is >= 0 and var place)
        {
            report.Events.AddOrUpdate(line[(place + EventMark.Length)..], 1, (_, count) => count + 1);
        }
        else if (line.Split(' ') is ["state", var ticks, var health, var live])
        {
            report.Live = live;
            if (health == "Healthy")
            {
                report.HealthyAt = new DateTime(long.Parse(ticks, CultureInfo.InvariantCulture), DateTimeKind.Utc);
            }
        }
        else if (line.Split(' ') is ["memory", var heap, var resident])
        {
            report.Memory.Enqueue(
                (long.Parse(heap, CultureInfo.InvariantCulture), long.Parse(resident, CultureInfo.InvariantCulture)));
        }
    }

    private async Task TellAllAsync(IEnumerable<MemberlistMessage> messages)
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        var access = new MemberlistAccess { Keys = EncryptionKey.TryParse(_key, out var key) ? [key!] : [] }; // Parsed.
        foreach (var part in messages.Chunk(16))
        {
            var packet = MemberlistCodec.WritePacket(part, access,
                new MemberlistFormat { Nonce = RandomNumberGenerator.GetBytes(EncryptionKey.NonceBytes) });
            foreach (var node in All)
            {
                await socket.SendToAsync(packet, new IPEndPoint(IPAddress.Parse(network.AddressOf(node)), 7946));
            }

            await Task.Delay(40);
        }
    }

    private string RpcOf(int node) => $"-rpc-addr={network.AddressOf(node)}:7373";

    private Task<string> SerfAsync(int node, string command, params string[] words) =>
        ChildProgram.RunAsync(["serf", command, RpcOf(node), .. words]);
}

/// <summary>What a member of a <see cref="ChaosCluster"/> has printed.</summary>
internal sealed class ChaosReport
{
    /// <summary>How often each event has arrived, by name.</summary>
    public ConcurrentDictionary<string, int> Events { get; } = new(StringComparer.Ordinal);

    /// <summary>The managed heap after a collection, and the resident memory, in bytes.</summary>
    public ConcurrentQueue<(long Heap, long Resident)> Memory { get; } = new();

    public string Live { get; set; } = "";

    /// <summary>The last time at which the health check said "Healthy".</summary>
    public DateTime HealthyAt { get; set; }
}
