using GossipLab.Core.Primitives;
using GossipLab.Labs.Expressions;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Teaching.Lessons;

/// <summary>One learner's work on one step: the prediction, the run, and its result.</summary>
public sealed class LessonAttempt
{
    private const double SecondsToWatch = 9;
    private const double SecondsPerScene = 3;

    private readonly Scene?[] _scenes;
    private bool? _claimsHold;

    /// <summary>Creates the step before its question is answered.</summary>
    /// <param name="step">The step.</param>
    /// <param name="scenario">The scenario of the step, also with another seed, or a variation of it.</param>
    public LessonAttempt(LessonStep step, Scenario scenario)
    {
        Step = step;
        Scenario = scenario;
        Start = LessonRun.AtStart(step, scenario);
        var options = step.Question.Options;
        SceneNames = options.Any(option => option.Change is not null)
            ? [.. options.Select(option => option.Label ?? Start.FormatOrDash(option.Text))] : [""];
        _scenes = new Scene?[SceneNames.Count];
    }

    /// <summary>The step of the lesson.</summary>
    public LessonStep Step { get; }

    /// <summary>The question of the step.</summary>
    public LessonQuestion Question => Step.Question;

    /// <summary>The scenario of the run.</summary>
    public Scenario Scenario { get; }

    /// <summary>The run at the moment where the step begins.</summary>
    public LessonRun Start { get; }

    /// <summary>The learner's answer; null for "I don't know".</summary>
    public LessonAnswer? Prediction { get; private set; }

    /// <summary>The run; null before it was played.</summary>
    public LessonRun? Run { get; private set; }

    /// <summary>The answer of this run; null before it was played.</summary>
    public LessonAnswer? Answer { get; private set; }

    /// <summary>The answers of runs with other seeds so far.</summary>
    public LessonBand Band { get; set; } = LessonBand.Empty;

    /// <summary>
    /// The names of the runs that the stage shows in turn: one for each option if the question compares several runs,
    /// otherwise one empty name.
    /// </summary>
    public IReadOnlyList<string> SceneNames { get; }

    /// <summary>The run of the step's own scenario, for a stage that shows only one.</summary>
    public Scene OwnScene => field ??= SceneOf(Scenario, isOneOfSeveral: false);

    /// <summary>
    /// The introduction before the question. It describes the step's own scenario, so a variation shows that of the
    /// original run, with the numbers of that run, and then names its change.
    /// </summary>
    public string Text => field ??= Step.FindVariation(Scenario) is { } variation
        ? LessonText.OfVariation(OriginalStart.FormatOrDash(Step.Text), variation.Text)
        : Start.FormatOrDash(Step.Text);

    /// <summary>What the learner can do on the stage in the meantime; empty if there is no hint.</summary>
    public string Hint => Start.FormatOrDash(Step.Hint);

    /// <summary>The text of the question.</summary>
    public string QuestionText => Start.FormatOrDash(Question.Text);

    /// <summary>The curves, for a question about a curve; otherwise null.</summary>
    public LessonCurvePlot? Plot => Question.PlotOf(this);

    /// <summary>Maximum difference from the correct number that still counts as right.</summary>
    public double Tolerance => Question.Tolerance is { } tolerance ? Run?.Find(tolerance) ?? 0 : 0;

    /// <summary>The assessment of the prediction.</summary>
    public LessonVerdict Verdict => Question.Judge(this);

    /// <summary>The prediction in words.</summary>
    public string PredictionText => Prediction is null ? "–" : Question.Format(Prediction, this);

    /// <summary>
    /// The words before <see cref="AnswerText"/>. Of several runs, the stage may show any. Their numbers are not the
    /// right answer, because other seeds give others.
    /// </summary>
    public string AnswerLabel => (SceneNames.Count > 1, Question.HasFixedAnswer) switch
    {
        (false, _) => LessonText.ThisRun,
        (true, true) => LessonText.RightAnswer,
        (true, false) => LessonText.TheseRuns,
    };

    /// <summary>The answer of this run in words.</summary>
    public string AnswerText => Answer is null ? "–" : Question.Format(Answer, this);

    /// <summary>The answers of runs with other seeds, in words; empty if the step has no other runs.</summary>
    public string BandText => this switch
    {
        { Step.HasOtherRuns: false } => "",
        { Band.IsSignificant: true } => Question.FormatBand(this),
        _ => LessonText.Counting,
    };

    /// <summary>
    /// The explanation of the result; empty before the run. A variation without an explanation, and a seed for which
    /// the claims of the step do not hold, show that of the original run, with the numbers of that run.
    /// </summary>
    public string Explanation => Run is null ? "" : OwnExplanation;

