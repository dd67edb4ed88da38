using System.Globalization;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Items;
using GossipLab.Views.Texts;

namespace GossipLab.Views.Why;

/// <summary>The texts of the "Why?" dialog, and its questions in plain words.</summary>
internal static class WhyText
{
    public const string Event = "Why did this happen?";
    public const string Message = "Why was this message sent, and what was its effect?";
    public const string Nothing = "No event on record explains this: it happened too long ago, or not at all.";
    public const string Graph = "Graph of causes";
    public const string GraphHint =
        "Causes on the left lead to the event in question on the right; the list shows the same";
    public const string ToldBy = "told by";
    public const string Unconfirmed = "Happened, but is not shown to be a cause";
    public const string Confirmed = "A re-run without it has another outcome";
    public const string Others = "Related questions";
    public const string ShowAll = "Show all causes";
    public const string ShowNearest = "Show only the nearest causes";
    public const string WasFalse = "The verdict was wrong.";
    public const string WasTrue = "The verdict was right.";
    public const string IsOutdated = "The belief is out of date.";
    public const string Truncated =
        "Earlier causes are left out: the answer has reached its maximum length, or the record does not show them.";
    public const string WhatIf = "What would have changed it";
    public const string Prevents = "Prevents it";
    public const string ChangesItsWay = "Changes when or how the message gets there";
    public const string BringsMessage = "Brings the message";
    public const string ChangesNumbers = "Changes the estimate or the truth";
    public const string Moves = "Only moves it to another time";
    public const string Verified = "verified by re-run";
    public const string Branch = "Open as branch";
    public const string BranchHint = "Opens a branch of this run with only this change";
    public const string OpenRun = "Open as run";
    public const string Stop = "Stop";
    public const string Continue = "Continue";
    public const string NothingToTry = "Nothing to try: the answer names no fault or setting that could be changed.";
    public const string Model = "model";
    public const string StillOpen = " (it may still arrive)";
    public const string Close = "Close";

    public static string Belief(string node, string subject) => $"Why does {node} believe this about {subject}?";

    public static string Value(string node) => $"Why does {node} hold this value?";

    public static string NotInformed(string node) => $"Why does {node} not hold the newest value yet?";

    public static string NotDead(string node, string subject) => $"Why does {node} not believe {subject} dead?";

    public static string NotCleared(string node, string subject) =>
        $"Why does {node} not believe {subject} alive?";

    public static string Item(string node, string key) => $"Why is key {key} in this state at {node}?";

    public static string MissingItem(string node, string key) => $"Why is {node} not up to date for key {key}?";

    public static string LostWrite(string node, string key, string moment) =>
        $"Why was {node}'s write of {key} at {moment} lost?";

    public static string Delivery(string node, string message) => $"When and why did {node} get message {message}?";

    public static string MissingMessage(string node, string message) => $"Why does {node} lack message {message}?";

    public static string Estimate(string node) => $"Why does {node} have this estimate?";

    public static string AskedAt(string moment) =>
        $"Asked at {moment}. The run is replayed separately from the lab.";

    public static string Playing(string share) => $"Replaying the run: {share}";

    public static string Truth(string moment, string truth) => $"Truth at {moment}: {truth}.";

    public static string Since(string line) => $"Since then: {line}.";

    public static string Tried(string tried, string all, string flips, string effect) =>
        $"{tried} of {all} changes tried, each in a run of its own; {flips} {effect}.";

    public static string Never(CauseQuestion question, MemberState? belief) => belief switch
    {
        MemberState.Dead => $"{question.Node} never believes {question.Subject} dead",
        MemberState.Suspect => $"{question.Node} never suspects {question.Subject}",
        _ => $"{question.Node} never forms this belief about {question.Subject}",
    };

    public static string NoChange(string count) => $"{count} would have changed nothing alone";

    public static string NoneSoFar(WhyNotAnswer answer) => answer.ProbabilityOfNone is { } chance
        ? $"The chance that {answer.None} so far is {Percent(chance)}." : "";

    public static string Opportunities(string count) => $"Events that could have caused it ({count})";

