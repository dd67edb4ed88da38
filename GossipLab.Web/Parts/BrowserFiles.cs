using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Parts;

/// <summary>Copies text to the visitor's clipboard and starts downloads.</summary>
internal static class BrowserFiles
{
    private const string Module = "./js/lab/files.mjs";

    /// <summary>Copies a text to the clipboard.</summary>
    /// <returns>Whether the browser allowed the copy.</returns>
    public static Task<bool> CopyAsync(this IJSRuntime js, string text) =>
        js.CallModuleAsync<bool>(Module, "copy", text);

    /// <summary>
    /// Returns the text of a field as a stream, because it may be longer than a message may be. The stream of an empty
    /// field contains a line break. Returns null if the page was closed.
    /// </summary>
    public static Task<IJSStreamReference?> ReadTextAsync(this IJSRuntime js, ElementReference field) =>
        js.CallModuleAsync<IJSStreamReference>(Module, "read", field);

    /// <summary>Downloads a text as a file.</summary>
    public static Task SaveAsync(
        this IJSRuntime js, string name, string text, string type = "application/json") =>
        js.CallModuleAsync(Module, "save", name, text, type);
}
