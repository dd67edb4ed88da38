using System.Text;
using Microsoft.JSInterop;
using Microsoft.JSInterop.Infrastructure;

namespace GossipLab.Web.Resources;

/// <summary>Calls and releases JavaScript objects, also if the page was closed.</summary>
internal static class BrowserObjects
{
    private const int PartBytes = 128 * 1024; // Half of the limit for a message, see Program.cs.

    /// <summary>Calls a function of a module. Does nothing if the page was closed.</summary>
    /// <param name="module">The import of the module, which can also fail.</param>
    /// <param name="function">The name of the function.</param>
    /// <param name="arguments">The arguments of the function.</param>
    public static async Task CallAsync(Task<IJSObjectReference> module, string function, params object?[] arguments)
    {
        try
        {
            await (await module).InvokeVoidAsync(function, arguments);
        }
        catch (Exception error) when (IsPageClosed(error))
        {
            // The call cannot be repeated without a page.
        }
    }

    /// <summary>
    /// Returns the text that the function <c>read</c> of a module returns as bytes; null if it is too long or the page
    /// was closed.
    /// </summary>
    /// <param name="js">The browser.</param>
    /// <param name="address">The address of the module.</param>
    /// <param name="maxBytes">Maximum length of the text, in bytes.</param>
    /// <param name="arguments">The arguments of the function.</param>
    public static async Task<string?> ReadTextAsync(
        this IJSRuntime js, string address, int maxBytes, params object?[] arguments)
    {
        // In parts, because a stream that a closing page does not finish ends its circuit with an error.
        var bytes = await js.CallModuleAsync<IJSObjectReference>(address, "read", arguments);
        try
        {
            using var text = new MemoryStream();
            while (bytes is not null && text.Length % PartBytes == 0 && text.Length <= maxBytes
                && await bytes.InvokeAsync<byte[]?>("slice", text.Length, text.Length + PartBytes) is [_, ..] part)
            {
                text.Write(part);
            }

            return text.Length is 0 || text.Length > maxBytes ? null : Encoding.UTF8.GetString(text.ToArray());
        }
        catch (Exception error) when (IsPageClosed(error))
        {
            return null;
        }
        finally
        {
            await ReleaseAsync(bytes);
        }
    }

    /// <summary>Imports a module and calls a function once. Returns the default if the page was closed.</summary>
    /// <param name="js">The browser.</param>
    /// <param name="address">The address of the module.</param>
    /// <param name="function">The name of the function.</param>
    /// <param name="arguments">The arguments of the function.</param>
    public static async Task<T?> CallModuleAsync<T>(
        this IJSRuntime js, string address, string function, params object?[] arguments)
    {
        try
        {
            await using var module = await js.InvokeAsync<IJSObjectReference>("import", address);
            return await module.InvokeAsync<T>(function, arguments);
        }
        catch (Exception error) when (IsPageClosed(error))
        {
            return default;
        }
    }

    /// <inheritdoc cref="CallModuleAsync{T}"/>
    public static Task CallModuleAsync(
        this IJSRuntime js, string address, string function, params object?[] arguments) =>
        js.CallModuleAsync<IJSVoidResult>(address, function, arguments);

    /// <summary>Calls the <c>dispose</c> function of an object and releases it.</summary>
    /// <param name="item">The object; null if it was not created yet.</param>
    public static async ValueTask StopAsync(IJSObjectReference? item)
    {
        try
        {
            if (item is not null)
            {
                await item.InvokeVoidAsync("dispose");
                await item.DisposeAsync();
            }
        }
        catch (Exception error) when (IsPageClosed(error))
        {
            // The browser has released everything.
        }
    }

    /// <summary>Releases an imported module.</summary>
    /// <param name="module">The module; null if it was not loaded yet.</param>
    public static async ValueTask ReleaseAsync(IJSObjectReference? module)
    {
        try
        {
            await (module?.DisposeAsync() ?? default);
        }
        catch (Exception error) when (IsPageClosed(error))
        {
            // The browser has released everything.
        }
    }

    /// <summary>
    /// Returns whether a call into the browser failed because the page was closed before the call or during it.
    /// </summary>
    /// <param name="error">The exception of the call.</param>
    public static bool IsPageClosed(Exception error) => error is JSDisconnectedException or OperationCanceledException;
}
