using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using GossipLab.Cli;
using GossipLab.Cli.Setup;
using GossipLab.Services.Files;
using GossipLab.Tests.TestKit;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Cli;

/// <summary>Libraries that <c>gossiplab add</c> fetches. The benchmark <c>download</c> uses real ones.</summary>
public sealed class OptionalPartTests : IDisposable
{
    private const string Package = "some.engine/1.2.3/some.engine.1.2.3.nupkg";
    private const string Entry = "lib/net10.0/Engine.dll";

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-parts-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_missing_part_names_the_command_that_adds_it() =>
        Assert.EndsWith($"Add it once with: {Launcher.Command} add wasm", PartWith("right").Load());

    [Fact]
    public async Task A_build_with_all_parts_fetches_nothing()
    {
        await using var output = new StringWriter();

        var code = await CommandLine.RunAsync(["add", "wasm"], new Terminal(output, TextWriter.Null), Cancel);

        Assert.Equal((0, "This build contains the part \"wasm\" already."), (code, $"{output}".Trim()));
    }

    [Fact]
    public async Task A_part_has_only_its_files_for_this_system_and_a_damaged_one_is_fetched_again()
    {
        var part = PartWith("right");
        var path = Path.Combine(part.Folder, "Engine.dll");
        Pack(Encoding.UTF8.GetBytes("right"));

        await AddAsync(part, _folder);
        await File.WriteAllTextAsync(path, "damaged", Cancel);
        await AddAsync(part, _folder);

        Assert.True(part.IsPresent);
        Assert.Equal([path], Directory.GetFiles(part.Folder));
        Assert.Equal("right", await File.ReadAllTextAsync(path, Cancel));
        Assert.False(PartWith("of another version").IsPresent);
    }

    [Theory]
    [InlineData(5, "Engine.dll has another hash than expected")]
    [InlineData(PartDownload.MaxBytes + 1, "is missing or too large")]
    public async Task Another_file_is_not_kept(int bytes, string reason)
    {
        var part = PartWith("right");
        Pack(new byte[bytes]);

        var error = await Assert.ThrowsAsync<IOException>(() => AddAsync(part, _folder));

        Assert.Contains(reason, error.Message);
        Assert.Empty(Directory.GetFiles(part.Folder));
    }

    [Fact]
    [RealTime]
    public async Task A_package_comes_from_the_NuGet_feed_of_the_build()
    {
        var package = await File.ReadAllBytesAsync(Pack(Encoding.UTF8.GetBytes("right")), Cancel);
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        builder.Services.AddRouting();
        await using var server = builder.Build();
        server.MapGet($"/feed/{Package}", () => Results.Bytes(package));
        server.MapGet("/index.json", () => $$"""
            { "version": "3.0.0", "resources": [{ "@id": "{{server.Urls.First()}}/no", "@type": "SearchQueryService" },
              { "@id": "{{server.Urls.First()}}/feed/", "@type": "PackageBaseAddress/3.0.0" }] }
            """);
        await server.StartAsync(Cancel);
        var part = PartWith("right", $"{server.Urls.First()}/index.json");

        var error = await Assert.ThrowsAsync<IOException>(() => AddAsync(part, $"{server.Urls.First()}/other"));
        await AddAsync(part, part.Source!);

        Assert.Matches("^Some.Engine 1.2.3 from .*404.* --from$", error.Message);
        Assert.True(part.IsPresent);
    }

    private static Task AddAsync(OptionalPart part, string source) =>
        new PartDownload(part, source, TextWriter.Null).CompleteAsync(Cancel);

    private OptionalPart PartWith(string content, string source = "")
    {
        var hash = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(content)));
        string[] lines =
        [
            $"wasm Some.Engine 1.2.3 {Entry} {hash}", $"wasm Some.Engine 1.2.3 runtimes/other-x64/native/a.so {hash}",
            $"workers Some.Other 1.0.0 lib/net10.0/Other.dll {hash}", $"source {source}",
        ];
        return OptionalPart.Read(OptionalPart.Wasm, lines, Path.Combine(_folder, "parts"));
    }

    private string Pack(byte[] content)
    {
        var path = Path.Combine(_folder, Package);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using var package = ZipFile.Open(path, ZipArchiveMode.Create);
        using var entry = package.CreateEntry(Entry, CompressionLevel.Fastest).Open();
        entry.Write(content);
        return path;
    }
}
