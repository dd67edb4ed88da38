namespace GossipLab.Teaching.Lessons;

/// <summary>The texts of lessons.</summary>
internal static class LessonText
{
    public const string Name = "Learn";
    public const string All = "All lessons";
    public const string Title = "Learn gossip";
    public const string Intro =
        "Begin with the first story. Then predict what a cluster does, and watch it run. Every answer is measured.";
    public const string Begin = "Start lesson 1";
    public const string Path = "The path after the first story";
    public const string OtherLessons = "More lessons";
    public const string Back = "Back";
    public const string More = "More";
    public const string InLab = "Open in the lab";
    public const string Present = "Present";
    public const string PresentSimulated = "Present with simulated nodes";
    public const string Runs = "Run on the stage";
    public const string AnswerFirst = "Answer the question, and the run plays.";
    public const string Beliefs = "Each row is what one node believes about the others.";
    public const string AllAnswered = "You have answered all questions. To try your own,";
    public const string ToLab = "open the lab";
    public const string Steps = "Lesson steps";
    public const string Step = "Step";
    public const string ChooseNode = "Node";
    public const string Check = "Check";
    public const string NoIdea = "I don't know";
    public const string Embed = "Open this step for embedding";
    public const string OpeningRun = "Opening the run…";
    public const string PlayRun = "Play the run";
    public const string Skip = "Skip to end";
    public const string NextStep = "Next step";
    public const string Next = "Next";
    public const string NextLesson = "Next lesson";
    public const string KeyPoint = "Key point:";
    public const string Outcome = "Your answer and the result";
    public const string You = "You";
    public const string Same = "the same";
    public const string ThisRun = "This run";
    public const string TheseRuns = "These runs";
    public const string RightAnswer = "Right answer";
    public const string Band = "90 % of other runs";
    public const string OtherRunsTitle = "Other runs";
    public const string Pseudocode = "Pseudocode";
    public const string Counting = "counting…";
    public const string Try = "Try it yourself";
    public const string TryAgain = "Try again";
    public const string TryAgainHint = "The same question for a run with other random choices";
    public const string AsBefore = "original run";
    public const string NumberWanted = "Enter a number, for example 8, or choose \"I don't know\".";
    public const string CurveWanted = "Draw your curve, or choose \"I don't know\".";
    public const string AnswerWanted = "Choose an answer, or choose \"I don't know\".";
    public const string NoIdeaVerdict = "Here is what happened.";
    public const string Exact = "Correct.";
    public const string Surprised = "Not this time. Look at what happened.";
    public const string Waiting = "Not in this run. Other runs are being simulated.";
    public const string Progress = "Steps answered";
    public const string DeleteProgress = "Delete my progress";
    public const string NotFound = "Lesson not found";
    public const string NotFoundText = "The link may be old or mistyped.";
    public const string InvalidFiles = "These files could not be used";
    public const string Shaded = "shaded area";
    public const string CurveRight =
        "Correct: each of your points is close to this run or in the range of other runs.";
    public const string EmptyCurve = "Empty grid for the curve";

    public const string PresenterQuestion = "Question";
    public const string PresenterAnswer = "Answer of this run";
    public const string PresenterWhy = "Reason";
    public const string PresenterThen = "Next";
    public const string PresenterOthers = "Other random runs:";
    public const string PresenterEnd = "End";

    public static string PresenterIfSomebodySays(string number) => $"If someone answers {number}";

    public static string PresenterPlace(int step, int steps) => $"Step {step} of {steps}";

    public static string Within(string tolerance) => $"Correct: matches this run within {tolerance}.";

    public static string WrongOrder(string first, string second) =>
        $"Not this time: \"{first}\" comes before \"{second}\".";

    // A verdict says of other runs only what was counted.
    public static string GoodEstimate(string others) => $"Good estimate: this run differed, but {others}.";

    public static string Possible(bool isLow, string others) =>
        $"Too {(isLow ? "low" : "high")} for this run; {others}.";

    public static string OtherNode(string others) => $"It was another node in this run; {others}.";

    public static string OtherRuns(int count, int all, string answer) => $"{count} of {all} other runs gave {answer}";

    public static string OtherRunsNear(int count, int all, string tolerance) =>
        $"{count} of {all} other runs matched your answer within {tolerance}";

    public static string Between(string low, string high) => low == high ? low : $"{low} to {high}";

    public static string SecondsSince(string origin) => $"Timeline in seconds, from: {origin}";

    public static string WithSeed(string title, ulong seed) =>
        FormattableString.Invariant($"{title}: another run (seed {seed})");

