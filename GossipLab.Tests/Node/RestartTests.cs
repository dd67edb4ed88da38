using GossipLab.Benchmarks.RealNodes;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>The two nodes of README.md. <c>nodes restart</c> of GossipLab.Benchmarks measures the times.</summary>
[RealTime]
public sealed class RestartTests
{
    [Theory]
    [InlineData(StopKind.Leave, true)]
    [InlineData(StopKind.Kill, false)]
    [InlineData(StopKind.Freeze, false)]
    public async Task Two_processes_agree_again_after_each_was_stopped(StopKind kind, bool keepsData)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "processes are stopped with signals");

        var stops = await RestartTrial.RunAsync(keepsData, [(kind, TimeSpan.Zero)], "--preset", "fast");

        Assert.Equal(2, stops.Count); // The trial throws if the nodes do not agree.
    }
}
