using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using GossipLab.Analysis.Programs;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Programs.Redis;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Cli;

/// <summary>Shows what the members of a running cluster believe about each other.</summary>
internal static class WatchCommand
{
    private const int MaxFileBytes = 4096;
    private const int MaxPemBytes = 100_000;

    // Twice the time to ask the largest cluster. Only on a machine that is too busy, answers stay overdue for longer.
    private static readonly TimeSpan MaxFirstRound = TimeSpan.FromMinutes(2);

    private static readonly Argument<string> Address = new("address")
    {
        Description = "Any member of the cluster: HOST or HOST:PORT. Default port: 7946 (Serf), 6379 with --redis. "
            + "Redis nodes behind NAT: all of them, separated by commas",
    };

    private static readonly Option<bool> Redis = new("--redis")
    {
        Description = "The cluster is one of Redis, Valkey or Garnet",
    };

    private static readonly Option<int?> Expect = CommandOptions.WholeNumber("--expect",
        "Number of members that the cluster must have. A single check cannot see members that the cluster has "
            + "forgotten. Default: those that it lists, and Consul's and Nomad's bootstrap_expect",
        1, PolledCluster.MaxMembers);

    private static readonly Option<string[]> AllowedHosts = new("--allowed-hosts")
    {
        Description = "A host name by which Prometheus reaches --metrics, or *.example.org, or *; can be repeated",
    };

    private static readonly Option<string?> Metrics = new("--metrics")
    {
        Description = "Serves metrics for Prometheus at /metrics: PORT on this machine only, or IP:PORT",
        HelpName = "PORT",
    };

    private static readonly Option<bool> Once = new("--once")
    {
        Description = "Ends when all members have been asked. Default: shows changes until Ctrl+C",
    };

    private static readonly Option<bool> GossipOnly = new("--gossip-only")
    {
        Description = "Checks only the membership of Consul or Nomad, and does not contact the RPC port. A cluster "
            + "without a leader can then be healthy. Default: each server is asked for its leader",
    };

    private static readonly Option<bool> Json = new("--json") { Description = "Prints one JSON object per line" };

    private static readonly Option<string?> Networks = new("--networks")
    {
        Description = "Networks in which members are asked and get the Redis password, such as 10.0.0.0/8,fd00::/8. "
            + "Default: the network of the first address (/24, or /64 for IPv6). Entered addresses are always allowed",
        HelpName = "LIST",
    };

    private static readonly Option<string?> Label = KeyFile.LabelOption();
    private static readonly Option<string?> Keys = KeyFile.Option();

    private static readonly Option<string?> User = new("--user") { Description = "The Redis user", HelpName = "NAME" };

    private static readonly Option<string?> PasswordFile = new("--password-file")
    {
        Description = "File with the Redis password", HelpName = "FILE",
    };

    private static readonly Option<bool> Tls = new("--tls") { Description = "The Redis nodes use TLS" };

    private static readonly Option<string?> CertificateFile = new("--tls-file")
    {
        Description = "PEM file with the certificate of the authority of the Redis nodes, and a client certificate "
            + "with its key if they want one",
        HelpName = "FILE",
    };

    /// <summary>Creates the command.</summary>
    public static Command Create(Terminal terminal)
    {
        var command = new Command("watch", "Shows who believes whom dead in a running Serf, Consul, memberlist or "
            + "Redis cluster. Read-only: the cluster does not list GossipLab. Exit code 0: the cluster is healthy; "
            + "3: members are down or disagree, servers have no leader, or that is unknown; 2: the input is wrong, or "
            + "the address does not answer.")
        {
            Address, Redis, Once, Expect, GossipOnly, Json, Metrics, AllowedHosts, Networks, Label, Keys, User,
            PasswordFile, Tls, CertificateFile,
        };
        command.SetAction(async (given, interrupt) =>
        {
            var port = given.GetValue(Redis) ? RedisQuery.DefaultPort : MemberlistQuery.DefaultPort;
            var addresses = given.GetRequiredValue(Address).Split(',', StringSplitOptions.TrimEntries)
                .Select(entry => OwnAddress.TryComplete(entry, port)
                    ?? throw new FormatException($"{entry}: must be HOST or HOST:PORT")).ToArray();
            var networks = await NetworksOfAsync(given.GetValue(Networks), addresses);
            IWatchWriter writer = given.GetValue(Json)
                ? new WatchJsonWriter(terminal.Out, TimeProvider.System)
                : new WatchTextWriter(terminal.Out, TimeProvider.System);
            var poller = PollerOf(given.GetValue(Redis));
            await using var server = given.GetValue(Metrics) is { } metrics
                ? await WatchMetrics.StartAsync(
                    WatchMetrics.Parse(metrics), given.GetValue(AllowedHosts) ?? [], () => poller.Report)
                : null;
            var refusal = await poller.FindMembersAsync(addresses, interrupt);
            if (poller.ContactProblem?.Kind == ReachProblemKind.OtherProgram)
            {
                await terminal.Notes.WriteLineAsync(
                    $"{addresses[0]} is a port of Redis. --redis saves this search.", CancellationToken.None);
                poller = PollerOf(isRedis: true);
                refusal = await poller.FindMembersAsync(addresses, interrupt);
            }

            if (refusal is not null)
            {
                var hint = given.GetValue(Redis) ? "" : SuggestPorts(given.GetRequiredValue(Address), addresses);
                return interrupt.IsCancellationRequested
                    ? ExitCode.Interrupted : throw new FormatException(refusal.Text + hint);
            }

            return await RunAsync(poller, writer, given.GetValue(Once), interrupt);

            ClusterPoller PollerOf(bool isRedis) =>
                new(QueryOf(given, networks, isRedis), TimeProvider.System, given.GetValue(Expect) ?? 0)
                {
                    IsGossipOnly = given.GetValue(GossipOnly),
                };
        });
        return command;
    }

