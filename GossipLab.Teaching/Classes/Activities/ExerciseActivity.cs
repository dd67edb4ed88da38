using GossipLab.Core.Hosting;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Teaching.Classes.Activities;

/// <summary>Each student answers the questions of a lesson at their own pace, for runs with their own seed.</summary>
internal sealed class ExerciseActivity(ActivityHost host, Lesson lesson) : ClassActivity(host)
{
    private readonly VisitorRuns _runs = new(host.Server.Scheduler, new Visitor(), host.Server.Time);
    private readonly CancellationTokenSource _closed = new();

    // Only the present question of each student, and no run.
    private readonly Dictionary<int, (int Step, Task<ExerciseQuestion> Question)> _questions = [];

    private string Key => ClassPoll.ExerciseKeyOf(lesson);

    private bool IsOver => Saved.Polls.GetValueOrDefault(Key)?.Phase == ClassPhase.Result;

    private ClassAction Action => IsOver ? new("reopen", ClassText.Reopen) : new("end", ClassText.EndExercise);

    public override Task OpenAsync() => Task.CompletedTask;

    public override Task AdvanceAsync(string actionId)
    {
        if (actionId != Action.Id)
        {
            return Task.CompletedTask;
        }

        Saved.Polls[Key] = new ClassPoll(IsOver ? ClassPhase.Asking : ClassPhase.Result);
        foreach (var seat in Host.Roster.Seats)
        {
            StudentRuns.Replace(seat, null);
        }

        return Task.CompletedTask;
    }

    public override Task<ClassView> DescribeAsync()
    {
        var page = new ClassPage(ActivityKind.Exercise, ClassText.Exercise, lesson.Title, ClassText.ExerciseText)
        {
            Phase = IsOver ? ClassPhase.Result : ClassPhase.Asking,
        };
        var answers = Saved.Students.SelectMany(AnswersOf).ToLookup(answer => answer.Step);
        return Task.FromResult(new ClassView(page)
        {
            Action = Action,
            Answered = answers[lesson.Steps.Count - 1].Count(),
            Exercise = [.. lesson.Steps.Select((step, index) => new ExerciseRow(step.Title, answers[index].Count(),
                IsOver ? answers[index].Count(answer => answer.Mark is "right" or "close") : null,
                answers[index].Count(answer => answer.Values.Count == 0)))],
        });
    }

    public override StudentPage PageOf(Seat seat)
    {
        var answers = AnswersOf(seat.Student).ToList();
        var page = new ExercisePage(ExerciseQuestion.SeedOf(seat.Student.Number), answers.Count, lesson.Steps.Count)
        {
            Task = !IsOver && answers.Count < lesson.Steps.Count ? FindQuestion(seat, answers.Count)?.Task : null,
            Results = !IsOver ? [] : [.. answers.Select(
                one => new ExerciseResult(lesson.Steps[one.Step].Title, one.Text, one.Expected, one.Mark))],
        };
        return new StudentPage { Exercise = page };
    }

    public override async Task<Refusal?> ActAsync(Seat seat, StudentRequest request)
    {
        var student = seat.Student;
        var step = AnswersOf(student).Count();
        if (request.Action == StudentAction.Answer
            && Enumerable.Range(0, step).Any(done => ExerciseQuestion.KeyOf(lesson, done) == request.Question))
        {
            return null; // The phone has sent it twice. The first answer counts.
        }

        if (IsOver || step == lesson.Steps.Count || request.Question != ExerciseQuestion.KeyOf(lesson, step))
        {
            return await base.ActAsync(seat, request);
        }

        if (request is { Action: StudentAction.Answer, Values: { } values })
        {
            return Answer(seat, step, await QuestionAsync(seat, step), values);
        }

        if (request.Action != StudentAction.Watch)
        {
            return ClassRefusals.NotNow;
        }

        var course = Course.Of(lesson, new LessonOptions { HidesResults = true });
        var position = new CoursePosition(step) { Seed = ExerciseQuestion.SeedOf(student.Number) };
        await Host.Runs.WatchAsync(seat, course, position, (int)Math.Clamp(request.Number, 0, int.MaxValue));
        return null;
    }

    public override void Dispose()
    {
        _closed.Cancel();
        _closed.Dispose();
        base.Dispose();
    }

    private Refusal? Answer(Seat seat, int step, ExerciseQuestion question, IReadOnlyList<double> values)
    {
        var asked = question.Task.Question;
        if (asked.FindRefusal(values) is { } refusal)
        {
            return refusal;
        }

        var seed = ExerciseQuestion.SeedOf(seat.Student.Number);
        seat.Student.Keep(new StudentAnswer(lesson.Slug, step, 0, seed, values, asked.Format(values))
        {
            Expected = question.Expected,
            Mark = question.MarkOf(values),
        });
        StudentRuns.Replace(seat, null);
        _questions.Remove(seat.Student.Number);
        return null;
    }

    private IEnumerable<StudentAnswer> AnswersOf(Student student) =>
        student.Answers.Where(answer => answer.Round == 0 && answer.Lesson == lesson.Slug);

    // Null while the question is being computed.
    private ExerciseQuestion? FindQuestion(Seat seat, int step)
    {
        var question = QuestionAsync(seat, step);
#pragma warning disable RS0030 // A completed task does not block.
        return question.IsCompletedSuccessfully ? question.Result : null;
#pragma warning restore RS0030
    }

    private Task<ExerciseQuestion> QuestionAsync(Seat seat, int step)
    {
        var number = seat.Student.Number;
        if (!_questions.TryGetValue(number, out var known) || known.Step != step)
        {
            known = (step, _runs.AnswerAsync(_ => ExerciseQuestion.Of(lesson, step, number), _closed.Token));
            _questions[number] = known;
            ShowAsync(seat, known.Question).Observe();
        }

        return known.Question;
    }

    private async Task ShowAsync(Seat seat, Task prepared)
    {
        try
        {
            await prepared;
            seat.IsStale = true;
            Host.Changed();
        }
        catch (OperationCanceledException)
        {
            // The class does something else.
        }
    }
}
