using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Teaching.Recordings;

namespace GossipLab.Teaching.Classes.Activities;

/// <summary>A question of a lesson for the seed of one student, with the answer that the engine computed.</summary>
/// <param name="Task">What the student is asked.</param>
/// <param name="Answer">The answer of the student's run; null if that run has none.</param>
/// <param name="Tolerance">Maximum difference from a number of the answer that still counts as close.</param>
/// <param name="Plot">The empty grid for a curve; otherwise null.</param>
public sealed record ExerciseQuestion(ExerciseTask Task, LessonAnswer? Answer, double Tolerance, LessonCurvePlot? Plot)
{
    private const ulong FirstSeed = 1000;

    /// <summary>The answer in words.</summary>
    public string Expected => Answer is null ? ClassText.NoAnswerInRun : Task.Question.Format(Answer.Values);

    /// <summary>Returns the seed of the student with a number: 1001 for the first one.</summary>
    public static ulong SeedOf(int student) => FirstSeed + (ulong)student;

    /// <summary>Plays a step with the seed of a student.</summary>
    /// <param name="lesson">The lesson.</param>
    /// <param name="step">The index of the step, from 0.</param>
    /// <param name="student">The number of the student, from 1.</param>
    public static ExerciseQuestion Of(Lesson lesson, int step, int student) =>
        Play(KeyOf(lesson, step), AttemptOf(lesson, step, student));

    /// <summary>Plays a step with the seed of a student, and also returns the frame with which it begins.</summary>
    /// <inheritdoc cref="Of"/>
    public static PrintedQuestion ToPrint(Lesson lesson, int step, int student)
    {
        var attempt = AttemptOf(lesson, step, student);
        var question = Play(KeyOf(lesson, step), attempt);
        return new(question, new Recorder(static () => false).RecordStart(attempt.SceneAt(0)));
    }

    /// <summary>Returns right, close (within the tolerance) or wrong; empty if there is nothing to compare.</summary>
    /// <param name="values">A valid answer. Screens round to two decimals, so that is exact enough.</param>
    public string MarkOf(IReadOnlyList<double> values)
    {
        if (Answer is null || values.Count == 0)
        {
            return "";
        }

        return values.Zip(Answer.Values).Max(pair => Math.Abs(pair.First - pair.Second)) switch
        {
            <= 0.005 => "right",
            var error when error <= Tolerance => "close",
            _ => "wrong",
        };
    }

    internal static string KeyOf(Lesson lesson, int step) =>
        FormattableString.Invariant($"{lesson.Slug}/{step + 1}/exercise");

    private static ExerciseQuestion Play(string key, LessonAttempt attempt)
    {
        var question = ClassQuestion.Of(key, attempt) with { IsFinal = true };
        var task = new ExerciseTask(attempt.Step.Title, attempt.Text, question, attempt.SceneNames);
        var plot = attempt.Plot;
        attempt.Play(null);
        return new(task, attempt.Run is { IsReached: true } ? attempt.Answer : null, attempt.Tolerance, plot);
    }

    private static LessonAttempt AttemptOf(Lesson lesson, int step, int student) =>
        new(lesson.Steps[step], lesson.Steps[step].Scenario with { Seed = SeedOf(student) });
}

/// <summary>A question of an exercise on paper.</summary>
/// <param name="Question">The question and its answer.</param>
/// <param name="Start">The first frame of its run; of the first run if it compares several.</param>
public sealed record PrintedQuestion(ExerciseQuestion Question, RecordedFrame Start);
