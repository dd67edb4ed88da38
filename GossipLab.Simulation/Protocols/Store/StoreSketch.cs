using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using static System.FormattableString;

namespace GossipLab.Simulation.Protocols.Store;

/// <summary>Describes an exchange for the stage, from its messages alone.</summary>
internal static class StoreSketch
{
    // More leaves are not drawn one by one.
    private const int MaxLeafStarts = 64;

    public static ExchangeSketch Of(GossipNodeOptions node, ExchangeCourse course)
    {
        var options = StoreSettings.Read(node);
        return options.Exchange switch
        {
            ExchangeMethod.FullState => new("full state", MaxMessages: 2) { Outcome = OutcomeOfState(course) },
            ExchangeMethod.MerkleTree => OfTree(options.Shape, course),
            _ => OfDigests(options.PacketBytes, course),
        };
    }

    private static string Entries(int count) => StoreMessages.Count(count, "entry", "entries");

    private static string Share(ExchangeStep step, int held) =>
        Invariant($"{step.Flight.From} sent {step.Body.Versions.Count:N0} of its {Entries(held)}");

    private static (string, string)? OutcomeOfState(ExchangeCourse course)
    {
        if (course.Steps is not [{ HasArrived: true } offer, ..])
        {
            return null;
        }

        var (initiator, partner, _) = course.Id;
        var detail = course.Steps is [_, var answer, ..]
            ? Invariant($"{partner} answered with {answer.Body.Versions.Count:N0} that {initiator} lacked.")
            : $"{partner} had nothing to add.";
        return ($"{initiator} sent its whole state: {Entries(offer.Body.Versions.Count)}.", detail);
    }

    private static ExchangeSketch OfTree(TreeShape shape, ExchangeCourse course)
    {
        var levels = new List<SketchLevel>();
        var first = TreeShape.Root;
        for (var size = 1; levels.Count <= shape.Depth; size *= shape.Children)
        {
            levels.Add(new SketchLevel(size, VerdictsOf(shape, course.Steps, levels.Count, first)));
            first += size;
        }

        var hasStarts = shape.Leaves <= Math.Min(shape.KeysInOrder, MaxLeafStarts);
        return new ExchangeSketch(Invariant($"Merkle tree, {shape.Leaves:N0} leaves"), shape.Depth + 3)
        {
            Levels = levels,
            LeafStarts = hasStarts ? [.. Enumerable.Range(0, shape.Leaves).Select(shape.FirstKeyOf)] : [],
            Outcome = OutcomeOfTree(course),
        };
    }

    // Each message has the hashes of one level. Its answer names the places that differ.
    private static List<(int, SketchVerdict)> VerdictsOf(
        TreeShape shape, IReadOnlyList<ExchangeStep> steps, int level, int first)
    {
        if (steps.ElementAtOrDefault(level) is not { Body: HashesBody sent } step)
        {
            return [];
        }

        HashSet<int> differing = steps.ElementAtOrDefault(level + 1)?.Body switch
        {
            HashesBody children => [.. children.Hashes.Select(child => shape.ParentOf(child.Place))],
            EntriesBody entries => [.. entries.Leaves],
            _ => [],
        };
        var otherwise = step.HasArrived ? SketchVerdict.Equal : SketchVerdict.Open;
        return
        [
            .. from one in sent.Hashes
               select (one.Place - first, differing.Contains(one.Place) ? SketchVerdict.Different : otherwise),
        ];
    }

    private static (string, string)? OutcomeOfTree(ExchangeCourse course)
    {
        if (course.Steps.FirstOrDefault(step => step.Body is EntriesBody) is { Body: EntriesBody leaves } offer)
        {
            var others = leaves.Held - leaves.Entries.Count;
            var detail = others > 1 ? Invariant($"The hashes of the other {others:N0} were equal.") : "";
            return ($"{Share(offer, leaves.Held)}.", detail);
        }

        return course.Steps switch
        {
            [{ HasArrived: true }] => ("The root hashes were equal.", "Nothing else was sent."),
            [.., { HasArrived: true }] => ("The last hashes were equal.", "No entry was sent."),
            _ => null,
        };
    }

    private static ExchangeSketch OfDigests(int limit, ExchangeCourse course)
    {
        var first = DigestOf(course, course.Id.Initiator);
        var second = DigestOf(course, course.Id.Partner);
        var origins = (first ?? VersionVector.Empty).With(second ?? VersionVector.Empty).Dots.Select(dot => dot.Origin);
        List<SketchPacket> packets =
        [
            .. from step in course.Steps.Where(step => step.Body is DeltaBody).DistinctBy(step => step.Flight.From)
               let delta = (DeltaBody)step.Body
               select new SketchPacket(step.Flight.From, "delta", step.Bytes, limit)
               {
                   Items = [.. delta.Versions.Select(entry => entry.Item)],
                   LeftOut = [.. delta.LeftOut.Select(entry => entry.Item)],
               },
            .. from report in course.Reports.Where(report => report.What.Rule == StoreRules.DigestTooLarge.Id).Take(1)
               let bytes = StoreSizes.Header + StoreSizes.Hash + (int)report.What.Number * StoreSizes.Line
               select new SketchPacket(report.Node, "digest", bytes, limit),
        ];
        return new ExchangeSketch("digests count writes", MaxMessages: 4)
        {
            Bars = [.. origins.Select(origin => new SketchBars($"by {origin}", first?[origin], second?[origin]))],
            Packets = packets,
            Outcome = course.IsOver ? OutcomeOfDigests(course, packets) : null,
        };
    }

    private static VersionVector? DigestOf(ExchangeCourse course, NodeId sender) => course.Steps
        .Where(step => step.Flight.From == sender).Select(step => step.Body).OfType<DigestBody>()
        .FirstOrDefault()?.Seen;

    private static (string, string)? OutcomeOfDigests(ExchangeCourse course, List<SketchPacket> packets)
    {
        if (packets.Find(packet => packet.Bytes > packet.Limit) is { } large)
        {
            return ($"{large.From} could not send its digest.",
                Invariant($"It needs {large.Bytes:N0} B, and a packet holds {large.Limit:N0} B."));
        }

        if (course.Steps.FirstOrDefault(step => step.Body is StateBody) is { } whole)
        {
            return ($"{whole.Flight.From} sent its whole state: {Entries(whole.Body.Versions.Count)}.",
                "A delta could not mend the difference.");
        }

        if (course.Steps.FirstOrDefault(step => step.Body is DeltaBody) is not { Body: DeltaBody delta } first)
        {
            return course.Steps is [_, { HasArrived: true }, ..] ? ("The digests led to no delta.", "") : null;
        }

        var leftOut = packets.Sum(packet => packet.LeftOut.Count);
        var detail = leftOut > 0
            ? Invariant($"{leftOut:N0} more did not fit.") : "The digests showed what was missing.";
        return packets is [var one, var other]
            ? (Invariant($"{one.From} sent {Entries(one.Items.Count)}, and {other.From} sent {other.Items.Count:N0}."),
                detail)
            : ($"{Share(first, delta.Sender.Entries.Count)}.", detail);
    }
}
