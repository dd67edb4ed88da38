using System.Text.Json;
using GossipLab.Analysis.Challenges;
using GossipLab.Analysis.Challenges.Workloads;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Tests.Analysis.Challenges;

/// <summary>The checker of registers (Herlihy and Wing 1990).</summary>
public sealed class LinearizabilityTests
{
    private const int Never = int.MaxValue;

    [Fact]
    public void A_read_during_a_write_may_have_either_value_but_must_not_go_back()
    {
        Call[] history = [Write(0, 1, 1), Write(2, 9, 2), Read(3, 4, 1), Read(5, 6, 2)];

        Assert.Null(Check(history));
        Assert.Equal(
            "At 0.008 s, n0 answers a read as if key 0 is 1. In every order of the requests so far, it is 2. n0 had "
            + "acknowledged the value 1 at 0.001 s.",
            Check([.. history, Read(7, 8, 1), Read(10, 11, 4)])?.Text);
    }

    [Fact]
    public void A_write_without_a_reply_may_happen_at_any_later_time_but_only_once()
    {
        Call[] history = [Write(0, Never, 1), Write(1, 2, 2), Read(3, 4, 2), Read(5, 6, 1)];

        Assert.Null(Check(history));
        Assert.NotNull(Check([.. history, Write(7, 8, 2), Read(9, 10, 1)]));
    }

    [Fact]
    public void Too_many_possible_orders_give_no_verdict()
    {
        Call[] history = [.. Enumerable.Range(0, 20).Select(value => Write(value, 40, value)), Read(30, 31, 99)];

        Assert.Equal(FailureKind.Undecided, Check(history)?.Kind);
    }

    [Fact]
    public void A_key_with_thousands_of_requests_and_a_hundred_unanswered_writes_gets_a_verdict()
    {
        Call[] history =
        [
            .. Enumerable.Range(0, 100).Select(place => Write(place, Never, place % 5)),
            .. Enumerable.Range(20, 1_000).SelectMany(place =>
                new[] { Write(10 * place, 10 * place + 1, place), Read(10 * place + 2, 10 * place + 3, place) }),
            Read(20_000, 20_001, 3),
        ];

        Assert.Null(Check(history));
        Assert.Equal(FailureKind.NotLinearizable, Check([.. history, Read(20_002, 20_003, 1_019)])?.Kind);
    }

    [Fact]
    public void The_verdict_is_that_of_trying_all_orders_in_2000_random_histories()
    {
        var rng = new Rng(1);
        var linearizable = 0;
        for (var number = 0; number < 2_000; number++)
        {
            var history = new Call[7];
            for (var place = 0; place < history.Length; place++)
            {
                var end = rng.Below(3) == 0 ? Never : 10 * (place + rng.Below(4)) + 1 + place;
                var kind = place == 0 ? "write" : new[] { "read", "write", "cas", "refused" }[rng.Below(4)];
                history[place] = new Call(kind, 10 * place, end, rng.Below(2), rng.Below(2));
            }

            var expected = HasOrder([.. history], null);
            linearizable += expected ? 1 : 0;
            Assert.True(expected == Check(history) is null, string.Join('\n', history.AsEnumerable()));
        }

        Assert.InRange(linearizable, 400, 1_600);
    }

    private static bool HasOrder(List<Call> open, int? held) =>
        open.TrueForAll(call => call.End == Never) || open.Exists(
        call => !open.Exists(other => other.End < call.Start) && (call.Kind, call.End) switch
        {
            ("write", _) => HasOrder(open.FindAll(other => other != call), call.Value),
            ("cas", _) or ("refused", Never) =>
                held == call.Value && HasOrder(open.FindAll(one => one != call), call.To),
            _ => held == call.Value == (call.Kind == "read") && HasOrder(open.FindAll(other => other != call), held),
        });

    private static Call Write(int start, int end, int value) => new("write", start, end, value, 0);

    private static Call Read(int start, int end, int value) => new("read", start, end, value, 0);

    private static RunFailure? Check(Call[] history) => Linearizability.Check("0", history.Select((call, place) =>
        new ClientOperation(place + 1, new NodeId(0), Instant.FromMilliseconds(call.Start), JsonElement.Parse($$"""
            {"type":"{{call.Kind.Replace("refused", "cas", StringComparison.Ordinal)}}","value":{{call.Value}},
            "from":{{call.Value}},"to":{{call.To}}}
            """))
        {
            End = call.End == Never ? Instant.Max : Instant.FromMilliseconds(call.End),
            Reply = JsonElement.Parse($$"""{"value":{{call.Value}}}"""),
            ErrorCode = call is { Kind: "refused", End: not Never } ? 22 : null,
        }));

    private sealed record Call(string Kind, int Start, int End, int Value, int To);
}
