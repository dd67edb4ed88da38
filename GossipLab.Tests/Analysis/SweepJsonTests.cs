using GossipLab.Analysis.Sweeps;
using GossipLab.Simulation.Topology;

namespace GossipLab.Tests.Analysis;

public sealed class SweepJsonTests
{
    [Fact]
    public void A_plan_is_read_back_as_it_was_written()
    {
        var plan = SweepRig.FanOuts(16, 20, 1, 2) with
        {
            Y = new SweepAxis("LossPercent", [0, 10]), MaxBandWidth = 1.5,
        };

        var text = SweepJson.Write(plan);
        var again = SweepJson.Read(text, out var error);

        Assert.Null(error);
        Assert.Equal(text, SweepJson.Write(again!));
    }

    [Theory]
    [InlineData("\"seeds\": 20", "\"seeds\": 19", "$.seeds: must be a whole number within 20 to 2000")]
    [InlineData("\"seeds\": 20", "\"seed\": 20", "$.seed: unknown field")]
    [InlineData("\"parameter\": \"fanOut\"", "\"parameter\": \"fanout\"", "$.x.parameter: must be one of nodes")]
    [InlineData("\"gossiplabSweep\": 1", "\"gossiplabSweep\": 2", "$.gossiplabSweep: must be")]
    [InlineData("{", "[", "invalid JSON")]
    public void An_error_is_reported_with_the_field_and_the_allowed_values(string sound, string broken, string words)
    {
        var text = SweepJson.Write(SweepRig.FanOuts(16, 20, 1, 2)).Replace(sound, broken, StringComparison.Ordinal);

        var plan = SweepJson.Read(text, out var error);

        Assert.Null(plan);
        Assert.Contains(words, error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_parameter_can_have_words_as_values()
    {
        var plan = SweepRig.FanOuts(16, 20, 1) with { X = new SweepAxis("OverlayKind", [0, 1, 7]) };

        var text = SweepJson.Write(plan);
        var again = SweepJson.Read(text.Replace("\"ring\",", "", StringComparison.Ordinal), out var error);

        Assert.Null(error);
        Assert.Contains("\"small-world\"", text, StringComparison.Ordinal);
        Assert.Equal([OverlayKind.Complete, OverlayKind.SmallWorld],
            Enumerable.Range(0, 2).Select(point => again!.ScenarioOf(point, 0).Overlay.Kind));
        Assert.Equal("OverlayKind small world", again!.NameOf(1));
    }

    [Fact]
    public void An_invalid_point_is_named()
    {
        var plan = SweepRig.FanOuts(16, 20, 1) with
        {
            X = new SweepAxis("ProbeTimeoutMilliseconds", [500, 2_000]),
        };

        Assert.StartsWith("point ProbeTimeoutMilliseconds 2000: ", plan.FindError(), StringComparison.Ordinal);
    }
}
