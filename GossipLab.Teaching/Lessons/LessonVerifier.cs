using GossipLab.Labs.Expressions;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Teaching.Lessons.Stories;

namespace GossipLab.Teaching.Lessons;

/// <summary>Plays a lesson with many seeds and finds its false sentences.</summary>
public static class LessonVerifier
{
    /// <summary>Number of seeds for which a lesson must be correct: its own seed and 50 more.</summary>
    public const int Seeds = 51;

    private const int MaxCandidates = 8;

    /// <summary>
    /// Plays every step with the lesson's own seed and the following ones. Each run must end and have an answer, a
    /// choice or an order must always have the same answer, and all claims must hold.
    /// </summary>
    /// <param name="lesson">The lesson.</param>
    /// <param name="seeds">Number of seeds; at least 1.</param>
    /// <returns>The errors, each with its line, step, sentence and seed.</returns>
    public static IReadOnlyList<LessonError> FindErrors(Lesson lesson, int seeds)
    {
        ArgumentNullException.ThrowIfNull(lesson);
        if (lesson.Story is { } story)
        {
            return StoryRun.FindErrors(story); // A story shows a result only if its goal was reached.
        }

        var tallies = lesson.Steps.Select(step => new StepTally(step)).ToList();
        for (var index = 0; index < seeds; index++)
        {
            var runs = new SharedRuns();
            foreach (var (number, tally) in tallies.Index().Where(one => index == 0 || one.Item.HasOtherRuns))
            {
                tally.Play(runs, index, FormattableString.Invariant($"step {number + 1}"));
            }
        }

        return
        [
            .. FindUnclaimedInTakeaway(lesson), .. lesson.Steps.SelectMany(FindUnclaimed),
            .. lesson.Steps.SelectMany(FindUntestedNumbers),
            .. tallies.SelectMany(tally => tally.FindErrors(seeds)),
        ];
    }

    /// <summary>
    /// Returns whether the sentences of a step are known to be true with a seed: its run ends and has an answer, and
    /// the claims hold that must hold for its own seed. False if that takes more than
    /// <see cref="LessonTestRun.MaxEvents"/> events.
    /// </summary>
    public static bool HoldsWith(LessonStep step, ulong seed) => HoldsWith(step, seed, new SharedRuns());

    /// <summary>
    /// Returns a seed to try a step again: the first of the next 8 for which its sentences hold, or else the next one.
    /// It is none of those that the step is compared with.
    /// </summary>
    /// <param name="step">The step.</param>
    /// <param name="last">The seed of the last attempt.</param>
    public static ulong FindNextSeed(LessonStep step, ulong last)
    {
        ArgumentNullException.ThrowIfNull(step);
        var runs = new SharedRuns();
        var next = Math.Max(last, step.Scenario.Seed + LessonBand.Seeds) + 1;
        return Enumerable.Range(0, MaxCandidates).Select(index => next + (ulong)index)
            .FirstOrDefault(seed => HoldsWith(step, seed, runs), next);
    }

    private static bool HoldsWith(LessonStep step, ulong seed, SharedRuns runs)
    {
        bool HasRoom() => runs.EventCount < LessonTestRun.MaxEvents && runs.Work < 3 * LessonRun.MaxWork;
        var scenario = step.Scenario with { Seed = seed };
        return HasRoom() && runs.Play(step, scenario) is { IsReached: true } run
            && step.Question.FindAnswer(run) is not null
            && step.Claims.Where(claim => claim.Share >= 0.5)
                .All(claim => HasRoom() && ErrorOf(claim, step, scenario, runs) is null);
    }

    private static string? ErrorOf(LessonClaim claim, LessonStep step, Scenario scenario, SharedRuns runs)
    {
        var own = claim.IsAboutStart ? LessonRun.AtStart(step, scenario) : runs.Play(step, scenario);
        var asked = claim is { Change: null, Until: null } ? own : runs.Play(
            step with { Until = claim.Until ?? step.Until }, claim.Change?.ApplyTo(scenario) ?? scenario);
        if (claim.Until is { } until && !asked.IsReached)
        {
            return $"\"{until.Text}\" does not become true";
        }

        try
        {
            return claim.IsTrue(own, asked) ? null
                : $"\"{asked.FormatOrDash(claim.Sentences)}\" is not true: {claim.When.Source}";
        }
        catch (ExpressionException noAnswer)
        {
            return $"\"{asked.FormatOrDash(claim.Sentences)}\" cannot be checked: {noAnswer.Message}";
        }
    }

    private static IEnumerable<LessonError> FindUnclaimedInTakeaway(Lesson lesson)
    {
        var quoted = lesson.Steps.SelectMany(step => step.Claims).Select(claim => claim.Sentences.Source).ToList();
        return ClaimedText.FindUnclaimed(lesson.Takeaway, quoted)
            .Select(sentence => new LessonError(1, $"takeaway: no claim covers \"{sentence}\""));
    }

    /// <summary>Finds sentences in explanations of results and of misconceptions that no claim covers.</summary>
    /// <returns>One error per sentence.</returns>
    private static IEnumerable<LessonError> FindUnclaimed(LessonStep step, int index)
    {
        var quoted = step.Claims.Select(claim => claim.Sentences.Source).ToList();
        return ExplanationsOf(step).SelectMany(text => ClaimedText.FindUnclaimed(text.Source, quoted))
            .Select(sentence => new LessonError(step.Line, $"step {index + 1}: no claim covers \"{sentence}\""));
    }

