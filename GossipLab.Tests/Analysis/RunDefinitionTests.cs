using System.Text.Json;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;

namespace GossipLab.Tests.Analysis;

/// <summary>Runs that are described as text and measured by another process.</summary>
public sealed class RunDefinitionTests
{
    [Fact]
    public void A_run_of_a_sweep_has_the_same_results_on_another_machine()
    {
        var ledger = new SweepLedger(SweepRig.FanOuts(16, 20, 1, 2));
        var cell = new RunCell(1, 7);

        var json = RunDefinition.Read(ledger.Definition.ToJson())(cell, () => false);

        Assert.Equal(ledger.Measure(cell, () => false), JsonSerializer.Deserialize<RunResult>(json!)); // Not canceled.
    }

    [Fact]
    public void A_run_of_a_search_has_the_same_results_on_another_machine()
    {
        var ledger = new TuningLedger(new TuningPlan
        {
            Cluster = new TuningCluster { Nodes = 8, Loss = new Ratio(1, 3), SlowNodes = 2, Zones = 2 },
            Limits = new TuningLimits { DetectWithin = TimeSpan.FromSeconds(6.5) },
            Options = MembershipOptions.Wan with { NackAtShareOfTimeout = new Ratio(2, 3) },
            Seed = ulong.MaxValue,
        });
        var cell = new RunCell(3, 5);

        var json = RunDefinition.Read(ledger.Definition.ToJson())(cell, () => false);

        Assert.Equal(ledger.Measure(cell, () => false), JsonSerializer.Deserialize<TuningRun>(json!)); // Not canceled.
    }

    [Fact]
    public void All_settings_of_a_search_survive_serialization()
    {
        var options = new MembershipOptions
        {
            NackAtShareOfTimeout = new Ratio(2, 3),
            ProbeTimeout = TimeSpan.FromTicks(12_345),
            DynamicSuspicion = false,
        };

        var read = JsonSerializer.Deserialize<MembershipOptions>(JsonSerializer.Serialize(options));

        Assert.Equal(options, read);
    }

    [Theory]
    [InlineData("{")]
    [InlineData("{}")]
    [InlineData("""{"Sweep":"{}"}""")]
    [InlineData("""{"Search":{"Cluster":{"SettingOfANewerBuild":1},"Limits":{},"Seed":1,"Candidates":[{}]}}""")]
    public void An_invalid_definition_is_rejected(string json) =>
        Assert.Throws<FormatException>(() => RunDefinition.Read(json));
}
