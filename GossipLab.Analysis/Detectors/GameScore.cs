using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Analysis.Detectors;

/// <summary>A moment at which n0 began to list a member as dead.</summary>
/// <param name="Member">The member.</param>
/// <param name="At">The time in the game.</param>
/// <param name="IsRetracted">Whether n0 took the verdict back before the end.</param>
public sealed record GameVerdict(NodeId Member, Instant At, bool IsRetracted = false);

/// <summary>How well n0 has judged in a <see cref="DetectorGame"/>.</summary>
/// <param name="Faults">What happened.</param>
/// <param name="Verdicts">The verdicts of n0, in order of time.</param>
public sealed record GameScore(IReadOnlyList<GameFault> Faults, IReadOnlyList<GameVerdict> Verdicts)
{
    /// <summary>Number of verdicts about a member that was not killed at that time. A paused one is not dead.</summary>
    public int FalseDeaths => Verdicts.Count(IsFalse);

    /// <summary>Number of killed members that n0 does not list as dead at the end.</summary>
    public int MissedKills => Kills.Count(kill => DelayOf(kill) is null);

    /// <summary>The mean time from a kill to its verdict, without missed kills; null if all were missed.</summary>
    public TimeSpan? MeanDelay => Kills.Average(kill => DelayOf(kill)?.TotalSeconds) is { } seconds
        ? TimeSpan.FromSeconds(seconds) : null;

    private IEnumerable<GameFault> Kills => Faults.Where(fault => fault.Kind == GameFaultKind.Kill);

    /// <summary>Returns whether the member of a verdict was not killed at its time.</summary>
    public bool IsFalse(GameVerdict verdict) =>
        !Kills.Any(kill => kill.Member == verdict.Member && kill.At <= verdict.At);

    /// <summary>Returns the time from a kill to the verdict that stands at the end; null if none does.</summary>
    /// <param name="kill">One of the <see cref="Faults"/>. A verdict that came before it has no delay.</param>
    public TimeSpan? DelayOf(GameFault kill)
    {
        if (Verdicts.FirstOrDefault(verdict => verdict.Member == kill.Member && !verdict.IsRetracted) is not { } last)
        {
            return null;
        }

        return last.At > kill.At ? last.At - kill.At : TimeSpan.Zero;
    }
}
