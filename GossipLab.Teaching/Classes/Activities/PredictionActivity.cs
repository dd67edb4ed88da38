using GossipLab.Labs.Clusters;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using static System.FormattableString;

namespace GossipLab.Teaching.Classes.Activities;

/// <summary>
/// The class predicts the runs of a lesson: all answer, see the distribution, perhaps answer again, and watch the run.
/// </summary>
internal sealed class PredictionActivity(ActivityHost host, Lesson lesson) : CourseActivity(host, lesson)
{
    private const int MaxRounds = 2;

    private readonly JobWatch _watch = new(host.Server.Scheduler, new Visitor(), host.Server.Time);
    private readonly Dictionary<LessonAnswer, GivenVerdict> _verdicts = [];
    private readonly Dictionary<int, ClassQuestion> _questions = [];
    private AnswerTally? _tally;
    private (LessonAttempt Attempt, LessonBand Band)? _judged;
    private bool _hasChanged;

    private int Index => Saved.Content.Step;

    private LessonAttempt Attempt => Player.Slide.Attempt!; // Every step of a lesson has one.

    private ClassPoll Poll
    {
        get => PollOf(Index);
        set => Saved.Polls[KeyOf(Index)] = value;
    }

    // Before the run, the class has a step of its own: the answers are shown.
    private ClassAction ShowAnswers => new(Invariant($"{KeyOf(Index, Poll.Round)}/answers"), ClassText.ShowAnswers);

    public override Task AdvanceAsync(string actionId)
    {
        if (Poll.Phase != ClassPhase.Asking)
        {
            return base.AdvanceAsync(actionId);
        }

        if (actionId == ShowAnswers.Id)
        {
            Poll = Poll with { Phase = ClassPhase.Answers };
        }

        return Task.CompletedTask;
    }

    public override Task RepeatAsync()
    {
        if (Poll is { Phase: ClassPhase.Answers, Round: < MaxRounds })
        {
            Poll = new ClassPoll(ClassPhase.Asking, Poll.Round + 1);
        }

        return Task.CompletedTask;
    }

    // An answer from a phone that was offline counts for its own step and round, until the run has given it away.
    public override Task<Refusal?> ActAsync(Seat seat, StudentRequest request)
    {
        var (step, round) = Enumerable.Range(0, Lesson.Steps.Count)
            .SelectMany(index => Enumerable.Range(1, MaxRounds), (index, number) => (Step: index, Round: number))
            .FirstOrDefault(one => KeyOf(one.Step, one.Round) == request.Question);
        if (request is not { Action: StudentAction.Answer, Values: { } values }
            || round == 0 || !Saved.Polls.TryGetValue(KeyOf(step), out var poll) || round > poll.Round)
        {
            return base.ActAsync(seat, request);
        }

        var earlier = seat.Student.Find(Lesson.Slug, step, round);
        if (earlier?.Values.SequenceEqual(values) is true)
        {
            return Task.FromResult<Refusal?>(null);
        }

        var question = QuestionOf(step);
        var isOpen = (poll.Phase, poll.Round) == (ClassPhase.Asking, round)
            || (earlier is null && poll.Phase < ClassPhase.Running);
        var refusal = isOpen ? question.FindRefusal(values) : ClassRefusals.TooLate;
        if (refusal is null)
        {
            var seed = Lesson.Steps[step].Scenario.Seed;
            seat.Student.Keep(new StudentAnswer(Lesson.Slug, step, round, seed, values, question.Format(values)));
        }

        return Task.FromResult(refusal);
    }

    public override async Task<ClassView> DescribeAsync()
    {
        var view = await base.DescribeAsync();
        if (Poll.Phase == ClassPhase.Running && view.Page.Phase == ClassPhase.Result)
        {
            Poll = Poll with { Phase = ClassPhase.Result };
            _hasChanged = true;
        }

        var (phase, round) = Poll;
        var question = QuestionOf(Index) with { Key = KeyOf(Index, round), Round = round };
        List<IReadOnlyList<IReadOnlyList<double>>> rounds =
            [.. Enumerable.Range(1, round).Select(number => AnswersOf(number).Select(one => one.Values).ToList())];
        _tally = phase == ClassPhase.Asking ? null : new AnswerTally(question, rounds);
        Judge();
        var isShown = _tally is not null;
        return view with
        {
            Page = AddQuestion(view.Page, question),
            Action = phase == ClassPhase.Asking ? ShowAnswers : view.Action,
            CanAskAgain = phase == ClassPhase.Answers && round < MaxRounds,
            Answered = rounds[^1].Count,
            Curves = isShown && question.Kind == AnswerKind.Curve ? rounds : [],
            Votes = (isShown && question.Kind == AnswerKind.Node ? rounds[^1] : [])
                .Where(values => values.Count > 0).CountBy(values => (int)values[0]).ToDictionary(),
        };
    }