    /// <summary>Returns a further sentence with the ports of other programs if none was given; or empty.</summary>
    /// <param name="given">The argument.</param>
    /// <param name="addresses">Its addresses, each with a port.</param>
    internal static string SuggestPorts(string given, string[] addresses)
    {
        var ports = ProgramCatalog.All
            .Where(program => program.Query is { DefaultPort: not MemberlistQuery.DefaultPort })
            .Select(program => $"{program.Query?.DefaultPort} for {program.Name}");
        return given.Contains(addresses[0], StringComparison.Ordinal) ? ""
            : $". If this is not its port, give HOST:PORT, usually with {string.Join(", ", ports)}";
    }

    private static async Task<int> RunAsync(
        ClusterPoller poller, IWatchWriter writer, bool isOnce, CancellationToken interrupt)
    {
        ClusterVerdict? shown = null;
        await foreach (var update in poller.WatchAsync(interrupt))
        {
            var report = poller.Report;
            if (shown is not null)
            {
                writer.WriteUpdate(poller.Cluster, update);
                if (report.Verdict.Text != shown.Text)
                {
                    shown = report.Verdict;
                    writer.WriteVerdict(shown);
                }
            }
            else if (IsComplete(report) || poller.Now.Seconds > MaxFirstRound.TotalSeconds)
            {
                shown = isOnce ? report.Verdict.AsSingleCheck() : report.Verdict;
                writer.WriteBeliefs(poller.Cluster, shown, poller.Now);
                if (isOnce)
                {
                    return ExitCodeOf(shown);
                }
            }
        }

        if (isOnce)
        {
            return ExitCode.Interrupted;
        }

        var last = poller.Report.Verdict;
        writer.WriteBeliefs(poller.Cluster, last, poller.Now);
        return ExitCodeOf(last);
    }

    private static bool IsComplete(WatchReport report) =>
        !report.Verdict.IsLeaderPending && !report.Members.Any(member => member.IsPending);

    private static int ExitCodeOf(ClusterVerdict verdict) =>
        verdict.Kind == VerdictKind.Healthy ? ExitCode.Done : ExitCode.NotWhole;

    // Any member can list any address, also one of this machine, and each question to Redis begins with the password.
    private static async Task<AllowedNetworks> NetworksOfAsync(string? listed, string[] contacts)
    {
        if (listed is not null && new AllowedNetworks.ListAttribute() is var form && !form.IsValid(listed))
        {
            throw new FormatException($"--networks must be {form.ErrorMessage}, not \"{listed}\"");
        }

        var entered = await Task.WhenAll(contacts.Select(ResolveAsync));
        var wide = listed ?? string.Join(',', entered[0].Select(AllowedNetworks.NetworkOf).Distinct());
        var single = entered.SelectMany(addresses => addresses.Select(address => address.GetAddressBytes()))
            .Select(bytes => new IPNetwork(new IPAddress(bytes), 8 * bytes.Length));
        return new AllowedNetworks($"{wide},{string.Join(',', single)}")
        {
            IncludesLoopback = false,
            Refusal = $"not asked, because its address is link-local or outside {wide} (--networks lists the allowed "
                + "networks)",
        };
    }

    private static async Task<IPAddress[]> ResolveAsync(string contact)
    {
        try
        {
            return await GuardedConnections.ResolveAsync(
                contact[..contact.LastIndexOf(':')].Trim('[', ']'), CancellationToken.None);
        }
        catch (SocketException unknown)
        {
            throw new FormatException($"{contact}: {ReachText.Of(unknown)}", unknown);
        }
    }

    private static IMemberQuery QueryOf(ParseResult given, AllowedNetworks networks, bool isRedis)
    {
        var connections = new GuardedConnections(networks);
        if (isRedis && given.GetValue(GossipOnly))
        {
            throw new FormatException("--gossip-only is for Consul and Nomad, not for Redis");
        }

        if (isRedis)
        {
            var access = new RedisAccess(given.GetValue(User) ?? "", given.GetValue(PasswordFile) is { } passwordFile
                ? InputFile.Read(passwordFile, MaxFileBytes).TrimEnd('\r', '\n') : "");
            var certificates = given.GetValue(CertificateFile);
            if (certificates is not null)
            {
                access = access.OverTls(InputFile.Read(certificates, MaxPemBytes));
            }
            else if (given.GetValue(Tls))
            {
                access = access.OverTls("");
            }

            return new RedisQuery(connections, access);
        }

        var keys = KeyFile.Read(given.GetValue(Keys))
            .Select(line => EncryptionKey.TryParse(line, out var key) ? key : null);
        return new MemberlistQuery(
            connections, new MemberlistAccess
            {
                Label = given.GetValue(Label) ?? "", Keys = [.. keys.OfType<EncryptionKey>()],
            });
    }
}
