using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checkpoints;

/// <content>The branches of the run.</content>
public sealed partial class RunHistory
{
    /// <summary>Maximum number of branches, including the first.</summary>
    public const int MaxBranches = 32;

    private readonly List<Branch> _branches;
    private int _lastBranch;

    /// <summary>All open branches in the order in which they were created.</summary>
    public IReadOnlyList<Branch> Branches => _branches;

    /// <summary>Whether another branch can be created.</summary>
    public bool CanFork => _branches.Count + _unopenedBranches.Count < MaxBranches;

    /// <summary>
    /// Creates a branch that forks from the current one at the current position. The old branch keeps what comes after
    /// it. The new branch keeps the commands planned for later, except those on single messages: their numbers would
    /// mean other messages.
    /// </summary>
    /// <param name="name">The new branch's name; 1 to <see cref="Branch.MaxNameLength"/> characters.</param>
    /// <exception cref="ArgumentException">The name is not valid.</exception>
    /// <exception cref="InvalidOperationException">The run has <see cref="MaxBranches"/> branches already.</exception>
    public Branch Fork(string name)
    {
        CheckName(name);
        if (!CanFork)
        {
            throw new InvalidOperationException($"a run has at most {MaxBranches} branches; delete one first");
        }

        EndJump();
        SaveEdge();
        var done = Cluster.Commands.DoneCount;
        var branch = new Branch(++_lastBranch, name, Branch, Cluster.Now)
        {
            Commands = [.. Branch.Commands.Where((timed, place) => place < done || !IsOnMessage(timed.Command))],
            Edge = Position,
        };
        _branches.Add(branch);
        Branch = branch;
        Cluster.Commands.Replace(branch.Commands);
        return branch;
    }

    /// <summary>Renames a branch of this run.</summary>
    /// <exception cref="ArgumentException">The name is not valid.</exception>
    public void Rename(Branch branch, string name)
    {
        ArgumentNullException.ThrowIfNull(branch);
        CheckName(name);
        CheckOwn(branch);
        branch.Name = name;
    }

    /// <summary>Deletes a branch. Its child branches then fork from its parent.</summary>
    /// <param name="branch">Any branch except the first and the current one.</param>
    /// <exception cref="ArgumentException">The branch is the first or the current one.</exception>
    public void Delete(Branch branch)
    {
        ArgumentNullException.ThrowIfNull(branch);
        CheckOwn(branch);
        if (branch.Parent is not { } parent || branch == Branch)
        {
            throw new ArgumentException("the first branch and the current one cannot be deleted", nameof(branch));
        }

        foreach (var child in _branches.Where(other => other.Parent == branch))
        {
            child.Parent = parent;
            if (branch.ForkedAt <= child.ForkedAt)
            {
                child.ForkedAt = branch.ForkedAt;
            }
        }

        Inherit(branch, parent);
        _checkpoints.Forget(branch);
        _branches.Remove(branch);
    }

    /// <summary>Returns the scenario of one branch. Running it from the start gives the same events.</summary>
    /// <param name="branch">The branch of the scenario.</param>
    public Scenario ScenarioOf(Branch branch)
    {
        ArgumentNullException.ThrowIfNull(branch);
        return _scenario with { Commands = branch.Commands, Branches = [] };
    }

    private void CheckOwn(Branch branch)
    {
        if (!_branches.Contains(branch))
        {
            throw new ArgumentException("the branch does not belong to this run", nameof(branch));
        }
    }

    private static bool IsOnMessage(ClusterCommand command) =>
        command is DropMessage or HoldMessage or DeliverMessage or DuplicateMessage;

    private static void CheckName(string name)
    {
        if (!Branch.IsName(name))
        {
            throw new ArgumentException($"a branch's name has 1 to {Branch.MaxNameLength} characters", nameof(name));
        }
    }
}
