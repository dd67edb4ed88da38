using GossipLab.Membership;

namespace GossipLab.Tests.Membership;

/// <summary>How the library passes changes and events to the program.</summary>
public sealed class SubscriptionsTests
{
    [Fact]
    public async Task Items_that_a_slow_reader_loses_are_counted_and_it_is_told()
    {
        var dropped = 0;
        var subscriptions = new Subscriptions<int>(() => dropped++, (missed, kept) => [-missed, .. kept]);
        await using var reader = subscriptions.ReadAsync(() => [-1], TestContext.Current.CancellationToken)
            .GetAsyncEnumerator(TestContext.Current.CancellationToken);
        await reader.MoveNextAsync();

        for (var item = 0; item < Subscriptions<int>.MaxWaiting + 2; item++)
        {
            subscriptions.Publish(item);
        }

        await reader.MoveNextAsync();
        Assert.Equal(-2, reader.Current);
        await reader.MoveNextAsync();
        Assert.Equal((2, 2), (dropped, reader.Current));
    }
}
