using System.Net;
using System.Net.Sockets;
using GossipLab.Benchmarks;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Cli;
using GossipLab.Cli.Setup;
using GossipLab.Services.Files;
using GossipLab.Tests.TestKit;
using GossipLab.UserNodes.Scripts;

namespace GossipLab.Tests.Cli;

/// <summary>How <c>gossiplab</c> starts the dashboard. The benchmark <c>download</c> checks a real archive.</summary>
[RealTime]
public sealed class DashboardCommandTests
{
    private static readonly string Ending = OperatingSystem.IsWindows() ? ".exe" : "";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_second_start_finds_the_dashboard_which_ends_with_the_first()
    {
        var port = ChildNode.FreePort();
        string[] words = ["dashboard", "--no-browser", "--port", $"{port}"];
        using var keys = new ServerFolder();
        await using var output = new StringWriter();
        var terminal = new Terminal(output, output);
        using var first = await LoggedProcess.StartCommandAsync(
            [.. words, keys.Argument, "--sweeps", "memory"], $"GossipLab is running at http://localhost:{port}");
        using var client = new HttpClient { Timeout = Patience.Max };
        Assert.Equal("ok", await client.GetStringAsync(new Uri($"http://127.0.0.1:{port}/healthz"), Cancel));

        Assert.Equal(ExitCode.Done, await CommandLine.RunAsync(words, terminal, Cancel));
        Assert.Equal(ExitCode.InvalidInput, await CommandLine.RunAsync([.. words, "--public"], terminal, Cancel));
        await Task.Run(first.Kill, Cancel).WaitAsync(Patience.Max, Cancel); // Waits for all that share its output.

        Assert.Contains($"GossipLab is already running at http://localhost:{port}", $"{output}");
        Assert.Contains($"port {port} is in use", $"{output}");
        Assert.False(await new DashboardPort(port, HasDashboard: true).IsListeningAsync());
    }

    [Fact]
    public async Task A_port_of_another_program_is_skipped()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var free = ChildNode.FreePort();

        var found = DashboardPort.FindAmongAsync([((IPEndPoint)other.LocalEndpoint).Port, free], canReuse: true);
        using var question = await other.AcceptSocketAsync(Cancel);
        await question.SendAsync("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"u8.ToArray(), Cancel);

        Assert.Equal(new DashboardPort(free, HasDashboard: false), await found);
    }

    [Theory]
    [InlineData("DISPLAY", ":0", "xdg-open")]
    [InlineData("WAYLAND_DISPLAY", "wayland-0", "xdg-open")]
    [InlineData("BROWSER", "firefox", "firefox")]
    [InlineData("DISPLAY", "", null)]
    public void A_browser_is_started_only_with_a_screen_or_by_choice(string name, string value, string? expected)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Other systems always have a screen.");

        Assert.Equal(expected, DefaultBrowser.FindOpener(asked => asked == name ? value : null));
    }

    [Fact]
    public void A_download_starts_its_other_programs_without_dotnet()
    {
        var folder = Path.GetFullPath("lib") + Path.DirectorySeparatorChar;

        var start = OwnProgram.StartOf($"{folder}GossipLab.Node.dll", ["--help"], runtimeFolder: folder);

        Assert.Equal($"{folder}GossipLab.Node{Ending}", start.FileName);
        Assert.Equal(["--help"], start.ArgumentList);
    }

    [Fact]
    public void Advice_names_the_executable_with_its_path_unless_the_search_path_leads_to_it()
    {
        var installed = Path.Combine(AppContext.BaseDirectory, $"gossiplab{Ending}");
        var unpacked = Path.GetFullPath($"My downloads/gossiplab{Ending}");

        Assert.Equal("gossiplab", Launcher.CommandOf(installed, AppContext.BaseDirectory));
        Assert.Equal($"\"{unpacked}\"", Launcher.CommandOf(unpacked, AppContext.BaseDirectory));
    }

    [Fact]
    public async Task The_command_runs_a_node()
    {
        var port = ChildNode.FreePort();
        using var node = await LoggedProcess.StartCommandAsync(["node", "--port", $"{port}"], "listen");
        using var client = new HttpClient();

        Assert.Equal("42", await client.GetStringAsync(new Uri($"http://127.0.0.1:{port}/get"), Cancel));
    }
}
