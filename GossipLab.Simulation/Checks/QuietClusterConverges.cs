using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Checks;

/// <summary>
/// The final check of a run: after all faults are over, every running member is believed alive by all and no other node
/// is, and the values agree, within a time limit. The check ends the faults itself.
/// </summary>
public sealed class QuietClusterConverges
{
    /// <summary>
    /// Maximum time until all views are complete: ten of Serf's attempts to reconnect to failed members.
    /// </summary>
    public static readonly TimeSpan MaxForViews = TimeSpan.FromSeconds(300);

    /// <summary>
    /// Maximum number of rounds until the values agree in a cluster with complete views; several times the mean of any
    /// mode.
    /// </summary>
    public const int MaxRounds = 60;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private readonly CheckedCluster _run;
    private readonly GossipNodeOptions _options;

    /// <summary>Creates the check for a run whose faults are over.</summary>
    /// <param name="run">The run; the check continues it.</param>
    public QuietClusterConverges(CheckedCluster run)
    {
        ArgumentNullException.ThrowIfNull(run);
        _run = run;
        _options = run.Cluster.Scenario.Node;
    }

    private SimulatedCluster Cluster => _run.Cluster;

    private IEnumerable<NodeId> Members => Enumerable.Range(0, Cluster.NodeCount).Select(index => new NodeId(index))
        .Where(id => Cluster.Condition(id) is { IsUp: true, HasLeft: false });

    /// <summary>Ends all faults and waits until the cluster converges or the time is up.</summary>
    /// <returns>
    /// The condition that was not met; null if all were, or if another invariant was violated in the meantime.
    /// </returns>
    public Violation? Run()
    {
        EndFaults();
        return AwaitViews() ?? AwaitValues();
    }

    private void EndFaults()
    {
        Execute(new HealNetwork());
        Execute(new SetNetwork(Ratio.Zero, new LatencyOptions()));
        for (var index = 0; index < Cluster.NodeCount; index++)
        {
            var id = new NodeId(index);
            var condition = Cluster.Condition(id);
            if (condition.IsPaused)
            {
                Execute(new ResumeNode(id));
            }
            else if (condition.IsUp && Cluster.View(id).Membership is { IsJoining: true })
            {
                // Its contact may have left for ever.
                Execute(new KillNode(id));
                Execute(new RestartNode(id, KeepDisk: true));
            }
            else if (!condition.IsUp && !condition.HasLeft)
            {
                Execute(new RestartNode(id, KeepDisk: true));
            }

            Execute(new SlowNode(id, TimeSpan.Zero));
        }
    }

    private void Execute(ClusterCommand command) => _run.RunUntil(Cluster.Post(command).At);

    private Violation? AwaitViews() => _options.MembershipKind == MembershipKind.Static ? null
        : Await(MaxForViews, () => FindWrongBelief() is null, () => FindWrongBelief() ?? "");

    private Violation? AwaitValues()
    {
        // A stop rule may leave nodes without the value, and with the loop variable bug a node may tell only one of two
        // others for a long time.
        var isForEver = _options.Dissemination.Stop == StopRule.Never;
        return !isForEver ? null
            : Await(MaxRounds * _options.Dissemination.Interval, DoValuesAgree, () => "values do not agree");
    }

    private Violation? Await(TimeSpan atMost, Func<bool> has, Func<string> otherwise)
    {
        var end = Cluster.Now + atMost;
        while (!has())
        {
            if (Cluster.Now >= end)
            {
                return new Violation(Cluster.Now, $"{otherwise()} {atMost.TotalSeconds} s after the last fault");
            }

            if (!_run.RunUntil(Cluster.Now + CheckInterval))
            {
                return null;
            }
        }

        return null;
    }

    // With KeepMine, nodes of the same generation may keep different values forever; only the generation must agree.
    private bool DoValuesAgree() => _options.Value.TieBreak == TieBreak.KeepMine
        ? Cluster.Census.Newest == Generation.Zero || Cluster.Census.Informed == Cluster.Census.Running
        : Cluster.Census.IsConverged;

    private string? FindWrongBelief()
    {
        foreach (var observer in Members)
        {
            for (var index = 0; index < Cluster.NodeCount; index++)
            {
                var subject = new NodeId(index);
                var isMember = Cluster.Condition(subject) is { IsUp: true, HasLeft: false };
                if (Cluster.Node(observer).Roster.IsLive(subject) != isMember)
                {
                    return isMember
                        ? $"{observer} does not believe {subject} alive" : $"{observer} believes {subject} alive";
                }
            }
        }

        return null;
    }
}
