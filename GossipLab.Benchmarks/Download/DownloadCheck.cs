using System.Net;
using System.Net.Sockets;
using GossipLab.Analysis.Sweeps;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Benchmarks.Visitors;
using GossipLab.Benchmarks.Workers;
using GossipLab.Cli;
using GossipLab.Teaching.Lessons;
using GossipLab.UserNodes;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.Download;

/// <summary>Uses a download as a new user does. The first step that fails throws an exception.</summary>
/// <param name="computer">The user's computer.</param>
/// <param name="browser">The browser for the dashboard.</param>
/// <param name="packages">The source of the optional parts; null for the default one.</param>
internal sealed class DownloadCheck(NewComputer computer, IBrowser browser, string? packages)
{
    // A node that ends at once. Only Wasmtime can tell its exit code.
    private const string Module = """
        (module (import "wasi_snapshot_preview1" "proc_exit" (func $exit (param i32))) (memory (export "memory") 1)
          (func (export "_start") (call $exit (i32.const 77))))
        """;

    /// <summary>Does all steps, and prints a line for each.</summary>
    public async Task RunAsync()
    {
        var files = ListFiles();
        await StepAsync("dashboard: browser, second start, story on real processes, /build, end", UseDashboardAsync);
        await StepAsync("dashboard: port 5080 is taken; it ends with a killed command", UseOtherPortAsync);
        await StepAsync("dashboard: --port without a command", ChoosePortAsync);
        await StepAsync("challenge", JudgeScriptAsync);
        await StepAsync("diagnose", DiagnoseAsync);
        await StepAsync("node", RunNodeAsync);
        await StepAsync("add wasm, then a .wasm file", JudgeModuleAsync);
        await StepAsync("add workers, then a worker with a sweep and with the dashboard", ShareSweepAsync);
        Require(files.SequenceEqual(ListFiles()), "the program has written into its own folder");
    }

    private static async Task StepAsync(string name, Func<Task> step)
    {
        await step();
        Console.WriteLine($"passed: {name}");
    }

    private static void Require(bool holds, string otherwise)
    {
        if (!holds)
        {
            throw new InvalidOperationException(otherwise);
        }
    }

    private static void RequireText(string output, string text) =>
        Require(output.Contains(text, StringComparison.Ordinal), $"\"{text}\" is missing in:\n{output}");

    private static List<int> DescendantsOf(int process) =>
        [.. ProcessFamily.ChildrenOf(process).SelectMany(child => DescendantsOf(child).Append(child))];

    private static async Task WaitUntilAsync(Func<bool> holds, string otherwise)
    {
        for (var tries = 0; tries < 300 && !holds(); tries++)
        {
            await Task.Delay(100);
        }

        Require(holds(), otherwise);
    }

    private static async Task ReadRealStoryAsync(Tab tab)
    {
        var story = Tab.Id("story");
        await tab.GoAsync("/story");
        await tab.ClickAsync($"{Tab.Id("lesson-more")} button");
        await tab.ClickAsync(Tab.Id("story-switch"));
        var steps = new LessonCatalog().Stories[0].Story?.Steps ?? [];
        foreach (var (index, step) in steps.Index())
        {
            await tab.SeeAsync(FormattableString.Invariant($"{story}[data-real][data-step='{index + 1}']"));
            if (step is { Button: not null, IsOptional: false })
            {
                await tab.Page.GetByTestId("story-action").ClickAsync();
            }

            if (!step.IsOptional)
            {
                await tab.Page.GetByTestId("story-result").WaitForAsync(new() { Timeout = 120_000 });
            }

            if (index + 1 < steps.Count)
            {
                await tab.Page.GetByTestId("story-next").ClickAsync();
            }
        }

        await tab.SeeAsync(Tab.Id("story-result"), "All 4 nodes agree on 9.");
    }

    private static async Task BuildAsync(Tab tab)
    {
        await tab.GoAsync("/build/echo");
        await tab.Page.FocusAsync(".cm-content");
        await tab.Page.Keyboard.PressAsync("ControlOrMeta+a");
        await tab.Page.Keyboard.InsertTextAsync(ExampleNodes.SolutionOf("echo"));
        await tab.ClickAsync(Tab.Id("build-run"));
        await tab.SeeAsync(Tab.Id("build-verdict"), "Passed");
    }

    private List<(string Name, DateTime Changed)> ListFiles() =>
    [
        .. (computer.Unpacked?.GetFileSystemInfos("*", SearchOption.AllDirectories) ?? [])
            .Select(file => (file.FullName, file.LastWriteTimeUtc)).Order(),
    ];

