using System.Globalization;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Broadcasts;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>
/// Compares the picture of a broadcast with the census: the counter, the rows, the copies, the timers, and that no
/// arrow is missing.
/// </summary>
/// <param name="run">A run with a broadcast.</param>
internal sealed class BroadcastPictureJudge(LabRun run)
{
    // A smaller disc has no number of copies, and a smaller one still has no arrowheads.
    private const double MinRadiusWithCopies = 9;
    private const double MinRadiusWithArrows = 5;

    private readonly BroadcastSpread? _spread =
        run.Cluster.Broadcasts?.Messages.ElementAtOrDefault((run.Narration.Broadcast?.Shown.Number ?? 0) - 1);

    private bool IsAboutMessage => run.Narrator.Subject.Member is null;

    /// <summary>Returns whether a node has got the shown message since it last started.</summary>
    public bool Has(NodeId node) => _spread is not null && run.Cluster.Broadcasts?.Has(_spread, node) == true;

    /// <summary>Returns whether a node may have the ring of one that waits for the message.</summary>
    public bool MayWait(NodeId node) => IsAboutMessage && !Has(node) && _spread?.WaitOf(node) is not null;

    /// <summary>Returns a sentence for each disagreement.</summary>
    public IEnumerable<string> FindFalse(StageReading picture)
    {
        if (_spread is not { } spread || !picture.HasLabels)
        {
            yield break;
        }

        var up = picture.Nodes.Select((_, index) => new NodeId(index)).Where(IsUp).ToList();
        var counter = FormattableString.Invariant($"{up.Count(Has)} of {up.Count}");
        if (!picture.Texts.Any(text => text.StartsWith(counter, StringComparison.Ordinal)))
        {
            yield return $"no counter says {counter}";
        }

        var areRowsHops = !picture.Texts.Any(text => text.Contains("rows", StringComparison.Ordinal));
        foreach (var node in up)
        {
            if (picture.Nodes[node.Index] is not { } drawn)
            {
                continue;
            }

            var receipt = spread.ReceiptOf(node);
            if (areRowsHops && up.Exists(other =>
                spread.ReceiptOf(other)?.Hop < receipt?.Hop && picture.Nodes[other.Index]?.Y >= drawn.Y))
            {
                yield return $"{node} is not below the nodes of earlier hops";
            }

            if (IsAboutMessage && FindFalse(picture, node, drawn, spread) is { } problem)
            {
                yield return problem;
            }
        }
    }

    private bool IsUp(NodeId node) => run.Cluster.Condition(node).IsUp;

    private string? FindFalse(StageReading picture, NodeId node, NodeReading drawn, BroadcastSpread spread)
    {
        var receipt = Has(node) ? spread.ReceiptOf(node) : null;
        var hasNumber = receipt?.Copies > 1 && drawn.Radius >= MinRadiusWithCopies
            && !run.Cluster.Condition(node).IsPaused;
        var copies = hasNumber ? receipt?.Copies.ToString(CultureInfo.InvariantCulture) : "";
        return receipt switch
        {
            _ when drawn.Copies != copies => $"{node} shows \"{drawn.Copies}\" copies, but has got {receipt?.Copies}",
            null when spread.WaitOf(node) is { } wait && spread.ReceiptOf(node) is null && wait.Until > run.Cluster.Now
                && !drawn.IsSuspected && !run.Cluster.Condition(node).IsPaused => $"{node} waits without a ring",
            { Hop: > 0, From: var from } when IsUp(from) && drawn.Radius >= MinRadiusWithArrows
                && !picture.Arrows.Contains(new(from.Index, node.Index, "value")) =>
                $"no arrow says that {node} got its first copy from {from}",
            _ => null,
        };
    }
}
