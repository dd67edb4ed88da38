using System.Text;
using GossipLab.Membership;

namespace GossipLab.Tests.Membership;

/// <summary>Events, queries and messages between members of the library.</summary>
public sealed class MemberMessageTests : KitTest
{
    [Theory]
    [InlineData(0.0)]
    [InlineData(0.02)]
    public void Of_1000_events_from_a_loop_each_member_gets_each_once(double loss)
    {
        var members = StartCluster(5);
        var received = members.ConvertAll(member => Collect(member.ReadEventsAsync(Cancel)));
        Network.Loss = loss;

        Network.StartTask(() => SendAsync(members[0], 1_000));
        Run(120);

        Assert.All(received, events => Assert.Equal(
            Enumerable.Range(0, 1_000), events.Select(sent => int.Parse(sent.Name)).Order()));
        Assert.DoesNotContain(Lines, line => line.Contains("so far"));
    }

    [Fact]
    public void A_sender_waits_while_it_is_cut_off_and_a_canceled_event_is_not_sent()
    {
        var members = StartCluster(3);
        var received = Collect(members[0].ReadEventsAsync(Cancel));
        using var cancel = new CancellationTokenSource();
        Network.Partition(members[2]);
        Network.StartTask(() => SendAsync(members[2], 1_000));
        Run(60);
        var canceled = members[2].SendEventAsync("canceled", cancel: cancel.Token);
        Run(1);
        cancel.Cancel();

        Network.Heal();
        Run(180);

        Assert.Throws<TaskCanceledException>(() => Network.Complete(canceled));
        Assert.Equal(1_000, received.Count);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void After_a_restart_old_events_do_not_come_again(bool hasContacts)
    {
        var members = StartCluster(4);
        Network.StartTask(() => SendAsync(members[0], 10));
        Run(0.3);
        Network.Kill(members[3]);

        var again = Network.Start("m3", options => options.Contacts.ToList().ForEach(
            contact => options.Contacts.Remove(hasContacts ? "" : contact)));
        var received = Collect(again.ReadEventsAsync(Cancel));
        Run(90);
        Network.Complete(members[0].SendEventAsync("new", cancel: Cancel));
        Run(60);

        Assert.Equal(["new"], received.Select(sent => sent.Name));
    }

    [Fact]
    public void A_slow_reader_is_told_how_many_events_it_lost()
    {
        var member = Network.Start("only");
        var reader = member.ReadEventsAsync(Cancel).GetAsyncEnumerator(Cancel);
        var first = reader.MoveNextAsync().AsTask();

        Network.Complete(SendAsync(member, 1 + 4_096 + 7));
        Network.Complete(first);
        Network.Complete(reader.MoveNextAsync().AsTask());

        Assert.Equal(("8", 7), (reader.Current.Name, reader.Current.Missed));
        Assert.Contains("only: SlowReader: a reader of events is too slow (1 so far)", Lines);
    }

    [Fact]
    public void A_query_returns_the_answers_of_the_chosen_members_and_names_the_silent_ones()
    {
        var members = StartCluster(4, options => options.Tags["role"] = options.Name == "m3" ? "db" : "web");
        members.ForEach(member => Network.StartTask(async () =>
        {
            await foreach (var query in member.ReadQueriesAsync(Cancel))
            {
                await query.RespondAsync(Encoding.UTF8.GetBytes($"{member.Name} to {query.From}"), Cancel);
            }
        }));
        var question = new GossipQuestion("who") { Tags = new Dictionary<string, string> { ["role"] = "^w" } };
        var start = Network.Elapsed;

        var all = Network.Complete(members[0].QueryAsync(question, Cancel));
        var time = Network.Elapsed - start;
        Network.Pause(members[1]);
        var some = Network.Complete(members[0].QueryAsync(question with { Members = ["m1", "m2", "m3"] }, Cancel));

        Assert.Equal(["m0 to m0", "m1 to m0", "m2 to m0"],
            all.Answers.Values.Select(answer => Encoding.UTF8.GetString(answer.Span)).Order());
        Assert.Equal(2 * Network.Latency, time);
        Assert.Equal(("m2", "m1"), (Assert.Single(some.Answers).Key, Assert.Single(some.Silent)));
        Assert.Throws<ArgumentException>(
            () => Network.Complete(members[0].QueryAsync(new GossipQuestion("_serf_list-keys"), Cancel)));
    }

    [Fact]
    public void A_message_reaches_one_member_or_fails()
    {
        var members = StartCluster(3);
        var received = members.ConvertAll(member => Collect(member.ReadMessagesAsync(Cancel)));

        Network.Complete(members[0].SendMessageAsync("m1", new byte[65_536], Cancel));
        Network.Partition(members[2]);

        Assert.Throws<IOException>(() => Network.Complete(members[0].SendMessageAsync("m2", default, Cancel)));
        Assert.Throws<ArgumentOutOfRangeException>(
            () => Network.Complete(members[0].SendMessageAsync("m1", new byte[65_537], Cancel)));
        Assert.Equal([0, 1, 0], received.Select(messages => messages.Count));
        Assert.Equal(("m0", 65_536), (received[1][0].From, received[1][0].Payload.Length));
    }

    private static async Task SendAsync(GossipMembership member, int count)
    {
        for (var number = 0; number < count; number++)
        {
            await member.SendEventAsync($"{number}", cancel: Cancel);
        }
    }
}
