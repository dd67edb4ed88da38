using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using static System.FormattableString;

namespace GossipLab.Teaching.Classes.Activities;

/// <summary>
/// The class predicts the runs of a lesson: all answer, see the distribution, perhaps answer again, and watch the run.
/// </summary>
internal sealed class PredictionActivity(ActivityHost host, Lesson lesson) : ClassActivity(host)
{
    private const int MaxRounds = 2;

    private readonly JobWatch _watch = new(host.Server.Scheduler, new VisitorId(host.Saved.Teacher), host.Server.Time);
    private readonly Dictionary<LessonAnswer, GivenVerdict> _verdicts = [];
    private readonly Dictionary<int, ClassQuestion> _questions = [];
    private LessonPlayer _player = null!; // Set when the activity is opened.
    private AnswerTally? _tally;
    private LessonBand? _judgedWith;
    private string _text = "";
    private bool _hasChanged;

    private int Index => Saved.Content.Step;

    private LessonAttempt Attempt => _player.Attempt;

    private ClassPoll Poll
    {
        get => PollOf(Index);
        set => Saved.Polls[KeyOf(Index)] = value;
    }

    public override Task OpenAsync()
    {
        Begin(lesson.Steps[0].Scenario, new LabStart { IsPlaying = false });
        return GoToAsync(Index);
    }

    // A step whose run was shown opens at its result.
    public override async Task GoToAsync(int step)
    {
        Saved.Content = Saved.Content with { Step = Math.Clamp(step, 0, lesson.Steps.Count - 1) };
        var attempt = new LessonAttempt(lesson.Steps[Index], lesson.Steps[Index].Scenario);
        _player = new LessonPlayer(Own, attempt);
        (_text, _questions[Index], _judgedWith) = (attempt.Text, ClassQuestion.Of("", attempt), null);
        Poll = PollOf(Index); // From now on the question takes answers.
        attempt.FollowBand(Host.Server.Lessons, _watch, NotifyAsync);
        await _player.ShowAsync(0);
        if (Poll.Phase >= ClassPhase.Running)
        {
            await _player.RunAsync(null);
            await _player.SkipAsync();
        }
    }

    public override Task AdvanceAsync()
    {
        switch (Poll.Phase)
        {
            case ClassPhase.Asking:
                Poll = Poll with { Phase = ClassPhase.Answers };
                return Task.CompletedTask;
            case ClassPhase.Answers:
                Poll = Poll with { Phase = ClassPhase.Running };
                return _player.RunAsync(null);
            default:
                return _player is { IsAtEnd: true, HasNextScene: true }
                    ? _player.ShowAsync(_player.SceneIndex + 1) : _player.SkipSceneAsync();
        }
    }

    public override Task RepeatAsync()
    {
        if (Poll is { Phase: ClassPhase.Answers, Round: < MaxRounds })
        {
            Poll = new ClassPoll(ClassPhase.Asking, Poll.Round + 1);
        }

        return Task.CompletedTask;
    }

    public override Task TogglePlayAsync() =>
        Poll.Phase >= ClassPhase.Running ? _player.TogglePlayAsync() : Task.CompletedTask;

    // An answer from a phone that was offline counts for its own step and round, until the run has given it away.
    public override Task<string?> ActAsync(Seat seat, StudentRequest request)
    {
        var (step, round) = Enumerable.Range(0, lesson.Steps.Count)
            .SelectMany(index => Enumerable.Range(1, MaxRounds), (index, number) => (Step: index, Round: number))
            .FirstOrDefault(one => KeyOf(one.Step, one.Round) == request.Question);
        if (request is not { Action: StudentAction.Answer, Values: { } values }
            || round == 0 || !Saved.Polls.TryGetValue(KeyOf(step), out var poll) || round > poll.Round)
        {
            return base.ActAsync(seat, request);
        }

        var earlier = seat.Student.Find(lesson.Slug, step, round);
        if (earlier?.Values.SequenceEqual(values) is true)
        {
            return Task.FromResult<string?>(null);
        }

        var question = QuestionOf(step);
        var isOpen = (poll.Phase, poll.Round) == (ClassPhase.Asking, round)
            || (earlier is null && poll.Phase < ClassPhase.Running);
        var error = isOpen ? question.FindError(values) : ClassText.TooLate;
        if (error is null)
        {
            var seed = lesson.Steps[step].Scenario.Seed;
            seat.Student.Keep(new StudentAnswer(lesson.Slug, step, round, seed, values, question.Format(values)));
        }

        return Task.FromResult(error);
    }

