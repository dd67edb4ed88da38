using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Core.Nodes;

/// <summary>
/// Generations far ahead: a node that was down accepts the value that members hold, and a single wrong message changes
/// nothing (docs/reference/PROTOCOL.md, "Generations far ahead").
/// </summary>
public sealed class FarAheadTests
{
    private const long Far = 1_000_000_000_000;

    private static readonly NodeId Self = new(0);
    private static readonly Instant Start = Instant.FromMilliseconds(100_000);

    private readonly Recording _recording = new();
    private Instant _now = Start;

    [Fact]
    public void A_generation_far_ahead_from_one_message_is_not_accepted_and_members_are_asked()
    {
        var node = Node(members: 4);

        Receive(node, 2, Message.Push(Value(Far)));

        Assert.Equal([Rule.ValueFarAhead], _recording.Rules);
        Assert.Equal(3, node.Store.Current.Generation.Number);
        Assert.Equal([1, 2, 3], _recording.Sent.Select(sent => sent.To.Index).Order());
        Assert.All(_recording.Sent, sent => Assert.Equal(MessageKind.Pull, sent.Kind));
    }

    [Fact]
    public void Two_members_confirm_a_generation_far_ahead()
    {
        var node = Node(members: 4);
        Receive(node, 1, Message.Push(Value(Far)));

        Receive(node, 1, Message.PullReply(Value(Far)));
        Assert.Equal(3, node.Store.Current.Generation.Number);
        Receive(node, 2, Message.PullReply(Value(Far + 40)));

        Assert.Equal(Far + 40, node.Store.Current.Generation.Number);
        Assert.Equal(Rule.ValueCaughtUp, _recording.Rules[^1]);
        Assert.True(node.IsSpreading);
    }

    [Fact]
    public void A_claim_that_other_members_contradict_is_not_accepted()
    {
        var node = Node(members: 4);
        Receive(node, 1, Message.Push(Value(Far)));
        Receive(node, 2, Message.PullReply(Value(3)));

        for (var second = 0; second < 20; second++)
        {
            _now += TimeSpan.FromSeconds(1);
            Receive(node, 1, Message.PullReply(Value(Far)));
        }

        Assert.Equal(3, node.Store.Current.Generation.Number);
        Assert.False(node.TryFindUnconfirmed(_now, out _, out _));
    }

    /// <summary>
    /// If two of three nodes were down together, or if the value was set more than a million times between two rounds,
    /// only one member holds the new value and no other can confirm it.
    /// </summary>
    [Fact]
    public void A_generation_of_one_member_is_accepted_if_its_writes_fit_into_the_elapsed_time()
    {
        var node = Node(members: 3);

        Receive(node, 2, Message.PullReply(Value(3)));
        Receive(node, 1, Message.PullReply(Value(100_000_004)));
        Assert.Equal(3, node.Store.Current.Generation.Number);
        Receive(node, 1, Message.PullReply(Value(100_000_003)));

        Assert.Equal(100_000_003, node.Store.Current.Generation.Number);
    }

    [Fact]
    public void In_a_cluster_of_two_the_other_one_confirms_when_it_is_asked()
    {
        var node = Node(members: 2);

        Receive(node, 1, Message.Push(Value(Far)));
        Assert.Equal(3, node.Store.Current.Generation.Number);
        Receive(node, 1, Message.PullReply(Value(Far)));

        Assert.Equal(Far, node.Store.Current.Generation.Number);
    }

    [Fact]
    public void In_a_cluster_of_two_a_message_that_its_sender_does_not_confirm_is_refused()
    {
        var node = Node(members: 2);

        Receive(node, 1, Message.Push(Value(Far)));
        Receive(node, 1, Message.PullReply(Value(3)));

        Assert.Equal(3, node.Store.Current.Generation.Number);
        Assert.False(node.TryFindUnconfirmed(_now, out _, out _));
    }

    /// <summary>2^62 is the last generation. A node that accepts it can never set the value again.</summary>
    [Fact]
    public void No_single_member_uses_up_the_generations()
    {
        var node = Node(members: 2);

        for (var second = 0; second < 1_000; second++)
        {
            _now += TimeSpan.FromSeconds(1);
            Receive(node, 1, Message.Push(Value(Generation.MaxNumber)));
            Receive(node, 1, Message.PullReply(Value(Generation.MaxNumber)));
        }

        Assert.Equal(3, node.Store.Current.Generation.Number);
        Assert.True(node.TryFindUnconfirmed(_now, out var from, out var value));
        Assert.Equal((1, Generation.MaxNumber), (from.Index, value.Generation.Number));
    }

