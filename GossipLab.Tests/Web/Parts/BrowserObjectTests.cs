using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using Microsoft.JSInterop;

namespace GossipLab.Tests.Web.Parts;

/// <summary>Objects in the browser end with the component that they belong to.</summary>
public sealed class BrowserObjectTests
{
    [Fact]
    public async Task An_object_that_the_browser_creates_too_late_is_ended()
    {
        var browser = new SlowBrowser();
        var item = new BrowserObject("./module.mjs");

        var creation = item.CreateAsync(browser, "create");
        await item.DisposeAsync(); // The visitor leaves the page.
        browser.Answer();

        Assert.False(await creation);
        Assert.False(item.IsOpen);
        Assert.Equal(["import", "create", "dispose"], browser.Calls);
        Assert.Equal(2, browser.Released);
    }

    [Fact]
    public async Task An_object_that_is_ended_while_its_module_loads_is_not_created()
    {
        var browser = new SlowBrowser { SlowCall = "import" };
        var item = new BrowserObject("./module.mjs");

        var creation = item.CreateAsync(browser, "create");
        await item.EndAsync(); // Its element has been removed.
        browser.Answer();
        await creation;

        Assert.Equal(["import"], browser.Calls);
    }

    [Fact]
    public async Task An_object_whose_elements_were_removed_before_its_creation_is_no_error()
    {
        var browser = new SlowBrowser();
        var item = new BrowserObject("./module.mjs");

        var creation = item.CreateAsync(browser, "create");
        await item.EndAsync();
        browser.Fail();
        await creation;

        Assert.False(item.IsOpen);
    }

    [Fact]
    public async Task A_call_to_a_closed_page_is_ignored()
    {
        var browser = new SlowBrowser();
        browser.Answer();
        var item = new BrowserObject("./module.mjs");
        Assert.True(await item.CreateAsync(browser, "create"));

        browser.IsClosed = true;
        await item.CallAsync("draw");
        await item.DisposeAsync();

        Assert.False(await new BrowserObject("./module.mjs").CreateAsync(browser, "create"));
        Assert.False(await browser.CopyAsync("text"));
        Assert.Null(await browser.ReadTextAsync("./module.mjs", maxBytes: 100));
    }

    /// <summary>A browser that creates an object only when told to.</summary>
    private sealed class SlowBrowser : IJSRuntime, IJSObjectReference
    {
        private readonly TaskCompletionSource _answered = new();

        public List<string> Calls { get; } = [];

        public string SlowCall { get; init; } = "create";

        public int Released { get; private set; }

        public bool IsClosed { get; set; }

        public void Answer() => _answered.SetResult();

        public void Fail() => _answered.SetException(new JSException("Cannot read properties of null"));

        public ValueTask<T> InvokeAsync<T>(string identifier, object?[]? args) =>
            InvokeAsync<T>(identifier, default, args);

        public async ValueTask<T> InvokeAsync<T>(string identifier, CancellationToken cancel, object?[]? args)
        {
            if (IsClosed)
            {
                throw new JSDisconnectedException("");
            }

            Calls.Add(identifier);
            if (identifier == SlowCall)
            {
                await _answered.Task;
            }

            return typeof(T) == typeof(IJSObjectReference) ? (T)(object)this : default!; // Nothing else is asked for.
        }

        public ValueTask DisposeAsync()
        {
            Released++;
            return default;
        }
    }
}
