using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using Microsoft.Extensions.Logging;

namespace GossipLab.Screens.Hosting;

/// <summary>What the screens of one tab share: the clock, the files of the site, and the limits of a browser.</summary>
public sealed class ScreenHost
{
    private readonly Func<string, Task<string?>> _read;
    private readonly LabHost _labs;
    private int _opened;

    /// <summary>Creates the host.</summary>
    /// <param name="read">Returns a file of the site by its path; null if the site has no such file.</param>
    /// <param name="time">The wall clock.</param>
    /// <param name="logger">The logger for runs that failed.</param>
    public ScreenHost(Func<string, Task<string?>> read, TimeProvider time, ILogger logger)
    {
        _read = read;
        _labs = new LabHost(Limits, time, logger);
        Time = time;
        Runs = new VisitorRuns(new TurnScheduler(time), Visitor, time);
    }

    /// <summary>
    /// The limits of a lab. WebAssembly is interpreted, and simulates about a twentieth of the events of the dashboard.
    /// </summary>
    public static LabLimits Limits { get; } = new()
    {
        MaxNodes = 10_000,
        MaxNodesWithTables = 1_024,
        MaxMegabytes = 600,
        ParkAfter = TimeSpan.FromSeconds(1),
    };

    /// <summary>Called when the page may have changed without a request.</summary>
    public Action Changed { get; set; } = static () => { };

    /// <summary>Called when a screen leads the reader to another one, with its path and query.</summary>
    public Action<string> Navigate { get; set; } = static _ => { };

    /// <summary>Whether the reader prefers reduced motion, so that no run starts by itself.</summary>
    public bool PrefersStill { get; set; }

    /// <summary>Whether the tab is hidden. Its runs then stand still after a second.</summary>
    public bool IsHidden
    {
        get => Visitor.IsHidden;
        set
        {
            Visitor.IsConnected = !value;
            Visitor.IsHidden = value;
        }
    }

    internal TimeProvider Time { get; }

    internal Visitor Visitor { get; } = new();

    internal VisitorRuns Runs { get; }

    /// <summary>Opens a lab. Its id is the same whenever the same page is the first of a tab.</summary>
    internal Lab Open(Scene scene, LabStart start)
    {
        _opened++;
        return new Lab($"lab-{_opened}", scene, start, _labs);
    }

    /// <summary>Returns the content of a JSON file of the site; null if the site has no such file.</summary>
    internal async Task<T?> ReadAsync<T>(string path, JsonTypeInfo<T> type)
        where T : class => await _read(path) is { } text ? JsonSerializer.Deserialize(text, type) : null;

    internal Task NotifyAsync()
    {
        Changed();
        return Task.CompletedTask;
    }
}
