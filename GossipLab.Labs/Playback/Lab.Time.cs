using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <content>Travel in time, and the branches of the run.</content>
public sealed partial class Lab
{
    private bool _resumes;

    /// <summary>Plays at the given pace up to a moment, and pauses there.</summary>
    public ValueTask PlayToAsync(Instant end, Pace pace) => DoAsync(() => _player.PlayTo(end, pace));

    /// <summary>Goes one step back and pauses; the inverse of a step forward.</summary>
    public ValueTask StepBackAsync(StepKind kind) =>
        GoAsync(() => _player.StepBack(kind, Prober));

    /// <summary>
    /// Goes to a moment of the current branch and pauses. Moments outside the branch are limited to its start and its
    /// end.
    /// </summary>
    public ValueTask ScrubAsync(Instant at) => GoAsync(() =>
    {
        var edge = _run.History.Branch.Edge;
        _player.Travel(_run.History.Branch, at < edge.At ? Destination.To(at) : Destination.To(edge));
    });

    /// <summary>
    /// Goes to the end of the current branch. Time runs again there if it ran before the visitor left the end.
    /// </summary>
    public ValueTask GoLiveAsync() => GoAsync(() =>
    {
        _player.Travel(_run.History.Branch, Destination.To(_run.History.Branch.Edge));
        _resumes = _player is { WasPlaying: true, IsManual: false };
    });

    /// <summary>Goes to the same moment in another branch, or to the closest moment that the branch has.</summary>
    public ValueTask GoToBranchAsync(int id) => GoAsync(() =>
    {
        if (FindBranch(id) is { } branch)
        {
            var shown = BranchView.Of(branch).Edge;
            var now = _run.Cluster.Now;
            _player.Travel(branch, now < shown ? Destination.To(now)
                : branch.Edge.At >= branch.ForkedAt ? Destination.To(branch.Edge) : Destination.To(branch.ForkedAt));
        }
    });

    /// <summary>Creates a branch at the present moment, without any new command.</summary>
    /// <returns>Null, or the reason why no branch can be created.</returns>
    public ValueTask<string?> ForkAsync() => DoAsync(() =>
    {
        if (!_run.History.CanFork)
        {
            return LabRun.TooManyBranches;
        }

        _player.CancelSeek();
        _player.IsPlaying = false;
        _run.Fork();
        return null;
    });

    /// <summary>Renames a branch.</summary>
    /// <returns>Null, or the error in the name.</returns>
    public ValueTask<string?> RenameBranchAsync(int id, string name) => DoAsync(() =>
    {
        if (!Branch.IsName(name))
        {
            return FormattableString.Invariant($"a name has 1 to {Branch.MaxNameLength} characters");
        }

        if (FindBranch(id) is { } branch)
        {
            _run.History.Rename(branch, name);
        }

        return null;
    });

    /// <summary>Deletes a branch. If it is the current one, its parent is shown first.</summary>
    public ValueTask DeleteBranchAsync(int id) => DoAsync(() =>
    {
        if (FindBranch(id) is not { Parent: { } parent } branch)
        {
            return;
        }

        var isShown = branch == _run.History.Branch;
        if (isShown)
        {
            _player.Travel(parent, Destination.To(branch.ForkedAt));
        }

        _run.Delete(branch);
        if (isShown)
        {
            ContinueTravel();
        }
    });

    /// <summary>Returns the run with the commands of all its branches, to save it.</summary>
    public ValueTask<Scenario> ToScenarioAsync() => DoAsync(() => _run.History.ToScenario());

    /// <summary>Returns what is needed to open the lab again; null during a jump, and if the lab is closed.</summary>
    public async ValueTask<SavedLab?> SaveAsync()
    {
        try
        {
            return await _pump.AskAsync(() => _player.IsTraveling ? null : Save()).ConfigureAwait(false);
        }
        catch (LabLimitException)
        {
            return null;
        }
    }

    /// <summary>Returns the runs of a branch and of its parent for a comparison; null for the first branch.</summary>
    public ValueTask<BranchPair?> PairAsync(int id) => DoAsync(() => FindBranch(id) is { Parent: { } parent } branch
        ? new BranchPair(BranchView.Of(branch), _run.History.ScenarioOf(branch), _run.History.ScenarioOf(parent),
            BranchView.Of(parent).Edge)
        : null);

    private Branch? FindBranch(int id) => _run.History.Branches.FirstOrDefault(branch => branch.Id == id);

    private SavedLab Save()
    {
        var history = _run.History;
        return new SavedLab(_run.Options, history.ToScenario(), new SavedPlayback(
            [.. history.Branches.Select(branch => SavedPosition.Of(branch.Edge))],
            history.Branches.TakeWhile(branch => branch != history.Branch).Count(), SavedPosition.Of(history.Position),
            _player.IsPlaying, _player.Pace, _views.Selected?.Index, _run.Lens?.Index, _run.Rules.CustomConditions,
            _run.Rules.PausesOnViolation));
    }

    private void Restore(SavedPlayback saved)
    {
        _views.Selected = saved.Selected is { } selected ? new NodeId(selected) : null;
        _run.Lens = saved.Lens is { } lens ? new NodeId(lens) : null;
        _run.Rules.PausesOnViolation = saved.PausesOnViolation;
        foreach (var rule in saved.Rules)
        {
            _run.Rules.Add(rule);
        }
    }

    private ValueTask GoAsync(Action begin) => IsShared ? default : new(_pump.AskAsync(() =>
    {
        _resumes = false;
        begin();
        _isDirty = true;
        _seenAt = Wall;
        ContinueTravel();
        return true;
    }).AsTask());

    private void ContinueTravel()
    {
        _player.ContinueSeek(_maxIntentTime);
        if (_player.IsTraveling)
        {
            PublishProgress();
        }
        else
        {
            CompleteTravel();
        }
    }

    // Every viewer needs a snapshot, because the state drawn on the stage belongs to another moment.
    private void CompleteTravel()
    {
        _run.Flights.Clear();
        _viewers.Restart();
        _captionWriter.Skip(_run.Narrator);
        _isDirty = true;
        if (_resumes)
        {
            _resumes = false;
            _player.IsPlaying = true;
        }

        ShowView();
    }

    // During a jump the cluster is at an intermediate moment. The view keeps the old state and shows the progress.
    private void PublishProgress()
    {
        _view = _view with
        {
            Status = LabStatus.Seeking,
            Timeline = _view.Timeline with { Progress = _run.History.Progress },
        };
        _subscribers.Notify();
    }
}

/// <summary>A branch and its parent, for a comparison.</summary>
public sealed record BranchPair(BranchView Branch, Scenario Run, Scenario ParentRun, Instant ParentEdge);
