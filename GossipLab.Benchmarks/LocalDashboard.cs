using GossipLab.Web.Shell;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace GossipLab.Benchmarks;

/// <summary>Runs the dashboard in this process on a free loopback port, so that a check can read its runs.</summary>
public sealed class LocalDashboard : IAsyncDisposable
{
    private readonly ServerFolder _folder = new();
    private readonly ErrorQueue _errors = new();
    private readonly Server _server;

    /// <summary>Starts a dashboard, and returns when it listens.</summary>
    /// <param name="settings">Settings of the dashboard. By default, sweeps are kept in memory.</param>
    public LocalDashboard(params (string Name, string Value)[] settings)
    {
        _server = new Server([("sweeps", "memory"), (ServerFolder.Setting, _folder.Path), .. settings], _errors);
        _server.UseKestrel(0);
        _server.StartServer();
    }

    /// <summary>Address on which the dashboard listens.</summary>
    public Uri Address => _server.ClientOptions.BaseAddress;

    /// <summary>Returns a service of the dashboard.</summary>
    public T Get<T>()
        where T : notnull => _server.Services.GetRequiredService<T>();

    /// <summary>Returns the errors logged since the last call: at most 100, each with its stack trace.</summary>
    public IReadOnlyList<string> TakeErrors() => _errors.Take();

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _folder.Dispose();
    }

    private sealed class Server((string Name, string Value)[] settings, ErrorQueue errors)
        : WebApplicationFactory<App>
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            builder.UseContentRoot(AppContext.BaseDirectory);
            builder.UseEnvironment("Production");
            foreach (var (name, value) in settings)
            {
                builder.UseSetting(name, value);
            }

            builder.ConfigureLogging(logging => logging.ClearProviders().AddProvider(new ErrorLog("", errors)));
        }
    }

    private sealed class ErrorLog(string category, ErrorQueue errors) : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => new ErrorLog(categoryName, errors);

        // Blazor logs the exceptions of components as warnings.
        public bool IsEnabled(LogLevel logLevel) => logLevel is LogLevel.Error or LogLevel.Critical
            || (logLevel == LogLevel.Warning
                && category.StartsWith("Microsoft.AspNetCore.Components", StringComparison.Ordinal));

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
            {
                errors.Add($"{category}: {formatter(state, exception)} {exception}".ReplaceLineEndings(" "));
            }
        }

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Dispose()
        {
            // The errors belong to the dashboard.
        }
    }
}
