using GossipLab.Core.Primitives;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>
/// Removes requests and faults from a run as long as it fails in the same way: halves first, then quarters and so on
/// (Zeller and Hildebrandt 2002). The result is small, but not always the smallest.
/// </summary>
/// <param name="failed">The run that failed.</param>
/// <param name="batchOf">Creates runs. The caller of <see cref="Shrink"/> plays them.</param>
internal sealed class FailureShrinker(ChallengeRun failed, BatchMaker batchOf)
{
    // Limits of the effort. They count runs and turns instead of time, so the result is always the same.
    private const int MaxRuns = 600;
    private const int MaxTurns = 400_000;

    // In real time, a round takes as long as one run.
    private const int MaxRounds = 6;
    private const int CandidatesPerStep = 6;
    private const int CandidatesPerRound = 20;

    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(100);

    private int _runs;
    private long _turns;

    /// <summary>The smallest run so far that fails.</summary>
    public ChallengeRun Best { get; private set; } = failed;

    private IReadOnlyList<TimedCommand> Commands => Best.Scenario.Commands;

    private List<TimedCommand> Requests => [.. Commands.Where(IsRequest)];

    private IReadOnlyList<InjectedFault> Faults => InjectedFault.Of(Commands);

    private IReadOnlyList<ClientOperation> Evidence => Best.Failure?.Operations ?? [];

    // Lazy: each candidate is made from the best run of its moment.
    private Func<IEnumerable<Scenario>>[] Steps =>
    [
        Focus,
        () => KeepEvidence().Select(With),
        () => DropOthers().Select(With),
        () => [With(Commands.Except(Faults.SelectMany(fault => fault.Commands)))],
        () => Remove(() => [.. Requests.Select(request => new[] { request })], keep: 1).Select(With),
        () => Remove(() => [.. Faults.Select(fault => fault.Commands)], keep: 0).Select(With),
        () => Remove(() => [.. Faults.Where(fault => fault.Starts.Count > 1)
            .SelectMany(fault => fault.Starts, (_, cut) => new[] { cut })], keep: 1).Select(With),
        () => DropJoins().Select(With),
        Simplify,
        () => JoinFaults().Select(With),
        () => ShortenFaults().Select(With),
        () => NarrowPartitions().Select(With),
        () => [With(EndEarlier(Commands))],
        () => [With(StartEarlier([.. Commands]))],
    ];

    /// <summary>Returns whether a command is a request other than a final read.</summary>
    public static bool IsRequest(TimedCommand timed) => timed.Command is SendRequest { IsFinal: false } or SetValue;

    /// <summary>Returns the runs to play. Each batch must have ended before the next one is taken.</summary>
    public IEnumerable<RunBatch> Shrink() => Best.RealTime is null ? ShrinkOneByOne() : ShrinkInRounds();

    private static List<TimedCommand> EndEarlier(IReadOnlyList<TimedCommand> commands)
    {
        var finals = commands.Where(timed => timed.Command is SendRequest { IsFinal: true }).ToHashSet();
        var last = commands.Except(finals).Select(timed => timed.At).DefaultIfEmpty(Instant.Zero).Max();
        var gain = finals.Count == 0 ? TimeSpan.Zero : finals.Min(timed => timed.At) - (last + Challenge.QuietTime);
        var moved = gain > Margin ? finals : [];
        return [.. commands.Select(one => moved.Contains(one) ? one with { At = one.At - gain } : one)];
    }

    private static List<TimedCommand> StartEarlier(List<TimedCommand> commands)
    {
        var start = Challenge.Begin + Margin;
        var gain = commands.Find(IsRequest)?.At - start ?? TimeSpan.Zero;
        return gain <= Margin ? commands : commands.ConvertAll(
            timed => timed with { At = timed.At - gain > Challenge.Begin ? timed.At - gain : Challenge.Begin });
    }

    private IEnumerable<RunBatch> ShrinkOneByOne()
    {
        for (var before = int.MaxValue; Commands.Count < before;)
        {
            before = Commands.Count;
            var candidates = Steps.SelectMany(step => step()).Where(IsNew);
            foreach (var candidate in candidates.TakeWhile(_ => _runs < MaxRuns && _turns < MaxTurns))
            {
                yield return batchOf([candidate], Take);
            }
        }

        // Also after the limits, because the explanation needs it.
        if (Best.Challenge.Workload.MakeTraceable(Best.Scenario) is { } traceable)
        {
            yield return batchOf([traceable], Take);
        }
    }