    /// <summary>Finds estimates such as "about 9" whose number is in no condition of their sentence.</summary>
    private static IEnumerable<LessonError> FindUntestedNumbers(LessonStep step, int index) =>
        from text in ExplanationsOf(step).Append(step.Text).Append(step.Question.Text)
        from estimate in ClaimedText.FindEstimates(text.Source)
        where !step.Claims.Any(claim => claim.Sentences.Source.Contains(estimate.Sentence, StringComparison.Ordinal)
            && ClaimedText.HasNumber(claim.When.Source, estimate.Number))
        select new LessonError(
            step.Line, $"step {index + 1}: no condition tests the number {estimate.Number} in \"{estimate.Sentence}\"");

    private static IEnumerable<Phrase> ExplanationsOf(LessonStep step) =>
    [
        step.Explanation, .. step.Variations.Select(change => change.Explanation).OfType<Phrase>(),
        .. step.Question.Misconceptions.Select(model => model.Text),
    ];

    private sealed class StepTally(LessonStep step)
    {
        private readonly SeedTally _answers = new(step.Line);
        private readonly List<(LessonClaim Claim, SeedTally Tally)> _claims =
            [.. step.Claims.Select(claim => (claim, new SeedTally(claim.Line, claim.Share)))];

        private LessonAnswer? _answer;

        public bool HasOtherRuns => step.HasOtherRuns;

        public void Play(SharedRuns runs, int index, string name)
        {
            var scenario = step.Scenario with { Seed = step.Scenario.Seed + (ulong)index };
            var place = FormattableString.Invariant($"{name}, seed {scenario.Seed}");
            var run = runs.Play(step, scenario);
            _answers.Record(index, Prefixed(place, ErrorOf(run, isOwn: index == 0)));
            foreach (var (claim, tally) in _claims)
            {
                tally.Record(index, Prefixed(place, LessonVerifier.ErrorOf(claim, step, scenario, runs)));
            }
        }

        public IEnumerable<LessonError> FindErrors(int seeds) => _claims.Select(claim => claim.Tally).Prepend(_answers)
            .Select(tally => tally.FindError(seeds)).OfType<LessonError>();

        private string? ErrorOf(LessonRun run, bool isOwn)
        {
            var answer = step.Question.FindAnswer(run);
            if (isOwn)
            {
                _answer = answer;
            }

            if (!run.IsReached)
            {
                return $"\"{step.Until.Text}\" does not become true";
            }

            if (answer is null)
            {
                return "the question has no answer or several answers";
            }

            return step.Question.HasFixedAnswer && answer != _answer
                ? "the answer differs from that with the lesson's own seed"
                : null;
        }

        private static string? Prefixed(string place, string? reason) => reason is null ? null : $"{place}: {reason}";
    }
}

/// <summary>Collects the seeds for which a statement of a lesson is false.</summary>
/// <param name="line">The line of the statement in the lesson's file.</param>
/// <param name="share">Minimum share of seeds for which the statement must be true; greater than 0, at most 1.</param>
internal sealed class SeedTally(int line, double share = 1)
{
    // With fewer runs, a share is not meaningful.
    private const int MinForShare = 20;

    private readonly List<(int Index, string Reason)> _misses = [];

    /// <summary>Records the result of one run.</summary>
    /// <param name="index">Difference between the seed of the run and the lesson's own seed.</param>
    /// <param name="reason">The reason why the statement is false; null if it is true.</param>
    public void Record(int index, string? reason)
    {
        if (reason is not null)
        {
            _misses.Add((index, reason));
        }
    }

    /// <summary>Returns the error of the statement; null if it is true for enough seeds.</summary>
    /// <param name="seeds">Number of seeds that were played.</param>
    public LessonError? FindError(int seeds)
    {
        var isTolerated = share < 1 && (seeds < MinForShare || _misses.Count <= (1 - share) * seeds);
        return _misses.Count == 0 || (isTolerated && (_misses[0].Index > 0 || share < 0.5)) ? null
            : new LessonError(line, FormattableString.Invariant(
                $"{_misses[0].Reason} (wrong with {_misses.Count} of {seeds} seeds)"));
    }
}

/// <summary>Runs that are shared by several steps, options and claims. Equal runs are played only once.</summary>
internal sealed class SharedRuns
{
    private readonly Dictionary<string, LessonRun> _runs = new(StringComparer.Ordinal);

    /// <summary>Number of events of all runs that were played to their end.</summary>
    public long EventCount => _runs.Values.Sum(run => run.EventCount);

    /// <summary>The <see cref="LessonRun.Work"/> of these runs.</summary>
    public long Work => _runs.Values.Sum(run => run.Work);

    /// <summary>Plays the run of a step, possibly with another scenario but the same end condition.</summary>
    public LessonRun Play(LessonStep step, Scenario scenario)
    {
        var key = string.Join('\n',
            [ScenarioJson.Write(scenario), step.Until.Text, $"{step.MaxDuration}", .. step.Invariants]);
        if (!_runs.TryGetValue(key, out var run))
        {
            run = LessonRun.Play(step, scenario, playBeside: other => Play(step, other));
            _runs.Add(key, run);
        }

        return run;
    }
}
