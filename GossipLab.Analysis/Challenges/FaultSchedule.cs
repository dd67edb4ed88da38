using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>Draws the faults of a run.</summary>
internal static class FaultSchedule
{
    private static readonly TimeSpan MinLength = TimeSpan.FromMilliseconds(1);

    // A restarted node needs some time to catch up before the next one loses its memory.
    private static readonly TimeSpan Recovery = TimeSpan.FromSeconds(3);

    // Shorter than the timeout of a client.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(2);

    public static List<TimedCommand> Draw(Challenge challenge, List<TimedCommand> requests, ref Rng rng)
    {
        var commands = new List<TimedCommand>();
        var end = Challenge.Begin + challenge.Duration;
        var longest = challenge.MaxPartition;
        var longestCalm = challenge.ChainsPartitions ? MinLength : longest;
        var isAimed = challenge is { AimsPartitions: true, ChainsPartitions: false };
        var mayPause = challenge is { IsHard: true, Faults: ChallengeFaults.None or ChallengeFaults.Partitions };
        if (mayPause && rng.Below(2) == 0)
        {
            commands.AddRange(DrawPauses(challenge, ref rng));
        }

        switch (challenge.Faults)
        {
            case ChallengeFaults.Partitions when challenge.Nodes > 1:
                for (var at = Challenge.Begin; at < end; at += Below(longestCalm, ref rng))
                {
                    var start = isAimed ? Aim(challenge, requests, at, ref rng) : at;
                    commands.AddRange(Partition(challenge, ref rng).Select(cut => new TimedCommand(start, cut)));
                    at = start + Below(longest, ref rng);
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

    // Within two hops of the next write. A partition at a random time seldom parts a message from its reply.
    private static Instant Aim(Challenge challenge, List<TimedCommand> requests, Instant earliest, ref Rng rng)
    {
        var hop = challenge.Latency.Base + challenge.Latency.Spread / 2;
        var delay = TimeSpan.FromMicroseconds(1 + rng.Below(2 * (long)hop.TotalMicroseconds + 1));
        var aimed = requests.Find(request => request.At >= earliest && !IsRead(request))?.At + delay;
        return aimed < Challenge.Begin + challenge.Duration ? aimed.Value : earliest;
    }

    private static bool IsRead(TimedCommand timed) =>
        timed.Command is SendRequest request && JsonElement.Parse(request.Body).Field("type").AsText() == "read";

    private static List<TimedCommand> DrawPauses(Challenge challenge, ref Rng rng)
    {
        var commands = new List<TimedCommand>();
        var end = Challenge.Begin + challenge.Duration;
        for (var at = Challenge.Begin + Below(MaxPause, ref rng); at < end; at += Below(MaxPause, ref rng))
        {
            var node = new NodeId(rng.Below(challenge.Nodes));
            commands.Add(new TimedCommand(at, new PauseNode(node, null)));
            at += Below(MaxPause, ref rng);
            commands.Add(new TimedCommand(at < end ? at : end, new ResumeNode(node)));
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
        var bothWays = !challenge.IsHard || rng.Below(2) == 0;
        if (!bothWays && rng.Below(2) == 0)
        {
            size = count - size; // The larger side is not heard.
        }

        if (shape < 2 && bothWays && !challenge.HasServices)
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
               select new CutLink(order[first], order[second], bothWays),
        ];
    }
}
