using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Core.Hosting;

/// <summary>A client of a node with voters learns the true outcome: done, not done, or unknown.</summary>
[RealTime]
public sealed class MajorityHostTests : IAsyncDisposable
{
    private readonly HostRig _rig = new();
    private readonly MemoryStore[] _stores = [new(), new(), new()];
    private long _lastValue = 100;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _rig.DisposeAsync();

    [Fact]
    public async Task An_acknowledged_set_is_on_the_disks_of_a_majority()
    {
        var hosts = await StartAsync();

        var outcome = await SetUntilAsync(hosts[0], SetResult.Set);

        Assert.InRange(_stores.Count(store => store.Last?.Value == outcome.Value.Value), 2, 3);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_node_that_has_forgotten_the_others_refuses_sets(bool areFrozen)
    {
        var hosts = await StartAsync();
        using var first = areFrozen ? await FrozenHost.FreezeAsync(hosts[1]) : null;
        using var second = areFrozen ? await FrozenHost.FreezeAsync(hosts[2]) : null;
        foreach (var host in areFrozen ? [] : hosts[1..])
        {
            await _rig.CrashAsync(host);
        }

        await _rig.UntilAsync(async () => (await hosts[0].ReportAsync(Cancel)).Members.Count == 1);
        var outcome = await hosts[0].SetAsync(7, cancel: Cancel);

        Assert.Equal(new SetOutcome(SetResult.NoMajority, new NamedValue(42, 0, null)), outcome);
    }

    [Theory]
    [InlineData("n2", SetResult.Set)]
    [InlineData("n3", SetResult.OtherVoters)]
    public async Task The_vote_of_an_unlisted_voter_waits_until_its_voters_are_known(string third, SetResult expected)
    {
        var host = _rig.Start(Options(0));
        _rig.Start(Options(1) with { Contacts = [], Voters = ["n0", "n1", third] });
        var sender = new AddressBook("n1", HostRig.AddressOf(1), most: 4);
        await host.ReceiveAsync(HostRig.Encode(sender, Message.Pull()), Cancel); // Tells only the address.

        await SetUntilAsync(host, expected);

        await _rig.UntilAsync([host], "n1", MemberState.Alive);
    }

    [Fact]
    public async Task A_set_that_the_other_voters_cannot_store_has_an_unknown_outcome()
    {
        var hosts = await StartAsync();
        _stores[1].Error = _stores[2].Error = "the disk is full";

        var outcome = await SetUntilAsync(hosts[0], SetResult.Unknown);

        Assert.Equal(outcome.Value, hosts[0].Value);
        Assert.Equal(0, hosts[0].Counters.Sets);
    }

    [Fact]
    public async Task A_set_that_the_node_cannot_store_is_visible_nowhere()
    {
        var hosts = await StartAsync();
        _stores[0].Error = "the disk is full";

        await SetUntilAsync(hosts[0], SetResult.NotKept);

        Assert.All(hosts, host => Assert.Equal(42, host.Value?.Value));
    }

    [Fact]
    public async Task The_condition_of_a_set_is_compared_with_the_newest_generation_of_a_majority()
    {
        var hosts = await StartAsync();
        var first = await SetUntilAsync(hosts[0], SetResult.Set);

        var second = await SetUntilAsync(hosts[2], SetResult.Changed, expected: 0);

        Assert.Equal(first.Value, second.Value);
    }

    [Fact]
    public async Task The_number_and_the_time_of_waiting_sets_are_limited()
    {
        var time = new FakeTimeProvider();
        await using var transport = _rig.Network.Open(HostRig.AddressOf(0), _ => ValueTask.CompletedTask);
        await using var host = new NodeHost(Options(0), transport, null, time);
        var sets = Enumerable.Range(0, NodeHost.MaxQueuedSets + 2)
            .Select(value => host.SetAsync(value, cancel: Cancel)).ToArray();

        host.Start();
        var surplus = await sets[^1];
        time.Advance(TimeSpan.FromSeconds(5));
        await host.ReportAsync(Cancel);

        Assert.Equal(SetResult.Busy, surplus.Result);
        Assert.Equal([SetResult.NoMajority, SetResult.Busy],
            (await Task.WhenAll(sets)).Select(outcome => outcome.Result).Distinct());
    }

    [Fact]
    public void Majority_writes_without_voters_are_an_error() =>
        Assert.Throws<ArgumentException>(() => _rig.Start(Options(0) with { Voters = [] }));

    // The value spreads only by writes.
    private static NodeHostOptions Options(int index) => HostRig.Options(index) with
    {
        Voters = ["n0", "n1", "n2"],
        MaxCatchUp = TimeSpan.Zero,
        Node = HostRig.Quick with
        {
            Value = new ValueOptions { NeedsMajority = true },
            Dissemination = new() { Interval = TimeSpan.FromHours(1) },
            Membership = HostRig.Quick.Membership with
            {
                GossipToTheDeadTime = TimeSpan.FromMilliseconds(100), HealthAwareProbe = false,
                SuspicionMaxMultiplier = 1, ReconnectInterval = TimeSpan.FromMilliseconds(500),
            },
        },
    };

    private async Task<NodeHost[]> StartAsync()
    {
        NodeHost[] hosts = [.. _stores.Select((store, index) => _rig.Start(Options(index), store))];
        await _rig.UntilAsync(async () => (await Task.WhenAll(hosts.Select(host => host.ReportAsync(Cancel))))
            .All(report => report.Members.Count == 3));
        return hosts;
    }

    // On a busy machine, either phase can time out.
    private async Task<SetOutcome> SetUntilAsync(NodeHost host, SetResult wanted, long? expected = null)
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        SetOutcome outcome;
        while ((outcome = await host.SetAsync(++_lastValue, expected, patience.Token)).Result != wanted)
        {
            Assert.Contains(outcome.Result, (SetResult[])[SetResult.NoMajority, SetResult.Unknown]);
        }

        return outcome;
    }
}
