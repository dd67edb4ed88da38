using GossipLab.Benchmarks.Trust;

namespace GossipLab.Tests.Browser;

/// <summary>One dashboard process with the default settings for all tests of a class.</summary>
public sealed class DashboardFixture : IAsyncDisposable
{
    /// <summary>The process, when it listens.</summary>
    public Task<DashboardProcess> Process { get; } = DashboardProcess.StartAsync();

    public async ValueTask DisposeAsync() => (await Process).Dispose();
}
