using System.Net;
using System.Net.Sockets;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Answers that were captured from Consul 1.7.3 and Nomad 1.11.3, with ACLs and without a token.</summary>
[RealTime]
public sealed class LeaderQueryTests
{
    private const string First = "83a54572726f72a0a353657101ad536572766963654d6574686f64ad5374617475732e4c6561646572";
    private const string Second = "83a54572726f72a0a353657102ad536572766963654d6574686f64ac5374617475732e5065657273";

    private const string Consul = First + "af31302e36312e302e31313a38333030" + Second
        + "93af31302e36312e302e31313a38333030af31302e36312e302e31323a38333030af31302e36312e302e31333a38333030";

    private const string Stats =
        "83a54572726f72a0a353657103ad536572766963654d6574686f64b05374617475732e526166745374617473"
        + "83ab4c617374436f6e74616374a130a94c617374496e6465780ba84c6173745465726d02";

    private const string Nomad = First + "af31302e36312e302e31333a34363437" + Second
        + "93af31302e36312e302e31333a34363437af31302e36312e302e31323a34363437af31302e36312e302e31313a34363437";

    [Theory]
    [InlineData(Consul, "10.61.0.11:8300", 3)]
    [InlineData(Nomad, "10.61.0.13:4647", 3)]
    [InlineData(First + "a0" + Second + "90", null, 0)]
    public void An_answer_has_the_leader_and_the_peers(string hex, string? leader, int peers)
    {
        var answer = LeaderQuery.Read(Convert.FromHexString(hex));

        Assert.Null(answer.Problem);
        Assert.Equal((leader, peers), (answer.Leader, answer.Peers.Count));
    }

    [Theory]
    [InlineData(Consul + Stats, 11L)]
    [InlineData(Nomad, null)]
    public void An_answer_of_Consul_has_the_last_index_of_the_log(string hex, long? index) =>
        Assert.Equal(index, LeaderQuery.Read(Convert.FromHexString(hex)).LastIndex);

    [Theory]
    [InlineData(First)]
    [InlineData(First + "af3130")]
    [InlineData("a0a0a0a0")]
    public void A_broken_answer_is_not_taken_for_a_missing_leader(string hex) =>
        Assert.Equal("the answer cannot be read", LeaderQuery.Read(Convert.FromHexString(hex)).Problem);

    [Fact]
    public void The_configuration_of_Raft_tells_the_peers_without_a_vote_unless_ACLs_forbid_it()
    {
        var servers = MsgpackValue.Array(MsgpackValue.Map(("Address", "10.0.0.1:8300"), ("Voter", true)),
            MsgpackValue.Map(("Address", "10.0.0.2:8300"), ("Voter", false)));
        byte[] told = [.. MsgpackValue.Map(("Seq", 1)).ToBytes(), .. MsgpackValue.Map(("Servers", servers)).ToBytes()];

        Assert.Equal("10.0.0.2:8300", Assert.Single(LeaderQuery.ReadNonVoters(told) ?? []));
        Assert.Null(LeaderQuery.ReadNonVoters(MsgpackValue.Map(("Error", "Permission denied")).ToBytes()));
    }

    [Fact]
    public void An_error_of_the_server_is_told() => Assert.Equal("the server refused the question: denied",
        LeaderQuery.Read(MsgpackValue.Map(("Error", "denied")).ToBytes()).Problem);

    [Theory]
    [InlineData(0, "requires TLS")]
    [InlineData(LeaderQuery.MaxBytes + 1, "too large")]
    public async Task Only_the_host_of_the_member_is_asked_and_its_answer_is_limited(int bytes, string problem)
    {
        var cancel = TestContext.Current.CancellationToken;
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var elsewhere = new IPEndPoint(IPAddress.Parse("192.0.2.1"), ((IPEndPoint)listener.LocalEndpoint).Port);
        using var question = new MemoryStream();

        var asking = PollRig.Memberlist().AskLeaderAsync("127.0.0.1:1", new RpcPort(elsewhere, 1), cancel);
        using (var client = await listener.AcceptTcpClientAsync(cancel))
        {
            await client.GetStream().CopyToAsync(question, cancel);
            await client.GetStream().WriteAsync(new byte[bytes], cancel);
        }

        Assert.EndsWith(problem, (await asking).Problem);
        Assert.True((await asking).IsRejected);
        Assert.Equal(1, question.ToArray()[0]);
        Assert.Equal(2, question.ToArray().AsSpan().Count("AllowStale"u8));
    }
}
