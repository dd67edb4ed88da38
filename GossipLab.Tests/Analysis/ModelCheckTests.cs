using GossipLab.Analysis.Models;
using GossipLab.Web.Features.Models;

namespace GossipLab.Tests.Analysis;

/// <summary>Checks that the errors of the models stay within their expected ranges.</summary>
public sealed class ModelCheckTests
{
    private static readonly ModelCheck[] Checks = [.. ModelChecks.All.Select(measure => measure())];

    [Fact]
    public void Each_model_has_at_most_its_expected_error()
    {
        Assert.All(Checks, check => Assert.True(IsAsNearAsClaimed(check),
            $"{check.Model}, {check.Case}: {check.Expected} expected, {check.Measured} measured"));
        Assert.Equal(12, Checks.Select(check => check.Model).Distinct().Count());
    }

    [Fact]
    public void A_repeated_measurement_gives_the_same_result()
    {
        Assert.Equal(Checks[6], ModelChecks.All[6]());
    }

    [Fact]
    public void Each_measurement_belongs_to_a_formula()
    {
        var named = Formula.All.Select(formula => formula.Check).OfType<string>().Order();

        Assert.Equal(Checks.Select(check => check.Model).Distinct().Order(), named);
    }

    private static bool IsAsNearAsClaimed(ModelCheck check)
    {
        var (least, most) = check.Model switch
        {
            "mean-latency" => (-0.02, 0.02),
            "untold" or "suspicion" => (-0.05, 0.05),
            "fan-out-rounds" => (-0.2, 0.2),

            // The formula does not assume a counter of consecutive contacts, which leaves fewer sites uninformed.
            "rumour-residue" when check.Case.Contains("counter", StringComparison.Ordinal) => (0.05, 0.8),
            "rumour-tellers" or "false-failure" => (-0.2, 0.2),
            "logistic" => (-0.5, 0),

            // The formula counts half of each contact, so it predicts about twice the rounds.
            "serf-simulator" => (0.5, 1.5),
            _ => (-0.1, 0.1),
        };
        return check.Error >= least && check.Error <= most;
    }
}