    private async Task UseDashboardAsync()
    {
        await File.WriteAllTextAsync(Path.Combine(computer.Home, "appsettings.json"), "of another program");
        using var dashboard = computer.Start();
        var address = await dashboard.UntilAsync(NewComputer.Running);
        RequireText(await computer.RunAsync(ExitCode.Done), $"already running at {address}");
        await WaitUntilAsync(() => computer.Opened.SequenceEqual([address, address]), "the browser was not opened");
        File.Delete(Path.Combine(computer.Home, "appsettings.json"));

        await using var context = await browser.NewContextAsync();
        var story = new Tab(await context.NewPageAsync(), new Uri(address));
        await story.GoAsync("/story/one-value/2");
        await story.SeeAsync(Tab.Id("story-terminal"), "gossiplab node --name n1");
        await ReadRealStoryAsync(story);
        await BuildAsync(new Tab(await context.NewPageAsync(), new Uri(address)));

        var processes = DescendantsOf(dashboard.Id);
        Require(processes.Count >= 6, "dashboard, four nodes and a script are not six processes");
        Require(processes.TrueForAll(UsesOwnRuntime), "a process uses an installed .NET");
        await dashboard.SignalAsync("TERM");
        var output = await dashboard.EndAsync(ExitCode.Done);
        Require(!output.Contains("fail:", StringComparison.Ordinal), output);
        await WaitUntilAsync(() => !processes.Exists(ProcessFamily.IsRunning), "a process is left");
    }

    // An executable finds an installed .NET also without the search path.
    private bool UsesOwnRuntime(int process) => computer.Unpacked is not { } folder
        || File.ReadLines(FormattableString.Invariant($"/proc/{process}/maps"))
            .Any(line => line.EndsWith($"{folder.FullName}/lib/libcoreclr.so", StringComparison.Ordinal));

    private async Task UseOtherPortAsync()
    {
        using var other = new TcpListener(IPAddress.Loopback, 5080);
        other.Start();
        using var dashboard = computer.Start();
        RequireText(await dashboard.UntilAsync(NewComputer.Running), "http://localhost:5082");
        var processes = DescendantsOf(dashboard.Id);
        await dashboard.SignalAsync("KILL");
        await WaitUntilAsync(() => !processes.Exists(ProcessFamily.IsRunning), "the dashboard is left");
    }

    private async Task ChoosePortAsync()
    {
        var port = FormattableString.Invariant($"{ChildNode.FreePort()}");
        using var dashboard = computer.Start("--port", port);
        RequireText(await dashboard.UntilAsync(NewComputer.Running), $"http://localhost:{port}");
        await dashboard.SignalAsync("TERM");
        await dashboard.EndAsync(ExitCode.Done);
    }

    private async Task JudgeScriptAsync()
    {
        await File.WriteAllTextAsync(Path.Combine(computer.Home, "node.js"), ExampleNodes.SolutionOf("3b"));
        await computer.RunAsync(ExitCode.Done, "challenge", "3b", "node.js");
    }

    private async Task DiagnoseAsync()
    {
        string[] words =
            ["diagnose", Path.Combine(BenchmarkDocument.FindRoot(), "GossipLab.Web/Features/Diagnose/Example.log")];
        await using var expected = new StringWriter();
        var code = await CommandLine.RunAsync(words, new Terminal(expected, TextWriter.Null), CancellationToken.None);
        RequireText(await computer.RunAsync(code, words), $"{expected}".Split('\n').MaxBy(line => line.Length) ?? "");
    }

    private async Task RunNodeAsync()
    {
        var port = FormattableString.Invariant($"{ChildNode.FreePort()}");
        using var node = computer.Start("node", "--port", port);
        await node.UntilAsync("listen");
        using var client = new HttpClient();
        RequireText(await client.GetStringAsync(new Uri($"http://127.0.0.1:{port}/get")), "42");
        await node.SignalAsync("TERM");
        await node.EndAsync(ExitCode.Done);
    }

    private async Task JudgeModuleAsync()
    {
        await File.WriteAllBytesAsync(Path.Combine(computer.Home, "node.wasm"), Wasmtime.Module.ConvertText(Module));
        string[] words = ["challenge", "echo", "node.wasm"];
        await FollowAdviceAsync(await computer.RunAsync(ExitCode.InvalidInput, words));
        RequireText(await computer.RunAsync(ExitCode.NotWhole, words), "77");
    }

    private async Task ShareSweepAsync()
    {
        string[] farm = ["--farm", FormattableString.Invariant($"localhost:{ChildNode.FreePort()}")];
        var advice = await computer.RunAsync(ExitCode.InvalidInput, ["work", .. farm]);
        RequireText(await computer.RunAsync(ExitCode.InvalidInput, ["dashboard", .. farm]), "gossiplab add workers");
        await FollowAdviceAsync(advice);

        using (var dashboard = computer.Start(["dashboard", .. farm]))
        using (var helper = computer.Start(["work", .. farm]))
        {
            await helper.UntilAsync("Joined the cluster");
        }

        await File.WriteAllTextAsync(Path.Combine(computer.Home, "plan.json"), SweepJson.Write(SharedSweep.Push(2000)));
        using var worker = computer.Start(["work", "--workers", "1", .. farm]);
        var table = await computer.RunAsync(ExitCode.Done, ["sweep", "plan.json", "--workers", "1", .. farm]);
        var shares = table.Split('\n').Where(line => line.Contains("% of the runs", StringComparison.Ordinal));
        Require(shares.Count(line => !line.Contains(" 0 %", StringComparison.Ordinal)) == 2, $"no help:\n{table}");
    }

    private async Task FollowAdviceAsync(string refusal)
    {
        const string advice = "Add it once with: gossiplab ";
        RequireText(refusal, advice);
        var words = refusal.Split(advice)[1].Split(' ');
        await computer.RunAsync(ExitCode.Done, packages is null ? words : [.. words, "--from", packages]);
    }
}
