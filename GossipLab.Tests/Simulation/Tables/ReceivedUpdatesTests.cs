using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine.Tables;

namespace GossipLab.Tests.Simulation.Tables;

public sealed class ReceivedUpdatesTests
{
    private static readonly NodeId Accused = new(5);

    private readonly UpdateNumbers _numbers = new();
    private readonly ReceivedUpdates _heard = new();

    [Fact]
    public void A_fact_is_recorded_only_for_the_node_that_received_it()
    {
        Begin(200);
        _heard.Add(3, 70);

        Assert.True(_heard.Contains(3, 70));
        Assert.False(_heard.Contains(3, 69) || _heard.Contains(3, 71) || _heard.Contains(3, -1));
        Assert.False(_heard.Contains(2, 70) || _heard.Contains(4, 70));
    }

    [Fact]
    public void The_latest_facts_are_remembered_and_the_memory_of_older_ones_is_reused()
    {
        Begin(1);
        for (var fact = 1; fact < 10_000; fact++)
        {
            _heard.Begin(fact);
            Assert.False(_heard.Contains(3, fact));
            _heard.Add(3, fact);
        }

        Assert.All(Enumerable.Range(10_000 - _heard.MinRemembered, _heard.MinRemembered),
            fact => Assert.True(_heard.Contains(3, fact)));
    }

    [Fact]
    public void Forgetting_the_facts_of_one_node_does_not_affect_others()
    {
        Begin(100);
        _heard.Add(3, 70);
        _heard.Add(4, 70);

        _heard.Forget(3);

        Assert.False(_heard.Contains(3, 70));
        Assert.True(_heard.Contains(4, 70));
    }

    [Fact]
    public void Facts_of_a_node_outside_the_cluster_are_not_recorded()
    {
        Begin(100);

        _heard.Add(-1, 70);
        _heard.Add(1_000, 70);

        Assert.False(_heard.Contains(-1, 70) || _heard.Contains(1_000, 70));
    }

    [Theory]
    [InlineData(new[] { 130, 190, 129 }, true)]
    [InlineData(new[] { 130, 100, 191 }, true)]
    [InlineData(new[] { 130, 131 }, false)] // not heard
    [InlineData(new[] { 130, -1 }, false)] // has no number
    [InlineData(new[] { 130, 20 }, false)] // too old to be identified
    public void A_packet_without_new_facts_is_recognized(int[] told, bool isOld)
    {
        Begin(191);
        foreach (var fact in new[] { 20, 100, 129, 130, 190, 191 })
        {
            _heard.Add(3, fact);
        }

        var facts = new UpdateSet(191);
        Array.ForEach(told, fact => facts.Add(fact));

        Assert.Equal(isOld, _heard.Contains(3, facts));
        Assert.False(_heard.Contains(2, facts));
    }

    // A command may hold a packet for a long time.
    [Fact]
    public void An_old_packet_does_not_count_as_received()
    {
        Begin(70);
        _heard.Add(3, 70);
        var facts = new UpdateSet(70);
        facts.Add(70);
        Assert.True(_heard.Contains(3, facts));

        for (var fact = 71; fact < 70 + 1_024; fact++)
        {
            _heard.Begin(fact);
            _heard.Add(3, fact);
        }

        Assert.False(_heard.Contains(3, facts));
    }

    [Fact]
    public void Suspicions_by_different_accusers_are_different_facts_but_reports_of_a_death_are_not()
    {
        var one = new Incarnation(1);

        Assert.NotEqual(
            _numbers.NumberOf(MemberUpdate.Suspect(Accused, one, new NodeId(1))),
            _numbers.NumberOf(MemberUpdate.Suspect(Accused, one, new NodeId(2))));
        Assert.Equal(
            _numbers.NumberOf(MemberUpdate.Dead(Accused, one, new NodeId(1))),
            _numbers.NumberOf(MemberUpdate.Dead(Accused, one, new NodeId(2))));
    }

    [Fact]
    public void Another_state_or_incarnation_is_another_fact()
    {
        var (one, two) = (new Incarnation(1), new Incarnation(2));
        MemberUpdate[] updates =
        [
            MemberUpdate.Suspect(Accused, two, new NodeId(1)),
            MemberUpdate.Dead(Accused, two, new NodeId(1)),
            MemberUpdate.Suspect(Accused, one, new NodeId(1)),
            MemberUpdate.Dead(Accused, one, new NodeId(1)),
            MemberUpdate.Dead(Accused, one, Accused),
        ];

        Assert.Equal(5, updates.Select(told => _numbers.NumberOf(told)).Distinct().Count());
    }

    // Joining nodes send this update for all members. With numbers for them, the numbers would soon run out, and all
    // facts would be processed again and again.
    [Fact]
    public void An_alive_update_needs_no_number_if_most_nodes_believe_it()
    {
        var founders = Enumerable.Range(0, 10_000)
            .Select(_ => new MemberBelief(MemberState.Alive, new Incarnation(1), Instant.Zero, details: 0)).ToArray();
        _numbers.Common = Baseline.Of(founders);
        var accused = _numbers.NumberOf(MemberUpdate.Suspect(Accused, new Incarnation(1), new NodeId(1)));
        for (var member = 0; member < 10_000; member++)
        {
            var id = new NodeId(member);
            Assert.Equal(
                UpdateNumbers.Alive, _numbers.NumberOf(MemberUpdate.Alive(id, new Incarnation(1), NodeAddress.Of(id))));
        }

        Assert.True(_numbers.IsRecent(accused));
        Assert.True(_numbers.NumberOf(
            MemberUpdate.Alive(Accused, new Incarnation(2), NodeAddress.Of(Accused))) > accused);
    }

    [Fact]
    public void An_update_with_another_address_or_with_metadata_has_no_number()
    {
        var plain = MemberUpdate.Alive(Accused, new Incarnation(1), NodeAddress.Of(Accused));

        Assert.Equal(UpdateNumbers.None, _numbers.NumberOf(plain with { Address = new NodeAddress(9, 9) }));
        Assert.Equal(UpdateNumbers.None, _numbers.NumberOf(plain with { Meta = new MemberMeta("role=web") }));
        Assert.Equal(UpdateNumbers.None, _numbers.NumberOf(plain with { Versions = default }));
    }

    private void Begin(int facts)
    {
        _heard.MakeRoomFor(7);
        for (var fact = 1; fact <= facts; fact++)
        {
            _heard.Begin(fact);
        }
    }
}
