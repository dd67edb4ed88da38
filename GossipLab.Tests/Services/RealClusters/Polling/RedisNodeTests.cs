using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Programs.Redis;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Simulation.Protocols.Redis;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Real nodes of a Redis Cluster are watched.</summary>
[RealTime]
public sealed class RedisNodeTests
{
    [Fact]
    public async Task A_crash_is_a_suspicion_until_a_majority_agrees()
    {
        using var nodes = await RedisNodes.StartAsync(5);
        await using var watch = new PollRig(Query());
        await watch.FindAsync(nodes.AddressOf(0));
        await watch.UntilAsync(() => watch.Verdict is { Kind: VerdictKind.Healthy, Expected: 5 });
        var names = Enumerable.Range(0, 5).Select(nodes.AddressOf)
            .Select(address => Enumerable.Range(0, 5).Select(watch.Cluster.Member)
                .Single(member => member.Address == address).Name).ToList();

        nodes.Kill(4);
        await watch.UntilAsync(() => watch.Believe(ObservedBelief.Dead, names[4], names[..4]));

        // Two of five are no majority. Both stop before one of them could suspect the other: a vote counts for twice
        // the timeout, also when its node is silent by then.
        nodes.Pause(2);
        nodes.Pause(3);
        await watch.UntilAsync(() => names[2..4].All(dead => watch.Believe(ObservedBelief.Suspect, dead, names[..2])));

        nodes.Resume(2);
        await watch.UntilAsync(() => watch.Believe(ObservedBelief.Dead, names[3], names[..3]));
        nodes.Resume(3);
        await watch.UntilAsync(() => watch.Believe(ObservedBelief.Alive, names[3], names[..4]));
        await watch.UntilAsync(() => watch.Verdict is { Kind: VerdictKind.Down, Disputed: [], Notes: [_, _] });
        Assert.StartsWith("Before you start a node", watch.Verdict.Notes[^1]);
    }

    [Fact]
    public async Task A_pause_of_writes_is_noticed_without_a_write_or_an_error()
    {
        using var nodes = await RedisNodes.StartAsync(3);
        await using var watch = new PollRig(Query());
        await watch.FindAsync(nodes.AddressOf(0));
        await watch.UntilAsync(() => watch.Verdict.Text == "All 3 members answer and agree.");

        await nodes.RunAsync(1, "CLIENT", "PAUSE", "3600000", "WRITE");
        await watch.UntilAsync(() => watch.Verdict is { Silent: [], Notes: [var note] }
            && note.Contains("holds back all writes", StringComparison.Ordinal));
        var paused = watch.Verdict;
        await nodes.RunAsync(1, "CLIENT", "UNPAUSE");
        await watch.UntilAsync(() => watch.Verdict.Kind == VerdictKind.Healthy);

        Assert.Equal(VerdictKind.Down, paused.Kind);
        var facts = await nodes.RunAsync(1, "INFO", "everything");
        Assert.Contains("rdb_changes_since_last_save:0", facts, StringComparison.Ordinal);
        Assert.DoesNotMatch("errorstat_|cmdstat_exec|cmdstat_evalsha", facts);
    }

    [Theory]
    [InlineData("multi")]
    [InlineData("evalsha")]
    public async Task A_pause_that_may_not_be_tested_is_named_as_not_checked_and_is_tried_once(string command)
    {
        using var nodes = await RedisNodes.StartAsync(3);
        await nodes.RunAsync(0, "ACL", "SETUSER", "watcher", "on", ">secret", "+@all", $"-{command}", "-info");
        var query = Query(new RedisAccess("watcher", "secret"));

        var answers = new List<PollAnswer>();
        while (answers.Count < 4)
        {
            answers.Add(await query.AskAsync(nodes.AddressOf(0), TestContext.Current.CancellationToken));
        }

        Assert.All(answers, answer => Assert.EndsWith("+multi and +evalsha.", answer.Unchecked[^1]));
        Assert.Matches($"cmdstat_{command}:.*rejected_calls=1,", await nodes.RunAsync(0, "INFO", "commandstats"));
    }

    [Fact]
    public async Task Writes_that_were_refused_between_two_answers_are_noticed()
    {
        using var nodes = await RedisNodes.StartAsync(3);
        var query = Query();
        await query.AskAsync(nodes.AddressOf(0), TestContext.Current.CancellationToken);
        var before = await query.AskAsync(nodes.AddressOf(0), TestContext.Current.CancellationToken);

        await nodes.RunAsync(0, "EVAL", "return redis.error_reply('OOM for a test')", "0");
        var after = await query.AskAsync(nodes.AddressOf(0), TestContext.Current.CancellationToken);

        Assert.Equal((false, true), (before.RefusesWrites, after.RefusesWrites));
    }

