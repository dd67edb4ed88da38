using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Browser;

/// <summary>Connects the JavaScript modules of the stage with the hub, without a page around them.</summary>
[RealTime]
public sealed class StageConnectionTests(BrowserFixture browser)
{
    private const string Connect = """
        async labId => {
          const { create } = await import('/js/stage/stage.mjs');
          const { connect } = await import('/js/stage/connection.mjs');
          document.body.innerHTML = '<div style="width: 800px; height: 600px"></div>';
          const stage = create(document.body.firstChild);
          const states = [];
          window.probe = { stage, states, labId };
          window.probe.connection = connect(
            '/hub/stage', labId, bytes => stage.push(bytes), state => states.push(state));
        }
        """;

    [Fact]
    public async Task A_run_is_drawn_until_all_nodes_are_informed()
    {
        var lab = Labs.Open(new Scene(Rumour(nodes: 8)) { Pace = Pace.At(10) }, new LabStart());
        await using var visit = await OpenAsync(lab.WatchId);

        await visit.Page.WaitForFunctionAsync("() => probe.stage.report().informed === 8");

        Assert.Equal("live", await visit.Page.EvaluateAsync<string>("probe.connection.state()"));
        Assert.Equal("ring", await visit.Page.EvaluateAsync<string>("probe.stage.report().mode"));
        Assert.DoesNotContain(visit.Errors, error => error.StartsWith("script", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_paused_run_shows_exactly_the_time_of_the_engine()
    {
        var lab = Labs.Open(Rumour(nodes: 8), new LabStart { IsManual = true, IsPlaying = false });
        await using var visit = await OpenAsync(lab.WatchId);
        await visit.Page.WaitForFunctionAsync("() => probe.connection.state() === 'live'");

        await lab.SendAsync(new StepForward(StepKind.Round));

        var now = lab.View.Now.Milliseconds;
        await visit.Page.WaitForFunctionAsync("now => probe.stage.report().playheadMs === now", now);
    }

    [Fact]
    public async Task A_missing_lab_is_reported_as_unreachable_and_retried()
    {
        await using var visit = await OpenAsync("no-such-lab");

        await visit.Page.WaitForFunctionAsync("() => probe.states.includes('reconnecting')");

        Assert.Equal("reconnecting", await visit.Page.EvaluateAsync<string>("probe.connection.state()"));
    }

    [Fact]
    public async Task After_a_lost_connection_the_stage_keeps_its_picture_and_reconnects()
    {
        var server = new LabServer();
        var labs = server.Services.GetRequiredService<LabDirectory>();
        var lab = labs.Open(new Scene(Rumour(nodes: 8)) { Pace = Pace.At(10) }, new LabStart());
        await using var visit = await OpenAsync(lab.WatchId, server.Address);
        await visit.Page.WaitForFunctionAsync("() => probe.stage.report().informed === 8");

        await server.DisposeAsync();

        await visit.Page.WaitForFunctionAsync("() => probe.connection.state() === 'reconnecting'");
        Assert.Equal(8, await visit.Page.EvaluateAsync<int>("probe.stage.report().informed"));
    }

    private LabDirectory Labs => browser.Server.Services.GetRequiredService<LabDirectory>();

    private static Scenario Rumour(int nodes) => new()
    {
        Nodes = nodes,
        Commands = [new TimedCommand(new Instant(100_000), new SetValue(new NodeId(0), 7))],
    };

    private Task<Visit> OpenAsync(string labId) => OpenAsync(labId, browser.Server.Address);

    private async Task<Visit> OpenAsync(string labId, Uri server)
    {
        var visit = await browser.VisitAsync(server);
        await visit.Page.GotoAsync(new Uri(server, "/healthz").ToString());
        await visit.Page.EvaluateAsync(Connect, labId);
        return visit;
    }
}
