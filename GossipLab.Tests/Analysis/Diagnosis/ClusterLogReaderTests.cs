using System.Globalization;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The messages are those of memberlist 0.1 to 0.6 (state.go, net.go) and Serf 0.8 to 0.10
/// (serf.go).</summary>
public sealed class ClusterLogReaderTests
{
    [Fact]
    public void A_mark_between_files_without_a_name_is_an_unknown_line()
    {
        var log = Read("n1.log", "==> <==");

        Assert.Equal((1, 0), (log.Lines, log.KnownLines));
    }

    [Theory]
    [InlineData("2026/12/24 12:05:06 [INFO] memberlist: Suspect n2 has failed, no acks received")]
    [InlineData("    2026/12/24 12:05:06 [INFO] memberlist: Suspect n2 has failed, no acks received")]
    [InlineData("2026-12-24T12:05:06.000Z [INFO]  agent.server.memberlist.lan: memberlist: Suspect n2 has failed, "
        + "no acks received")]
    [InlineData("2026-12-24T13:05:06.000+0100 [INFO]  agent.client.memberlist.lan: memberlist: Suspect n2 has failed, "
        + "no acks received")]
    [InlineData("2026-12-24T12:05:06.000Z [INFO]  agent.server.memberlist.wan: memberlist: Suspect n2.dc1 has failed, "
        + "no acks received")]
    [InlineData("""{"@level":"info","@message":"memberlist: Suspect n2 has failed, no acks received","""
        + """ "@module":"nomad","@timestamp":"2026-12-24T12:05:06.000000Z"}""")]
    [InlineData("""ts=2026-12-24T12:05:06.000Z caller=memberlist_logger.go:74 level=info """
        + """msg="Suspect n2 has failed, no acks received" """)]
    [InlineData("""time=2026-12-24T12:05:06.000Z level=DEBUG source=log.go:245 msg="2026/12/24 12:05:06 [INFO] """
        + """memberlist: Suspect n2 has failed, no acks received" component=cluster""")]
    [InlineData("[pod/n1/consul] 2026-12-24T12:05:06.123456789Z 2026-12-24T12:05:06.000Z [INFO]  agent: memberlist: "
        + "Suspect n2 has failed, no acks received")]
    [InlineData("n1  | 2026/12/24 12:05:06 [INFO] memberlist: Suspect n2 has failed, no acks received")]
    [InlineData("Dec 24 12:05:07 n1 serf[5968]:     2026/12/24 12:05:06 [INFO] memberlist: Suspect n2 has failed, "
        + "no acks received")]
    [InlineData("2026-12-24T12:05:06+00:00 n1 consul[7]: memberlist: Suspect n2 has failed, no acks received")]
    public void A_suspicion_is_found_in_every_format(string line)
    {
        var log = Read("n1.log", line);

        var found = Assert.Single(log.Events);
        Assert.Equal(LogEventKind.Suspicion, found.Kind);
        Assert.Equal("n1", log.Members[found.Author].Name);
        Assert.Equal("n2", log.Members[found.Subject].Name);
        Assert.Equal("2026-12-24 12:05:06", Text(found.At));
    }

