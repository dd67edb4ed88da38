using System.Diagnostics;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.UserNodes;
using GossipLab.Tests.TestKit;
using GossipLab.UserNodes;
using GossipLab.UserNodes.Scripts;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.UserNodes;

/// <summary>Scripts of visitors run in child processes.</summary>
[RealTime]
public sealed class ScriptSandboxTests
{
    private const string Counter = "let count = 0; setInterval(() => console.error(++count), 1);";

    private static readonly ScriptOwner Ann = new("Ann");

    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void Two_runs_share_one_process_and_each_keeps_its_state()
    {
        using var sandbox = new ScriptSandbox(new ScriptLimits { MaxProcesses = 1 }, _time);
        using var first = sandbox.Open(Counter, Ann);
        using var second = sandbox.Open(Counter.Replace("= 0", "= 10", StringComparison.Ordinal), Ann);

        var (one, other) = (Next(first, Next(first)), Next(second, Next(second)));

        Assert.Equal(["2", "12"], [.. Next(first, one).Log, .. Next(second, other).Log]);
        Assert.Single(sandbox.ProcessIds);
    }

    [Fact]
    public void A_script_that_hoards_memory_ends_and_another_run_goes_on()
    {
        using var sandbox = new ScriptSandbox(new ScriptLimits { MaxMegabytes = 64 }, _time);
        using var hoarder = sandbox.Open(
            "const all = []; setInterval(() => all.push(new Uint8Array(8e6)), 1);", Ann);
        using var other = sandbox.Open(Counter, Ann);
        var (turn, before) = (Next(hoarder), Next(other));

        while (turn is { Error: null, Number: < 20 })
        {
            turn = Next(hoarder, turn);
        }

        Assert.Contains("memory", turn.Error?.Message, StringComparison.Ordinal);
        Assert.Equal(["1"], Next(other, before).Log);
    }

    [Fact]
    public void An_idle_process_ends_and_its_run_continues_in_a_new_one()
    {
        using var sandbox = new ScriptSandbox(new ScriptLimits(), _time);
        using var code = sandbox.Open(Counter, Ann);
        var turn = Next(code, Next(code));
        using var process = Process.GetProcessById(sandbox.ProcessIds[0]);

        _time.Advance(TimeSpan.FromMinutes(4));

        Assert.True(process.WaitForExit(Patience.Max));
        Assert.Equal(["2"], Next(code, turn).Log);
    }

    [Fact]
    public async Task A_frozen_process_is_ended_and_its_turn_fails()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows cannot stop a process.");
        using var sandbox = new ScriptSandbox(new ScriptLimits(), _time);
        using var code = sandbox.Open(Counter, Ann);
        var first = Next(code);
        GossipLab.Operations.RealClusters.Nodes.Signals.Stop(sandbox.ProcessIds[0]);

        var turn = Task.Run(() => Next(code, first));
        Assert.True(SpinWait.SpinUntil(() => sandbox.IsBusy, Patience.Max));
        while (!SpinWait.SpinUntil(() => turn.IsCompleted, 20))
        {
            _time.Advance(TimeSpan.FromSeconds(30));
        }

        Assert.Contains("takes more than 5 s", (await turn).Error?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_visitor_with_many_runs_does_not_take_the_process_of_another_one()
    {
        using var sandbox = new ScriptSandbox(new ScriptLimits { MaxProcesses = 3 }, _time);
        using var own = sandbox.Open(Counter, new ScriptOwner("Ben", HasLeft: () => true)); // It is never repeated.
        var turn = Next(own, Next(own));
        using var first = sandbox.Open(Counter, Ann);
        using var second = sandbox.Open(Counter, Ann);
        using var third = sandbox.Open(Counter, Ann);

        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.All([first, second, third], code => Assert.Null(Next(code).Error));

        Assert.Equal(["2"], Next(own, turn).Log);
    }

    [Fact]
    public void The_inputs_of_a_run_are_not_repeated_for_a_visitor_who_has_left()
    {
        using var sandbox = new ScriptSandbox(new ScriptLimits(), _time);
        using var code = sandbox.Open(Counter, new ScriptOwner("Ben", HasLeft: () => true));
        var turn = Next(code, Next(code));

        _time.Advance(TimeSpan.FromMinutes(4));

        Assert.StartsWith("The script was stopped", Next(code, turn).Error?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_script_runs_at_low_priority()
    {
        using var sandbox = new ScriptSandbox(new ScriptLimits(), _time);
        using var code = sandbox.Open(Counter, Ann);
        Next(code);

        using var process = Process.GetProcessById(sandbox.ProcessIds[0]);

        Assert.True(process.PriorityClass is ProcessPriorityClass.BelowNormal or ProcessPriorityClass.Idle);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(4, 4)]
    [InlineData(64, 16)]
    public void The_number_of_processes_follows_the_memory_of_the_machine(long gigabytes, int processes) =>
        Assert.Equal(processes, new ScriptLimits().ProcessesFor(gigabytes << 30));

    [Fact]
    public void A_server_without_processes_runs_no_script()
    {
        using var sandbox = new ScriptSandbox(new ScriptLimits { MaxProcesses = 0 }, _time);
        using var code = sandbox.Open(Counter, Ann);

        Assert.StartsWith("This server runs no scripts", Next(code).Error?.Message, StringComparison.Ordinal);
    }

    private static UserNodeTurn Next(RememberedCode code, UserNodeTurn? previous = null) =>
        code.Next(previous, new TurnInput(new NodeId(0), previous?.Wake ?? Instant.Zero, null));
}
