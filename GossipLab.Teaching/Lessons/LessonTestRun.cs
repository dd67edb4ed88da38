using GossipLab.Core.Primitives;
using GossipLab.Labs.Expressions;
using GossipLab.Teaching.Lessons.Stories;

namespace GossipLab.Teaching.Lessons;

/// <summary>Plays a lesson once, as a learner would, to find errors that parsing its file cannot find.</summary>
public static class LessonTestRun
{
    /// <summary>Maximum number of events of all steps together.</summary>
    public const int MaxEvents = 2_000_000;

    // The number of events is the actual limit, so that a busy server accepts the same lessons. The time limit only
    // ends runs that hang.
    private static readonly TimeSpan MaxTime = TimeSpan.FromSeconds(20);

    /// <summary>Plays every step with its own seed.</summary>
    /// <param name="lesson">The parsed lesson.</param>
    /// <param name="time">The clock.</param>
    /// <returns>The errors; empty if every step ends and has an answer.</returns>
    public static IReadOnlyList<LessonError> Play(Lesson lesson, TimeProvider time)
    {
        ArgumentNullException.ThrowIfNull(lesson);
        ArgumentNullException.ThrowIfNull(time);
        if (lesson.Story is { } story)
        {
            return StoryRun.FindErrors(story);
        }

        var start = time.GetTimestamp();
        var pieces = 0;
        return Play(lesson, () => ++pieces < MaxEvents / LessonRun.EventsPerPiece
            && time.GetElapsedTime(start) < MaxTime);
    }

    private static List<LessonError> Play(Lesson lesson, Func<bool> goesOn)
    {
        var errors = new List<LessonError>();
        foreach (var (index, step) in lesson.Steps.Index())
        {
            string? found = null;
            if ((ParserGuard.FindError(() => found = ErrorOf(step, goesOn)) ?? found) is { } reason)
            {
                errors.Add(new LessonError(step.Line, FormattableString.Invariant($"step {index + 1}: {reason}")));
            }
        }

        return errors;
    }

    // Evaluates all texts and numbers that a learner can see.
    private static void FormatAll(LessonStep step, LessonRun run)
    {
        _ = run.Format(step.Explanation);
        foreach (var option in step.Question.Options.Concat(step.Question.Misconceptions))
        {
            _ = run.Format(option.Text);
        }

        foreach (var number in step.Question.Misconceptions.Select(model => model.Expression)
            .Append(step.Question.Tolerance))
        {
            if (number is not null)
            {
                run.Answer(number);
            }
        }
    }

    private static string TooCostly(Expression condition) =>
        $"\"{condition.Text}\" has not become true, and the run takes too long: use fewer nodes or another condition";

    private static string? ErrorOf(LessonStep step, Func<bool> goesOn)
    {
        try
        {
            var start = LessonRun.AtStart(step, step.Scenario);
            if (start.IsTooCostly)
            {
                return TooCostly(step.From!); // Otherwise nothing was played.
            }

            if (!start.IsReached)
            {
                return $"\"{step.From!.Text}\" never becomes true, so the step does not start";
            }

            _ = start.Format(step.Text) + start.Format(step.Hint) + start.Format(step.Question.Text);
            if (step.Question.FindError(start) is { } error)
            {
                return error;
            }

            var run = LessonRun.Play(step, step.Scenario, goesOn);
            if (run.IsTooCostly)
            {
                return TooCostly(step.Until);
            }

            if (!run.IsReached)
            {
                return goesOn()
                    ? $"\"{step.Until.Text}\" is not true within {step.MaxDuration.TotalSeconds:N0} s of virtual time"
                    : $"the lesson takes too long: more than {MaxEvents:N0} events or {MaxTime.TotalSeconds:N0} s";
            }

            FormatAll(step, run);
            return step.Question.FindAnswer(run) is null ? step.Question.NoAnswerReason : null;
        }
        catch (ExpressionException noAnswer)
        {
            return noAnswer.Message;
        }
    }
}
