using GossipLab.Analysis.Challenges;
using GossipLab.Simulation.Scenarios;
using GossipLab.UserNodes;
using GossipLab.Web.Features.Build;

namespace GossipLab.Tests.Web.Features;

/// <summary>The names, starters and files of the page /build.</summary>
public sealed class BuildTests
{
    [Theory]
    [InlineData("3a", "3a. Broadcast: one node")]
    [InlineData("4", "4. Counter")]
    [InlineData("membership", "Membership")]
    public void A_challenge_has_its_usual_number_or_none(string name, string title) =>
        Assert.Equal(title, BuildText.TitleOf(ChallengeCatalog.Find(name)!, isPassed: false));

    [Fact]
    public void No_starter_is_a_solution_if_solutions_are_hidden()
    {
        var solutions = ChallengeCatalog.All.Select(one => ExampleNodes.SolutionOf(one.Name));

        var starters = ChallengeCatalog.All.Select(one => StartingCode.Of(one, showsSolutions: false).Starter);

        Assert.Empty(starters.Intersect(solutions));
    }

    [Theory]
    [InlineData("5c", "5a")]
    [InlineData("6c", "6a")]
    public void A_starter_that_solves_an_earlier_part_is_hidden_too(string name, string first) => Assert.Equal(
        ExampleNodes.StarterOf(first, null),
        StartingCode.Of(ChallengeCatalog.Find(name)!, showsSolutions: false).Starter);

    [Fact]
    public void A_run_that_could_not_be_read_again_is_not_written()
    {
        var challenge = ChallengeCatalog.Find("unique-ids")!;

        Assert.Null(RunFile.Write(challenge.Draw(1), ScenarioJson.MaxBytes));
        Assert.Null(RunFile.Write(challenge.DrawExample(1), maxBytes: 100));
        Assert.NotNull(RunFile.Write(challenge.DrawExample(1), RunFile.MaxKeptBytes));
    }
}
