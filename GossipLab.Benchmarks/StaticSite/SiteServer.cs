using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.Logging;

namespace GossipLab.Benchmarks.StaticSite;

/// <summary>
/// A plain file server on loopback with the static site in a subfolder. It compresses nothing, and sets no header for
/// the cache.
/// </summary>
public sealed class SiteServer : IAsyncDisposable
{
    /// <summary>The path of the site on the server.</summary>
    public const string SubFolder = "/courses/gossip";

    private readonly WebApplication _server;
    private readonly PhysicalFileProvider _files;

    private SiteServer(string folder)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        _files = new PhysicalFileProvider(folder);
        _server = builder.Build();
        _server.Use(async (context, next) =>
        {
            await BeforeAnswer(context.Request.Path);
            await next(context);
        });
        _server.UseFileServer(new FileServerOptions { FileProvider = _files, RequestPath = SubFolder });
    }

    /// <summary>The address of the home page.</summary>
    public Uri Address { get; private set; } = null!; // Set at the start.

    /// <summary>Called with the path of each request. The answer waits for it.</summary>
    public Func<string, Task> BeforeAnswer { get; set; } = static _ => Task.CompletedTask;

    /// <summary>Starts a server.</summary>
    /// <param name="folder">The full path of a site that was written.</param>
    public static async Task<SiteServer> StartAsync(string folder)
    {
        var site = new SiteServer(folder);
        await site._server.StartAsync();
        site.Address = new Uri($"{site._server.Urls.Single()}{SubFolder}/");
        return site;
    }

    /// <summary>Returns the address of a path and query of the dashboard.</summary>
    public string AddressOf(string path) => Address + path.TrimStart('/');

    /// <summary>Returns a file beside the engine; null if there is none.</summary>
    public async Task<string?> ReadAssetAsync(string path)
    {
        var file = Path.Combine(Directory.GetDirectories(Path.Combine(_files.Root, "assets")).Single(), path);
        return File.Exists(file) ? await File.ReadAllTextAsync(file) : null;
    }

    /// <summary>Stops answering, as if the network were gone.</summary>
    public Task StopAsync() => _server.StopAsync();

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _files.Dispose();
    }
}
