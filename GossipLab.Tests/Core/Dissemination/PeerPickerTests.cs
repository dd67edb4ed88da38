using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Core.Dissemination;

public sealed class PeerPickerTests
{
    private static readonly NodeId Self = new(2);

    public static TheoryData<PeerSelection> All => [.. Enum.GetValues<PeerSelection>()];

    public static TheoryData<PeerSelection> Distinct =>
        [PeerSelection.Uniform, PeerSelection.ShuffledRoundRobin, PeerSelection.Consecutive];

    [Theory]
    [MemberData(nameof(All))]
    public void A_node_never_picks_itself_or_a_member_that_it_believes_dead(PeerSelection selection)
    {
        var picks = Pick(selection, new FewMembers(8, dead: [0, 5]), fanOut: 3, ticks: 500);

        Assert.All(picks, pick => Assert.DoesNotContain(pick, peer => peer == Self.Index || peer is 0 or 5));
    }

    [Theory]
    [MemberData(nameof(Distinct))]
    public void No_peer_is_picked_twice_in_one_tick(PeerSelection selection)
    {
        var picks = Pick(selection, new FewMembers(7), fanOut: 4, ticks: 500);

        Assert.All(picks, pick => Assert.Equal(4, pick.Distinct().Count()));
    }

    [Theory]
    [MemberData(nameof(Distinct))]
    public void If_fewer_members_are_live_than_requested_all_are_picked(PeerSelection selection)
    {
        // Random draws can miss the last few eligible members of a small cluster (memberlist issue 350); the picker
        // must not.
        var picks = Pick(selection, new FewMembers(40, dead: [.. Enumerable.Range(5, 35)]), fanOut: 6, ticks: 200);

        Assert.All(picks, pick => Assert.Equal([0, 1, 3, 4], pick.Order()));
    }

    [Theory]
    [MemberData(nameof(All))]
    public void A_single_node_picks_no_peer(PeerSelection selection)
    {
        Assert.All(Pick(selection, new FewMembers(3, dead: [0, 1]), fanOut: 2, ticks: 20), Assert.Empty);
    }

    [Theory]
    [MemberData(nameof(All))]
    public void All_other_members_are_picked_equally_often(PeerSelection selection)
    {
        var counts = new int[9];
        foreach (var peer in Pick(selection, new FewMembers(9), fanOut: 2, ticks: 8_000).SelectMany(pick => pick))
        {
            counts[peer]++;
        }

        // 2,000 picks each. Picks of the same tick come in pairs, so five standard deviations of a pair are allowed.
        Assert.Equal(0, counts[Self.Index]);
        Assert.All(counts.Where((_, peer) => peer != Self.Index), count => Assert.InRange(count, 1_700, 2_300));
    }

    [Fact]
    public void Uniform_selection_picks_all_pairs_equally_often()
    {
        var picks = Pick(PeerSelection.Uniform, new FewMembers(5), fanOut: 2, ticks: 12_000);
        var pairs = picks.GroupBy(pick => (pick[0], pick[1])).ToDictionary(pair => pair.Key, pair => pair.Count());

        // Twelve ordered pairs of four other members, 1,000 picks each, standard deviation 30.
        Assert.Equal(12, pairs.Count);
        Assert.All(pairs.Values, count => Assert.InRange(count, 850, 1_150));
    }

    [Fact]
    public void Round_robin_picks_every_member_before_it_repeats_one()
    {
        var picks = Pick(PeerSelection.ShuffledRoundRobin, new FewMembers(9), fanOut: 2, ticks: 400);
        var passes = picks.SelectMany(pick => pick).Chunk(8).ToArray();

        Assert.All(passes, pass => Assert.Equal(8, pass.Distinct().Count()));
        Assert.InRange(passes.Select(pass => string.Join(' ', pass)).Distinct().Count(), 95, 100);
    }

    [Fact]
    public void Consecutive_selection_picks_neighbors_in_a_constant_order()
    {
        var picks = Pick(PeerSelection.Consecutive, new FewMembers(9), fanOut: 2, ticks: 2_000);

        // The same first member is always followed by the same second one: eight pairs instead of fifty-six.
        Assert.Equal(8, picks.Select(pick => (pick[0], pick[1])).Distinct().Count());
        Assert.Equal(8, picks.Select(pick => pick[0]).Distinct().Count());
    }

    [Fact]
    public void Consecutive_orders_differ_from_node_to_node()
    {
        var roster = new FewMembers(20);
        var orders = Enumerable.Range(0, 6)
            .Select(node => Pick(PeerSelection.Consecutive, roster, fanOut: 19, ticks: 1, self: new NodeId(node))[0])
            .Select(order => string.Join(' ', order.Where(peer => peer > 5)));

        Assert.Equal(6, orders.Distinct().Count());
    }

    [Fact]
    public void The_articles_bug_sends_all_messages_of_a_tick_to_one_peer()
    {
        var picks = Pick(PeerSelection.SamePeerTwice, new FewMembers(9), fanOut: 3, ticks: 200);

        Assert.All(picks, pick => Assert.Equal(3, pick.Length));
        Assert.All(picks, pick => Assert.Single(pick.Distinct()));
        Assert.Equal(8, picks.Select(pick => pick[0]).Distinct().Count());
    }

    [Fact]
    public void A_member_that_comes_back_is_picked_again()
    {
        var picker = PeerPicker.Of(PeerSelection.ShuffledRoundRobin);
        var without = Enumerable.Range(0, 20).SelectMany(tick => Pick(picker, new FewMembers(6, dead: [4]), 2, tick));
        Assert.DoesNotContain(4, without);

        var with = Enumerable.Range(20, 20).SelectMany(tick => Pick(picker, new FewMembers(6), 2, tick));
        Assert.Contains(4, with);
    }

    private static int[][] Pick(
        PeerSelection selection, IRoster roster, int fanOut, int ticks, NodeId? self = null)
    {
        var picker = PeerPicker.Of(selection);
        return [.. Enumerable.Range(0, ticks).Select(tick => Pick(picker, roster, fanOut, tick, self))];
    }

    private static int[] Pick(PeerPicker picker, IRoster roster, int fanOut, int tick, NodeId? self = null)
    {
        int[] picks = [];
        new Recording().Turn(self ?? Self, Instant.FromMilliseconds(2_000 * tick), (in turn) =>
        {
            Span<NodeId> picked = stackalloc NodeId[fanOut];
            picks = [.. picked[..picker.Pick(turn, roster, picked)].ToArray().Select(id => id.Index)];
        });
        return picks;
    }
}
