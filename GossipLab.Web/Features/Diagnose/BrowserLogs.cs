using System.Diagnostics.CodeAnalysis;
using System.IO.Compression;
using System.Runtime.CompilerServices;
using GossipLab.Services.Files;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Diagnose;

/// <summary>Reads the logs that a visitor chose or pasted. The browser sends them compressed and in parts.</summary>
internal static class BrowserLogs
{
    private const string Module = "./js/lab/logs.mjs";
    private const int PartSize = 16_000_000;
    private const string Compressed = ".gz";

    /// <summary>Returns the files of the file field in a form.</summary>
    public static async Task<IReadOnlyList<LogUpload>> FilesAsync(IJSRuntime js, ElementReference input)
    {
        var files = await js.CallModuleAsync<ChosenFile[]>(Module, "list", input) ?? [];
        return [.. files.Select(ToUpload)];

        LogUpload ToUpload(ChosenFile file, int index) =>
            new(WithoutEnding(file), file.Size, cancel => PartsAsync(js, (input, index), file, cancel))
            {
                Saved = file.Saved,
            };
    }

    /// <summary>Returns the text of a field; an empty list if there is none.</summary>
    public static async Task<IReadOnlyList<LogUpload>> TextAsync(IJSRuntime js, ElementReference field)
    {
        var text = await js.CallModuleAsync<IJSStreamReference>(Module, "readField", field);
        return text is not { Length: > EmptyLength } ? [] :
        [
            new LogUpload(DiagnoseText.Pasted, text.Length, cancel => OpenAsync(text, cancel)),
        ];
    }

    private const int EmptyLength = 20; // Of an empty text, compressed.

    [SuppressMessage("Usage", "BL0016", Justification = "An upload must fail, not end early, if its page is closed.")]
    private static async IAsyncEnumerable<Stream> PartsAsync(IJSRuntime js, (ElementReference Input, int Index) place,
        ChosenFile file, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using var module = await js.InvokeAsync<IJSObjectReference>("import", cancel, Module);
        var size = IsCompressed(file) || LogFileReader.IsArchive(file.Name) ? file.Size : PartSize;
        for (var start = 0L; start < file.Size; start += size)
        {
            var part = await module.InvokeAsync<IJSStreamReference>(
                "readPart", cancel, place.Input, place.Index, start, size);
            await foreach (var stream in OpenAsync(part, cancel))
            {
                yield return stream;
            }
        }
    }

    private static async IAsyncEnumerable<Stream> OpenAsync(
        IJSStreamReference part, [EnumeratorCancellation] CancellationToken cancel)
    {
        await using (part)
        {
            yield return new GZipStream(
                await part.OpenReadStreamAsync(LogUpload.MaxSize, cancel), CompressionMode.Decompress);
        }
    }

    private static bool IsCompressed(ChosenFile file) =>
        file.Name.EndsWith(Compressed, StringComparison.OrdinalIgnoreCase);

    private static string WithoutEnding(ChosenFile file) =>
        IsCompressed(file) ? file.Name[..^Compressed.Length] : file.Name;

    private sealed record ChosenFile(string Name, long Size, DateTimeOffset? Saved);
}
