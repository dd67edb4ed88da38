using System.Collections.Concurrent;
using GossipLab.Benchmarks.RealNodes;
using Microsoft.AspNetCore.Components.Server;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace GossipLab.Tests.Browser;

/// <summary>Records the warnings and errors of a server until all of its circuits have ended.</summary>
internal sealed class CircuitLog : ILoggerProvider, ILogger
{
    private readonly ConcurrentQueue<string> _entries = new();
    private int _openCount;

    /// <summary>Connects the log to a server, whose circuits then end with their connections.</summary>
    public void AddTo(IWebHostBuilder builder) => builder
        .ConfigureLogging(logging => logging.AddProvider(this)
            .AddFilter<CircuitLog>(null, LogLevel.Error)
            .AddFilter<CircuitLog>("Microsoft.AspNetCore.Components", LogLevel.Warning))
        .ConfigureServices(services => services.AddScoped<CircuitHandler>(_ => new OpenCircuit(this))
            .PostConfigure<CircuitOptions>(circuits => circuits.DisconnectedCircuitMaxRetained = 0));

    /// <summary>Waits until no circuit is open, and returns the entries.</summary>
    public async Task<IReadOnlyCollection<string>> ReadAsync()
    {
        await ChildNode.UntilAsync(() => Task.FromResult(Volatile.Read(ref _openCount) == 0));
        return _entries;
    }

    public ILogger CreateLogger(string categoryName) => this;

    public bool IsEnabled(LogLevel logLevel) => true;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter) => _entries.Enqueue($"{formatter(state, exception)} {exception}");

    public void Dispose()
    {
    }

    // The services of a circuit are disposed after its components.
    private sealed class OpenCircuit : CircuitHandler, IDisposable
    {
        private readonly CircuitLog _log;

        public OpenCircuit(CircuitLog log)
        {
            _log = log;
            Interlocked.Increment(ref log._openCount);
        }

        public void Dispose() => Interlocked.Decrement(ref _log._openCount);
    }
}
