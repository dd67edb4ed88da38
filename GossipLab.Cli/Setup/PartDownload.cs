using System.IO.Compression;
using System.Security.Cryptography;
using System.Text.Json;
using GossipLab.Services.Files;

namespace GossipLab.Cli.Setup;

/// <summary>
/// Takes the files of an optional part from their packages. The source need not be trusted: a file is kept only if it
/// has the hash with which this program was built.
/// </summary>
/// <param name="part">The part.</param>
/// <param name="source">The address of the service index of a NuGet feed, or a folder.</param>
/// <param name="notes">Receives the progress.</param>
internal sealed class PartDownload(OptionalPart part, string source, TextWriter notes)
{
    /// <summary>The limit for a package, and for a file in it. The largest package has 52 MB.</summary>
    public const int MaxBytes = 128 << 20;

    private static readonly TimeSpan MaxTimePerPackage = TimeSpan.FromMinutes(30);

    private string? _packagesAddress;

    /// <summary>Fetches all files that are missing or damaged.</summary>
    /// <exception cref="IOException">A package cannot be fetched, or is not the right one.</exception>
    public async Task CompleteAsync(CancellationToken cancel)
    {
        Directory.CreateDirectory(part.Folder);
        foreach (var files in part.Files.Where(file => !IsKept(file)).GroupBy(file => (file.Package, file.Version)))
        {
            var name = $"{files.Key.Package} {files.Key.Version}";
            await notes.WriteLineAsync($"fetching {name}", cancel);
            try
            {
                using var content = new MemoryStream(await FetchAsync(files.First(), cancel));
                await using var package = new ZipArchive(content);
                foreach (var file in files)
                {
                    Keep(file, package);
                }
            }
            catch (Exception error) when (error is HttpRequestException or InvalidDataException or JsonException
                || (error is OperationCanceledException && !cancel.IsCancellationRequested))
            {
                var reason = $"{name} from {source}: {error.Message.TrimEnd('.')}";
                throw new IOException($"{reason}. Try again, or name another source with --from", error);
            }
        }
    }

    private static bool IsRight(PartFile file, byte[] content) =>
        Convert.ToHexString(SHA256.HashData(content)).Equals(file.Sha256, StringComparison.OrdinalIgnoreCase);

    private static bool IsWebAddress(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme is "http" or "https";

    // The service index names the address below which a feed has its packages.
    private static string FindPackagesAddress(byte[] index)
    {
        var resources = JsonSerializer.Deserialize<FeedIndex>(index, JsonSerializerOptions.Web)?.Resources ?? [];
        var found = resources.Find(resource => resource is not null
            && $"{resource.GetValueOrDefault("@type")}" == "PackageBaseAddress/3.0.0");
        var address = $"{found?.GetValueOrDefault("@id")}".TrimEnd('/');
        return IsWebAddress(address) ? address : throw new InvalidDataException("this is no index.json of a feed");
    }

    private string PathOf(PartFile file) => Path.Combine(part.Folder, file.Name);

    private bool IsKept(PartFile file) => File.Exists(PathOf(file)) && IsRight(file, File.ReadAllBytes(PathOf(file)));

    [System.Diagnostics.CodeAnalysis.SuppressMessage("Globalization", "CA1308", Justification = "NuGet's layout.")]
    private async Task<byte[]> FetchAsync(PartFile file, CancellationToken cancel)
    {
        var path = $"{file.Package}/{file.Version}/{file.Package}.{file.Version}.nupkg".ToLowerInvariant();
        if (IsWebAddress(source))
        {
            using var client = new HttpClient { Timeout = MaxTimePerPackage, MaxResponseContentBufferSize = MaxBytes };
            _packagesAddress ??= FindPackagesAddress(await client.GetByteArrayAsync(new Uri(source), cancel));
            return await client.GetByteArrayAsync(new Uri($"{_packagesAddress}/{path}"), cancel);
        }

        var local = new FileInfo(Path.Combine(source, path));
        return local is { Exists: true, Length: <= MaxBytes }
            ? await File.ReadAllBytesAsync(local.FullName, cancel)
            : throw new InvalidDataException($"the folder has no package {path}");
    }

    private void Keep(PartFile file, ZipArchive package)
    {
        if (package.GetEntry(file.PathInPackage) is not { Length: <= MaxBytes } entry)
        {
            throw new InvalidDataException($"{file.PathInPackage} is missing or too large");
        }

        using var stream = entry.Open();
        using var reader = new BinaryReader(stream);
        var content = reader.ReadBytes((int)entry.Length);
        if (!IsRight(file, content))
        {
            throw new InvalidDataException($"{file.Name} has another hash than expected, and was not kept");
        }

        // An interruption leaves no half of a file under its name.
        var unfinished = $"{PathOf(file)}.{Environment.ProcessId}";
        try
        {
            File.WriteAllBytes(unfinished, content);
            File.Move(unfinished, PathOf(file), overwrite: true);
        }
        finally
        {
            File.Delete(unfinished);
        }
    }

    [System.Diagnostics.CodeAnalysis.SuppressMessage("Performance", "CA1812", Justification = "Read from JSON.")]
    private sealed record FeedIndex(List<Dictionary<string, JsonElement>?>? Resources);
}