    // The candidates of a round are played side by side, and the first one that fails is kept.
    private IEnumerable<RunBatch> ShrinkInRounds()
    {
        ChallengeRun? before = null;
        for (var round = 0; round < MaxRounds && Best != before; round++)
        {
            before = Best;
            var candidates = Steps.SelectMany(step => step().Where(IsNew).Take(CandidatesPerStep))
                .Take(CandidatesPerRound).ToList();
            var traceable = candidates.Take(CandidatesPerStep).Select(Best.Challenge.Workload.MakeTraceable);
            yield return batchOf([.. traceable.OfType<Scenario>(), .. candidates], Take);
            if (RunExtent.Of(Best.Scenario) is { Requests: <= 2, Faults: <= 1 })
            {
                yield break;
            }
        }
    }

    // Returns whether the run is of no use.
    private bool Take(ChallengeRun run)
    {
        _runs++;
        _turns += run.Turns.Count;
        var isSame = !run.IsInDoubt && run.Failure?.Kind == Best.Failure?.Kind
            && run.Failure?.Crash?.Error.Line == Best.Failure?.Crash?.Error.Line;
        if (isSame)
        {
            Best = run;
        }

        return !isSame;
    }

    private bool IsNew(Scenario candidate) => !candidate.Commands.SequenceEqual(Commands)
        || candidate.Network != Best.Scenario.Network || candidate.UserCode != Best.Scenario.UserCode;

    private Scenario With(IEnumerable<TimedCommand> commands) =>
        With(Best.Scenario with { Commands = [.. commands.OrderBy(timed => timed.At)] }, setup => setup);

    // The figures of a changed run mean nothing.
    private static Scenario With(Scenario scenario, Func<UserNodeOptions, UserNodeOptions> change) =>
        scenario.UserCode is { } setup
            ? UserNodeProtocol.Attach(scenario, change(setup) with { IsMeasured = false }) : scenario;

    // Often the requests that show the failure are enough, or the last ones before it; with no fault, or with those of
    // their time.
    private IEnumerable<Scenario> Focus()
    {
        foreach (var keep in new Func<IEnumerable<IEnumerable<TimedCommand>>>[] { KeepEvidence, KeepLast })
        {
            foreach (var kept in keep().Select(commands => commands.ToList()))
            {
                var requests = kept.FindAll(IsRequest);
                var faults = InjectedFault.Of(kept);
                var far = faults.Where(one => one.At > requests[^1].At + Margin || one.End?.At < requests[0].At);
                foreach (var removed in faults.Count == 0 ? [faults] : new[] { faults, far })
                {
                    var rest = kept.Except(removed.SelectMany(fault => fault.Commands)).ToList();
                    yield return With(EndEarlier(StartEarlier(rest)));
                }
            }
        }
    }

    private IEnumerable<IEnumerable<TimedCommand>> KeepLast()
    {
        foreach (var count in (int[])[4, 30])
        {
            var named = Evidence.Select(one => Commands[one.Number - 1]).ToList();
            var end = named.Select(timed => timed.At).DefaultIfEmpty(Instant.Max).Max();
            var last = Requests.Where(timed => timed.At <= end).TakeLast(count).ToList();
            if (last.Count == count && Requests.Count > 2 * count)
            {
                yield return Commands.Except(Requests.Except(last).Except(named));
            }
        }
    }

    private IEnumerable<IEnumerable<TimedCommand>> KeepEvidence()
    {
        var named = Evidence.Select(one => Commands[one.Number - 1]).Where(IsRequest).ToList();
        var others = Requests.Except(named.Count > 0 ? named : Requests.Take(1)).ToList();
        if (others.Count > 0)
        {
            yield return Commands.Except(others);
        }
    }

    // Requests after the failure, and those at nodes that are not involved.
    private IEnumerable<IEnumerable<TimedCommand>> DropOthers()
    {
        if (Evidence.Count == 0)
        {
            yield break;
        }

        var end = Evidence.Max(one => one.End == Instant.Max ? one.Start : one.End);
        var nodes = Evidence.Select(one => one.Node).ToHashSet();
        yield return Commands.Where(timed => !IsRequest(timed) || timed.At <= end);
        yield return Commands.Where(
            timed => timed.Command is not SendRequest { IsFinal: false } request || nodes.Contains(request.Node));
    }

