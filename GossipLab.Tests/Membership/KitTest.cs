using GossipLab.Core.Protocol;
using GossipLab.Membership;
using GossipLab.Membership.Testing;
using Microsoft.Extensions.Logging;

namespace GossipLab.Tests.Membership;

/// <summary>Members of the library in virtual time, with their log.</summary>
public abstract class KitTest : ILogger, IDisposable
{
    protected KitTest() => Network = new GossipTestNetwork { Logger = this };

    protected static CancellationToken Cancel => TestContext.Current.CancellationToken;

    protected GossipTestNetwork Network { get; }

    protected List<string> Lines { get; } = [];

    public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter) => Lines.Add(formatter(state, exception));

    public void Dispose()
    {
        Dispose(disposing: true);
        GC.SuppressFinalize(this);
    }

    protected static int CountAlive(GossipMembership member) =>
        member.Members.Values.Count(other => other.State == MemberState.Alive);

    protected virtual void Dispose(bool disposing) => Network.Dispose();

    /// <summary>Starts the members m0, m1 and so on, and runs until all know each other.</summary>
    protected List<GossipMembership> StartCluster(int count, Action<GossipMembershipOptions>? configure = null)
    {
        var members = Enumerable.Range(0, count).Select(number => Network.Start($"m{number}", configure)).ToList();
        Until(() => members.TrueForAll(member => CountAlive(member) == count), seconds: 120);
        Run(5);
        return members;
    }

    protected void Run(double seconds) => Network.Run(TimeSpan.FromSeconds(seconds));

    protected void Until(Func<bool> condition, double seconds) =>
        Assert.True(Network.RunUntil(condition, TimeSpan.FromSeconds(seconds)), string.Join('\n', Lines));

    /// <summary>Returns a list that receives all items from now on.</summary>
    protected List<T> Collect<T>(IAsyncEnumerable<T> items)
    {
        var list = new List<T>();
        Network.StartTask(async () =>
        {
            await foreach (var item in items)
            {
                list.Add(item);
            }
        });
        return list;
    }
}
