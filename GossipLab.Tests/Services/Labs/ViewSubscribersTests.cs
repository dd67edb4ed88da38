using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;

namespace GossipLab.Tests.Services.Labs;

/// <summary>Pages are notified of new views, each at its own rate.</summary>
public sealed class ViewSubscribersTests
{
    [Fact(Timeout = 30_000)]
    public async Task A_page_that_is_still_rendering_is_notified_once_more_for_all_new_views()
    {
        var (subscribers, drawn) = (new ViewSubscribers(), 0);
        using var begun = new SemaphoreSlim(0);
        using var may = new SemaphoreSlim(0);
        using var slow = subscribers.Add(async () =>
        {
            drawn++;
            begun.Release();
            await may.WaitAsync(TestContext.Current.CancellationToken);
        });
        subscribers.Notify();
        await begun.WaitAsync(TestContext.Current.CancellationToken);

        for (var view = 0; view < 10; view++)
        {
            subscribers.Notify();
        }

        may.Release(10);
        await begun.WaitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(2, drawn);
    }

    [Fact(Timeout = 30_000)]
    public async Task A_hidden_page_renders_nothing_until_it_is_visible_again()
    {
        var (subscribers, visitor, drawn) = (new ViewSubscribers(), new Visitor { IsHidden = true }, 0);
        var isDrawn = new TaskCompletionSource();
        using var hidden = subscribers.Add(() =>
        {
            drawn++;
            isDrawn.TrySetResult();
            return Task.CompletedTask;
        }, visitor);

        subscribers.Notify();
        subscribers.Notify();
        visitor.IsHidden = false;

        await isDrawn.Task.WaitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(1, drawn);
    }

    [Fact(Timeout = 30_000)]
    public async Task A_page_that_fails_to_render_does_not_affect_others()
    {
        var (subscribers, isDrawn) = (new ViewSubscribers(), new TaskCompletionSource());
        using var broken = subscribers.Add(() => throw new InvalidOperationException("the circuit was closed"));
        using var sound = subscribers.Add(() =>
        {
            isDrawn.TrySetResult();
            return Task.CompletedTask;
        });

        subscribers.Notify();

        await isDrawn.Task.WaitAsync(TestContext.Current.CancellationToken);
    }
}
