using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Node.Json;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>A node that runs as a separate process and ends with this one.</summary>
public sealed class ChildNode : IDisposable
{
    // Exit code of a node whose port is already in use.
    private const int PortTaken = 3;

    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(10);

    // The variable names a published executable, so that tests and benchmarks can also run on it.
    private static readonly string[] Program = Environment.GetEnvironmentVariable("NODE_EXECUTABLE") is [_, ..] path
        ? [path] : ["dotnet", typeof(NodeSettings).Assembly.Location];

    private readonly HttpClient _client;
    private readonly string[] _flags;
    private Process? _process;

    /// <summary>Creates a node without starting it.</summary>
    /// <param name="name">Name of the node.</param>
    /// <param name="client">HTTP client for requests to the node.</param>
    /// <param name="flags">Command-line flags in addition to name and port.</param>
    public ChildNode(string name, HttpClient client, params string[] flags)
    {
        Name = name;
        _client = client;
        Port = FreePort();
        _flags = flags;
    }

    /// <summary>The ports of all programs that this process starts.</summary>
    public static FreePorts Ports { get; } = new();

    /// <summary>Name of the node.</summary>
    public string Name { get; }

    /// <summary>Port on which the node listens.</summary>
    public int Port { get; private set; }

    /// <summary>Id of the node's process.</summary>
    public int ProcessId => _process!.Id;

    /// <summary>Address on which the node listens.</summary>
    public string Address => string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{Port}");

    /// <summary>Whether <see cref="LimitFiles"/> can be used. Linux only. Default false.</summary>
    public bool CanLimitFiles { get; init; }

    /// <summary>Starts the process of the node.</summary>
    public void Start()
    {
        _process?.Dispose();
        var port = Port.ToString(CultureInfo.InvariantCulture);
        string[] words = [.. Program, "--name", Name, "--port", port, "--log", "off", "--end-with-input", .. _flags];

        // A write beyond the limit must fail instead of ending the process, and the runtime must not write code to
        // files.
        var start = CanLimitFiles
            ? new ProcessStartInfo("sh", ["-c", "trap '' XFSZ; exec \"$@\"", "sh", .. words])
            {
                Environment = { ["DOTNET_EnableWriteXorExecute"] = "0" },
            }
            : new ProcessStartInfo(words[0], words[1..]);
        start.RedirectStandardInput = true;
        _process = Process.Start(start);
    }

    /// <summary>Limits the size of all files that the process writes, which simulates a full disk.</summary>
    /// <param name="bytes">Maximum file size; null for no limit.</param>
    public async Task LimitFilesAsync(long? bytes)
    {
        var limit = bytes?.ToString(CultureInfo.InvariantCulture) ?? "unlimited";
        using var order = Process.Start(
            "prlimit", [FormattableString.Invariant($"--pid={ProcessId}"), $"--fsize={limit}:"]);
        await order.WaitForExitAsync();
        if (order.ExitCode != 0)
        {
            throw new InvalidOperationException($"prlimit ended with code {order.ExitCode}");
        }
    }

    /// <summary>Restarts the node on another port if its port has been taken in the meantime.</summary>
    public void MoveIfPortTaken()
    {
        if (_process is { HasExited: true, ExitCode: PortTaken })
        {
            Port = FreePort();
            Start();
        }
    }

    /// <summary>Starts the node and waits until it responds.</summary>
    public async Task StartAndWaitAsync()
    {
        Start();
        await UntilAsync(IsUpAsync);
    }

    /// <summary>Kills the process with SIGKILL, so that it cannot clean up.</summary>
    public void Kill()
    {
        _process!.Kill();
        _process.WaitForExit();
    }

    /// <summary>Stops the process with SIGTERM, so that the node leaves the cluster.</summary>
    /// <returns>Exit code of the process.</returns>
    public async Task<int> TerminateAsync()
    {
        await SignalAsync("TERM");
        await _process!.WaitForExitAsync();
        return _process.ExitCode;
    }

