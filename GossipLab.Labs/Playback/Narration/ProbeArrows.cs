using System.Collections.Immutable;
using GossipLab.Core.Protocol;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>A message that stays on the stage as an arrow, because it explains the state of the subject.</summary>
/// <param name="From">The index of the sender.</param>
/// <param name="To">The index of the receiver.</param>
/// <param name="Text">The label; may be empty.</param>
/// <param name="IsDirect">Whether it is the message itself, not one of a helper.</param>
public readonly record struct PastMessage(int From, int To, string Text, bool IsDirect)
{
    /// <summary>Whether it is known to have ended on its way.</summary>
    public bool IsLost { get; init; }
}

/// <summary>A probe whose ping got no answer in time, with the messages that are known to have been sent.</summary>
/// <param name="Prober">The node that sent the ping.</param>
/// <param name="Member">The member that it was sent to.</param>
/// <param name="IsPingLost">Whether the ping is known to have ended on its way.</param>
internal sealed record ProbeArrows(NodeId Prober, NodeId Member, bool IsPingLost)
{
    private const int MaxHelpers = 3;

    // Each with the number of its flight; null if only a nack tells of it.
    private ImmutableList<(long? Flight, PastMessage Arrow)> Indirect { get; init; } = [];

    /// <summary>Returns the ping with a label, the requests to helpers, and the pings of these.</summary>
    public IEnumerable<PastMessage> ToMessages(string label) => Indirect.Select(sent => sent.Arrow)
        .Prepend(new PastMessage(Prober.Index, Member.Index, label, IsDirect: true) { IsLost = IsPingLost });

    /// <summary>Adds the request to a helper.</summary>
    public ProbeArrows WithRequest(NodeId helper, long? flight) =>
        Indirect.Count(sent => sent.Arrow.From == Prober.Index) >= MaxHelpers
            ? this : With(new PastMessage(Prober.Index, helper.Index, $"ping {Member} for me", false), flight);

    /// <summary>Adds the ping of a helper, if its request is among the arrows.</summary>
    public ProbeArrows WithPingOf(NodeId helper, long? flight) =>
        Indirect.Exists(sent => sent.Arrow is { IsLost: false } request && request.To == helper.Index)
            ? With(new PastMessage(helper.Index, Member.Index, "", IsDirect: false), flight) : this;

    /// <summary>Marks a message as lost on its way, if it is among the arrows.</summary>
    public ProbeArrows WithLoss(long flight) => this with
    {
        Indirect = Indirect.ConvertAll(
            sent => sent.Flight == flight ? sent with { Arrow = sent.Arrow with { IsLost = true } } : sent),
    };

    private ProbeArrows With(PastMessage arrow, long? flight) =>
        Indirect.Exists(sent => sent.Arrow.From == arrow.From && sent.Arrow.To == arrow.To)
            ? this : this with { Indirect = Indirect.Add((flight, arrow)) };
}
