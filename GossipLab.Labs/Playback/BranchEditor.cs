using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>Carries out the requests that create, rename and delete branches, when the player has arrived.</summary>
/// <param name="player">The player of the run.</param>
internal readonly struct BranchEditor(LabPlayer player)
{
    private static readonly TimeSpan Tick = TimeSpan.FromMicroseconds(1);
    private static readonly Refusal NoRoom = new(RefusalKind.Full, LabRun.TooManyBranches);

    private LabRun Run => player.Run;

    public Refusal? Fork()
    {
        if (!Run.History.CanFork)
        {
            return NoRoom;
        }

        player.Apply(new Pause());
        Run.Fork();
        return null;
    }

    public Refusal? Fork(ForkWithChange request)
    {
        var (id, change, at) = request;
        var run = Run;
        var history = run.History;
        if (!change.FitsBranch || run.FindBranch(id) is not { } branch)
        {
            return new Refusal(RefusalKind.Invalid, "this change needs a new run, not a branch of this one");
        }

        if (!history.CanFork)
        {
            return NoRoom;
        }

        run.Cue = null;
        player.Begin(Jump.Through(
            history, at, () => history.BeginJump(branch, Destination.To(change.From - Tick)), ForkAndGoOn));
        return null;

        void ForkAndGoOn()
        {
            run.Fork(change.Text, change.ApplyTo(history.ScenarioOf(branch)).Commands);
            history.BeginJump(history.Branch, Destination.To(at));
        }
    }

    public Refusal? Fork(ForkWithCommands request)
    {
        if (!Run.History.CanFork)
        {
            return NoRoom;
        }

        var now = Run.Cluster.Now;
        var at = now + Tick;
        Run.Fork(request.Name,
        [
            .. Run.Cluster.Scenario.Commands.Where(timed => timed.At <= now),
            .. request.Now.Select(command => new TimedCommand(at, command)),
            .. request.Planned.Where(timed => timed.At > at),
        ]);
        return null;
    }

    public Refusal? Rename(RenameBranch request)
    {
        if (!Branch.IsName(request.Name))
        {
            var text = FormattableString.Invariant($"a name has 1 to {Branch.MaxNameLength} characters");
            return new Refusal(RefusalKind.Invalid, text);
        }

        if (Run.FindBranch(request.Id) is { } branch)
        {
            Run.History.Rename(branch, request.Name);
        }

        return null;
    }

    public void Delete(int id)
    {
        if (Run.FindBranch(id) is not { Parent: { } parent } branch)
        {
            return;
        }

        if (branch == Run.History.Branch)
        {
            player.Begin(parent, Destination.To(branch.ForkedAt));
        }

        Run.Delete(branch);
    }
}
