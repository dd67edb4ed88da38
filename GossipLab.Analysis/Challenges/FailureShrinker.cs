using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Challenges;

/// <summary>
/// Removes requests and faults from a run as long as it fails in the same way: halves first, then quarters and so on
/// (Zeller and Hildebrandt 2002). The result is small, but not always the smallest.
/// </summary>
/// <param name="failed">The run that failed.</param>
/// <param name="start">Creates a run. The caller of <see cref="Shrink"/> plays it.</param>
internal sealed class FailureShrinker(ChallengeRun failed, Func<Scenario, ChallengeRun> start)
{
    // Limits of the effort. They count runs and turns instead of time, so the result is always the same.
    private const int MaxRuns = 400;
    private const int MaxTurns = 400_000;
    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(100);

    private int _runs;
    private long _turns;

    /// <summary>The smallest run so far that fails.</summary>
    public ChallengeRun Best { get; private set; } = failed;

    private IReadOnlyList<TimedCommand> Commands => Best.Scenario.Commands;

    private List<TimedCommand> Requests => [.. Commands.Where(IsRequest)];

    private IReadOnlyList<InjectedFault> Faults => InjectedFault.Of(Commands);

    /// <summary>Returns whether a command is a request other than a final read.</summary>
    public static bool IsRequest(TimedCommand timed) => timed.Command is SendRequest { IsFinal: false } or SetValue;

    /// <summary>Returns the runs to play, each of which must be judged before the next one is taken.</summary>
    public IEnumerable<ChallengeRun> Shrink()
    {
        for (var before = int.MaxValue; Commands.Count < before;)
        {
            before = Commands.Count;
            foreach (var commands in Candidates().TakeWhile(_ => _runs < MaxRuns && _turns < MaxTurns))
            {
                var run = start(Best.Scenario with { Commands = [.. commands.OrderBy(timed => timed.At)] });
                yield return run;
                _runs++;
                _turns += run.Turns.Count;
                if (run.Failure?.Kind == Best.Failure?.Kind
                    && run.Failure?.Crash?.Error.Line == Best.Failure?.Crash?.Error.Line)
                {
                    Best = run;
                }
            }
        }
    }

    // Lazy: each list is made from the best run of its moment.
    private IEnumerable<IEnumerable<TimedCommand>> Candidates() => new Func<IEnumerable<IEnumerable<TimedCommand>>>[]
    {
        KeepEvidence,
        () => Remove(() => [.. Requests.Select(request => new[] { request })], keep: 1),
        () => Remove(() => [.. Faults.Select(fault => fault.Commands)], keep: 0),
        () => Remove(() => [.. Faults.Where(fault => fault.Starts.Count > 1)
            .SelectMany(fault => fault.Starts, (_, cut) => new[] { cut })], keep: 1),
        JoinFaults,
        ShortenFaults,
        NarrowPartitions,
        EndEarlier,
    }.SelectMany(step => step());

    private IEnumerable<IEnumerable<TimedCommand>> KeepEvidence()
    {
        var named = Best.Failure?.Operations.Select(one => Commands[one.Number - 1]).Where(IsRequest).ToList() ?? [];
        var others = Requests.Except(named.Count > 0 ? named : Requests.Take(1)).ToList();
        if (others.Count > 0)
        {
            yield return Commands.Except(others);
        }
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

    private IEnumerable<IEnumerable<TimedCommand>> EndEarlier()
    {
        var finals = Commands.Where(timed => timed.Command is SendRequest { IsFinal: true }).ToList();
        var last = Commands.Except(finals).Select(timed => timed.At).DefaultIfEmpty(Instant.Zero).Max();
        if (finals is [var first, ..] && first.At - (last + Challenge.QuietTime) is var gain && gain > Margin)
        {
            yield return Commands.Select(one => finals.Contains(one) ? one with { At = one.At - gain } : one);
        }
    }
}
