using GossipLab.Simulation.Checkpoints;

namespace GossipLab.Labs.Playback.Rules;

/// <summary>
/// The first violation of each rule in each branch. Violations stay known when the run goes back in time.
/// </summary>
internal sealed class RuleBreaks
{
    private readonly Dictionary<(int Branch, string Rule), RuleBreak> _breaks = [];

    /// <summary>
    /// Returns the first violation of a rule in a branch, including the part that it shares with its parents; or null.
    /// </summary>
    public RuleBreak? Find(Branch? branch, string rule)
    {
        var limit = long.MaxValue;
        for (; branch is not null; branch = branch.Parent)
        {
            if (_breaks.TryGetValue((branch.Id, rule), out var found) && found.At.Microseconds <= limit)
            {
                return found;
            }

            limit = Math.Min(limit, branch.ForkedAt.Microseconds);
        }

        return null;
    }

    /// <summary>Records a violation, unless an earlier one is known.</summary>
    /// <returns>Whether the violation was recorded.</returns>
    public bool Record(Branch branch, string rule, RuleBreak what)
    {
        if (Find(branch, rule) is not null)
        {
            return false;
        }

        _breaks[(branch.Id, rule)] = what;
        return true;
    }

    /// <summary>Removes the violations of a deleted rule from all branches.</summary>
    public void Remove(string rule)
    {
        foreach (var key in _breaks.Keys.Where(key => key.Rule == rule).ToArray())
        {
            _breaks.Remove(key);
        }
    }
}
