using System.Net;
using GossipLab.Analysis.Sweeps;
using GossipLab.Workers;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace GossipLab.Tests.Workers;

public sealed class WorkerTests
{
    [Fact]
    public void A_worker_with_another_version_gets_no_runs_and_says_which_version_it_needs()
    {
        var (same, other) = (DescribedAs(RunDefinition.Version), DescribedAs("0.9.1"));

        Assert.Null(same.Problem);
        Assert.Equal($"lab-7 has engine 0.9.1, but these runs need {RunDefinition.Version}: install the same version",
            other.Problem);
    }

    [Fact]
    public void A_worker_refuses_runs_that_only_other_builds_can_measure()
    {
        var (older, unknown) = (RequestOf("0.9.1", "{}"), RequestOf(RunDefinition.Version, """{"NewerField":1}"""));

        Assert.EndsWith($"has engine {RunDefinition.Version}, but these runs need 0.9.1: install the same version",
            Answer(older).Refusal, StringComparison.Ordinal);
        Assert.Contains("NewerField", Answer(unknown).Refusal, StringComparison.Ordinal);
        Assert.Null(Answer(unknown).Failure);
    }

    [Fact]
    public void The_open_connections_of_a_frozen_machine_delay_its_detection_by_at_most_10_s()
    {
        var options = WorkerClusterOptions.Read("localhost:11111", null, null, out _)!; // Valid.
        var capacity = new WorkerCapacity(1);
        using var silo = WorkerSilo.Create(options, new IPEndPoint(IPAddress.Loopback, 11111), capacity, _ => { });

        var members = silo.Services.GetRequiredService<IOptions<ClusterMembershipOptions>>().Value;

        Assert.InRange((members.MaxProbeTimeout * members.NumMissedProbesLimit).TotalSeconds, 1, 10);
    }

    private static RunRequest RequestOf(string version, string definition) => new(version, definition, [0], [0]);

    private static RunAnswer Answer(RunRequest request) =>
        new RunMeasurer().Measure(request, TestContext.Current.CancellationToken);

    // The service is not called.
    private static Worker DescribedAs(string version) =>
        new(null!, new WorkerDescription("lab-7", 8, version), "10.0.0.7:11111", _ => { });
}
