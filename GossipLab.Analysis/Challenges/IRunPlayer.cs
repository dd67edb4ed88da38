using GossipLab.Core.Primitives;

namespace GossipLab.Analysis.Challenges;

/// <summary>Plays the runs of a check with the code of one user node. Disposing it ends those that are open.</summary>
public interface IRunPlayer : IDisposable
{
    /// <summary>The simulated time of the oldest run that is being played; null if there is none.</summary>
    Instant? Reached { get; }

    /// <summary>Plays on. A batch is given again until it has ended, and then the next one.</summary>
    /// <param name="batch">The runs.</param>
    /// <param name="goesOn">Called often; the method returns when it returns false.</param>
    /// <returns>Whether the batch has ended.</returns>
    bool PlayOn(RunBatch batch, Func<bool> goesOn);
}