    public override StudentPage PageOf(Seat seat)
    {
        var answers = Enumerable.Range(1, Poll.Round).Select(round => seat.Student.Find(Lesson.Slug, Index, round))
            .ToList();
        return new StudentPage
        {
            Answers = [.. answers.Select(
                one => one is null ? null : new GivenAnswer(one.Values, one.Text, _tally?.BarOf(one.Values)))],
            Verdict = Poll.Phase == ClassPhase.Result && answers.LastOrDefault(one => one is not null) is { } last
                ? VerdictOf(last.Values) : null,
        };
    }

    public override Task<bool> SaveAsync() => Task.FromResult(Interlocked.Exchange(ref _hasChanged, false));

    public override void Dispose()
    {
        _watch.Dispose();
        base.Dispose();
    }

    protected override Course CreateCourse() =>
        Course.Of(Lesson, new LessonOptions { OtherSeeds = (Host.Server.Lessons, _watch) });

    // A step whose run was shown opens at its result.
    protected override CoursePosition PositionOf(int step)
    {
        var index = Math.Clamp(step, 0, Lesson.Steps.Count - 1);
        return new CoursePosition(index) { HasBegun = PollOf(index).Phase >= ClassPhase.Running };
    }

    protected override void Keep()
    {
        base.Keep();
        var poll = PollOf(Index);
        var hasBegun = poll.Phase < ClassPhase.Running && Player.Slide.Position.HasBegun;
        Poll = hasBegun ? poll with { Phase = ClassPhase.Running } : poll; // From now on the question takes answers.
    }

    private ClassPage AddQuestion(ClassPage page, ClassQuestion question)
    {
        var slide = Player.Slide;
        var isOver = slide.Phase == SlidePhase.Done;
        List<LabeledText> facts = [new(slide.AnswerLabel, slide.Answer)];
        if (Attempt is { Step.HasOtherRuns: true, Band: var band })
        {
            facts.Add(new(LessonText.OtherSeeds(band.Answers.Count, band.Planned), slide.OtherAnswers));
        }

        return page with
        {
            Phase = Poll.Phase,
            Question = question,
            Chart = _tally?.ToChart(isOver ? Attempt.Answer?.Values : null, IsCorrect),
            Facts = !isOver || question.Kind == AnswerKind.Curve ? [] : facts,
        };
    }

    // A verdict depends on the runs with other seeds, which arrive over time.
    private void Judge()
    {
        if (Attempt.Run is null || (_judged?.Attempt == Attempt && ReferenceEquals(_judged?.Band, Attempt.Band)))
        {
            return;
        }

        _judged = (Attempt, Attempt.Band);
        _hasChanged = true;
        _verdicts.Clear();
        var expected = Attempt.AnswerText;
        foreach (var answer in Enumerable.Range(1, Poll.Round).SelectMany(AnswersOf))
        {
            answer.Expected = expected;
            answer.Mark = VerdictOf(answer.Values).Mark
                switch { "surprised" => "wrong", "open" => "", var mark => mark };
        }

        foreach (var seat in Host.Roster.Seats)
        {
            seat.IsStale = true;
        }
    }

    private bool IsCorrect(IReadOnlyList<double> values) => VerdictOf(values).Mark == "right";

    private GivenVerdict VerdictOf(IReadOnlyList<double> values)
    {
        var answer = new LessonAnswer(values);
        if (!_verdicts.TryGetValue(answer, out var verdict))
        {
            var own = Attempt.With(values.Count == 0 ? null : answer);
            var (mark, text) = own.Verdict;
            verdict = new GivenVerdict(mark, text, own.Misconception);
            _verdicts[answer] = verdict;
        }

        return verdict;
    }

    private IEnumerable<StudentAnswer> AnswersOf(int round) =>
        Saved.Students.Select(student => student.Find(Lesson.Slug, Index, round)).OfType<StudentAnswer>();

    private ClassQuestion QuestionOf(int step)
    {
        if (!_questions.TryGetValue(step, out var question))
        {
            question = ClassQuestion.Of("", new LessonAttempt(Lesson.Steps[step], Lesson.Steps[step].Scenario));
            _questions[step] = question;
        }

        return question;
    }

    private ClassPoll PollOf(int step) => Saved.Polls.GetValueOrDefault(KeyOf(step)) ?? new ClassPoll();

    private string KeyOf(int step) => ClassPoll.KeyOf(Lesson.Slug, step);

    private string KeyOf(int step, int round) => Invariant($"{KeyOf(step)}/{round}");
}
