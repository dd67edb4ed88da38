using System.Net;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.Tuning;
using GossipLab.Services.Scheduling;
using GossipLab.Tests.Analysis.Tuning;
using GossipLab.Tests.TestKit;
using GossipLab.Tests.Web;
using GossipLab.Web.Features.Tune;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Services.Tuning;

/// <summary>The links and downloads of a search.</summary>
[Collection(ServerCollection.Name)]
[RealTime]
public sealed class TuneRunTests(LabServer server)
{
    private readonly HttpClient _client = server.CreateClient();
    private readonly CancellationToken _cancel = TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_run_is_a_link_to_the_lab_shortly_before_its_crash()
    {
        var search = await SearchAsync(TuningRig.Plan(seconds: 6));

        using var answer = await _client.GetAsync($"/tune/{search.Id}/run/1/3", _cancel);

        Assert.Matches("^/lab\\?z=[^&]+&t=91750$", answer.RequestMessage!.RequestUri!.PathAndQuery);
    }

    [Fact]
    public async Task A_run_too_long_for_a_link_is_opened_on_the_server()
    {
        var search = await SearchAsync(TuningRig.Plan(seconds: 6) with
        {
            Cluster = new TuningCluster
            {
                Nodes = 80,
                SlowNodes = 20,
                TimePerMessage = TimeSpan.Zero,
                PauseDuration = TimeSpan.FromSeconds(0.2),
                PauseCycle = TimeSpan.FromSeconds(1),
            },
            IsCheck = true,
        });

        using var answer = await _client.GetAsync($"/tune/{search.Id}/run/0/3", _cancel);

        var id = answer.RequestMessage!.RequestUri!.Query.Split("?lab=")[1];
        var opened = await server.Services.GetRequiredService<LabDirectory>().Find(id)!.ToScenarioAsync();
        Assert.Equal(
            search.Plan.Simulation.ScenarioOf(new(search.Plan.Options, TrialKind.Steady), 3).Commands, opened.Commands);
    }

    [Theory]
    [InlineData("nothing/run/0/0")]
    [InlineData("{0}/run/0/240")]
    [InlineData("{0}/run/0/-1")]
    [InlineData("{0}/run/999/0")]
    [InlineData("{0}/run/-1/0")]
    [InlineData("nothing/csv")]
    public async Task A_missing_resource_returns_404(string path)
    {
        var search = await SearchAsync(TuningRig.Plan(seconds: 6), isFinished: false);

        using var answer = await _client.GetAsync(
            "/tune/" + path.Replace("{0}", search.Id, StringComparison.Ordinal), _cancel);

        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
    }

    [Fact]
    public async Task The_table_has_one_line_per_candidate()
    {
        var search = await SearchAsync(TuningRig.Plan(seconds: 6));

        var lines = (await _client.GetStringAsync($"/tune/{search.Id}/csv", _cancel)).TrimEnd().Split('\n');

        Assert.Equal(search.Runner.Read(ledger => ledger.Candidates.Count) + 2, lines.Length);
        Assert.All(lines.Skip(1), line => Assert.Equal(lines[1].Split(',').Length, line.Split(',').Length));
    }

    [Fact]
    public async Task The_form_is_filled_in_from_a_search()
    {
        var draft = new TuneDraft { Nodes = 40, LossPercent = 3.5, Zones = 2, StallMs = 250, FalseDeathsPerDay = 3 };
        var search = await SearchAsync(draft.Plan(draft.Configuration, out _)!, isFinished: false);
        var again = new TuneDraft();

        again.CopyFrom(search);

        Assert.Equal(search.Plan.Limits, again.Plan(again.Configuration, out _)!.Limits);
        Assert.Equal(search.Plan.Cluster, again.Plan(again.Configuration, out _)!.Cluster);
        Assert.Null(again.DetectWithinSeconds); // The default follows the size.
    }

    private async Task<TuningSearch> SearchAsync(TuningPlan plan, bool isFinished = true)
    {
        var owner = VisitorId.New();
        var service = server.Services.GetRequiredService<TuningService>();
        var search = service.Start(plan, GossipConfiguration.Read("gossip_lan {}"), owner, out _)!;
        if (server.Services.GetRequiredService<RunScheduler>().Find(search.Runner, owner) is { } job)
        {
            using var page = job.RegisterPage(new());
            if (!isFinished)
            {
                job.Cancel();
            }

            await job.Ended;
        }

        return search;
    }
}
