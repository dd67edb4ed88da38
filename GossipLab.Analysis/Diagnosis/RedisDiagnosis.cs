using System.Globalization;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Explains why nodes of Redis or Valkey were flagged as failed. The others write the same lines whatever the cause, so
/// only the log of the flagged node tells: it starts again, it loses the majority, or it notices nothing.
/// </summary>
internal sealed class RedisDiagnosis
{
    private const int MaxOutages = 200;
    private const int MaxLines = 3;

    private const string AddLog = "Redis writes its id only when it starts: add that node's log from its start, or put "
        + "the first 8 letters of the id into the name of the file. CLUSTER NODES lists the address of each id.";

    // The sides of a partition time out at about the same time. The default node timeout is 15 s.
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan MaxDetection = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ZoneStep = TimeSpan.FromMinutes(15);

    private readonly RedisNodeLog[] _nodes;
    private readonly string[] _names;
    private readonly (RedisNodeLog Author, RedisEvent Line)[] _lines;

    private RedisDiagnosis(RedisLog log)
    {
        var shared = log.Nodes.CountBy(node => node.Source.Name).ToDictionary();
        string NameOf(RedisNodeLog node) =>
            node.Id is { } id && (shared[node.Source.Name] > 1 || node.Source.Name == "log")
            ? id[..RedisLog.ShortId] : node.Source.Name;
        _nodes = [.. log.Nodes.OrderBy(NameOf, StringComparer.Ordinal)];
        _names = Array.ConvertAll(_nodes, NameOf);
        _lines = [.. _nodes.SelectMany(node => node.Events.Select(line => (node, line))).OrderBy(each => each.line.At)];
    }

    /// <summary>Explains the logs of a cluster of Redis or Valkey.</summary>
    public static ClusterDiagnosis Of(ClusterLog log, RedisLog redis)
    {
        var cluster = new RedisDiagnosis(redis);
        var outages = cluster.FindFlags().Concat(cluster.FindSilentNodes()).OrderBy(outage => outage.First.At).ToList();
        var findings = outages.TakeLast(MaxOutages).Select(cluster.Explain).ToList();
        var causes = findings.Where(finding => finding.Kind is not null)
            .GroupBy(finding => (finding.Kind, finding.What))
            .Select(group => cluster.CauseOf([.. group], findings.Count)).OrderByDescending(cause => cause.Share)
            .Concat(cluster.FindPlannedFailover(findings.Count)).ToList();
        var unknown = findings.Find(finding => finding.Kind is null) is { } open
            ? $"{open.Name} was flagged as failed at {LogTime.Write(open.Outage.First.At)}, {open.What} "
                + string.Join(' ', cluster.Consequences([open]).Select(evidence => evidence.Text)) : null;
        var doubt = unknown?.TrimEnd() ?? cluster.FindDoubt(redis.Skipped > 0);
        var isExplained = causes is [{ Share: > 0 }, ..] || (causes.Count > 0 && doubt is null);
        string?[] notes =
        [
            isExplained ? unknown : null,
            outages.Count > MaxOutages ? $"Only the last {MaxOutages} failures were examined." : null,
            redis.Skipped > 0 ? $"Only the first {LogFacts.Count(RedisLog.MaxEvents, "line")} about the cluster were "
                + "used. Choose the hours around the problem." : null,
        ];
        return new ClusterDiagnosis
        {
            Log = log with
            {
                Members = [.. cluster._nodes.Select((node, place) =>
                    new LogMember(cluster._names[place]) { First = node.Events[0].At, Last = node.Events[^1].At })],
            },
            Verdict = ClusterDiagnosis.VerdictOf(isExplained, doubt),
            Summary = isExplained ? causes[0].Title : doubt ?? $"{LogFacts.Count(cluster._nodes.Length, "node")} "
                + "reported that all slots are served, and no node was flagged as failed.",
            Causes = isExplained ? causes : [],
            Notes = [.. notes.OfType<string>()],
        };
    }

    private static string Seconds(TimeSpan span) => span.TotalSeconds.ToString("0.# s", CultureInfo.InvariantCulture);

    private static RedisEvent? Find(RedisNodeLog node, RedisEventKind kind, TimeSpan from, TimeSpan? to) =>
        node.Events.Find(line => line.Kind == kind && line.At >= from && !(line.At > to));

    // A node that refuses commands without having flagged anybody has lost the majority.
    private static IEnumerable<RedisEvent> LossesOfMajority(RedisNodeLog node) => node.Events.Where((line, place) =>
        line.Kind == RedisEventKind.ClusterDown && !(place > 0
            && node.Events[place - 1] is { Kind: RedisEventKind.Flagged } flag && line.At - flag.At < Moment));

    private IEnumerable<Outage> FindFlags()
    {
        var open = new Dictionary<string, Outage>(StringComparer.Ordinal);
        foreach (var (_, line) in _lines)
        {
            var outage = open.GetValueOrDefault(line.Id);
            if (line.Kind == RedisEventKind.Flagged && (outage is null || line.At > outage.End))
            {
                var flagged = Array.Find(_nodes, node => node.Id == line.Id)
                    ?? Array.Find(_nodes, node => node.Id is null
                        && node.Source.Path.Contains(line.Id[..RedisLog.ShortId], StringComparison.Ordinal));
                outage = new Outage(line, flagged);
                open[line.Id] = outage;
                yield return outage;
            }
            else if (line.Kind == RedisEventKind.Cleared && outage is { End: null })
            {
                outage.End = line.At;
            }
        }
    }

