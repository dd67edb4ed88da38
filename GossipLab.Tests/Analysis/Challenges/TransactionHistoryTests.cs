using System.Text.Json;
using GossipLab.Analysis.Challenges;
using GossipLab.Analysis.Challenges.Workloads;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Tests.Analysis.Challenges;

/// <summary>Hand-written transactions that all overlap. <c>r12</c> reads 2 from key 1, and <c>r1-</c> null.</summary>
public sealed class TransactionHistoryTests
{
    [Theory]
    [InlineData("w11; r1- w12; r1- w13; r11 r12", null, null)]
    [InlineData("w11 w21; w12 w22; final r11 r21; final r12 r22", null, null)]
    [InlineData("unknown w11; r11", null, null)]
    [InlineData("unknown w11; final r1-", null, null)]
    [InlineData("aborted w11; r11", null, FailureKind.AbortedRead)]
    [InlineData("w11 w12; r11", null, FailureKind.IntermediateRead)]
    [InlineData("w11 r21; w21 r11", null, FailureKind.CircularFlow)]
    [InlineData("r41; w11 r31; w21 r11; w31 r21 w41; w51 r51", null, FailureKind.CircularFlow)]
    [InlineData("w11 r12; w12", null, FailureKind.OwnWriteMissed)]
    [InlineData("w11 r1-", FailureKind.OwnWriteMissed, FailureKind.OwnWriteMissed)]
    [InlineData("w11 r21 w22; w21 r11 w12", FailureKind.DirtyWrite, FailureKind.DirtyWrite)]
    [InlineData("w11 w21; w12 w22; final r11 r22", FailureKind.DirtyWrite, FailureKind.DirtyWrite)]
    [InlineData("w11; r21", FailureKind.WrongReply, FailureKind.WrongReply)]
    [InlineData("r11 w11", FailureKind.WrongReply, FailureKind.WrongReply)]
    [InlineData("w11; final r1-", FailureKind.LostValue, FailureKind.LostValue)]
    public void Each_isolation_level_forbids_its_anomalies(
        string history, FailureKind? uncommitted, FailureKind? committed) =>
        Assert.Equal((uncommitted, committed), (Check(history, false)?.Kind, Check(history, true)?.Kind));

    [Fact]
    public void A_cycle_is_told_step_by_step() => Assert.Equal(
        "T1 is [w 2 1, r 1 1] at n1 (0.000 s). T2 is [w 1 1, r 2 1] at n0 (0.000 s). T2 reads what T1 wrote to key 2. "
            + "T1 reads what T2 wrote to key 1. No order fits this cycle.",
        Check("w11 r21; w21 r11", true)?.Text);

    [Theory]
    [InlineData(0, "final r11", FailureKind.LostValue)]
    [InlineData(0, "final r12", null)]
    [InlineData(1, "final r11", null)]
    public void A_single_node_must_end_with_the_later_write(int secondWriter, string last, FailureKind? expected)
    {
        ClientOperation At(int second, string text, int node) => Read(text, second) with
        {
            Node = new NodeId(node),
            Start = Instant.FromMilliseconds(1_000 * second),
            End = Instant.FromMilliseconds(1_000 * second + 1),
        };

        var history = new TransactionHistory([At(0, "w11", 0), At(1, "w12", secondWriter), At(2, last, 0)], false);

        Assert.Equal(expected, history.Check()?.Kind);
    }

    [Fact]
    public void A_reply_must_repeat_the_writes()
    {
        var changed = Read("w11 r11", 0) with { Reply = Read("r11", 0).Reply };

        Assert.Equal(FailureKind.WrongReply, new TransactionHistory([changed], false).Check()?.Kind);
    }

    private static RunFailure? Check(string history, bool readsCommitted) =>
        new TransactionHistory([.. history.Split("; ").Select(Read)], readsCommitted).Check();

    private static ClientOperation Read(string text, int place)
    {
        var words = text.Split(' ');
        var steps = words.Where(word => word.Length == 3).ToList();
        var asked = steps.Select(step => step[0] == 'r' ? $"{step[..2]}-" : step);
        return new ClientOperation(place + 1, new NodeId(place % 2), Instant.Zero, BodyOf(asked))
        {
            IsFinal = words[0] == "final",
            End = Instant.FromMilliseconds(1),
            Reply = BodyOf(steps),
            ErrorCode = words[0] switch { "unknown" => 0, "aborted" => 30, _ => null },
        };
    }

    private static JsonElement BodyOf(IEnumerable<string> steps)
    {
        var texts = steps.Select(step => $"[\"{step[0]}\",{step[1]},{(step[2] == '-' ? "null" : step[2..])}]");
        return JsonElement.Parse($$"""{"type":"txn","txn":[{{string.Join(',', texts)}}]}""");
    }
}
