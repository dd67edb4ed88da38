using GossipLab.Labs.Playback;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Simulation.Causes;
using GossipLab.Views.Texts;
using GossipLab.Views.Why;

namespace GossipLab.Screens.Parts;

/// <summary>The answer to "Why?" as a list, in place of the text beside the stage.</summary>
/// <param name="host">Replays the run.</param>
internal sealed class WhyAnswer(ScreenHost host) : IDisposable
{
    private WhyRun? _run;
    private IReadOnlyList<CauseQuestion> _offered = [];
    private bool _isInformed;

    public bool IsOpen => _run is not null;

    /// <summary>Names the question, for <see cref="SitePage.Place"/>; empty while none is open.</summary>
    public string Place => _run is null ? "" : WhyText.Title(_run.Question);

    public static ButtonBlock CloseButton => Blocks.Button(WhyTestIds.Close, WhyText.Close, SiteAction.Why);

    private List<CauseQuestion> Others => _run is null ? [] :
    [
        .. WhyText.OthersOf(_run, _isInformed).Concat(_offered).Distinct().Where(other => other != _run.Question),
    ];

    /// <summary>Answers the first of some questions about the moment of a view, and offers the others.</summary>
    public Task AskAsync(LabView view, params IReadOnlyList<CauseQuestion> questions)
    {
        _offered = [.. questions.Where(one => view.Scenario.Payload is null
            || one.Kind is not (CauseQuestionKind.Value or CauseQuestionKind.NotInformed))];
        _isInformed = questions.Where(one => one.Kind == CauseQuestionKind.Value)
            .Any(one => WhyQuestion.IsInformed(view, one.Node));
        return AnswerAsync(new WhyMoment(view.Scenario, view.Timeline.Branch.Id, view.Now, view.Event), questions[0]);
    }

    /// <summary>Carries out a request about the open answer; any other one has no effect.</summary>
    public async Task HandleAsync(SiteRequest request)
    {
        switch (request.Action)
        {
            case SiteAction.AskOther
                when _run is { } run && Others.ElementAtOrDefault((int)request.Number) is { } other:
                await AnswerAsync(run.Moment, other);
                break;
            case SiteAction.SearchMore when _run is { } run:
                await run.SearchAsync();
                break;
        }
    }

    public List<PageBlock> Describe()
    {
        if (_run is not { } run)
        {
            return [];
        }

        var others = Others.Select((other, index) =>
            new ButtonBlock(WhyText.Title(other), new(SiteAction.AskOther) { Number = index }) { Style = "pill" });
        var status = run.Stage switch
        {
            WhyStage.Playing => WhyText.Playing(WhyText.Percent(run.Progress)),
            WhyStage.Nothing => WhyText.Nothing,
            _ => "",
        };
        return Blocks.Of(
        [
            Blocks.Heading(WhyText.Title(run.Question)),
            Blocks.Text(WhyText.AskedAt(TimeText.Of(run.Moment.At)), "note"),
            new TextBlock(status) { IsStatus = true },
            .. run.WhyNot is { } not ? Describe(not) : [],
            .. run.Graph is { } graph ? Describe(run.Question, graph) : [],
            .. run.Stage == WhyStage.Answered ? DescribeChanges(run) : [],
            run.Stage == WhyStage.Playing ? null : Blocks.Group("row", others) with { Label = WhyText.Others },
        ]);
    }

    /// <summary>Closes the answer, and ends its work.</summary>
    public void Dispose()
    {
        _run?.Dispose();
        _run = null;
    }

    private static List<PageBlock> Describe(WhyNotAnswer answer) => Blocks.Of(
    [
        new TextBlock(answer.Text) { Id = WhyTestIds.Not },
        answer.ProbabilityOfNone is null ? null : DescribeModel(answer),
        answer.OpportunityCount == 0
            ? null : new TextBlock(WhyText.Opportunities(Numbers.Of(answer.OpportunityCount))) { Level = 2 },
        .. answer.Opportunities.Select(one => Blocks.Text(
            $"{TimeText.Of(one.At)}: {one.Text}: {one.Result}{(one.IsOpen ? WhyText.StillOpen : "")}", "small")),
    ]);

    private static List<PageBlock> Describe(CauseQuestion question, CauseGraph graph) => Blocks.Of(
    [
        Blocks.Text(UiSentence.Of(graph.Root.Text), "semibold"),
        graph.Summary.Count > 0 ? new TextBlock(WhyText.SummaryOf(graph)) { Id = WhyTestIds.Summary } : null,
        .. graph.Contributions.Select(line => Blocks.Text(UiSentence.Of(line), "small")),
        Blocks.Text(graph.Path.Count > 1 ? WhyText.PathOf(question, graph) : null),
        graph.ActualState.Length > 0 ? DescribeTruth(graph) : null,
        .. graph.LaterRefutations.Select(line => Blocks.Text(WhyText.Since(line), "note")),
        Blocks.Group("causes", CauseOutline.Of(graph).Select(line => Describe(line, graph)))
            with { Id = WhyTestIds.Lines },
        Blocks.Text(graph.IsTruncated ? WhyText.Truncated : null, "note"),
    ]);

    private static TextBlock DescribeModel(WhyNotAnswer answer) => new(
    [
        new(WhyText.Model, "tag"), new($" {WhyText.NoneSoFar(answer)} "),
        new(answer.Model.Length > 0 ? UiSentence.Of(answer.Model) : ""),
    ]);

    private static TextBlock DescribeTruth(CauseGraph graph) => new(WhyText.TruthOf(graph))
    {
        Id = WhyTestIds.Truth,
        Style = graph.IsOrWasFalse ? "callout error" : "callout holds",
    };

    private static GroupBlock Describe(OutlineLine line, CauseGraph graph) => Blocks.Group($"cause depth-{line.Depth}",
    [
        new TextBlock([new(WhyText.SignOf(line.Node.Form), "sign muted"), new(UiSentence.Of(line.Node.Text))]),
        .. line.Details.Select(detail => Blocks.Text(UiSentence.Of(detail), "note")),
        Blocks.Text(line.Needs > 1 ? WhyText.SeveralCausesOf(graph) : null, "note"),
    ]);

    private static List<PageBlock> DescribeChanges(WhyRun run) => Blocks.Of(
    [
        new TextBlock(WhyText.WhatIf) { Level = 2 },
        new TextBlock(WhyText.StatusOf(run)) { Id = WhyTestIds.WhatIfStatus, Style = "note" },
        .. WhyText.GroupsOf(run).Select(group => Blocks.Group("stack",
            [new TextBlock(group.Heading) { Level = 3 }, .. group.Results.Select(result => Describe(run, result))])),
        run.IsSearching || run.Results.Count == run.Candidates
            ? null : Blocks.Button(WhyTestIds.WhatIfMore, WhyText.Continue, SiteAction.SearchMore),
    ]);

    private static TextBlock Describe(WhyRun run, Counterfactual result) =>
        new([new($"{WhyText.SentenceOf(run, result)} "), new(WhyText.Verified, "tag")]);

    private Task AnswerAsync(WhyMoment moment, CauseQuestion question)
    {
        Dispose();
        _run = new WhyRun(host.Runs, moment, question, host.Changed);
        host.Changed();
        return _run.AnswerAsync();
    }
}