    /// <summary>
    /// The explanation of the misconception that leads to the prediction; null if there is none, and in a variation.
    /// </summary>
    public string? Misconception
    {
        get
        {
            if (Prediction is not { Values: [var given] } || Prediction == Answer)
            {
                return null;
            }

            var reply = Misconceptions.FirstOrDefault(wrong => Math.Abs(wrong.Answer - given) < 1e-9).Text;
            return reply is null ? null : LessonText.Reply(PredictionText, reply);
        }
    }

    /// <summary>
    /// The expected wrong answers with their explanations; none before the run, and where the claims may not hold.
    /// </summary>
    public IEnumerable<(double Answer, string Text)> Misconceptions
    {
        get
        {
            if (Run is not { } run || !ClaimsHold)
            {
                yield break;
            }

            foreach (var misconception in Question.Misconceptions)
            {
                if (run.Find(misconception.Expression) is { } answer)
                {
                    yield return (answer, run.FormatOrDash(misconception.Text));
                }
            }
        }
    }

    private bool ClaimsHold => _claimsHold ??= Step.FindVariation(Scenario) is null
        && (Scenario.Seed == Step.Scenario.Seed || LessonVerifier.HoldsWith(Step, Scenario.Seed));

    private string OwnExplanation => field ??= Step.FindVariation(Scenario) switch
    {
        { Explanation: { } own } => OwnRun.FormatOrDash(own),
        _ when ClaimsHold => OwnRun.FormatOrDash(Step.Explanation),
        _ => LessonText.OfOriginalRun(LessonRun.Play(Step, Step.Scenario).FormatOrDash(Step.Explanation)),
    };

    private LessonRun OriginalStart => LessonRun.AtStart(Step, Step.Scenario);

    private LessonRun OwnRun => field ??= LessonRun.Play(Step, Scenario);

    /// <summary>Returns a run that the stage shows. It is played outside of any lab at the first call.</summary>
    /// <param name="index">The index of the run in <see cref="SceneNames"/>.</param>
    public Scene SceneAt(int index) => _scenes[index] ??= _scenes.Length == 1
        ? OwnScene : SceneOf(Question.Options[index].Change?.ApplyTo(Scenario) ?? Scenario, isOneOfSeveral: true);

    /// <summary>Returns the text of an option.</summary>
    public string OptionText(int index) => (Run ?? Start).FormatOrDash(Question.Options[index].Text);

    /// <summary>Stores the prediction and plays the run.</summary>
    /// <param name="prediction">The learner's answer; null for "I don't know".</param>
    public void Play(LessonAnswer? prediction)
    {
        Prediction = prediction;
        Run = OwnRun;
        Answer = Question.FindAnswer(Run);
    }

    /// <summary>Plays the step with other seeds if it has other runs, and updates <see cref="Band"/>.</summary>
    /// <param name="catalog">Stores the results, which all learners share.</param>
    /// <param name="watch">Watches the runs, and no longer those of the previous attempt.</param>
    /// <param name="changed">Called after every update and at the end.</param>
    public void FollowBand(LessonCatalog catalog, JobWatch watch, Action changed)
    {
        if (!Step.HasOtherRuns)
        {
            return;
        }

        var series = catalog.RunsOf(Step, Step.FindVariation(Scenario)?.Scenario ?? Step.Scenario);
        watch.Start(series, () =>
        {
            Band = series.Summary ?? LessonBand.Empty;
            changed();
            return Task.CompletedTask;
        });
    }

    /// <summary>Returns this attempt with the prediction of another learner. Both share their runs.</summary>
    /// <param name="prediction">The answer; null for "I don't know".</param>
    public LessonAttempt With(LessonAnswer? prediction)
    {
        var other = (LessonAttempt)MemberwiseClone();
        other.Prediction = prediction;
        return other;
    }

    private static Pace PaceOf(Scenario scenario, TimeSpan span, bool isOneOfSeveral)
    {
        // Runs in turn are compared by their results, and do not wait for sentences.
        if (isOneOfSeveral)
        {
            return Pace.At(span.TotalSeconds / SecondsPerScene);
        }

        // A few rounds are shown slowly enough to follow each message.
        return span <= 4 * scenario.Node.Dissemination.Interval
            ? Pace.Watchable
            : Pace.Narrated(span.TotalSeconds / SecondsToWatch);
    }

    private Scene SceneOf(Scenario scenario, bool isOneOfSeveral)
    {
        var isOwn = ReferenceEquals(scenario, Scenario);
        var start = (isOwn ? Start : LessonRun.AtStart(Step, scenario)).EndedAt;
        var end = (isOwn ? OwnRun : LessonRun.Play(Step, scenario)).EndedAt;
        return new Scene(scenario)
        {
            Start = start > Instant.Zero ? start : null,
            End = end,
            Pace = PaceOf(scenario, end - start, isOneOfSeveral),
            Subject = Step.View.Subject,
            ShowsExchange = Step.View.ShowsExchange,
            Lens = Step.View.Lens,
            Selected = Step.View.Node,
        };
    }
}
