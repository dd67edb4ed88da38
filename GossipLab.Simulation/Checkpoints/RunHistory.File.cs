using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checkpoints;

/// <content>
/// The branches of the scenario file. A branch is opened when the run of its parent passes the time at which they fork.
/// </content>
public sealed partial class RunHistory
{
    private readonly List<WaitingBranch> _unopenedBranches = [];

    /// <summary>Called with each branch of the scenario when it is opened.</summary>
    public Action<Branch>? BranchOpened { get; set; }

    /// <summary>Number of branches of the scenario that are not open yet.</summary>
    public int UnopenedBranchCount => _unopenedBranches.Count;

    /// <summary>
    /// Whether a new command extends the current branch: the run is at its end, and no unopened branch forks from it.
    /// </summary>
    public bool CanExtendBranch => IsAtEdge && !_unopenedBranches.Exists(branch => branch.Parent == Branch);

    /// <summary>Returns the run with all its branches as a scenario.</summary>
    public Scenario ToScenario()
    {
        var branches = new List<ScenarioBranch>();
        foreach (var branch in _branches.Skip(1))
        {
            branches.Add(new ScenarioBranch
            {
                Name = branch.Name,
                Parent = _branches.IndexOf(branch.Parent!),
                ForkedAt = branch.ForkedAt,
                Commands = [.. branch.Commands.SkipWhile(timed => timed.At <= branch.ForkedAt)],
            });
        }

        var numbers = new Dictionary<int, int>();
        foreach (var waiting in _unopenedBranches)
        {
            branches.Add(waiting.Definition with
            {
                Parent = waiting.Parent is { } branch ? _branches.IndexOf(branch) : numbers[waiting.Definition.Parent],
            });
            numbers[waiting.Number] = branches.Count;
        }

        return _scenario with { Commands = _branches[0].Commands, Branches = branches };
    }

    // Opens the branches that fork before the next event.
    private void OpenBranches(Instant before)
    {
        while (_unopenedBranches.Count > 0 && FindUnopened(before) is { } found)
        {
            Open(found, Branch, _step);
        }
    }

    // A method of its own, because its closure would otherwise be allocated at every step.
    private WaitingBranch? FindUnopened(Instant before) =>
        _unopenedBranches.Find(one => one.Parent == Branch && one.Definition.ForkedAt < before);

    // The parent is deleted: its unopened branches fork from the parent's own parent, which has passed that time.
    private void Inherit(Branch deleted, Branch heir)
    {
        foreach (var waiting in _unopenedBranches.Where(branch => branch.Parent == deleted).ToArray())
        {
            var shared = deleted.Commands.Where(
                timed => timed.At > deleted.ForkedAt && timed.At <= waiting.Definition.ForkedAt);
            waiting.Definition = waiting.Definition with
            {
                ForkedAt = deleted.ForkedAt,
                Commands = [.. shared, .. waiting.Definition.Commands],
            };
            Open(waiting, heir, heir.Edge.Step);
        }
    }

    private void Open(WaitingBranch waiting, Branch parent, long step)
    {
        _unopenedBranches.Remove(waiting);
        var definition = waiting.Definition;
        var branch = new Branch(++_lastBranch, definition.Name, parent, definition.ForkedAt)
        {
            Commands = definition.After(parent.Commands),
            Edge = new RunPosition(step, definition.ForkedAt),
            ScenarioNumber = waiting.Number,
        };
        _branches.Add(branch);
        SetParents(waiting.Number, branch);
        BranchOpened?.Invoke(branch);
    }

    // A branch that forks earlier than its parent forks from the grandparent, and opens when that passes its time.
    private void AddUnopened(ScenarioBranch branch)
    {
        while (_unopenedBranches.ElementAtOrDefault(branch.Parent - 1)?.Definition is { } parent
            && branch.ForkedAt < parent.ForkedAt)
        {
            branch = branch with { Parent = parent.Parent };
        }

        _unopenedBranches.Add(new WaitingBranch(_unopenedBranches.Count + 1, branch));
    }

    // Sets the parent of branches that fork from this one.
    private void SetParents(int number, Branch branch)
    {
        foreach (var waiting in _unopenedBranches.Where(
            waiting => waiting.Parent is null && waiting.Definition.Parent == number))
        {
            waiting.Parent = branch;
        }
    }

    private sealed class WaitingBranch(int number, ScenarioBranch definition)
    {
        public int Number { get; } = number;

        public ScenarioBranch Definition { get; set; } = definition;

        public Branch? Parent { get; set; }
    }
}