    // Nodes are numbered in the order in which they join, so only the last one can go.
    private IEnumerable<IEnumerable<TimedCommand>> DropJoins()
    {
        ChallengeRun? before = null;
        while (Best != before && Commands.Where(timed => timed.Command is AddNode).ToList() is [_, ..] joins)
        {
            before = Best;
            var last = Best.Scenario.Nodes + joins.Count - 1;
            yield return Commands.Where(
                timed => !ReferenceEquals(timed, joins[^1]) && CommandValidator.NodeOf(timed.Command).Index != last);
        }
    }

    // The settings that remain are those that the failure needs.
    private IEnumerable<Scenario> Simplify()
    {
        Func<NetworkOptions, NetworkOptions>[] changes =
        [
            network => network with { Duplicate = Ratio.Zero },
            network => network with { Reorder = Ratio.Zero },
            network => network with { Latency = Best.Challenge.Latency },
        ];
        foreach (var change in changes)
        {
            yield return With(Best.Scenario with { Network = change(Best.Scenario.Network) }, setup => setup);
        }

        yield return With(Best.Scenario, setup => setup with { MaxClockSkew = TimeSpan.Zero });
        yield return With(Best.Scenario, setup => setup with { ClientsPerNode = Best.Challenge.ClientsPerNode });
    }

    private IEnumerable<IEnumerable<TimedCommand>> Remove(Func<List<IEnumerable<TimedCommand>>> parts, int keep)
    {
        for (var size = parts().Count; size > 0; size = size == 1 ? 0 : (size + 1) / 2)
        {
            for (var at = 0; parts() is var all && at < all.Count;)
            {
                var before = Best;
                var removed = all.Skip(at).Take(size).ToList();
                if (all.Count - removed.Count >= keep)
                {
                    yield return Commands.Except(removed.SelectMany(part => part));
                }

                if (Best == before)
                {
                    at += size;
                }
            }
        }
    }

    // Several short partitions can act like one long one, for example on a message that is sent a few times.
    private IEnumerable<IEnumerable<TimedCommand>> JoinFaults()
    {
        var before = Best;
        var faults = Faults.Where(fault => fault.End?.Command is HealNetwork).ToList();
        var others = Commands.Except(faults.SelectMany(fault => fault.Commands)).ToList();
        for (var place = 0; faults.Count > 1 && place < faults.Count && Best == before; place++)
        {
            yield return
            [
                .. faults[place].Starts.Select(start => start with { At = faults[0].At }),
                .. others,
                faults[^1].End!, // Only faults with an end were chosen.
            ];
        }
    }

    // A partition often needs to last only while the requests within it are passed on.
    private IEnumerable<IEnumerable<TimedCommand>> ShortenFaults()
    {
        for (var place = 0; place < Faults.Count; place++)
        {
            if (Faults[place] is not { End: { } end, Starts: [{ Command: not KillNode }, ..] } fault
                || Requests.FindAll(one => one.At > fault.At && one.At < end.At) is not [var first, ..] within)
            {
                continue;
            }

            if (first.At - Margin > fault.At)
            {
                yield return Commands.Select(one =>
                    fault.Starts.Contains(one) ? one with { At = first.At - Margin } : one);
            }

            var before = Best;
            for (var length = Margin; Best == before && within[^1].At + length < end.At; length *= 4)
            {
                var at = within[^1].At + length;
                yield return Commands.Select(one => one == end ? one with { At = at } : one);
            }
        }
    }

    // One node behind a wall is easier to follow than two sides that alternate around the stage.
    private IEnumerable<IEnumerable<TimedCommand>> NarrowPartitions()
    {
        foreach (var wide in Commands.Where(timed => timed.Command is CreatePartition { Side.Count: > 1 }).ToList())
        {
            var before = Best;
            var partition = (CreatePartition)wide.Command;
            foreach (var node in partition.Side.TakeWhile(_ => Best == before))
            {
                var narrow = wide with { Command = partition with { Side = [node] } };
                yield return Commands.Select(one => one == wide ? narrow : one);
            }
        }
    }
}
