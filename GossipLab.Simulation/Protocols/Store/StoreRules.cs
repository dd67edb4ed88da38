using GossipLab.Simulation.Items;

namespace GossipLab.Simulation.Protocols.Store;

internal static class StoreRules
{
    private const int First = ProtocolRule.FirstOfPayload;

    private static readonly string[] MergeCode =
    [
        "on entry(key, version):",
        "  if a held one supersedes it:",
        "    ignore it",
        "  else:",
        "    drop those that it supersedes",
        "    keep it",
    ];

    private static readonly string[] WriteCode =
    [
        "on write(key, value or tombstone):",
        "  counter += 1",
        "  version = (me, counter, my clock)",
        "  merge it like any other entry",
    ];

    private static readonly string[] DigestCode =
    [
        "on digest(their counters):",
        "  for each writer where I have more:",
        "    take its entries, oldest first",
        "  stop when the packet is full",
    ];

    private static readonly string[] RoundCode =
        ["every round:", "  digest = a counter for each writer", "  if it fits: send it", "  else: give up"];

    private static readonly string[] PurgeCode =
        ["every round:", "  for each tombstone:", "    if older than the grace time:", "      forget it"];

    private static readonly string[] ComparisonCode =
    [
        "if they missed a purged tombstone:",
        "  send my whole state and counters",
        "on whole state:",
        "  drop what the sender has seen",
        "    and no longer holds",
    ];

    public static ProtocolRule Written { get; } = new(First, "Store.Written", "{node} writes {item}")
    {
        PastSentence = "{node} wrote {item} at {time}",
        Code = new(WriteCode, [1, 2, 3]) { Section = "many-keys" },
    };

    public static ProtocolRule Deleted { get; } =
        new(First + 1, "Store.Deleted", "{node} writes a tombstone for {item}")
        {
            PastSentence = "{node} wrote a tombstone for {item} at {time}",
            Code = new(WriteCode, [1, 2, 3]) { Section = "deletion" },
        };

    public static ProtocolRule WriteLost { get; } = new(
        First + 2, "Store.Write.Lost", "{node} drops its own write of {item}: its entry has a later timestamp")
    {
        PastSentence = "{node} dropped its own write of {item} at {time}: its entry had a later timestamp",
        Code = new(MergeCode, [1, 2]) { Section = "conflicts" },
    };

    public static ProtocolRule Accepted { get; } =
        new(First + 3, "Store.Accepted", "{node} receives {subject}'s version of {item} from {from}")
        {
            PastSentence = "{node} received {subject}'s version of {item} from {from} at {time}",
            Code = new(MergeCode, [4, 5]) { Section = "many-keys" },
        };

    public static ProtocolRule SiblingKept { get; } = new(
        First + 4, "Store.Sibling.Kept", "{node} keeps {subject}'s version of {item} from {from} beside another one")
    {
        PastSentence = "{node} kept {subject}'s version of {item} from {from} beside another one at {time}",
        Code = new(MergeCode, [5]) { Section = "conflicts" },
    };

    public static ProtocolRule TombstoneAccepted { get; } =
        new(First + 5, "Store.Tombstone.Accepted", "{node} receives the tombstone of {item} from {from}")
        {
            PastSentence = "{node} received the tombstone of {item} from {from} at {time}",
            Code = new(MergeCode, [4, 5]) { Section = "deletion" },
        };

    public static ProtocolRule Superseded { get; } = new(
        First + 6, "Store.Superseded", "{node} ignores {subject}'s version of {item} from {from}: its own wins")
    {
        PastSentence = "{node} ignored {subject}'s version of {item} from {from} at {time}: its own won",
        Code = new(MergeCode, [1, 2]) { Section = "conflicts" },
    };

    public static ProtocolRule Purged { get; } =
        new(First + 7, "Store.Tombstone.Purged", "{node} purges the tombstone of {item}: its grace time is over")
        {
            PastSentence = "{node} purged the tombstone of {item} at {time}: its grace time was over",
            Code = new(PurgeCode, [2, 3]) { Section = "deletion" },
        };

    public static ProtocolRule PacketFull { get; } =
        new(First + 8, "Store.Packet.Full", "{node} leaves entries out of its packet for {subject}: it is full")
        {
            PastSentence = "{node} left entries out of its packet for {subject} at {time}: it was full",
            Problem = ItemProblem.FullPacket,
            Code = new(DigestCode, [3]) { Section = "digests" },
            Source = "van Renesse et al., Efficient reconciliation and flow control for anti-entropy protocols, 2008",
        };

    public static ProtocolRule DigestTooLarge { get; } = new(
        First + 9, "Store.Digest.TooLarge", "{node} cannot send its digest: {number} writers do not fit into a packet")
    {
        PastSentence = "{node} could not send its digest to {subject} at {time}: {number} writers did not fit",
        Importance = 6,
        Problem = ItemProblem.UnsentMessage,
        Code = new(RoundCode, [3]) { Section = "digests" },
    };

    public static ProtocolRule StateSent { get; } = new(
        First + 10, "Store.Comparison.Started", "{node} sends {subject} its whole state: a delta cannot mend it")
    {
        PastSentence = "{node} sent {subject} its whole state at {time}: a delta could not mend it",
        Problem = ItemProblem.MissedDeletion,
        Code = new(ComparisonCode, [0, 1]) { Section = "deletion" },
    };

    public static ProtocolRule Dropped { get; } = new(
        First + 11, "Store.Comparison.Dropped", "{node} drops a version of {item}: {from} has seen it and removed it")
    {
        PastSentence = "{node} dropped a version of {item} at {time}: {from} had seen it and removed it",
        Code = new(ComparisonCode, [3, 4]) { Section = "deletion" },
    };

    public static IReadOnlyList<ProtocolRule> All { get; } =
    [
        Written, Deleted, WriteLost, Accepted, SiblingKept, TombstoneAccepted, Superseded, Purged, PacketFull,
        DigestTooLarge, StateSent, Dropped,
    ];
}
