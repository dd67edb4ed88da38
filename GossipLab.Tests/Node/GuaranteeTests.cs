using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Hosting;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>
/// Checks the section "Guarantees" of docs/reference/NODE.md. The long version is <c>nodes history</c> of
/// GossipLab.Benchmarks.
/// </summary>
[RealTime]
public sealed class GuaranteeTests
{
    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_history_of_five_processes_with_faults_keeps_the_guarantees(bool hasVoters)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "processes are frozen with a signal");
        FaultStep[] steps = [new() { Side = [0, 1], Killed = [0] }, new() { Frozen = [1, 2, 3] }];

        var history = await HistoryTrial.RunAsync(steps, hasVoters, seed: 1, "--interval", "200ms",
            "--set", "membership.reconnectIntervalMs=2000");

        Assert.Empty(HistoryChecker.Check(history, hasVoters));
        Assert.Equal(["n0", "n1", "n4"], history.Isolations.Select(isolation => isolation.Node).Order());
    }

    [Fact]
    public async Task Without_voters_a_later_set_loses_and_a_condition_holds_at_one_node_only()
    {
        await using var rig = new HostRig();
        var node = HostRig.Quick with { Membership = HostRig.Quick.Membership with { SuspicionMultiplier = 32 } };
        var hosts = Array.ConvertAll(
            [0, 1], index => rig.Start(HostRig.Options(index) with { Node = node, MaxCatchUp = TimeSpan.Zero }));

        var outcomes = await rig.WithoutDeliveryAsync<SetOutcome[]>(async () =>
        [
            await hosts[0].SetAsync(1, expected: 0, Cancel),
            await hosts[0].SetAsync(2, cancel: Cancel),
            await hosts[1].SetAsync(3, expected: 0, Cancel),
        ]);

        Assert.All(outcomes, outcome => Assert.Equal(SetResult.Set, outcome.Result));
        await rig.UntilAsync(() => Task.FromResult(hosts.All(host => host.Value?.Value == 2)));
    }
}
