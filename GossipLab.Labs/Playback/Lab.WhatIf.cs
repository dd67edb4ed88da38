using GossipLab.Core.Primitives;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <content>Branches with one change, for what-if questions.</content>
public sealed partial class Lab
{
    /// <summary>
    /// Creates a branch that differs from another one by a single change, and goes to a moment of it.
    /// </summary>
    /// <param name="id">The id of the branch to copy.</param>
    /// <param name="change">The change. It must be possible in a branch (<see cref="RunChange.FitsBranch"/>).</param>
    /// <param name="until">The moment to go to.</param>
    /// <returns>Null, or the reason why the branch cannot be created.</returns>
    public async ValueTask<string?> BranchAsync(int id, RunChange change, Instant until)
    {
        ArgumentNullException.ThrowIfNull(change);
        if (IsShared)
        {
            return SharedText;
        }

        var error = await _pump.AskAsync(() => CreateBranch(id, change, until)).ConfigureAwait(false);
        return error;
    }

    /// <summary>
    /// Creates a branch at the present moment, carries out commands there at once, and replaces the planned ones.
    /// </summary>
    /// <param name="name">The name of the branch.</param>
    /// <param name="changes">The commands to carry out now.</param>
    /// <param name="planned">Commands with their times; those in the past are ignored.</param>
    /// <returns>Null, or the reason why the branch cannot be created.</returns>
    public async ValueTask<string?> ContinueAsync(
        string name, IReadOnlyList<ClusterCommand> changes, IReadOnlyList<TimedCommand> planned) =>
        IsShared ? SharedText : await _pump.AskAsync(() => Continue(name, changes, planned)).ConfigureAwait(false);

    private string? Continue(
        string name, IReadOnlyList<ClusterCommand> changes, IReadOnlyList<TimedCommand> planned)
    {
        if (!_run.History.CanFork)
        {
            return LabRun.TooManyBranches;
        }

        _player.CancelSeek();
        var now = _run.Cluster.Now;
        var at = now + TimeSpan.FromMicroseconds(1);
        _run.Fork(name,
        [
            .. _run.Cluster.Scenario.Commands.Where(timed => timed.At <= now),
            .. changes.Select(command => new TimedCommand(at, command)),
            .. planned.Where(timed => timed.At > at),
        ]);
        _isDirty = true;
        _seenAt = Wall;
        return null;
    }

    private string? CreateBranch(int id, RunChange change, Instant until)
    {
        if (!change.FitsBranch || FindBranch(id) is not { } branch)
        {
            return "this change needs a new run, not a branch of this one";
        }

        if (!_run.History.CanFork)
        {
            return LabRun.TooManyBranches;
        }

        _player.CancelSeek();
        _player.IsPlaying = false;
        _resumes = false;
        _run.Cue = null;
        _run.History.Travel(branch, Destination.To(change.From - TimeSpan.FromMicroseconds(1)));
        _run.Fork(change.Text, change.ApplyTo(_run.History.ScenarioOf(branch)).Commands);
        _player.Travel(_run.History.Branch, Destination.To(until));
        _isDirty = true;
        _seenAt = Wall;
        ContinueTravel();
        return null;
    }
}
