using System.Diagnostics;
using System.Net;
using System.Text.RegularExpressions;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Cli;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Deploy;

/// <summary>The metrics of "gossiplab watch" and the rules for them, checked by Prometheus's own tool.</summary>
[RealTime]
public sealed partial class WatchAlertTests
{
    private const string Rules = "deploy/watch-alerts.yaml";

    private const string Cases = """
        rule_files: [RULES]
        tests:
          - interval: 15s
            input_series:
              - { series: 'gossiplab_watch_verdict{verdict="down"}', values: 0x8 1x8 }
            alert_rule_test:
              - { eval_time: 2m, alertname: GossipMembersDown }
              - eval_time: 4m
                alertname: GossipMembersDown
                exp_alerts:
                  - exp_labels: { severity: critical, verdict: down }
                    exp_annotations: { summary: "The cluster has failed members, has no leader, or refuses writes." }
        """;

    [Fact]
    public async Task The_rules_are_valid_and_use_metrics_that_the_command_serves()
    {
        var (cancel, promtool) =
            (TestContext.Current.CancellationToken, await RequiredProgram.Promtool.FindOrSkipAsync());
        var (port, folder) = (ChildNode.FreePort(), Directory.CreateTempSubdirectory().FullName);
        using var agents = await SerfAgents.StartAsync(2);
        using var client = new HttpClient();
        using var stop = new CancellationTokenSource();
        var command = CommandLine.RunAsync(["watch", agents.AddressOf(0), "--metrics", $"{port}"],
            new Terminal(TextWriter.Null, TextWriter.Null), stop.Token);
        var text = "";

        await ChildNode.UntilAsync(async () => (text = await client.GetStringAsync(
            $"http://127.0.0.1:{port}/metrics", cancel)).Contains("gossiplab_watch_verdict{verdict=\"healthy\"} 1"));

        client.DefaultRequestHeaders.Host = "rebound.test";
        using var foreign = await client.GetAsync($"http://127.0.0.1:{port}/metrics", cancel);
        Assert.Equal(HttpStatusCode.MisdirectedRequest, foreign.StatusCode);
        await stop.CancelAsync();
        await command;
        await File.WriteAllTextAsync($"{folder}/metrics", text, cancel);
        await File.WriteAllTextAsync($"{folder}/cases", Cases.Replace("RULES", Repository.PathOf(Rules)), cancel);
        var (code, output) = await ExternalProcess.RunAsync(new ProcessStartInfo("sh",
        [
            "-ec", "\"$0\" check rules \"$1\"; \"$0\" test rules cases; \"$0\" check metrics < metrics", promtool,
            Repository.PathOf(Rules),
        ]) { WorkingDirectory = folder }, Patience.Max, cancel);
        Directory.Delete(folder, recursive: true);
        Assert.True(code == 0, output);
        Assert.Contains("gossiplab_watch_members{state=\"healthy\"} 2", text);
        Assert.Contains("gossiplab_watch_answer_age_seconds{member=\"n1\"}", text);
        Assert.All(MetricName().Matches(Repository.Read(Rules)), name => Assert.Contains($"# TYPE {name} ", text));
    }

    [GeneratedRegex(@"gossiplab_watch_\w+")]
    private static partial Regex MetricName();
}
