using GossipLab.Analysis.Models;

namespace GossipLab.Tests.Analysis.Papers;

/// <summary>Compares the closed formulas with the numbers in their sources (protocol.md section 3).</summary>
public sealed class EpidemicModelTests
{
    /// <summary>Demers et al. 1987, section 1.4: roots of the equation as computed in section 3.3.</summary>
    [Theory]
    [InlineData(1, 0.2032)]
    [InlineData(2, 0.0595)]
    [InlineData(3, 0.0198)]
    [InlineData(4, 0.0070)]
    [InlineData(5, 0.0025)]
    [InlineData(6, 0.0009)]
    public void A_rumor_has_the_residue_of_the_equation_of_Demers(int loseInterest, double residue)
    {
        Assert.Equal(residue, EpidemicModel.RumorResidue(loseInterest), 0.00005);
    }

    /// <summary>Frieze and Grimmett 1985, Pittel 1987: the column "log2 n + ln n" of section 3.4.</summary>
    [Theory]
    [InlineData(4, 3.4)]
    [InlineData(100, 11.2)]
    [InlineData(1_000, 16.9)]
    public void With_a_fan_out_of_one_the_model_equals_the_bound_of_Pittel(int nodes, double rounds)
    {
        Assert.Equal(rounds, EpidemicModel.LogRounds(nodes, 1), 0.05);
    }

    /// <summary>Section 3.5: Serf's defaults, 30 nodes and a fan-out of 3, need 8.43 rounds.</summary>
    [Fact]
    public void Serfs_simulator_says_8_43_rounds_at_its_defaults()
    {
        Assert.Equal(8.43, EpidemicModel.SerfRounds(30, 3, 0), 0.005);
    }

    [Fact]
    public void Arguments_out_of_range_are_rejected()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => EpidemicModel.LogRounds(0, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => EpidemicModel.LogRounds(1, 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => EpidemicModel.RumorResidue(0));
        Assert.Throws<ArgumentOutOfRangeException>(() => EpidemicModel.SerfRounds(30, 3, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => EpidemicModel.SerfRounds(30, 3, 0, 1));
    }

    /// <summary>Demers et al. 1987, section 1.4: no site spreads the rumor at the start or at the residue.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(4)]
    public void No_site_spreads_a_rumor_before_its_start_and_after_its_end(int loseInterest)
    {
        Assert.Equal(0, EpidemicModel.RumorSpreaders(loseInterest, 1, isBlind: false), 1e-9);
        var residue = EpidemicModel.RumorResidue(loseInterest);
        Assert.Equal(0, EpidemicModel.RumorSpreaders(loseInterest, residue, isBlind: false), 1e-9);
    }

    /// <summary>Half of 256 nodes are informed after ln 255 / f intervals (Bailey 1975).</summary>
    [Theory]
    [InlineData(1, 5.541)]
    [InlineData(2, 2.771)]
    public void The_logistic_curve_reaches_half_of_the_nodes_in_logarithmic_time(int fanOut, double intervals) =>
        Assert.Equal(intervals, EpidemicModel.LogisticIntervals(256, fanOut, 0.5), 0.001);

    /// <summary>SWIM (Das et al. 2002), section 3.2, and the probabilities of lessons.md L6.</summary>
    [Fact]
    public void Swims_formulas_give_the_papers_numbers()
    {
        Assert.Equal(Math.E / (Math.E - 1), MembershipModel.FirstProbePeriods(100_000), 0.0001);
        Assert.Equal(1, MembershipModel.FirstProbePeriods(2), 1e-9);
        Assert.Equal(0.0975, MembershipModel.FalseFailure(0.05, 0), 0.0001);
        Assert.Equal(0.0741, MembershipModel.FalseFailure(0.2, 3), 0.0001);
    }

    [Fact]
    public void A_formula_rejects_arguments_out_of_range()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => MembershipModel.FirstProbePeriods(1));
        Assert.Throws<ArgumentOutOfRangeException>(() => MembershipModel.FalseFailure(1.1, 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => EpidemicModel.RumorSpreaders(0, 0.5, isBlind: true));
        Assert.Throws<ArgumentOutOfRangeException>(() => EpidemicModel.LogisticIntervals(256, 2, 1));
    }
}