    /// <summary>Pauses the process with SIGSTOP, and on Linux waits until the signal has taken effect.</summary>
    public async Task FreezeAsync()
    {
        await SignalAsync("STOP");
        var status = FormattableString.Invariant($"/proc/{ProcessId}/status");
        await UntilAsync(async () => !File.Exists(status)
            || (await File.ReadAllTextAsync(status)).Contains("State:\tT", StringComparison.Ordinal));
    }

    /// <summary>Sends a signal to the process.</summary>
    /// <param name="signal">Name of the signal without SIG: STOP pauses the process, CONT resumes it.</param>
    public async Task SignalAsync(string signal)
    {
        using var kill = Process.Start(
            "kill", [$"-{signal}", _process!.Id.ToString(CultureInfo.InvariantCulture)]);
        await kill.WaitForExitAsync();
    }

    /// <summary>Returns the URI of a path on this node.</summary>
    /// <param name="path">Path of the resource.</param>
    public Uri Of(string path) => new($"http://{Address}{path}");

    /// <summary>Reads the value through the API of the article.</summary>
    public async Task<string> GetAsync() => await _client.GetStringAsync(Of("/get"));

    /// <summary>Sets the value through the API of the article.</summary>
    /// <param name="value">The new value.</param>
    /// <returns>Whether the write was acknowledged.</returns>
    public async Task<bool> SetAsync(long value)
    {
        try
        {
            using var answer = await _client.GetAsync(
                Of(string.Create(CultureInfo.InvariantCulture, $"/set/{value}")));
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    /// <summary>Sets the value through the /v1 API.</summary>
    /// <param name="value">The new value.</param>
    /// <returns>The acknowledged value; null if the write was not acknowledged.</returns>
    public async Task<NamedValue?> PutAsync(long value)
    {
        try
        {
            using var answer = await _client.PutAsJsonAsync(
                Of("/v1/value"), new SetRequest(value), NodeJson.Default.SetRequest);
            return answer.IsSuccessStatusCode
                ? await answer.Content.ReadFromJsonAsync(NodeJson.Default.NamedValue) : null;
        }
        catch (Exception lost) when (lost is HttpRequestException or IOException or OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Returns the value with its generation.</summary>
    public async Task<NamedValue> ValueAsync() =>
        (await _client.GetFromJsonAsync(Of("/v1/value"), NodeJson.Default.NamedValue))!;

    /// <summary>
    /// Returns the state in which this node believes another node to be; null if it does not know it.
    /// </summary>
    /// <param name="other">The other node.</param>
    public async Task<MemberState?> BeliefOfAsync(ChildNode other)
    {
        var members = await _client.GetFromJsonAsync(
            Of("/v1/members"), NodeJson.Default.IReadOnlyListNamedMember) ?? [];
        return members.FirstOrDefault(member => member.Name == other.Name)?.State;
    }

    /// <summary>Returns whether the node responds.</summary>
    public async Task<bool> IsUpAsync()
    {
        try
        {
            using var answer = await _client.GetAsync(Of("/healthz"));
            return answer.StatusCode == HttpStatusCode.OK;
        }
        catch (Exception lost) when (lost is HttpRequestException or OperationCanceledException)
        {
            return false;
        }
    }

    /// <summary>Waits until a condition is true.</summary>
    /// <param name="holds">The condition to check.</param>
    /// <returns>Time that it took.</returns>
    /// <exception cref="TimeoutException">The condition did not become true within a minute.</exception>
    public static async Task<TimeSpan> UntilAsync(Func<Task<bool>> holds)
    {
        var watch = Stopwatch.StartNew();
        while (!await holds())
        {
            if (watch.Elapsed > TimeSpan.FromMinutes(1))
            {
                throw new TimeoutException("the condition did not become true within a minute");
            }

            await Task.Delay(Look);
        }

        return watch.Elapsed;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        if (_process is { HasExited: false } running)
        {
            running.Kill();
            running.WaitForExit();
        }

        _process?.Dispose();
    }

    /// <summary>Returns a free port on the loopback address. It is not returned again.</summary>
    public static int FreePort() => Ports.Reserve(1)[0];
}