    // Without a majority nobody is flagged. Then the nodes that do not report the loss are the missing ones.
    private IEnumerable<Outage> FindSilentNodes()
    {
        var flags = Array.FindAll(_lines, each => each.Line.Kind == RedisEventKind.Flagged);
        var until = TimeSpan.MinValue;
        foreach (var (node, loss) in _nodes.SelectMany(node => LossesOfMajority(node).Select(loss => (node, loss)))
            .OrderBy(each => each.loss.At).TakeLast(MaxOutages))
        {
            if (loss.At <= until || Array.Exists(flags, flag => (flag.Line.At - loss.At).Duration() < MaxDetection))
            {
                continue;
            }

            var end = Find(node, RedisEventKind.ClusterOk, loss.At, to: null)?.At;
            var silent = Array.FindAll(_nodes, other => other.Events[0].At < loss.At
                && Find(other, RedisEventKind.ClusterDown, loss.At, loss.At + Together) is null);
            until = end ?? TimeSpan.MaxValue;
            foreach (var other in flags.Length == 0 ? silent : [])
            {
                yield return new Outage(loss, other) { End = end };
            }
        }
    }

    private Finding Explain(Outage outage)
    {
        var flagged = outage.First.At;
        var end = outage.End + Moment;
        if (outage.Node is not { } node)
        {
            return new(outage, $"Node {outage.First.Id[..RedisLog.ShortId]}", null,
                $"but only its own log tells whether it crashed, stood still or was cut off. {AddLog}");
        }

        var name = _names[Array.IndexOf(_nodes, node)];
        var shutdown = Find(node, RedisEventKind.Shutdown, flagged - MaxDetection, flagged);
        var start = Find(node, RedisEventKind.Started, shutdown?.At ?? flagged - Moment, end);
        var loss = LossesOfMajority(node).FirstOrDefault(line => (line.At - flagged).Duration() < Together);
        return (shutdown, start, loss) switch
        {
            ({ }, _, _) when !(start?.At < flagged - Together) =>
                new(outage, name, FaultKind.StoppedProcess, "shut down on request", shutdown),
            (_, _, { }) => new(outage, name, FaultKind.Partition, "kept running, cut off from the majority", loss),
            (null, { }, _) =>
                new(outage, name, FaultKind.StoppedProcess, "crashed or was killed, and restarted", start),
            _ when node.Events[0].At > flagged || MayBeShifted(node, flagged) =>
                new(outage, name, null, "but its own log does not cover that time, or is in another time zone."),
            _ when outage.End is not null => new(outage, name, FaultKind.FrozenProcess, "stood still, and continued"),
            _ when node.Events[^1].At < flagged =>
                new(outage, name, FaultKind.StoppedProcess, "crashed or hung, and never answered again"),
            _ => new(outage, name, null, "and its own log goes on. Add logs that reach until the flag is cleared."),
        };
    }

    // Silence is evidence only if the log has the same clock as the others.
    private static bool MayBeShifted(RedisNodeLog node, TimeSpan flagged) => node.Events.Exists(line =>
        line.Kind is RedisEventKind.Started or RedisEventKind.Shutdown or RedisEventKind.ClusterDown
        && (line.At - flagged).Duration() is var distance && distance > ZoneStep / 2 && distance.TotalHours < 27
        && (distance - Math.Round(distance / ZoneStep) * ZoneStep).Duration() < 2 * Together);

    private LikelyCause CauseOf(List<Finding> findings, int total)
    {
        var last = findings[^1];
        string[] names = [.. findings.Select(finding => finding.Name).Distinct().Order(StringComparer.Ordinal)];
        var kind = last.Kind.GetValueOrDefault();
        return new LikelyCause(kind, [.. names.Select(name => Array.IndexOf(_names, name))])
        {
            Title = $"{LogFacts.List(names)} {last.What}"
                + (findings.Count > names.Length ? $", {LogFacts.Count(findings.Count, "time")}" : "")
                + (last is { Proof: null, Outage.Node.Source.Last: var end } && end < last.Outage.First.At
                    ? $", if its log is complete: the last line is from {LogTime.Write(end)}." : "."),
            Advice = AdviceFor(last),
            From = findings[0].Outage.First.At,
            To = last.Outage.End ?? last.Outage.First.At,
            Share = (double)findings.Count / total,
            For = [.. Evidence(findings), .. Consequences(findings)],
            Against = last.Proof is not null ? [] :
            [
                new LogEvidence("This rests on lines that are missing. If its log was copied before that time, or if a "
                    + "restart began a new file, the cause can be another.", []),
            ],
        };
    }

