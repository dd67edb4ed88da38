using GossipLab.Core.Protocol;
using GossipLab.Simulation.Checks;

namespace GossipLab.Simulation.Protocols;

/// <summary>The protocols of the catalog in a run. They explain its unnamed messages, timers and rules.</summary>
/// <param name="Membership">The lower layer; null with a fixed list and with SWIM.</param>
/// <param name="Payload">The upper layer; null with the one value.</param>
public sealed record ProtocolStack(ProtocolDefinition? Membership, PayloadDefinition? Payload)
{
    /// <summary>The messages of both layers.</summary>
    public IReadOnlyList<MessageType> Messages => [.. Membership?.Messages ?? [], .. Payload?.Messages ?? []];

    /// <summary>The rules of both layers.</summary>
    public IReadOnlyList<ProtocolRule> Rules => [.. Membership?.Rules ?? [], .. Payload?.Rules ?? []];

    /// <summary>The invariants of both layers.</summary>
    public IReadOnlyList<ICheck> Invariants => [.. Membership?.Invariants ?? [], .. Payload?.Invariants ?? []];

    /// <summary>Returns the rule with a number; null for a named rule.</summary>
    /// <param name="rule">The number in an event.</param>
    public ProtocolRule? FindRule(Rule rule) => Find(Membership?.Rules, rule) ?? Find(Payload?.Rules, rule);

    /// <summary>Returns the timer with a number; null for a named timer.</summary>
    /// <param name="kind">The number in a timer.</param>
    public TimerType? FindTimer(TimerKind kind) =>
        (Membership?.Timers ?? []).Concat(Payload?.Timers ?? []).FirstOrDefault(timer => timer.Kind == kind);

    // Called for every event that the lab records.
    private static ProtocolRule? Find(IReadOnlyList<ProtocolRule>? rules, Rule rule)
    {
        for (var index = 0; index < rules?.Count; index++)
        {
            if (rules[index].Id == rule)
            {
                return rules[index];
            }
        }

        return null;
    }
}
