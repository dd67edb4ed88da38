using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;

namespace GossipLab.Labs.Playback;

/// <summary>The effect that an update would have on the receiver if it arrived now.</summary>
public enum UpdateEffect
{
    /// <summary>The update changes nothing.</summary>
    Known,

    /// <summary>The update changes the value or a belief of the receiver.</summary>
    New,

    /// <summary>
    /// The receiver already suspects the member. One more confirmation shortens its suspicion timeout.
    /// </summary>
    Confirms,

    /// <summary>The update is a false report about the receiver, which would refute it.</summary>
    Refuted,
}

/// <summary>One item that a message carries.</summary>
/// <param name="Value">The value; null for a membership update.</param>
/// <param name="Update">The membership update.</param>
/// <param name="Effect">The effect that the item would have on the receiver now.</param>
/// <param name="Held">
/// The state in which the receiver lists the member now; null if it does not list the member.
/// </param>
public sealed record PayloadItem(VersionedValue? Value, MemberUpdate Update, UpdateEffect Effect, MemberState? Held)
{
    /// <summary>
    /// Returns all items that a message carries, compared with the present knowledge of the receiver.
    /// </summary>
    public static IReadOnlyList<PayloadItem> Of(SimulatedCluster cluster, in Flight flight, in Message message)
    {
        var items = new List<PayloadItem>();
        var receiver = cluster.Node(flight.To);
        if (message.CarriesValue)
        {
            var held = receiver.Store.Current;
            var isNew = message.Value.Generation > held.Generation
                || (message.Value.Generation == held.Generation && message.Value != held);
            items.Add(new PayloadItem(message.Value, default, isNew ? UpdateEffect.New : UpdateEffect.Known, null));
        }

        foreach (var update in message.Updates.Items)
        {
            items.Add(Compare(receiver, update));
        }

        return items;
    }

    internal static PayloadItem Compare(Core.Nodes.GossipNode receiver, in MemberUpdate update)
    {
        if (receiver.Swim is not { } swim)
        {
            return new PayloadItem(null, update, UpdateEffect.Known, null);
        }

        if (update.Subject == receiver.Id)
        {
            var isFalse = update.State != MemberState.Alive && update.Incarnation >= swim.Incarnation;
            return new PayloadItem(
                null, update, isFalse ? UpdateEffect.Refuted : UpdateEffect.Known, MemberState.Alive);
        }

        if (swim.TryFind(update.Subject, out var member))
        {
            return new PayloadItem(null, update, UpdatesOf(update, member), member.State);
        }

        return new PayloadItem(
            null, update, update.State == MemberState.Alive ? UpdateEffect.New : UpdateEffect.Known, null);
    }

    // SWIM section 4.2, as implemented in memberlist: alive needs a newer incarnation; suspect and dead also win at the
    // same incarnation.
    private static UpdateEffect UpdatesOf(in MemberUpdate update, in Core.Membership.Member member)
    {
        var isNewer = update.Incarnation > member.Incarnation;
        var isSame = update.Incarnation == member.Incarnation;
        return update.State switch
        {
            MemberState.Alive => isNewer ? UpdateEffect.New : UpdateEffect.Known,
            MemberState.Suspect when member.State == MemberState.Suspect && (isSame || isNewer) =>
                isNewer ? UpdateEffect.New : UpdateEffect.Confirms,
            MemberState.Suspect => (isSame || isNewer) && member.State == MemberState.Alive
                ? UpdateEffect.New : UpdateEffect.Known,
            _ => (isSame || isNewer) && member.State is (MemberState.Alive or MemberState.Suspect)
                ? UpdateEffect.New : UpdateEffect.Known,
        };
    }
}