    private static string AdviceFor(Finding finding) => finding switch
    {
        { Proof.Kind: RedisEventKind.Shutdown } =>
            "Redis tells nobody of a shutdown. Before you stop a primary, run CLUSTER FAILOVER on its replica.",
        { Kind: FaultKind.StoppedProcess } => StoppedProcesses.Advice,
        { Kind: FaultKind.Partition } => "Check the network and the firewalls between the sides, also for the port of "
            + "the cluster bus: by default the client port plus 10000. If a replica took over, the last writes to the "
            + "old primary are lost.",
        _ => "Look for a slow command (SLOWLOG GET), a slow fork (latest_fork_usec), swapping or a paused machine. To "
            + "survive such pauses, raise cluster-node-timeout; \"Tune\" finds the value for your redis.conf.",
    };

    private static IEnumerable<LogEvidence> Evidence(List<Finding> findings)
    {
        var first = findings[^1].Outage.First;
        var end = findings[^1].Outage.End;
        yield return new((first.Kind == RedisEventKind.Flagged ? "A majority flagged it as failed"
                : "The others lost the majority, so they could flag nobody,") + $" at {LogTime.Write(first.At)}"
            + (end is { } back ? $", for {Seconds(back - first.At)}." : ", and that never ended."), [first.Text]);
        string[] proofs = [.. findings.Select(finding => finding.Proof?.Text).OfType<string>().TakeLast(MaxLines)];
        var ownLog = proofs.Length > 0
            ? "Its own log shows that."
            : "Its own log has no start, no shutdown and no loss of the majority at that time.";
        var isPartition = findings[^1].Kind == FaultKind.Partition;
        yield return new(isPartition ? "At the same time it missed the majority itself." : ownLog, proofs);
    }

    private IEnumerable<LogEvidence> Consequences(List<Finding> findings)
    {
        var first = findings[^1].Outage.First;
        var later = _lines.SkipWhile(each => each.Line.At < first.At)
            .TakeWhile(each => each.Line.At < first.At + MaxDetection).ToList();
        if (later.Find(each => each.Line.Kind == RedisEventKind.FailoverWon) is ({ } heir, var won))
        {
            yield return new($"Failover: the replica {_names[Array.IndexOf(_nodes, heir)]} took over "
                + $"{Seconds(won.At - first.At)} later.", [won.Text]);
        }

        if (later.Find(each => each.Line.Kind == RedisEventKind.ClusterDown
            && !findings.Exists(finding => finding.Outage.Node == each.Author)) is ({ } other, var down))
        {
            yield return new($"{_names[Array.IndexOf(_nodes, other)]} refused commands with CLUSTERDOWN "
                + (Find(other, RedisEventKind.ClusterOk, down.At, to: null) is { } ok
                    ? $"for {Seconds(ok.At - down.At)}." : "from then on."), [down.Text]);
        }
    }

    private IEnumerable<LikelyCause> FindPlannedFailover(int outages) =>
        from request in _lines.Where(each => each.Line.Kind == RedisEventKind.FailoverRequested).TakeLast(1)
        let won = Find(request.Author, RedisEventKind.FailoverWon, request.Line.At, request.Line.At + Together)
        let place = Array.IndexOf(_nodes, request.Author)
        where won is not null
        select new LikelyCause(FaultKind.PlannedFailover, [place])
        {
            Title = $"{_names[place]} became primary because somebody asked for a failover. That is no fault.",
            Advice = "If nobody of you ran CLUSTER FAILOVER, look for an operator or a maintenance job that does.",
            From = request.Line.At,
            To = won.At,
            For = [new(outages == 0 ? "No node was flagged as failed." : "It was requested.", [request.Line.Text])],
        };

    private string? FindDoubt(bool isCut)
    {
        if (Array.Exists(_lines, each => each.Line.Kind == RedisEventKind.ClusterDown))
        {
            return "Nodes refused commands, but these logs flag no node. So they could not reach a majority of the "
                + "primaries. If these are the logs of all primaries, the network was divided; if not, add the others.";
        }

        if (Array.Exists(_lines, each => each.Line.Kind is RedisEventKind.Cleared or RedisEventKind.Shutdown)
            || _lines.Count(each => each.Line.Kind == RedisEventKind.FailoverWon)
                > _lines.Count(each => each.Line.Kind == RedisEventKind.FailoverRequested))
        {
            return "A node stopped, returned or was replaced, but these lines do not show that it was missed. Add the "
                + "logs of the other nodes, from some minutes before.";
        }

        return isCut || _nodes.Length < 2
            || !Array.TrueForAll(_nodes, node => node.Events[^1].Kind is not (RedisEventKind.Started
                or RedisEventKind.OwnId) && node.Events.Exists(line => line.Kind == RedisEventKind.ClusterOk))
            ? "No failure is reported, but these lines are too few to call it healthy. Use the logs of several nodes "
                + "that each have \"Cluster state changed: ok\"."
            : null;
    }

    // From the first line that misses a node until the first one that has it back.
    private sealed record Outage(RedisEvent First, RedisNodeLog? Node)
    {
        public TimeSpan? End { get; set; }
    }

    // Without a kind, the text says what is missing.
    private sealed record Finding(Outage Outage, string Name, FaultKind? Kind, string What, RedisEvent? Proof = null);
}
