using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Challenges;

/// <summary>Draws the faults of a run.</summary>
internal static class FaultSchedule
{
    // Maelstrom's faults last up to the first time. Short ones begin and end more often, which finds other bugs.
    private static readonly int[] MaxSeconds = [20, 5, 1];
    private static readonly TimeSpan MinLength = TimeSpan.FromMilliseconds(1);

    // A restarted node needs some time to catch up before the next one loses its memory.
    private static readonly TimeSpan Recovery = TimeSpan.FromSeconds(3);

    public static List<TimedCommand> Draw(Challenge challenge, ref Rng rng)
    {
        var commands = new List<TimedCommand>();
        var end = Challenge.Begin + challenge.Duration;
        var longest = TimeSpan.FromSeconds(MaxSeconds[rng.Below(MaxSeconds.Length)]);
        switch (challenge.Faults)
        {
            case ChallengeFaults.Partitions:
                for (var at = Challenge.Begin; at < end; at += Below(longest, ref rng))
                {
                    var start = at;
                    commands.AddRange(Partition(challenge, ref rng).Select(cut => new TimedCommand(start, cut)));
                    at += Below(longest, ref rng);
                    commands.Add(new TimedCommand(at < end ? at : end, new HealNetwork()));
                }

                break;
            case ChallengeFaults.Restarts:
                for (var at = Challenge.Begin + Recovery; at < end; at += Recovery + Below(Recovery, ref rng))
                {
                    var node = new NodeId(rng.Below(challenge.Nodes));
                    commands.Add(new TimedCommand(at, new KillNode(node)));
                    at += Below(Recovery, ref rng);
                    commands.Add(new TimedCommand(at < end ? at : end, new RestartNode(node, KeepDisk: false)));
                }

                break;
            case ChallengeFaults.CrashAndLoss:
                commands.Add(new TimedCommand(Challenge.Begin, new SetNetwork(Ratio.Percent(10), null)));
                commands.Add(new TimedCommand(
                    Challenge.Begin + challenge.Duration / 4 + Below(challenge.Duration / 4, ref rng),
                    new KillNode(new NodeId(rng.Below(challenge.Nodes)))));
                break;
        }

        return commands;
    }

    private static TimeSpan Below(TimeSpan longest, ref Rng rng) =>
        MinLength + TimeSpan.FromMilliseconds(rng.Below((long)longest.TotalMilliseconds));

    // The shapes are one node, a minority, and a ring in which each node reaches another majority.
    private static List<ClusterCommand> Partition(Challenge challenge, ref Rng rng)
    {
        var count = challenge.Nodes;
        var order = new NodeId[count];
        for (var place = 0; place < count; place++)
        {
            var other = rng.Below(place + 1);
            order[place] = order[other];
            order[other] = new NodeId(place);
        }

        var shape = rng.Below(count < 4 ? 2 : 3);
        var size = shape == 0 ? 1 : count / 2;
        if (shape < 2 && !challenge.HasServices)
        {
            return [new CreatePartition("split", [.. order[..size].Order()])];
        }

        // A partition would also cut off the services.
        return
        [
            .. from first in Enumerable.Range(0, count)
               from second in Enumerable.Range(first + 1, count - first - 1)
               where shape < 2 ? first < size && second >= size
                   : Math.Min(second - first, count - second + first) > (count + 2) / 4
               select new CutLink(order[first], order[second], BothWays: true),
        ];
    }
}