    public override async Task<ClassView> DescribeAsync()
    {
        if (Poll.Phase == ClassPhase.Running && _player is { IsAtEnd: true, HasNextScene: false })
        {
            Poll = Poll with { Phase = ClassPhase.Result };
            _hasChanged = true;
        }

        var (phase, round) = Poll;
        var question = QuestionOf(Index) with { Key = KeyOf(Index, round) };
        List<IReadOnlyList<IReadOnlyList<double>>> rounds =
            [.. Enumerable.Range(1, round).Select(number => AnswersOf(number).Select(one => one.Values).ToList())];
        _tally = phase == ClassPhase.Asking ? null : new AnswerTally(question, rounds);
        Judge();
        var isShown = _tally is not null;
        return new ClassView(await DescribeAsync(question))
        {
            Steps = [.. lesson.Steps.Select(step => step.Title)],
            Action = phase switch
            {
                ClassPhase.Asking => ClassText.ShowAnswers,
                ClassPhase.Answers => ClassText.Run,
                ClassPhase.Running when _player is { IsAtEnd: true, HasNextScene: true } =>
                    LessonText.PresenterNextRun(Attempt.SceneNames[_player.SceneIndex + 1]),
                ClassPhase.Running => LessonText.Skip,
                _ => null,
            },
            CanAskAgain = phase == ClassPhase.Answers && round < MaxRounds,
            Lab = Lab,
            Scene = phase >= ClassPhase.Running ? _player.Scene : null,
            Answered = rounds[^1].Count,
            Curves = isShown && question.Kind == AnswerKind.Curve ? rounds : [],
            Votes = (isShown && question.Kind == AnswerKind.Node ? rounds[^1] : [])
                .Where(values => values.Count > 0).CountBy(values => (int)values[0]).ToDictionary(),
        };
    }

    public override StudentPage PageOf(Seat seat)
    {
        var answers = Enumerable.Range(1, Poll.Round).Select(round => seat.Student.Find(lesson.Slug, Index, round))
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

    private async Task<ClassPage> DescribeAsync(ClassQuestion question)
    {
        var isOver = Poll.Phase == ClassPhase.Result;
        var band = Attempt.Band;
        return new ClassPage(ActivityKind.Lesson, PlaceIn(lesson, Index), Attempt.Step.Title, _text)
        {
            Phase = Poll.Phase,
            Question = question,
            Chart = _tally?.ToChart(isOver ? Attempt.Answer?.Values : null),
            Facts = !isOver || question.Kind == AnswerKind.Curve ? [] :
            [
                new(LessonText.ThisRun, Attempt.AnswerText),
                new(LessonText.OtherSeeds(band.Answers.Count, band.Planned), Attempt.BandText),
            ],
            Result = isOver ? Attempt.Explanation : "",
            KeyPoint = isOver && Index + 1 == lesson.Steps.Count ? lesson.Takeaway : "",
            Stage = await StagePage.OfAsync(_player),
            CanBranch = Poll.Phase >= ClassPhase.Running,
        };
    }

    // A verdict depends on the runs with other seeds, which arrive over time.
    private void Judge()
    {
        if (Attempt.Run is null || ReferenceEquals(_judgedWith, Attempt.Band))
        {
            return;
        }

        (_judgedWith, _hasChanged) = (Attempt.Band, true);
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

    private GivenVerdict VerdictOf(IReadOnlyList<double> values)
    {
        var answer = new LessonAnswer(values);
        if (!_verdicts.TryGetValue(answer, out var verdict))
        {
            var own = Attempt.With(values.Count == 0 ? null : answer);
            var (mark, text) = own.Verdict;
            _verdicts[answer] = verdict = new GivenVerdict(mark, text, own.Misconception);
        }

        return verdict;
    }

    private IEnumerable<StudentAnswer> AnswersOf(int round) =>
        Saved.Students.Select(student => student.Find(lesson.Slug, Index, round)).OfType<StudentAnswer>();

    private ClassQuestion QuestionOf(int step) => _questions.TryGetValue(step, out var known) ? known
        : _questions[step] = ClassQuestion.Of("", new LessonAttempt(lesson.Steps[step], lesson.Steps[step].Scenario));

    private ClassPoll PollOf(int step) => Saved.Polls.GetValueOrDefault(KeyOf(step)) ?? new ClassPoll();

    private string KeyOf(int step) => ClassPoll.KeyOf(lesson, step);

    private string KeyOf(int step, int round) => Invariant($"{KeyOf(step)}/{round}");
}