    /// <summary>Returns the title of a step of an exercise, in which each student has a seed.</summary>
    public static string WithOwnSeed(string title, ulong seed) =>
        FormattableString.Invariant($"{title}: your run (seed {seed})");

    public static string OfOriginalRun(string explanation) => $"In the original run: {explanation}";

    public static string OfVariation(string original, string change) => $"{OfOriginalRun(original)} Now: {change}.";

    public static string CurveInside(int inside, int all) =>
        $"{inside} of your {all} points {(inside == 1 ? "is" : "are")} close to this run or in the range of other "
        + "runs. Compare the shapes.";

    public static string CurveDescription(string heights) => $"This run's curve: {heights}";

    public static string PointName(string name, string along) => $"{along}: {name}";

    public static string StepName(int number, string title, bool isAnswered) =>
        $"Step {number}: {title}{(isAnswered ? ", answered" : "")}";

    public static string Continue(int number, string title) => $"Continue with lesson {number}: {title}";

    public static string Up(string option) => $"Move up: {option}";

    public static string Down(string option) => $"Move down: {option}";

    public static string OtherSeeds(int count, int wanted) =>
        count < wanted ? $"{count} of {wanted} other random runs" : $"{count} other random runs";

    public static string BandOf(string low, string high) =>
        $"{Between(low, high)} in at least 90 % of runs";

    public static string InAll(string low, string high) => low == high ? $"always {low}" : Between(low, high);

    public static string Either(string one, string other) => $"{one} or {other}";

    public static string Place(int number, int step, int steps) => $"Lesson {number} · step {step} of {steps}";

    public static string ChapterSummary(int minutes, string buildsOn) =>
        buildsOn.Length == 0 ? $"{minutes} min" : $"{minutes} min · builds on {buildsOn}";

    public static string ChapterName(int number) => $"Chapter {number}";

    public static string Given(string answer) => $"Your answer: {answer}";

    public static string Reply(string answer, string reply) => $"You said: {answer.TrimEnd('.')}. {reply}";

    public static string SeeInLab(string scenario) => $"In the lab: {scenario}";

    public static string SceneLabel(string name) => $"Run: {name}";

    /// <summary>Names what the other runs agree with, because the learner's answer can stand between the two.</summary>
    public static string Agreeing(double share, bool hasSeveralRuns)
    {
        var part = share == 1 ? "all" : FormattableString.Invariant($"{100 * share:0.#} %");
        return $"{part} agree with {(hasSeveralRuns ? "the right answer" : "this run")}";
    }

    public static string Meta(int minutes, int steps, int done) =>
        done >= steps ? $"{minutes} min · all {StepsOf(steps)} done"
            : $"{minutes} min · {done} of {StepsOf(steps)}";

    private static string StepsOf(int count) => count == 1 ? "1 step" : $"{count} steps";

    /// <summary>The texts around a story.</summary>
    public static class Stories
    {
        public const string Kind = "Story";
        public const string Start = "Start the story";
        public const string Chapters = "Chapters";
        public const string Nodes = "Kind of nodes";
        public const string Simulated = "Simulated";
        public const string Real = "Real processes";
        public const string UseSimulated = "Use simulated nodes";
        public const string UseReal = "Use real processes";
        public const string RealHint = "Runs the same steps on processes of this machine, which talk over HTTP";
        public const string Choose = "Or select another node on the stage.";
        public const string Optional = "Optional. \"Next\" leaves it out.";
        public const string Terminal = "The same in a terminal";
        public const string NoNode = "No node runs yet.";
        public const string Running = "Watch the stage…";
        public const string Again = "Start again from here";
        public const string Ahead = "Real processes cannot go back in time. The stage shows them as they are now.";
        public const string Skipped = "This step was left out.";
        public const string RealTime = "Real time: these processes cannot be paused or rewound.";
        public const string ToLessons = "On to the lessons";

        /// <summary>Returns the link to the story that follows.</summary>
        public static string NextStory(string title) => $"Next story: {title}";

        public static string Place(int chapter, int step, int steps) => $"Chapter {chapter} · step {step} of {steps}";

        public static string Preparing(int step, int steps, string title) =>
            $"The processes go through the earlier steps first. {step} of {steps}: {title}";

        public static string AtTheEnd(string result) => $"At the end of this step: {result}";

        public static string Failed(string problem) => $"This run went differently: {problem.TrimEnd('.')}.";

        public static string Meta(int minutes, int chapters) =>
            $"{minutes} min · {chapters} {(chapters == 1 ? "chapter" : "chapters")}";
    }

