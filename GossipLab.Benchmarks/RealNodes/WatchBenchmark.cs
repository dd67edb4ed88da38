using System.Globalization;
using GossipLab.Benchmarks.Trust;
using Microsoft.Playwright;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>
/// Watches a cluster of real Serf agents in a dashboard with one open page. Measures what that costs the agents and the
/// dashboard, how old the shown beliefs become, and how late a death is shown.
/// </summary>
internal static class WatchBenchmark
{
    private const int MaxDelays = 4;

    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(20);

    // The server compiles its code again after some use, and simulates a death to compare real ones with it.
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(250);

    public static async Task<int> RunAsync(int members, int seconds)
    {
        var agents = new List<SerfAgent>();
        try
        {
            for (var number = 0; number < members; number++)
            {
                agents.Add(SerfAgent.Start(number));
                await Task.Delay(number == 0 ? 2_000 : 50);
            }

            await Task.Delay(Settling);
            var span = TimeSpan.FromSeconds(seconds);
            var alone = await MeasureAsync(agents, null, span);
            using var dashboard = await DashboardProcess.StartAsync();
            using var playwright = await Playwright.CreateAsync();
            await using var browser = await StageBenchmark.LaunchAsync(playwright);
            var page = await OpenAsync(browser, dashboard.Address, agents);
            await Task.Delay(WarmUp);
            var watched = await MeasureAsync(agents, (page, dashboard), span);
            Print("agents together, not watched", alone.Load);
            Print("agents together, watched", watched.Load);
            Print("cost for the agents", watched.Load - alone.Load);
            Print("dashboard", watched.Dashboard);
            Console.WriteLine(FormattableString.Invariant($"oldest belief: {watched.OldestMs / 1000.0:0.00} s"));
            Console.WriteLine($"serf members: {Compare(alone.Members, watched.Members)}");
            Console.WriteLine($"serf reachability: {Compare(alone.Reachability, watched.Reachability)}");
            Console.WriteLine($"log lines above DEBUG: {alone.Lines}, watched {watched.Lines}");
            await PrintDelaysAsync(agents, page);
            return 0;
        }
        finally
        {
            agents.ForEach(agent => agent.Dispose());
        }
    }

    private static async Task<IPage> OpenAsync(IBrowser browser, Uri dashboard, List<SerfAgent> agents)
    {
        var page = await browser.NewPageAsync(new() { ViewportSize = new() { Width = 1440, Height = 900 } });
        await page.GotoAsync(new Uri(dashboard, "/real").ToString());
        await page.Locator("main[data-interactive]").WaitForAsync();
        await page.GetByTestId("attach-address").FillAsync(agents[0].Address);
        await page.GetByTestId("attach-start").ClickAsync();
        await Assertions.Expect(page.GetByTestId("real")).ToHaveAttributeAsync(
            "data-heard", agents.Count.ToString(CultureInfo.InvariantCulture), new() { Timeout = 60_000 });
        return page;
    }

    private static async Task<Sample> MeasureAsync(
        List<SerfAgent> agents, (IPage Page, DashboardProcess Process)? dashboard, TimeSpan span)
    {
        TimeSpan Used() => agents.Aggregate(TimeSpan.Zero, (sum, agent) => sum + agent.ProcessorTime);

        var start = DateTime.UtcNow;
        var before = Used();
        var oldest = 0.0;
        var dashboardBefore = dashboard?.Process.ProcessorTime ?? default;
        while (DateTime.UtcNow - start < span)
        {
            await Task.Delay(Step);
            oldest = dashboard is not { Page: var page } ? 0 : Math.Max(oldest, double.Parse(
                await page.GetByTestId("real").GetAttributeAsync("data-oldest") ?? "", CultureInfo.InvariantCulture));
        }

        var elapsed = DateTime.UtcNow - start;
        var load = (Used() - before) / elapsed;
        var own = ((dashboard?.Process.ProcessorTime ?? default) - dashboardBefore) / elapsed;
        var lines = agents.Sum(agent => agent.LinesSince(start).Count(line => line.Text.Contains(" [")));
        var listed = (await agents[0].AskAsync("members")).Split('\n').Select(line => line.Trim())
            .Order(StringComparer.Ordinal);
        var reached = (await agents[0].AskAsync("reachability")).Split('\n')[^2];
        return new Sample(load, own, oldest, lines, string.Join('\n', listed), reached);
    }

    // Compares the time at which an agent logs the death with the time at which the page shows its belief.
    private static async Task PrintDelaysAsync(List<SerfAgent> agents, IPage page)
    {
        var killedAt = DateTime.UtcNow;
        var victim = agents[^1];
        victim.Kill();
        var observers = agents.Take(MaxDelays).ToArray();
        var shown = await page.EvaluateAsync<double[]>("""
            async ([subject, ...observers]) => {
              const isDead = observer =>
                document.querySelector(`[data-testid=belief-${observer}-${subject}]`)?.dataset.belief === 'dead';
              const times = {};
              while (observers.some(observer => !times[observer])) {
                for (const observer of observers) if (isDead(observer)) times[observer] ??= Date.now();
                await new Promise(next => setTimeout(next, 20));
              }
              return observers.map(observer => times[observer]);
            }
            """, observers.Select(agent => agent.Name).Prepend(victim.Name).ToArray()).WaitAsync(WarmUp);
        foreach (var (index, agent) in observers.Index())
        {
            var logged = agent.LinesSince(killedAt).First(line => line.Text.Contains("EventMemberFailed")).At;
            var delay = DateTime.UnixEpoch.AddMilliseconds(shown[index]) - logged;
            Console.WriteLine(FormattableString.Invariant(
                $"{agent.Name} logs the death after {(logged - killedAt).TotalSeconds:0.0} s; ")
                + FormattableString.Invariant($"shown {delay.TotalSeconds:0.00} s later"));
        }
    }

    private static string Compare(string alone, string watched) => alone == watched ? "equal" : $"{alone} / {watched}";

    private static void Print(string name, double load) =>
        Console.WriteLine(FormattableString.Invariant($"{name}: {load:0.0%} of one core"));

    private sealed record Sample(
        double Load, double Dashboard, double OldestMs, int Lines, string Members, string Reachability);
}
