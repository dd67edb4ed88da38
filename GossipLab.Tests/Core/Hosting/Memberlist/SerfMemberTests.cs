using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Tests.Core.Hosting.Memberlist;

/// <summary>What Serf adds to the membership of a node.</summary>
public sealed class SerfMemberTests
{
    private readonly SerfMember _serf = new("self");
    private readonly List<string> _events = [];

    public SerfMemberTests() => _serf.EventReceived = (sent, _) => _events.Add(sent.Name);

    [Fact]
    public void An_event_is_delivered_and_passed_on_once()
    {
        Assert.True(_serf.Receive(Event(5, "deploy")));
        Assert.False(_serf.Receive(Event(5, "deploy")));
        Assert.True(_serf.Receive(Event(5, "restart")));

        Assert.Equal(["deploy", "restart"], _events);
        Assert.Equal(2, _serf.Queue.Count);
    }

    [Fact]
    public void An_event_that_is_too_old_to_be_recognized_is_ignored()
    {
        _serf.Receive(Event(1000, "new"));

        Assert.False(_serf.Receive(Event(1000 - RecentMessages<SerfUserEvent>.Capacity, "old")));
    }

    [Fact]
    public void The_number_of_events_with_one_Lamport_time_is_limited()
    {
        for (var number = 0; number <= RecentMessages<SerfUserEvent>.MaxAtOneTime; number++)
        {
            _serf.Receive(Event(1, $"e{number}"));
        }

        Assert.Equal(RecentMessages<SerfUserEvent>.MaxAtOneTime, _events.Count);
    }

    [Fact]
    public void The_size_of_events_is_limited()
    {
        var payload = new byte[SerfMember.MaxEventBytes];

        Assert.True(_serf.Receive(new SerfUserEvent(1, "", payload, IsCoalesced: false)));
        Assert.False(_serf.Receive(new SerfUserEvent(1, "e", payload, IsCoalesced: false)));

        Assert.Equal(0, _serf.Queue.Count); // The event fits into no packet.
    }

    [Fact]
    public void A_joining_member_skips_events_from_before_its_join()
    {
        _serf.Merge(new SerfState(3, 10, 1) { Events = [Event(9, "before")] }, isFirst: true);
        _serf.Merge(new SerfState(3, 11, 1) { Events = [Event(9, "before"), Event(10, "after")] }, isFirst: false);

        Assert.Equal(["after"], _events);
    }

    [Fact]
    public void A_later_join_ends_the_intention_to_leave()
    {
        _serf.Receive(new SerfLeave(7, "other", IsPruned: false));
        Assert.True(_serf.IsLeaving("other"));

        Assert.False(_serf.Receive(new SerfJoin(6, "other")));
        Assert.True(_serf.IsLeaving("other"));
        Assert.True(_serf.Receive(new SerfJoin(8, "other")));
        Assert.False(_serf.IsLeaving("other"));
    }

    [Fact]
    public void A_member_refutes_a_false_leave_with_a_newer_join()
    {
        _serf.Receive(new SerfLeave(7, "self", IsPruned: false));

        Assert.False(_serf.IsLeaving("self"));
        Assert.Equal(new SerfJoin(9, "self"), Sent());
    }

    [Fact]
    public void An_announced_leave_has_spread_when_it_was_sent_often_enough()
    {
        _serf.Leave();
        _serf.Queue.Take(1400, maxSent: 2);
        Assert.False(_serf.IsLeaveSpread);

        _serf.Queue.Take(1400, maxSent: 2);

        Assert.True(_serf.IsLeaveSpread);
    }

    [Fact]
    public void The_queue_has_a_limit()
    {
        for (var time = 1; time <= SerfQueue.MaxMessages + 1; time++)
        {
            _serf.Queue.Add(new SerfJoin(time, "other"));
        }

        Assert.Equal(SerfQueue.MaxMessages, _serf.Queue.Count);
    }

    [Fact]
    public void Filters_select_members_by_name_and_by_tag()
    {
        byte[] names = [0, .. MsgpackValue.Array("n1", "n2").ToBytes()];
        byte[] role = [1, .. MsgpackValue.Map(("Expr", "^we"), ("Tag", "role")).ToBytes()];

        Assert.True(SerfFilter.Matches(names, "n2", []));
        Assert.False(SerfFilter.Matches(names, "n3", []));
        Assert.True(SerfFilter.Matches(role, "n3", [("role", "web")]));
        Assert.False(SerfFilter.Matches(role, "n3", [("role", "db")]));
        Assert.Null(SerfFilter.Matches(new byte[] { 1, 0xC1 }, "n3", []));
    }

    [Theory]
    [InlineData("^[[:alpha:]]+$", "web", "web1")]
    [InlineData("^[^[:digit:]_]+$", "web", "w_b")]
    [InlineData("^[[:^space:]]+$", "web", "w b")]
    [InlineData("^(?P<r>web|db)$", "db", "cache")]
    [InlineData(@"^\pL+$", "Zürich", "z1")]
    [InlineData(@"^\p{^Lu}\PL$", "a1", "A1")]
    [InlineData(@"^\p{Greek}$", "α", "a")]
    [InlineData(@"^\Qa.b\E$", "a.b", "axb")]
    [InlineData(@"^\w+$", "a_1", "ä")]
    [InlineData(@"^[\D]\x{41}$", "xA", "1A")]
    [InlineData("(?iU)^W.+$", "web", "db")]
    [InlineData("^[]a-c[]$", "[", "d")]
    public void Tag_filters_have_the_syntax_of_Go(string pattern, string matching, string other)
    {
        var filter = SerfFilter.OfTag("role", pattern);

        Assert.True(SerfFilter.Matches(filter, "n", [("role", matching)]));
        Assert.False(SerfFilter.Matches(filter, "n", [("role", other)]));
    }

    [Fact]
    public void Events_that_can_no_longer_arrive_are_reported()
    {
        var drops = new List<string>();
        var serf = new SerfMember("self") { Dropped = (reason, detail) => drops.Add($"{reason}: {detail}") };
        serf.Receive(Event(1, "arrived"));
        serf.Receive(Event(512, "nothing is too old yet"));

        serf.Receive(Event(515, "2 and 3 are too old"));

        Assert.Equal(["EventsMissed: at least 2 events did not arrive"], drops);
    }

    [Fact]
    public void Announcements_of_unknown_members_do_not_crowd_out_new_ones()
    {
        var serf = new SerfMember("self") { IsKnown = name => name == "known" };
        serf.Receive(new SerfLeave(1, "known", IsPruned: false));

        for (var time = 2; time < 20_000; time++)
        {
            Assert.True(serf.Receive(new SerfLeave(time, $"pod-{time}", IsPruned: false)));
            serf.Queue.Clear();
        }

        Assert.Equal((true, false), (serf.IsLeaving("known"), serf.IsLeaving("pod-2")));
    }

    private static SerfUserEvent Event(long time, string name) => new(time, name, default, IsCoalesced: false);

    private SerfMessage? Sent()
    {
        var sent = Assert.IsType<UserMessage>(Assert.Single(_serf.Queue.Take(1400, maxSent: 1)));
        SerfCodec.TryRead(sent.Payload, out var message);
        return message;
    }
}
