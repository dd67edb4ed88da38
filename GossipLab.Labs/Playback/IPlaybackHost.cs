using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback;

/// <summary>What a <see cref="PlaybackQueue"/> needs from the lab around it.</summary>
public interface IPlaybackHost
{
    /// <summary>Returns why a run cannot replace the present one; null if it can.</summary>
    Refusal? FindRefusal(Scenario scenario);

    /// <summary>Creates the run that replaces the present one.</summary>
    LabRun CreateRun(Scenario scenario);

    /// <summary>Called before a command is applied, so that its result can be said at once.</summary>
    void OnCommand();

    /// <summary>Called when the stage shows another run, moment or subject than the one that follows now.</summary>
    void OnPictureReplaced();
}