    /// <summary>The texts of the printed handout.</summary>
    public static class Handout
    {
        public const string Open = "Print";
        public const string ToLesson = "Back to lesson";
        public const string Print = "Print";
        public const string File = "Download lesson file";
        public const string Learner = "Name";
        public const string Date = "Date";
        public const string Playing = "Simulating the runs…";
        public const string Read =
            "Each answer was read from a run simulated for this page. The same seed gives the same run again.";

        public static string Answers(string title) => $"Answers: {title}";

        public static string Seed(string seed) => $"seed {seed}";
    }

    /// <summary>The texts for lessons that visitors import.</summary>
    public static class Own
    {
        public const string Title = "Your lessons and stories";
        public const string Text =
            "A lesson or a story is one YAML file. It is tested before it is used, and it is stored only in this "
            + "browser.";
        public const string Example = "Start from a built-in file:";
        public const string Open = "Open or drop a file (.yaml)";
        public const string Busy = "Reading and testing the lesson…";
        public const string Forget = "Delete my lessons";
        public const string Unreadable = "the file could not be read; try again";
        public const string NotKept =
            "This browser did not store the lesson: its storage is full or turned off. Keep the file, and open it "
            + "again next time.";

        public static string Refused(string file) => $"\"{file}\" cannot be used. Nothing was changed.";

        public static string Line(int line) => FormattableString.Invariant($"line {line}:");

        public static string TooMany(int most) => $"at most {most} lessons of your own; delete them first";
    }
}

/// <summary>The test ids of lessons.</summary>
internal static class LessonTestIds
{
    public const string Rail = "lesson";
    public const string Number = "lesson-number";
    public const string Node = "lesson-node";
    public const string OptionPrefix = "lesson-option-";
    public const string Check = "lesson-check";
    public const string NoIdea = "lesson-no-idea";
    public const string TryAgain = "lesson-again";
    public const string Timeline = "lesson-timeline";
    public const string Skip = "lesson-skip";
    public const string Embed = "lesson-embed";
    public const string Next = "lesson-next";
    public const string All = "lesson-all";
    public const string Takeaway = "lesson-takeaway";
    public const string Outcome = "lesson-outcome";
    public const string Field = "lesson-field";
    public const string Verdict = "lesson-verdict";
    public const string Reason = "lesson-reason";
    public const string Fold = "lesson-fold";
    public const string Given = "lesson-given";
    public const string Answer = "lesson-answer";
    public const string Band = "lesson-band";
    public const string Curve = "lesson-curve";
    public const string PointPrefix = "lesson-point-";
    public const string TryPrefix = "lesson-try-";
    public const string CardPrefix = "lesson-card-";
    public const string LearnGoOn = "learn-go-on";
    public const string Forget = "lesson-forget";
    public const string Back = "lesson-back";
    public const string More = "lesson-more";
    public const string InLab = "lesson-in-lab";
    public const string Present = "present-open";
    public const string Counters = "lesson-counters";
    public const string ScenePrefix = "lesson-run-";
    public const string Matrix = "lesson-matrix";
    public const string Story = "story";
    public const string StoryAction = "story-action";
    public const string StoryResult = "story-result";
    public const string StoryProblem = "story-problem";
    public const string StorySkip = "story-skip";
    public const string StoryAgain = "story-again";
    public const string StoryTerminal = "story-terminal";
    public const string StoryWhy = "story-why";
    public const string Outline = "learn-outline";
    public const string StoryChart = "story-chart";
    public const string NextStory = "next-story";
    public const string StoryNext = "story-next";
    public const string StoryBack = "story-back";
    public const string StoryChapterPrefix = "story-chapter-";
    public const string StorySimulated = "story-simulated";
    public const string StoryReal = "story-real";
    public const string StorySwitch = "story-switch";
    public const string OwnStoryExample = "own-story-example";
    public const string Sheet = "lesson-sheet";
    public const string Print = "lesson-print";
    public const string File = "lesson-file";
    public const string SheetPrint = "sheet-print";
    public const string SheetQuestions = "sheet-questions";
    public const string SheetAnswers = "sheet-answers";
    public const string OwnExample = "own-example";
    public const string OwnFile = "own-file";
    public const string OwnNotKept = "own-not-kept";
    public const string OwnErrors = "own-faults";
    public const string OwnList = "own-list";
    public const string OwnForget = "own-forget";
    public const string PresentBoard = "present-board";
    public const string PresentAnswer = "present-answer";
}
