using System.Diagnostics;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Views.Why;

/// <summary>The stages of an answer.</summary>
public enum WhyStage
{
    /// <summary>The run is being replayed.</summary>
    Playing,

    /// <summary>The answer is available.</summary>
    Answered,

    /// <summary>No recorded event matches the question.</summary>
    Nothing,
}

/// <summary>
/// A question and its answer. Replays the run apart from the lab, then plays variations of it that might have altered
/// the result. Stops when it is disposed.
/// </summary>
public sealed class WhyRun : IDisposable
{
    /// <summary>Duration of the search for changes before the visitor is asked whether to continue.</summary>
    public static readonly TimeSpan Budget = TimeSpan.FromSeconds(2);

    private readonly VisitorRuns _runs;
    private readonly Action _changed;
    private readonly CancellationTokenSource _closing = new();
    private readonly CancellationToken _closed;
    private Inquiry _inquiry;
    private CounterfactualSearch? _search;
    private volatile bool _isStopped;

    /// <summary>Prepares the question without playing anything.</summary>
    public WhyRun(VisitorRuns runs, WhyMoment moment, CauseQuestion question, Action changed)
    {
        _runs = runs;
        Moment = moment;
        _changed = changed;
        _closed = _closing.Token;
        _inquiry = new Inquiry(moment.Scenario, question, moment.At, moment.Event);
    }

    /// <summary>The simulated time and branch that the question refers to.</summary>
    public WhyMoment Moment { get; }

    /// <summary>The question. With many keys, one about a key takes the place of one about the value.</summary>
    public CauseQuestion Question => _inquiry.Question;

    /// <summary>The stage of the answer.</summary>
    public WhyStage Stage { get; private set; }

    /// <summary>The replayed share of the run, from 0 to 1.</summary>
    public double Progress { get; private set; }

    /// <summary>The explanation; null until it is available.</summary>
    public CauseGraph? Graph { get; private set; }

    /// <summary>The reason why an expected event has not happened; null for other questions.</summary>
    public WhyNotAnswer? WhyNot { get; private set; }

    /// <summary>The results of the changes tried so far.</summary>
    public IReadOnlyList<Counterfactual> Results { get; private set; } = [];

    /// <summary>Number of changes that can be tried.</summary>
    public int Candidates => _search?.Candidates.Count ?? 0;

    /// <summary>Whether changes are being tried now.</summary>
    public bool IsSearching { get; private set; }

    /// <summary>Replays the run, sets the answer, and tries changes until the time budget is used up.</summary>
    /// <exception cref="OperationCanceledException">The question was disposed.</exception>
    public async Task AnswerAsync()
    {
        await _runs.PlayAsync(_inquiry.Play, ShowProgress, _closed);
        if (_inquiry.FindReplacement() is { } replacement)
        {
            _inquiry = new Inquiry(Moment.Scenario, replacement, Moment.At, Moment.Event);
            await _runs.PlayAsync(_inquiry.Play, ShowProgress, _closed);
        }

        await _runs.AnswerAsync(Explain, _closed);
        Stage = Graph is null && WhyNot is null ? WhyStage.Nothing : WhyStage.Answered;
        _changed();
        await SearchAsync();
    }

    /// <summary>Tries further changes until the time budget is used up.</summary>
    /// <exception cref="OperationCanceledException">The question was disposed.</exception>
    public async Task SearchAsync()
    {
        if (IsSearching || _search is not { IsDone: false } search)
        {
            return;
        }

        IsSearching = true;
        _isStopped = false;
        var start = Stopwatch.GetTimestamp();
        await _runs.PlayAsync(
            goesOn => search.Continue(goesOn) || _isStopped || Stopwatch.GetElapsedTime(start) >= Budget,
            ShowProgress, _closed);
        IsSearching = false;
        ShowProgress();
    }

    /// <summary>Stops trying changes. The search can be resumed.</summary>
    public void Stop() => _isStopped = true;

    /// <inheritdoc/>
    public void Dispose()
    {
        if (!_closed.IsCancellationRequested)
        {
            _closing.Cancel();
            _closing.Dispose();
        }
    }

    private bool Explain(Func<bool> isCancelled)
    {
        Graph = _inquiry.Explain();
        WhyNot = _inquiry.ExplainNot();
        var isAboutState = Question.Kind is not (CauseQuestionKind.Message or CauseQuestionKind.Event);
        _search = isAboutState && (Graph is not null || WhyNot is not null)
            ? new CounterfactualSearch(_inquiry, Graph, WhyNot) : null;
        return true;
    }

    private void ShowProgress()
    {
        Progress = _inquiry.Progress;
        Results = [.. _search?.Results ?? []];
        _changed();
    }
}

/// <summary>The point in a run that a question refers to.</summary>
/// <param name="Scenario">The scenario of the run in its branch.</param>
/// <param name="Branch">The identifier of the branch.</param>
/// <param name="At">The simulated time.</param>
/// <param name="Event">The number of events up to this point.</param>
public sealed record WhyMoment(Scenario Scenario, int Branch, Instant At, long Event);
