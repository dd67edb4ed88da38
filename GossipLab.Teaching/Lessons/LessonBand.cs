using GossipLab.Labs.Expressions;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Teaching.Lessons;

/// <summary>
/// The answers to a question with other seeds. They show how much of the answer of one run is due to chance.
/// </summary>
/// <param name="Answers">The answers, in the order of the seeds.</param>
/// <param name="Planned">Number of answers when all runs are complete, as far as known.</param>
public sealed record LessonBand(IReadOnlyList<LessonAnswer> Answers, int Planned)
{
    /// <summary>Number of other seeds that are played, unless the runs are long.</summary>
    public const int Seeds = 200;

    /// <summary>Number of other seeds that are played in any case.</summary>
    public const int MinSeeds = 50;

    // About a second of work. Events are counted instead of time, so that a band is the same on every machine.
    private const long MaxEvents = 4_000_000;

    private static readonly LessonAnswer NoAnswer = new();

    /// <summary>A band without answers.</summary>
    public static LessonBand Empty { get; } = new([], Seeds);

    /// <summary>The range of each number of the answers; for a curve, of the height at each point.</summary>
    public IReadOnlyList<AnswerRange> Points { get; } = Answers.Count == 0 ? [] : [.. Answers[0].Values.Select(
        (_, point) => AnswerRange.Of([.. Answers.Select(answer => answer.Values[point]).Order()]))];

    /// <summary>The range of answers that consist of one number.</summary>
    public AnswerRange Range => Points is [var range, ..] ? range : default;

    /// <summary>Whether there are enough answers for a statement: at least 20.</summary>
    public bool IsSignificant => Answers.Count >= 20;

    /// <summary>Returns the share of runs with the given answer, 0 to 1.</summary>
    public double ShareOf(LessonAnswer answer) =>
        Answers.Count == 0 ? 0 : (double)Answers.Count(other => other == answer) / Answers.Count;

    /// <summary>Returns the runs of a step with other seeds.</summary>
    /// <param name="step">The step.</param>
    /// <param name="scenario">The scenario of the step, or of a variation.</param>
    public static RunSeries<LessonAnswer, LessonBand> RunsOf(LessonStep step, Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var seeds = Seeds;
        return new(Seeds, Measure, runs => Summarize(runs, seeds));

        LessonAnswer? Measure(int index, Func<bool> isCancelled)
        {
            if (index >= seeds)
            {
                return null;
            }

            var other = scenario with { Seed = scenario.Seed + (ulong)index + 1 };
            var run = LessonRun.Play(step, other, () => !isCancelled());
            var answer = (run.IsReached ? step.Question.FindAnswer(run) : null) ?? NoAnswer;
            if (index == 0)
            {
                seeds = (int)Math.Clamp(MaxEvents / (1 + run.EventCount) / 10 * 10, MinSeeds, Seeds);
            }

            return answer;
        }
    }

    private static LessonBand Summarize(IReadOnlyList<LessonAnswer> runs, int seeds)
    {
        var answers = runs.Where(answer => answer != NoAnswer).ToList();
        return new LessonBand(answers, seeds - runs.Count + answers.Count);
    }
}

/// <summary>The range of a number in runs with other seeds.</summary>
/// <param name="Low">The 5th percentile.</param>
/// <param name="Median">The median.</param>
/// <param name="High">The 95th percentile.</param>
public readonly record struct AnswerRange(double Low, double Median, double High)
{
    internal static AnswerRange Of(double[] sorted)
    {
        return new AnswerRange(At(0.05), At(0.5), At(0.95));

        double At(double share) => sorted[Math.Max(0, (int)Math.Ceiling(share * sorted.Length) - 1)];
    }
}
