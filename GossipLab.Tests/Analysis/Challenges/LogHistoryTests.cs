using System.Text.Json;
using GossipLab.Analysis.Challenges;
using GossipLab.Analysis.Challenges.Workloads;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Tests.Analysis.Challenges;

/// <summary>Hand-written histories of one log. Each request begins 3 s after the one before it.</summary>
public sealed class LogHistoryTests
{
    [Theory]
    [InlineData("send 1 1000; send 2 1005; poll 0 [[1000,1]]; poll 1001 [[1005,2]]", null)]
    [InlineData("send 1 0; poll 0 null; poll 0 []", null)]
    [InlineData("send 1 error0; poll 0 [[0,1]]", null)]
    [InlineData("send 1 error0; send 2 1; poll 0 [[1,2]]", null)]
    [InlineData("send 1 5; other 2 3", null)]
    [InlineData("commit 4 ok; commit 2 ok; list a 2; list a 5", null)]
    [InlineData("commit 4 error0; list a none; list a 4", null)]
    [InlineData("list a 0", null)]
    [InlineData("poll 0 [[0,1]]; send 1 0", FailureKind.WrongReply)]
    [InlineData("send 1 error30; poll 0 [[0,1]]", FailureKind.AbortedRead)]
    [InlineData("send 1 0; other 2 0", FailureKind.OffsetConflict)]
    [InlineData("send 1 0; poll 0 [[0,1],[1,1]]", FailureKind.OffsetConflict)]
    [InlineData("send 1 5; send 2 3", FailureKind.ReorderedOffset)]
    [InlineData("send 1 0; send 2 1; poll 0 [[1,2],[0,1]]", FailureKind.ReorderedOffset)]
    [InlineData("send 1 0; poll 1 [[0,1]]", FailureKind.ReorderedOffset)]
    [InlineData("send 1 0; send 2 1; send 3 2; poll 0 [[0,1],[2,3]]", FailureKind.SkippedOffset)]
    [InlineData("send 1 7; poll 0 [[7,1]]; other 2 3", FailureKind.SkippedOffset)]
    [InlineData("commit 4 ok; list a 6", FailureKind.WrongCommit)]
    [InlineData("commit 4 ok; list a none", FailureKind.WrongCommit)]
    public void A_history_of_a_log_gets_its_verdict(string history, FailureKind? kind) =>
        Assert.Equal(kind, Check(history)?.Kind);

    [Theory]
    [InlineData(4, "[]", null)]
    [InlineData(5, "[]", FailureKind.LostValue)]
    [InlineData(5, "error30", FailureKind.LostValue)]
    public void A_message_is_lost_if_polls_at_the_end_lack_it_for_seconds(int polls, string reply, FailureKind? kind) =>
        Assert.Equal(kind, Check("send 1 0" + string.Concat(Enumerable.Repeat($"; poll 0 {reply}", polls)))?.Kind);

    [Fact]
    public void A_skip_names_the_poll_and_the_message_that_it_lacks()
    {
        var failure = Check("send 8 0; send 9 1; poll 0 [[1,9]]")!;

        Assert.Equal(
            "The poll at n0 (6.000 s) has the message 9 at offset 1 of the log \"a\". It asked from offset 0 on, and "
                + "lacks offset 0. The send at n0 (0.000 s) has the message 8 at offset 0 of the log \"a\".",
            failure.Text);
        Assert.Equal([3, 1, 2], failure.Operations.Select(one => one.Number));
    }

    [Fact]
    public void Clients_poll_after_and_commit_at_the_last_polled_offset()
    {
        var reply = new NodeLine("n0", "c1", """{"msgs":{"a":[[4,1],[7,2]],"b":null}}""") { Type = "poll_ok" };

        var positions = LogPositions.Start.After(reply);

        Assert.Equal("""{"offsets":{"a":8,"b":0}}""", positions.Fill("""{"offsets":{"a":"next","b":"rest"}}"""));
        Assert.Equal("""{"offsets":{"a":7}}""", positions.Fill("""{"offsets":{"a":"polled","b":"polled"}}"""));
        Assert.Null(positions.Fill("""{"offsets":{"b":"polled"}}"""));
    }

    private static RunFailure? Check(string history)
    {
        var scenario = UserNodeProtocol.Attach(new Scenario(), new UserNodeOptions("5a", 1));
        return new LogHistory([.. history.Split("; ").Select(Read)], scenario).Check();
    }

    private static ClientOperation Read(string text, int place)
    {
        var words = text.Split(' ');
        var (request, reply) = words[0] switch
        {
            "poll" => ($"'poll','offsets':{{'a':{words[1]}}}", $"'msgs':{{'a':{words[2]}}}"),
            "commit" => ($"'commit_offsets','offsets':{{'a':{words[1]}}}", ""),
            "list" => ("'list_committed_offsets','keys':['a']",
                words[2] == "none" ? "'offsets':null" : $"'offsets':{{'a':{words[2]}}}"),
            _ => ($"'send','key':'a','msg':{words[1]}", $"'offset':{words[2]}"),
        };
        long? code = words[2] switch { "error0" => 0, "error30" => 30, _ => null };
        var start = Instant.FromMilliseconds(3_000 * place);
        return new ClientOperation(place + 1, new NodeId(0), start, Parse($"'type':{request}"))
        {
            Client = words[0] == "other" ? "c2" : "c1",
            End = start + TimeSpan.FromMilliseconds(1),
            Reply = Parse(code is null ? reply : ""),
            ErrorCode = code,
        };
    }

    private static JsonElement Parse(string fields) => JsonElement.Parse($"{{{fields.Replace('\'', '"')}}}");
}