    /// <summary>
    /// A node that never received a written value contradicts nothing, so several nodes may join at the same time.
    /// </summary>
    [Fact]
    public void New_members_do_not_count_against_a_generation_far_ahead()
    {
        var node = Node(members: 3);
        Receive(node, 1, Message.Push(Value(Far)));

        Receive(node, 1, Message.PullReply(Value(Far)));
        Receive(node, 2, Message.PullReply(new VersionedValue(42, Generation.Zero, NodeId.None)));

        Assert.Equal(Far, node.Store.Current.Generation.Number);
    }

    [Fact]
    public void A_set_is_refused_only_while_members_are_asked()
    {
        var node = Node(members: 3);
        Receive(node, 1, Message.Push(Value(Far)));

        Assert.Equal(Rule.ValueSetBehind, Set(node));
        Receive(node, 2, Message.PullReply(Value(3)));
        Assert.Equal(Rule.ValueSet, Set(node));

        Receive(node, 1, Message.Push(Value(Far)));
        Assert.Equal(Rule.ValueSet, Set(node));
    }

    [Fact]
    public void Members_are_asked_once_per_round_for_any_number_of_offers()
    {
        var node = Node(members: 30);

        for (var offer = 0; offer < 1_000; offer++)
        {
            Receive(node, 1, Message.Push(Value(Far + offer)));
        }

        Assert.InRange(_recording.Sent.Count, 7, 8);
    }

    [Fact]
    public void A_majority_write_waits_for_the_newest_value()
    {
        var node = Node(members: 3, new ValueOptions { NeedsMajority = true });
        Set(node);

        Receive(node, 1, Message.PullReply(Value(Far)));
        Assert.DoesNotContain(Rule.ValueSet, _recording.Rules);
        Receive(node, 2, Message.PullReply(Value(Far)));

        Assert.Equal((7, Far + 1), (node.Store.Current.Value, node.Store.Current.Generation.Number));
    }

    [Fact]
    public void Each_part_of_a_sum_is_confirmed_by_itself()
    {
        var node = Node(members: 3, new ValueOptions { TieBreak = TieBreak.Sum });
        VersionedValue[] parts =
            [new(5, new Generation(Far), new NodeId(1)), new(6, new Generation(Far), new NodeId(2))];

        foreach (var member in new[] { 1, 2 })
        {
            Array.ForEach(parts, part => Receive(node, member, Message.PullReply(part)));
        }

        Assert.Equal((42 + 11, 2 * Far), (node.Store.Current.Value, node.Store.Current.Generation.Number));
    }

    [Fact]
    public void Answers_survive_a_checkpoint()
    {
        var node = Node(members: 4);
        Receive(node, 1, Message.Push(Value(Far)));
        Receive(node, 1, Message.PullReply(Value(Far)));
        var state = new StateSerializer();
        node.SyncState(state, withTable: true);

        var again = Node(members: 4);
        again.SyncState(state.CreateReader(), withTable: true);
        Receive(again, 2, Message.PullReply(Value(Far)));
        var before = Node(members: 4);
        Receive(before, 2, Message.PullReply(Value(Far)));

        Assert.Equal(Far, again.Store.Current.Generation.Number);
        Assert.Equal(3, node.Store.Current.Generation.Number);
        Assert.Equal(3, before.Store.Current.Generation.Number);
    }

    private static VersionedValue Value(long generation) => new(9, new Generation(generation), new NodeId(2));

    // A node that holds generation 3. A sum starts with generation 0, because its parts are not stored on the disk.
    private static GossipNode Node(int members, ValueOptions? options = null) => new(
        Self, new GossipNodeOptions { Value = options ?? new ValueOptions() }, new StaticRoster(members),
        new NodeDisk(Value(3), Incarnation.Zero));

    private void Receive(GossipNode node, int from, Message message) =>
        _recording.Turn(Self, _now, (in turn) => node.Receive(turn, new NodeId(from), message));

    private Rule Set(GossipNode node)
    {
        var rule = Rule.ValueSetRefused;
        _recording.Turn(Self, _now, (in turn) => rule = node.Set(turn, 7));
        return rule;
    }
}