    [Theory]
    [InlineData("Failed ping: n2 (timeout reached)", LogEventKind.FailedPing)]
    [InlineData("Failed UDP ping: n2 (timeout reached)", LogEventKind.FailedPing)]
    [InlineData("Was able to connect to n2 but other probes failed, network may be misconfigured",
        LogEventKind.OnlyTcpAnswered)]
    [InlineData("Was able to connect to n2 over TCP but UDP probes failed, network may be misconfigured",
        LogEventKind.OnlyTcpAnswered)]
    [InlineData("Refuting a suspect message (from: n2)", LogEventKind.Refutation)]
    [InlineData("Refuting a dead message (from: n2)", LogEventKind.Refutation)]
    [InlineData("Marking n2 as failed, suspect timeout reached (2 peer confirmations)", LogEventKind.DeclaredFailed)]
    [InlineData("serf: EventMemberFailed: n2 10.0.0.2", LogEventKind.Failed)]
    [InlineData("serf: EventMemberLeave (forced): n2 10.0.0.2", LogEventKind.Left)]
    [InlineData("Conflicting address for n2. Mine: 10.0.0.2:1 Theirs: 10.0.0.3:1 Old state: 0",
        LogEventKind.AddressConflict)]
    [InlineData("Failed fallback ping: dial tcp 10.0.0.2:7946: connect: connection refused",
        LogEventKind.ConnectionRefused)]
    [InlineData("failed to join 10.0.0.2:7946: dial tcp 10.0.0.2:7946: connect: connection refused", // Serf 0.10.
        LogEventKind.ConnectionRefused)]
    [InlineData("Failed fallback TCP ping: timeout 1s: read tcp 10.0.0.1:46288->10.0.0.2:7946: i/o timeout",
        LogEventKind.ConnectionSilent)]
    [InlineData("Failed fallback ping: read tcp 10.0.0.1:46288-\\u003e10.0.0.2:8301: i/o timeout", // In JSON.
        LogEventKind.ConnectionSilent)]
    [InlineData("Push/Pull with n2 failed: dial tcp 10.0.0.2:7946: i/o timeout", LogEventKind.ConnectionTimeout)]
    [InlineData("Decrypt packet failed: No installed keys could decrypt the message from=10.0.0.2:7946",
        LogEventKind.KeyMismatch)]
    [InlineData("failed to receive: Encryption is configured but remote state is not encrypted from=10.0.0.2:44246",
        LogEventKind.Unencrypted)]
    [InlineData("failed to receive: remote state is encrypted and encryption is not configured from=10.0.0.2:44246",
        LogEventKind.KeyMismatch)]
    [InlineData("Failed to join 10.0.0.2: No installed keys could decrypt the message", LogEventKind.KeyMismatch)]
    [InlineData("Push/Pull with n2 failed: no installed keys could decrypt the message", LogEventKind.KeyMismatch)]
    [InlineData("discarding stream with unacceptable label \"a\": from=10.0.0.2:44246", LogEventKind.KeyMismatch)]
    [InlineData("Was able to reach n2 via TCP but not UDP, network may be misconfigured", LogEventKind.OnlyTcpAnswered)]
    [InlineData("Failed fallback TCP ping: timeout 1s: write tcp 10.0.0.1:46288->10.0.0.2:7946: i/o timeout",
        LogEventKind.LateWrite)]
    [InlineData("Got ping for unexpected node 'n2' from=[::]:7946", LogEventKind.UnexpectedPing)]
    [InlineData("msg=\"WriteTo failed\" addr=10.0.0.2:7946 err=\"dial tcp 10.0.0.2:7946: i/o timeout\"",
        LogEventKind.ConnectionTimeout)]
    [InlineData("Failed to join 10.0.0.2: received invalid msgType (72), expected pushPullMsg (6) from=10.0.0.2:80",
        LogEventKind.ConnectionSilent)]
    [InlineData("Received invalid msgType (71) from=10.0.0.2:44246", LogEventKind.HttpRequest)]
    [InlineData("msg=NotifyJoin component=cluster node=n2 addr=10.0.0.2:9094", LogEventKind.Joined)]
    [InlineData("""{"addr":"10.0.0.2:9094","node":"n2","received":"NotifyLeave"}""", LogEventKind.Removed)]
    [InlineData("msg=\"Node n2/10.0.0.2, joined gossip cluster\"", LogEventKind.Joined)]
    [InlineData("msg=\"Node leave event for n2/10.0.0.2\"", LogEventKind.Removed)]
    public void Messages_are_recognized(string message, LogEventKind kind)
    {
        var log = Read("n1",
            "2026/12/24 12:05:00 [INFO] serf: EventMemberJoin: n2 10.0.0.2", $"2026/12/24 12:05:06 [X] {message}");

        Assert.Equal(kind, log.Events[^1].Kind);
        Assert.Equal("n2", log.Members[log.Events[^1].Subject].Name);
    }

    [Theory]
    [InlineData("memberlist, LAN", "", "")]
    [InlineData("Consul, LAN", "nomad: serf: EventMemberJoin: n1.global", "agent.client.memberlist.lan: ")]
    [InlineData("Consul, WAN", "agent.server.serf.lan: serf: EventMemberJoin: n1", "agent.server.memberlist.wan: ")]
    [InlineData("Serf agent, WAN", "Profile: wan\nagent: Serf agent starting", "")]
    [InlineData("Loki, Mimir or Cortex", "", "caller=memberlist_logger.go:74 ")]
    [InlineData("Tempo", "msg=\"Starting Tempo\"", "caller=memberlist_logger.go:74 ")]
    [InlineData("Alertmanager", "", "component=cluster ")]
    public void The_program_is_the_one_that_reports_the_problems(string program, string start, string prefix) =>
        Assert.Equal(program, Read("n1", start, prefix + Suspicion("n2")).Program.Name);

    [Fact]
    public void The_author_of_a_log_is_the_first_member_that_it_lists()
    {
        var log = Read("journal.txt",
            "2026/12/24 12:05:00 [INFO] agent: Serf agent starting",
            "2026/12/24 12:05:00 [INFO] serf: EventMemberJoin: web-1 10.0.0.1",
            "2026/12/24 12:05:01 [INFO] serf: EventMemberJoin: web-2 10.0.0.2");

        Assert.Equal(["web-1", "web-2"], log.Members.Select(member => member.Name));
        Assert.All(log.Events, found => Assert.Equal("web-1", log.Members[found.Author].Name));
    }

