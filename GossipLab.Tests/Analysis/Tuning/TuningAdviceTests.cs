using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Operations.Tuning;

namespace GossipLab.Tests.Analysis.Tuning;

/// <summary>The words of an answer, for figures that are made up.</summary>
public sealed class TuningAdviceTests
{
    private static readonly TuningPlan Plan = TuningRig.Plan(seconds: 20);

    [Theory]
    [InlineData(3.4, "were seen instead of about 2.2 a day (perhaps by chance)")]
    [InlineData(0.5, "fall from about 2.2 a day to at most 0.5")]
    public void False_deaths_fall_only_to_a_bound_below_the_old_figure(double bound, string words)
    {
        var given = ResultOf(index: 0, new Estimate(2.2, 0.39, 7.1));
        var best = ResultOf(index: 1, new Estimate(0, 0, bound));

        var advice = AdviceOf([best, given], proof: null);

        Assert.Contains(words, advice.Sentence, StringComparison.Ordinal);
    }

    [Fact]
    public void Advice_without_a_proof_is_a_paragraph_that_begins_with_its_condition()
    {
        var given = ResultOf(index: 0, new Estimate(0, 0, 0.5));

        var advice = AdviceOf([given], new SettingsProof(IsGiven: false, "It is a script."));

        Assert.StartsWith("It is a script.\nIf these settings are in effect:", advice.Reason, StringComparison.Ordinal);
    }

    private static CandidateResult ResultOf(int index, Estimate deaths)
    {
        var run = new TuningRun { Counted = TimeSpan.FromMinutes(2), ToAll = TimeSpan.FromSeconds(10) };
        var result = TuningRig.ResultOf(Plan, kind => kind == TrialKind.FullSize ? [] : [run]);
        return result with
        {
            Candidate = result.Candidate with { Index = index },
            FalseDeaths = result.FalseDeaths with { PerDay = deaths },
        };
    }

    private static TuningAdvice AdviceOf(List<CandidateResult> ranked, SettingsProof? proof)
    {
        var picture = new TuningPicture(Plan, ranked, TuningStage.Complete, Progress: 1);
        var change = new ConfigurationChange(Plan.Options, [], null, []) { Proof = proof };
        return Assert.IsType<TuningAdvice>(TuningAdvice.Of(picture, change));
    }
}
