using GossipLab.Benchmarks.LiveClusters;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Benchmarks;

/// <summary>A part of the table of real programs against faults, with short timeouts.</summary>
[RealTime]
public sealed class VerdictTableTests
{
    [Theory]
    [InlineData("Serf", "none", "graceful leave", "kill")]
    [InlineData("Redis", "kill", "failover")]
    public async Task Page_command_and_exit_code_tell_the_truth(string program, params string[] faults)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux has all loopback addresses by default.");
        var paths = new Dictionary<string, string>();
        foreach (var needed in program == "Serf"
            ? [RequiredProgram.Serf] : new[] { RequiredProgram.RedisServer, RequiredProgram.RedisCli })
        {
            paths[needed.Name] = await needed.FindOrSkipAsync();
        }

        var cells = await QuickVerdicts.RunAsync(program, faults, name => paths[name]);

        Assert.All(cells, cell => Assert.True(cell.IsRight, $"{cell.Fault}: {cell.Text}"));
    }
}