    /// <summary>Returns the text of a question.</summary>
    public static string Title(CauseQuestion question)
    {
        var node = question.Node.ToString();
        var subject = question.Subject.ToString();
        var key = ItemNames.Of(question.Item ?? 0);
        return question.Kind switch
        {
            _ when question.Write is { } write => LostWrite(node, key, TimeText.Of(write.At)),
            CauseQuestionKind.Item => Item(node, key),
            CauseQuestionKind.MissingItem => MissingItem(node, key),
            CauseQuestionKind.Delivery => Delivery(node, Numbers.Of(question.Number)),
            CauseQuestionKind.MissingMessage => MissingMessage(node, Numbers.Of(question.Number)),
            CauseQuestionKind.Estimate => Estimate(node),
            CauseQuestionKind.Belief => Belief(node, subject),
            CauseQuestionKind.Value => Value(node),
            CauseQuestionKind.Event => Event,
            CauseQuestionKind.Message => Message,
            CauseQuestionKind.NotInformed => NotInformed(node),
            CauseQuestionKind.NotDead => NotDead(node, subject),
            _ => NotCleared(node, subject),
        };
    }

    /// <summary>Returns the label of the button that asks a question about a key.</summary>
    public static string LabelOf(CauseQuestion question) => question.Kind switch
    {
        CauseQuestionKind.MissingItem => "Why not?",
        CauseQuestionKind.LostWrite => "Why lost?",
        _ => UiText.Why.Ask,
    };

    /// <summary>Returns the words above several causes of one effect.</summary>
    public static string SeveralCausesOf(CauseGraph graph) =>
        graph.HasPossibleCauses ? "each of these may have contributed:" : "because of all of these:";

    /// <summary>Returns the nodes over which an update or a message of a broadcast came.</summary>
    public static string PathOf(CauseQuestion question, CauseGraph graph)
    {
        var subject = question.IsAboutBroadcast ? "message" : "update";
        return $"The {subject} went {string.Join(" → ", graph.Path)}.";
    }

    /// <summary>Returns the short answer as one paragraph; empty if there is none.</summary>
    public static string SummaryOf(CauseGraph graph) => string.Join(' ', graph.Summary.Select(UiSentence.Of));

    /// <summary>Returns the changes that prevent the result, and then those that only shift its time.</summary>
    public static IEnumerable<(string Heading, List<Counterfactual> Results)> GroupsOf(WhyRun run) => run.Results
        .Where(result => result.Flips)
        .GroupBy(result => result.Prevents)
        .OrderByDescending(group => group.Key)
        .Select(group => (HeadingOf(run, prevents: group.Key), group.ToList()));

    // "Prevents it" would read as if the node did not get the message.
    private static string HeadingOf(WhyRun run, bool prevents) => prevents switch
    {
        false => Moves,
        true when run.Question.Kind == CauseQuestionKind.Delivery => ChangesItsWay,
        true when run.Question.Kind == CauseQuestionKind.MissingMessage => BringsMessage,
        true when run.Question.Kind == CauseQuestionKind.Estimate => ChangesNumbers,
        true => Prevents,
    };

    /// <summary>Returns how many changes were tried.</summary>
    public static string StatusOf(WhyRun run)
    {
        if (run.Candidates == 0)
        {
            return NothingToTry;
        }

        var flips = Numbers.Of(run.Results.Count(result => result.Prevents));
        var effect = run.Question.Kind switch
        {
            CauseQuestionKind.Delivery => "changed its time or way",
            CauseQuestionKind.MissingMessage => "brought the message",
            CauseQuestionKind.Estimate => "changed the numbers",
            _ => "prevented it",
        };
        return Tried(Numbers.Of(run.Results.Count), Numbers.Of(run.Candidates), flips, effect);
    }

    /// <summary>Returns a change and its effect.</summary>
    public static string SentenceOf(WhyRun run, Counterfactual result)
    {
        if (run.Question.Kind != CauseQuestionKind.Belief && result.Recurrences.Count == 0)
        {
            return UiSentence.Of($"{result.Change.Text}: {result.Outcome}");
        }

        var effect = result.Prevents
            ? Never(run.Question, run.Graph?.Root.Belief)
            : $"it happens {result.Recurrence(run.Moment.At)}; {result.Outcome}";
        return UiSentence.Of($"{result.Change.Text}: {effect}");
    }