    [Fact]
    public async Task A_node_that_redirects_clients_to_a_question_mark_is_not_healthy()
    {
        using var nodes = await RedisNodes.StartAsync(3, "--cluster-preferred-endpoint-type", "hostname");
        await using var watch = new PollRig(Query());
        await watch.FindAsync(nodes.AddressOf(0));

        await watch.UntilAsync(() => watch.Verdict.Kind == VerdictKind.Unknown
            && watch.Verdict.Text.Contains("sends clients to the host \"?\"", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Host_names_in_redirects_are_followed()
    {
        using var nodes = await RedisNodes.StartAsync(
            3, "--cluster-preferred-endpoint-type", "hostname", "--cluster-announce-hostname", "localhost");
        await using var watch = new PollRig(Query());
        await watch.FindAsync(nodes.AddressOf(0));
        await watch.UntilAsync(() => watch.Verdict.Text == "All 3 members answer and agree.");

        // RFC 6761: no name in this domain resolves.
        await nodes.RunAsync(1, "CONFIG", "SET", "cluster-announce-hostname", "redis.invalid");

        await watch.UntilAsync(() => watch.Verdict.Kind == VerdictKind.Unknown
            && watch.Verdict.Text.Contains("gives clients redis.invalid:", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_entered_node_is_not_healthy_if_it_announces_a_wrong_port_until_that_is_repaired()
    {
        using var nodes = await RedisNodes.StartAsync(3);
        await using var watch = new PollRig(Query());
        await watch.FindAsync(nodes.AddressOf(0), nodes.AddressOf(1), nodes.AddressOf(2));
        await watch.UntilAsync(() => watch.Verdict.Kind == VerdictKind.Healthy);

        await nodes.RunAsync(0, "CONFIG", "SET", "cluster-announce-port", "1");
        await watch.UntilAsync(() => watch.Verdict.Text.Contains("127.0.0.1:1 as its", StringComparison.Ordinal));
        var broken = watch.Verdict;
        await nodes.RunAsync(0, "CONFIG", "SET", "cluster-announce-port", "0");
        await watch.UntilAsync(() => watch.Verdict.Kind == VerdictKind.Healthy);

        Assert.Equal(VerdictKind.Unknown, broken.Kind);
    }

    [Fact]
    public async Task Behind_address_translation_the_redirects_are_named_as_not_checked()
    {
        using var nodes = await RedisNodes.StartAsync(3);
        for (var node = 0; node < 3; node++)
        {
            await nodes.RunAsync(node, "CONFIG", "SET", "cluster-announce-port", $"{node + 1}");
        }

        await using var watch = new PollRig(Query());
        await watch.FindAsync(nodes.AddressOf(0), nodes.AddressOf(1), nodes.AddressOf(2));
        await watch.UntilAsync(() => watch.Verdict.Kind == VerdictKind.Healthy);

        Assert.EndsWith("Redirects were not checked.", watch.Verdict.Headline, StringComparison.Ordinal);
        Assert.EndsWith("only behind address translation.", watch.Verdict.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unknown_host_names_are_no_address_translation_if_the_announced_addresses_answer()
    {
        using var nodes = await RedisNodes.StartAsync(
            3, "--cluster-preferred-endpoint-type", "hostname", "--cluster-announce-hostname", "redis.invalid");
        await using var watch = new PollRig(Query());
        await watch.FindAsync(nodes.AddressOf(0), nodes.AddressOf(1), nodes.AddressOf(2));

        await watch.UntilAsync(() => Enumerable.Range(0, 3)
            .All(member => watch.Cluster.AnswerOf(member) is { Redirect: RedirectCheck.Missed, Outage: null }));
        var facts = new MemberAssessor(watch.Cluster).Read(watch.Now).Facts;

        Assert.Contains("gives clients redis.invalid:", facts.Doubt);
    }

    [Fact]
    public async Task A_watch_begins_while_an_entered_node_does_not_answer_and_finds_it_later()
    {
        using var nodes = await RedisNodes.StartAsync(3);
        await nodes.RunAsync(0, "ACL", "SETUSER", "default", "-cluster|nodes");
        var hidden = nodes.AddressOf(0).Replace("127.0.0.1", "localhost", StringComparison.Ordinal);
        await using var watch = new PollRig(Query());
        await watch.FindAsync(hidden, nodes.AddressOf(1), nodes.AddressOf(2));

        await watch.UntilAsync(() => watch.Verdict.Text.Contains($"No member answers at {hidden}, which you entered")
            && watch.Verdict.Text.Contains("failed: the user needs the permission", StringComparison.Ordinal));
        await nodes.RunAsync(0, "ACL", "SETUSER", "default", "+@all");

        await watch.UntilAsync(() => watch.Verdict.Text == "All 3 members answer and agree.");
    }

    [Fact]
    public async Task No_verdict_is_healthy_before_every_entered_node_is_known_as_a_member()
    {
        using var nodes = await RedisNodes.StartAsync(3);
        using var others = await RedisNodes.StartAsync(3);
        await others.RunAsync(0, "CLUSTER", "RESET", "HARD");
        await using var watch = new PollRig(Query());
        await watch.FindAsync(nodes.AddressOf(0), nodes.AddressOf(1), nodes.AddressOf(2), others.AddressOf(0));

        await watch.UntilAsync(() => watch.Verdict.Kind == VerdictKind.Healthy
            || watch.Verdict.Text.Contains("which you entered, is no member", StringComparison.Ordinal));

        Assert.NotEqual(VerdictKind.Healthy, watch.Verdict.Kind);
    }

    [Fact]
    public async Task An_expired_certificate_is_not_blamed_on_its_authority()
    {
        var (certificate, key) = CreateCertificate(until: DateTimeOffset.UnixEpoch.AddYears(1));
        using var nodes = await RedisNodes.StartSecureAsync(certificate + key);

        Assert.Contains("has expired", await AskAsync(nodes, new RedisAccess().OverTls(certificate + key)));
    }

    [Fact]
    public async Task Without_the_settings_the_kind_of_host_in_redirects_is_named_as_not_checked()
    {
        using var nodes = await RedisNodes.StartAsync(3, "--cluster-preferred-endpoint-type", "hostname");
        await nodes.RunAsync(0, "ACL", "SETUSER", "watcher", "on", ">secret", "+@all", "-config");
        var query = Query(new RedisAccess("watcher", "secret"));

        await query.AskAsync(nodes.AddressOf(0), TestContext.Current.CancellationToken);
        var answer = await query.AskAsync(nodes.AddressOf(0), TestContext.Current.CancellationToken);

        Assert.Contains(answer.Unchecked, limit => limit.Contains("whether redirects", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_cluster_that_tells_its_timeout_can_be_simulated()
    {
        using var nodes = await RedisNodes.StartAsync(3);
        await nodes.RunAsync(0, "CONFIG", "SET", "cluster-node-timeout", "7000");

        var told = await FindAsync();
        await nodes.RunAsync(0, "ACL", "SETUSER", "default", "-config");
        var untold = await FindAsync();

        Assert.Equal(TimeSpan.FromSeconds(7), RedisProtocol.NodeTimeout.Get(told.Protocol!)); // Fails if it is null.
        Assert.Equal((true, false), (told.IsSimulated, untold.IsSimulated));

        async Task<WatchedCluster> FindAsync() => (await PolledSource.FindAsync(
            new WatchRequest(WatchedProgram.Redis, nodes.AddressOf(0)), new RealClusterLimits(), TimeProvider.System,
            TestContext.Current.CancellationToken)).Options!.Watched!; // The test fails if it was not found.
    }

    [Fact]
    public async Task A_node_that_wants_TLS_says_what_is_missing()
    {
        var (authority, client) = CreateCertificate();
        using var nodes = await RedisNodes.StartSecureAsync(authority + client);

        Assert.Contains("it accepts only TLS", await AskAsync(nodes, new RedisAccess()));
        Assert.Contains("is not trusted", await AskAsync(nodes, new RedisAccess().OverTls("")));
        Assert.Contains("wants a client certificate", await AskAsync(nodes, new RedisAccess().OverTls(authority)));
        Assert.Null(await AskAsync(nodes, new RedisAccess().OverTls(authority + authority + client)));
        Assert.Null(await AskAsync(nodes, new RedisAccess().OverTls(authority + client)));
        var (other, otherKey) = CreateCertificate();
        Assert.Contains("is not trusted", await AskAsync(nodes, new RedisAccess().OverTls(other + otherKey)));
        Assert.Throws<FormatException>(() => new RedisAccess().OverTls("my certificate"));
    }

    [Fact]
    public void An_EC_key_is_found_after_the_certificate_of_its_authority()
    {
        var (authority, (client, key)) = (CreateCertificate().Certificate, CreateCertificate());

        Assert.True(new RedisAccess().OverTls(authority + client + key).UsesTls);
    }

    [Fact]
    public async Task A_password_is_needed_and_is_not_part_of_the_error()
    {
        using var nodes = await RedisNodes.StartAsync(3);
        await nodes.RunAsync(0, "CONFIG", "SET", "requirepass", "right");

        Assert.Equal("the node needs a password", await AskAsync(nodes, new RedisAccess()));
        Assert.Equal("the user or the password is wrong", await AskAsync(nodes, new RedisAccess("", "wrong")));
        Assert.Null(await AskAsync(nodes, new RedisAccess("", "right")));
    }

    private static RedisQuery Query(RedisAccess? access = null) =>
        new(new GuardedConnections(new AllowedNetworks("")), access ?? new RedisAccess());

    private static async Task<string?> AskAsync(RedisNodes nodes, RedisAccess access) =>
        (await Query(access).AskAsync(nodes.AddressOf(0), TestContext.Current.CancellationToken)).Problem?.Text;

    private static (string Certificate, string Key) CreateCertificate(DateTimeOffset? until = null)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=node", key, HashAlgorithmName.SHA256);
        using var certificate = request.CreateSelfSigned(DateTimeOffset.UnixEpoch, until ?? DateTimeOffset.MaxValue);
        return (certificate.ExportCertificatePem() + "\n", key.ExportPkcs8PrivateKeyPem() + "\n");
    }
}
