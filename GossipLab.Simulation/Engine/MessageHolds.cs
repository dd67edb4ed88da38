namespace GossipLab.Simulation.Engine;

/// <summary>The messages that commands hold, by their numbers.</summary>
/// <param name="Wanted">Those that are still on their way.</param>
/// <param name="Arrived">Those that wait in front of their receiver.</param>
internal sealed record MessageHolds(HashSet<long> Wanted, SortedDictionary<long, ScheduledEvent> Arrived)
{
    public MessageHolds Copy() => new([.. Wanted], new(Arrived));
}