    // Consul 1.7.3 with log_json, which prints no greeting.
    [Fact]
    public void A_client_of_Consul_lists_itself_before_it_reports_its_start()
    {
        var log = Read("journal.txt",
            """{"@message":"serf: EventMemberJoin: web-1 10.0.0.1","@timestamp":"2026-12-24T12:05:00.001Z"}""",
            """{"@message":"started state syncer","@module":"agent","@timestamp":"2026-12-24T12:05:00.009Z"}""",
            """{"@message":"serf: EventMemberJoin: web-2 10.0.0.2","@timestamp":"2026-12-24T12:05:00.010Z"}""");

        Assert.All(log.Events, found => Assert.Equal("web-1", log.Members[found.Author].Name));
    }

    [Fact]
    public void Old_Consul_agents_name_a_member_twice()
    {
        var log = Read("n1", Suspicion("n2"), Suspicion("n2.dc1"), Suspicion("ip-10-0-0-7.internal"));

        Assert.Equal(["ip-10-0-0-7.internal", "n1", "n2"], log.Members.Select(member => member.Name));
        Assert.Equal(2, log.Events.Count(found => log.Members[found.Subject].Name == "n2"));
    }

    [Fact]
    public void Output_of_tail_with_several_files_is_split_by_file()
    {
        var log = Read("all", "==> /var/log/n1.log <==", Suspicion("n2"), "", "==> /var/log/n2.log <==",
            Suspicion("n1"));

        Assert.Equal(["n1 n2", "n2 n1"], log.Events.Select(
            found => $"{log.Members[found.Author].Name} {log.Members[found.Subject].Name}"));
    }

    [Fact]
    public void A_text_can_be_read_in_pieces_of_any_size()
    {
        var text = string.Concat(Enumerable.Range(0, 50).Select(index => Suspicion($"n{index}") + "\r\n"));
        var reader = new ClusterLogReader();
        reader.BeginFile("a");

        foreach (var piece in text.Chunk(7))
        {
            reader.Append(piece);
        }

        var log = reader.Finish();
        Assert.Equal(50, log.Events.Count);
        Assert.Equal(50, log.Lines);
        Assert.Equal("n9", log.Members[10].Name); // a, n0, n1, … in the order of their numbers.
    }

    [Fact]
    public void Memory_is_bounded_for_any_text()
    {
        var reader = new ClusterLogReader();
        var endless = new string('x', 100_000);

        reader.Append(endless);
        reader.Append("\n");
        for (var index = 0; index < ClusterLogReader.MaxMembers + 10; index++)
        {
            reader.Append(Suspicion($"m{index}") + "\n");
        }

        var log = reader.Finish();
        Assert.Equal(10, log.SkippedEvents);
        Assert.Equal(ClusterLogReader.MaxMembers, log.Events.Count);
    }

    [Fact]
    public void Events_beyond_the_limit_are_counted()
    {
        var reader = new ClusterLogReader();
        var line = Suspicion("n2") + "\n";
        var lines = string.Concat(Enumerable.Repeat(line, 1_000));
        for (var count = 0; count <= ClusterLogReader.MaxEvents; count += 1_000)
        {
            reader.Append(lines);
        }

        var log = reader.Finish();
        Assert.Equal(ClusterLogReader.MaxEvents, log.Events.Count);
        Assert.Equal(1_000, log.SkippedEvents);
        Assert.Single(log.Texts);
        Assert.StartsWith("1,000 lines", ClusterDiagnosis.Of(log).Notes[0], StringComparison.Ordinal);
    }

    [Fact]
    public void Text_that_is_no_log_has_no_events()
    {
        var log = Read("poem", "Suspect nobody.", "Marking time", "12:99:00 25:00:00 ::::", "==>  <==", "[pod/", "]: ");

        Assert.Empty(log.Events);
        Assert.Equal(0, log.KnownLines);
    }

    [Fact]
    public void Random_text_is_read_without_errors()
    {
        string[] parts =
            ["==> ", " <==", "[pod/", "]: ", "12:00:00", "2026-", "-01-01T", "Suspect ", " has failed, no acks",
            "EventMemberJoin: ", "Push/Pull with ", "->", "from=", "[", ":", " ", "\n", "\"", "Node name: '", "é",
            "\0"];
        var random = new Random(1);
        var reader = new ClusterLogReader();

        for (var piece = 0; piece < 50_000; piece++)
        {
            reader.Append(parts[random.Next(parts.Length)]);
        }

        Assert.NotEqual(0, reader.Finish().Lines);
    }

    private static string Suspicion(string name) =>
        $"2026/12/24 12:05:06 [INFO] memberlist: Suspect {name} has failed, no acks received";

    private static ClusterLog Read(string file, params string[] lines)
    {
        var reader = new ClusterLogReader();
        reader.BeginFile(file);
        reader.Append(string.Join('\n', lines));
        return reader.Finish();
    }

    private static string Text(TimeSpan at) => string.Create(CultureInfo.InvariantCulture,
        $"{DateOnly.FromDayNumber(at.Days):yyyy-MM-dd} {at:hh\\:mm\\:ss}");
}
