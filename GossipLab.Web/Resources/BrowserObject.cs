using System.Diagnostics.CodeAnalysis;
using Microsoft.JSInterop;

namespace GossipLab.Web.Resources;

/// <summary>
/// An object that a JavaScript module creates for a component and that ends with the component, also if the visitor
/// leaves the page while the browser creates it.
/// </summary>
/// <param name="module">The address of the module, such as <c>./js/lab/keys.mjs</c>.</param>
internal sealed class BrowserObject(string module) : IAsyncDisposable
{
    [SuppressMessage("Performance", "CA1859", Justification = "The type of the component is known to one method only.")]
    private IDisposable? _component;

    private IJSObjectReference? _module;
    private IJSObjectReference? _object;
    private bool _isGone;

    // Counts the ends. An object that was ended while its module loaded must not be created: its elements are gone.
    private int _endCount;

    /// <summary>Whether the object exists.</summary>
    public bool IsOpen => _object is not null;

    /// <summary>Returns a reference through which the object can call the component.</summary>
    public DotNetObjectReference<T> ReferenceTo<T>(T component)
        where T : class
    {
        var reference = DotNetObjectReference.Create(component);
        _component = reference;
        return reference;
    }

    /// <summary>Creates the object, in place of an earlier one.</summary>
    /// <param name="js">The browser.</param>
    /// <param name="function">The function of the module that creates it. The object has a function "dispose".</param>
    /// <param name="arguments">The arguments of the function.</param>
    /// <returns>Whether the object was created; false if the visitor has left the page in the meantime.</returns>
    /// <exception cref="JSException">The browser could not load the module or create the object.</exception>
    public async Task<bool> CreateAsync(IJSRuntime js, string function, params object?[] arguments)
    {
        var endCount = _endCount + 1;
        await EndAsync();
        try
        {
            _module ??= await js.InvokeAsync<IJSObjectReference>("import", module);
            var created = _isGone || endCount != _endCount
                ? null : await _module.InvokeAsync<IJSObjectReference>(function, arguments);
            if (endCount == _endCount)
            {
                _object = created;
            }
            else
            {
                await BrowserObjects.StopAsync(created);
            }
        }
        catch (Exception error) when (BrowserObjects.IsPageClosed(error))
        {
            return false;
        }
        catch (JSException) when (endCount != _endCount)
        {
            // The browser had already removed its elements.
        }

        if (_isGone)
        {
            await DisposeAsync();
        }

        return !_isGone;
    }

    /// <summary>Calls a function of the object; does nothing if there is none.</summary>
    public async Task CallAsync(string function, params object?[] arguments)
    {
        try
        {
            await (_object?.InvokeVoidAsync(function, arguments) ?? default);
        }
        catch (Exception error) when (BrowserObjects.IsPageClosed(error))
        {
            // The browser has released everything.
        }
    }

    /// <summary>Ends the object; another one can be created.</summary>
    public async ValueTask EndAsync()
    {
        _endCount++;
        var ended = _object;
        _object = null;
        await BrowserObjects.StopAsync(ended);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _isGone = true;
        await EndAsync();
        var released = _module;
        _module = null;
        await BrowserObjects.ReleaseAsync(released);
        _component?.Dispose();
    }
}