    /// <summary>Returns the true state at the time of the result, and whether a verdict was and is right.</summary>
    public static string TruthOf(CauseGraph graph)
    {
        var verdict = graph switch
        {
            { IsFalse: true, Root.Form: CauseForm.Start } => IsOutdated,
            { IsFalse: false, Root.Form: CauseForm.Start } => "The belief is right.",
            { IsFalse: true } => WasFalse,
            { SuspectedTooEarlyAt: { } began } =>
                $"The verdict was right, but the suspicion began at {TimeText.Of(began)}, while it was still running.",
            { IsFalse: false } => WasTrue,
            _ => "",
        };
        var then = $"{Truth(TimeText.Of(graph.Root.At), graph.ActualState)} {verdict}".TrimEnd();
        return graph.OutdatedBy is var (now, state) ? $"{then} {Truth(TimeText.Of(now), state)} {IsOutdated}" : then;
    }

    /// <summary>Returns the sign before a cause in a list.</summary>
    public static string SignOf(CauseForm form) => form switch
    {
        CauseForm.Message => "✉",
        CauseForm.Absence => "∅",
        CauseForm.Command => "●",
        CauseForm.More => "…",
        _ => "◂",
    };

    /// <summary>Returns a share in percent, with at most one decimal.</summary>
    public static string Percent(double share) => share is > 0 and < 0.001
        ? "less than 0.1 %" : (100 * share).ToString("0.#", CultureInfo.InvariantCulture) + " %";

    /// <summary>Returns the questions that are offered beside an answer.</summary>
    /// <param name="run">The question and its answer.</param>
    /// <param name="isInformed">Whether the node is known to lack no newer value.</param>
    public static IReadOnlyList<CauseQuestion> OthersOf(WhyRun run, bool isInformed) => run.Graph?.Related is { } all
        ? [.. all.Where(other => other != run.Question)] : RelatedTo(run.Question, run.Graph?.Root.Belief, isInformed);

    /// <summary>Returns related questions about the same nodes, without those that the answer contradicts.</summary>
    /// <param name="question">The question that was answered.</param>
    /// <param name="belief">What the node believes about the subject; null if that is unknown.</param>
    /// <param name="isInformed">Whether the node is known to lack no newer value.</param>
    public static IReadOnlyList<CauseQuestion> RelatedTo(
        CauseQuestion question, MemberState? belief = null, bool isInformed = false)
    {
        CauseQuestion[] all = question.Kind switch
        {
            CauseQuestionKind.Belief or CauseQuestionKind.NotDead or CauseQuestionKind.NotCleared =>
            [
                CauseQuestion.OfBelief(question.Node, question.Subject),
                CauseQuestion.OfNotDead(question.Node, question.Subject),
                CauseQuestion.OfNotCleared(question.Node, question.Subject),
            ],
            CauseQuestionKind.Value when isInformed => [],
            CauseQuestionKind.Value or CauseQuestionKind.NotInformed =>
                [CauseQuestion.OfValue(question.Node), CauseQuestion.OfNotInformed(question.Node)],
            _ => [],
        };
        return [.. all.Where(other => other != question && (other.Kind, belief) is not
            ((CauseQuestionKind.NotDead, MemberState.Dead) or (CauseQuestionKind.NotCleared, MemberState.Alive)))];
    }
}

/// <summary>The test ids of the "Why?" dialog.</summary>
internal static class WhyTestIds
{
    public const string Why = "why";
    public const string Graph = "why-graph";
    public const string Lines = "why-lines";
    public const string Path = "why-path";
    public const string Summary = "why-summary";
    public const string Contributions = "why-contributions";
    public const string Truth = "why-truth";
    public const string Unfold = "why-unfold";
    public const string Not = "why-not";
    public const string OtherPrefix = "why-other-";
    public const string Close = "why-close";
    public const string WhatIf = "what-if";
    public const string WhatIfStatus = "what-if-status";
    public const string WhatIfStop = "what-if-stop";
    public const string WhatIfMore = "what-if-more";
    public const string WhatIfFlip = "what-if-flip";
    public const string WhatIfBranch = "what-if-branch";

    /// <summary>Returns the end of the test id of a key's button, for example <c>f-MissingItem</c>.</summary>
    public static string OfKey(CauseQuestion question) => $"{ItemNames.Of(question.Item ?? 0)}-{question.Kind}";
}
