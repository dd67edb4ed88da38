using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Sweep;

namespace GossipLab.Tests.Conventions;

/// <summary>The example in docs/reference/SWEEPS.md is valid, and the document lists every field.</summary>
public sealed class SweepDocumentTests
{
    private static readonly string Document = Repository.Read("docs/reference/SWEEPS.md").ReplaceLineEndings("\n");

    private static readonly string Example = Document.Split("```json\n")[1].Split("```")[0];

    [Fact]
    public void The_example_is_valid_and_shows_every_field()
    {
        var plan = SweepJson.Read(Example, out var error);

        Assert.Null(error);
        var fields = SweepJson.Write(plan!).Split('\n').Where(line => line.StartsWith("  \"", StringComparison.Ordinal))
            .Select(line => line.Split('"')[1]);
        Faults.AssertNone(fields.Where(field => !Example.Contains($"\"{field}\"", StringComparison.Ordinal)));
    }

    [Fact]
    public void Every_metric_is_listed()
    {
        var words = Enum.GetValues<RunMetric>().Select(value => SweepJson.NameOf(value));

        Faults.AssertNone(words.Where(word => !Document.Contains($"`{word}`", StringComparison.Ordinal))
            .Select(word => $"not listed: {word}"));
    }

    [Fact]
    public void The_link_fills_the_form()
    {
        var link = Document.Split("## Links\n\n`")[1].Split('`')[0];

        var plan = SweepLink.Read(new Uri($"http://here{link}"), out var error).Plan(out _)!;

        Assert.Null(error);
        Assert.Equal(("FanOut", 6, RunMetric.RoundsToAll), ($"{plan.X.Parameter}", plan.Points, plan.Metric));
    }
}
