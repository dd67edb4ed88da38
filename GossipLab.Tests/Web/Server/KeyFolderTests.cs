using System.Security.Claims;
using System.Security.Cryptography;
using GossipLab.Benchmarks;
using GossipLab.Web.Server;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace GossipLab.Tests.Web.Server;

/// <summary>Keys and sign-ins in a folder that cannot be written or has a cut file.</summary>
public sealed class KeyFolderTests : IDisposable
{
    private readonly ServerFolder _parent = new();
    private readonly WarningLog _log = new();

    private string Folder => Path.Combine(_parent.Path, "keys");

    public void Dispose()
    {
        _parent.Dispose();
        _log.Dispose();
    }

    [Fact]
    public void A_cut_key_is_kept_and_named_and_a_new_key_signs_the_cookies()
    {
        using var first = Start();
        var oldCookie = ProtectorOf(first).Protect("Ann");
        var key = Assert.Single(Directory.GetFiles(Folder));
        var cut = File.ReadAllBytes(key)[..^1];
        File.WriteAllBytes(key, cut);

        using var second = Start();
        var newCookie = ProtectorOf(second).Protect("Ben");

        using var third = Start();
        Assert.Equal("Ben", ProtectorOf(third).Unprotect(newCookie));
        Assert.Throws<CryptographicException>(() => ProtectorOf(third).Unprotect(oldCookie));
        Assert.Equal(cut, File.ReadAllBytes(key));
        AssertWarned($"The key {key} cannot be read");
    }

    [Fact]
    public void A_key_that_cannot_be_stored_is_used_and_is_stored_when_there_is_room()
    {
        BlockFolder();
        using var first = Start();
        var cookie = ProtectorOf(first).Protect("Ann");
        AssertWarned("Free some space");

        File.Delete(Folder);
        first.GetRequiredService<IKeyManager>().GetAllKeys();

        using var second = Start();
        Assert.Equal("Ann", ProtectorOf(second).Unprotect(cookie));
    }

    [Fact]
    public void A_sign_in_that_cannot_be_stored_lasts_until_it_ends_and_is_reported()
    {
        BlockFolder();
        var signIns = new SignIns(new DirectoryInfo(Folder), _log);

        var user = new ClaimsPrincipal(new ClaimsIdentity([signIns.Begin()]));

        Assert.False(signIns.HasEnded(user));
        AssertWarned("a restart will end it");
        signIns.End(user);
        Assert.True(signIns.HasEnded(user));
    }

    [Fact]
    public void A_sign_in_whose_file_cannot_be_deleted_ends_and_is_reported()
    {
        var signIns = new SignIns(new DirectoryInfo(Folder), _log);
        var user = new ClaimsPrincipal(new ClaimsIdentity([signIns.Begin()]));
        var file = Assert.Single(Directory.GetFiles(Folder, "*", SearchOption.AllDirectories));

        // Permissions do not stop an administrator, but a folder cannot be deleted as a file.
        File.Delete(file);
        Directory.CreateDirectory(file);
        signIns.End(user);
        Directory.Delete(file);
        File.WriteAllBytes(file, []);

        Assert.True(signIns.HasEnded(user));
        AssertWarned($"Delete {file} before a restart");
    }

    private static IDataProtector ProtectorOf(ServiceProvider server) => server.GetDataProtector("cookie");

    private void BlockFolder() => File.WriteAllBytes(Folder, []);

    private void AssertWarned(string words) =>
        Assert.Contains(_log.Warnings, warning => warning.Contains(words, StringComparison.Ordinal));

    private ServiceProvider Start()
    {
        var services = new ServiceCollection();
        services.AddLogging(logging => logging.AddProvider(_log));
        services.AddServer(new ServerOptions { KeyFolder = Folder });
        return services.BuildServiceProvider();
    }

    private sealed class WarningLog : ILoggerProvider, ILogger
    {
        public List<string> Warnings { get; } = [];

        public ILogger CreateLogger(string categoryName) => this;

        public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Warning;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => Warnings.Add(formatter(state, exception));

        public void Dispose()
        {
        }
    }
}
