using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Curve;

namespace GossipLab.Tests.Web.Features;

/// <summary>The drawing of the curve.</summary>
public sealed class CurvePlotTests
{
    [Theory]
    [InlineData(0.7, 1)]
    [InlineData(8.4, 10)]
    [InlineData(10, 10)]
    [InlineData(12, 20)]
    [InlineData(21, 25)]
    [InlineData(1300, 2000)]
    public void The_time_axis_ends_at_a_number_that_divides_by_five(double seconds, double expected) =>
        Assert.Equal(expected, CurveScale.NiceEnd(seconds));

    [Fact]
    public void The_measured_curve_is_drawn_as_a_step_function()
    {
        var plot = CurvePlot.Of(View((0, 0), (2, 4), (5, 8)));

        Assert.Equal("M0 100H200V50H500V0H800", plot.Line);
    }

    [Fact]
    public void The_ticks_of_the_axis_are_evenly_spaced()
    {
        var plot = CurvePlot.Of(View((0, 0)));

        Assert.Equal(["0", "2", "4", "6", "8", "10"], plot.Ticks);
    }

    [Fact]
    public void Without_a_value_there_is_no_model()
    {
        var plot = CurvePlot.Of(View((0, 0)));

        Assert.Equal("", plot.Model);
    }

    [Fact]
    public void The_model_starts_at_the_write_even_if_the_first_points_of_the_curve_were_thinned()
    {
        var view = View((0, 0), (4.17, 3), (8, 8)) with
        {
            Newest = new Generation(1),
            SetAt = Instant.FromMilliseconds(1_000),
        };

        Assert.StartsWith("M100 ", CurvePlot.Of(view).Model, StringComparison.Ordinal);
    }

    private static CurvePoint Point(double second, int informed) =>
        new(Instant.FromMilliseconds(second * 1000), informed, 8);

    private static LabView View(params (double Second, int Informed)[] points) => new()
    {
        Nodes = 8,
        Running = 8,
        Now = Instant.FromMilliseconds(8_000),
        Curve = [.. points.Select(point => Point(point.Second, point.Informed))],
        Scenario = new Scenario { Nodes = 8 },
    };
}
