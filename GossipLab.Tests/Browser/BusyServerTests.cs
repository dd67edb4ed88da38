using GossipLab.Tests.TestKit;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using static Microsoft.Playwright.Assertions;

namespace GossipLab.Tests.Browser;

/// <summary>On a busy server, a thread can stop for longer than a message takes to the browser and back.</summary>
[RealTime]
public sealed class BusyServerTests(BrowserFixture browser)
{
    [Fact]
    public async Task Text_that_is_entered_during_a_slow_render_is_not_lost()
    {
        var render = new HeldRender();
        await using var server = new LabServer(host => host.ConfigureServices(services => services
            .AddSingleton(render).AddSingleton(typeof(HubLifetimeManager<>), typeof(SlowSender<>))
            .Configure<HubOptions>(hub => hub.AddFilter(render))));
        await using var visit = await browser.VisitAsync(server.Address);
        await visit.GoAsync("/real");
        await visit.Find("attach-address").FillAsync("nowhere.invalid");
        await visit.Page.Keyboard.PressAsync("Enter");
        await render.Started.Task.WaitAsync(Patience.Max, TestContext.Current.CancellationToken);

        await visit.Find("attach-address").FillAsync("no address");
        await visit.Find("attach-address").BlurAsync();
        render.Released.SetResult();
        await visit.Find("attach-start").ClickAsync();

        await Expect(visit.Find("attach-fault")).ToContainTextAsync("\"no address\" is not a host");
        Faults.AssertNone(visit.Errors);
    }

    // The render that shows the first error. Its thread continues only when the browser has acknowledged it.
    private sealed class HeldRender : IHubFilter
    {
        private readonly TaskCompletionSource _acknowledged = new();
        private object? _id;

        public TaskCompletionSource Started { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Released { get; } = new();

        public Task SendAsync(object?[] arguments, Func<Task> send)
        {
            if (arguments is not [var id, ArraySegment<byte> changes]
                || changes.AsSpan().IndexOf("attach-fault"u8) < 0 || !Started.TrySetResult())
            {
                return send();
            }

            _id = id;
            Block(Released);
            var sent = send();
            Block(_acknowledged);
            return sent;
        }

        public async ValueTask<object?> InvokeMethodAsync(
            HubInvocationContext invocationContext, Func<HubInvocationContext, ValueTask<object?>> next)
        {
            var result = await next(invocationContext);
            if (invocationContext is { HubMethodName: "OnRenderCompleted", HubMethodArguments: [var id, _] }
                && Equals(id, _id))
            {
                _acknowledged.SetResult();
            }

            return result;
        }

        private static void Block(TaskCompletionSource until) => Assert.True(until.Task.Wait(Patience.Max));
    }

    private sealed class SlowSender<THub>(HeldRender render, ILogger<DefaultHubLifetimeManager<THub>> logger)
        : DefaultHubLifetimeManager<THub>(logger)
        where THub : Hub
    {
        public override Task SendConnectionAsync(
            string connectionId, string methodName, object?[] args, CancellationToken cancellationToken = default) =>
            render.SendAsync(args, () => base.SendConnectionAsync(connectionId, methodName, args, cancellationToken));
    }
}
