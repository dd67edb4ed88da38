using GossipLab.Labs.Playback;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.SpaceTime;

/// <summary>
/// A second simulation of a lab's run that also records messages, so that the lab itself does not pay for the diagram.
/// It follows the lab, and restarts if the lab went back in time or its scenario changed.
/// </summary>
public sealed class SpaceTimeRun
{
    private const int StepsAtOnce = 500;

    private SimulatedCluster? _cluster;
    private Scenario? _played;
    private int _epoch;

    /// <summary>The recorded events.</summary>
    public SpaceTimeRecorder Recorder { get; private set; } = new(0);

    /// <summary>Number of times the simulation was restarted.</summary>
    public int RestartCount { get; private set; }

    /// <summary>Plays the simulation up to the current event of a lab.</summary>
    /// <param name="view">The view of the lab.</param>
    /// <param name="goesOn">Returns whether to continue; called every 500 events.</param>
    /// <returns>Whether the simulation has caught up; if not, call again.</returns>
    public bool Follow(LabView view, Func<bool> goesOn)
    {
        if (!IsSame(view))
        {
            Recorder = new SpaceTimeRecorder(view.Nodes);
            _cluster = new SimulatedCluster(view.Scenario, Recorder);
            RestartCount++;
        }

        _played = view.Scenario;
        _epoch = view.Epoch;
        var isThere = Advance(_cluster!, view); // Set above or by an earlier call.
        while (!isThere && goesOn())
        {
            isThere = Advance(_cluster!, view);
        }

        return isThere;
    }

    // A lab may be paused between events of equal simulated time, so the number of events is compared too.
    private static bool Advance(SimulatedCluster cluster, LabView view)
    {
        for (var step = 0; step < StepsAtOnce; step++)
        {
            if (cluster.NextDue > view.Now || cluster.EventCount >= view.Event)
            {
                return true;
            }

            cluster.Step();
        }

        return false;
    }

    // Commands added at the lab's current event are still in the future here, unless this simulation is past that
    // event.
    private bool IsSame(LabView view) => _cluster is { } cluster && _played is { } played && _epoch == view.Epoch
        && cluster.EventCount <= view.Event && ReferenceEquals(played, view.Scenario) | HaveSame(played, view.Scenario);

    private static bool HaveSame(Scenario played, Scenario now) =>
        played.Commands.Count == now.Commands.Count && played.Commands.SequenceEqual(now.Commands);
}
