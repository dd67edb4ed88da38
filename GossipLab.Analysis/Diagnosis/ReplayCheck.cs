using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Compares a replay with the logs while the fault lasted: the rate of failed pings and suspicions, their rhythm, and
/// who accuses whom.
/// </summary>
/// <param name="Replay">The replayed run.</param>
/// <param name="Program">The program whose default settings the run has.</param>
/// <param name="Figures">The compared figures.</param>
public sealed record ReplayCheck(LogReplay Replay, LogProgram Program, IReadOnlyList<ReplayFigure> Figures)
{
    // A short fault causes few problems, so a single run can differ by chance.
    private const int SeedCount = 5;

    private static readonly TimeSpan MaxDuration = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(10);

    // Times for which an overloaded member may need for a message. The one that fits the logs best is used.
    private static readonly int[] Delays = [50, 100, 200, 300, 500, 750, 1_000, 1_500, 2_500, 4_000];

    /// <summary>Whether all figures match.</summary>
    public bool IsMatch => Figures.All(figure => figure.IsMatch);

    /// <summary>The result in a sentence.</summary>
    public string Summary => $"{Replay.Scenario.Nodes} members were simulated with this fault and default settings "
        + $"({Program.Name}). The closest of {RunCount} runs "
        + (IsMatch ? "matches the logs in rate, rhythm and who accuses whom."
            : $"differs from the logs in {string.Join(" and in ", Differences)}. {Reason}");

    private FaultKind Kind { get; init; }

    private int RunCount => Kind == FaultKind.OverloadedMember ? Delays.Length : SeedCount;

    private string Reason => Kind == FaultKind.PacketLoss && Program.Options.UseStreamPing
        ? "Simulated loss does not affect pings over TCP, so a real cluster has more suspicions."
        : "The strength of the fault or the settings were different, or there was a second fault.";

    private IEnumerable<string> Differences =>
        Figures.Where(figure => !figure.IsMatch).Select(figure => figure.Aspect).Distinct();

    /// <summary>Estimated time that an overloaded member needs for a message; zero for other causes.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>Simulates the first cause of a diagnosis.</summary>
    /// <param name="diagnosis">The diagnosis.</param>
    /// <returns>The comparison; null if there is no cause or the simulator does not know it.</returns>
    public static ReplayCheck? Run(ClusterDiagnosis diagnosis)
    {
        ArgumentNullException.ThrowIfNull(diagnosis);
        if (diagnosis.Causes is not [var cause, ..])
        {
            return null;
        }

        var duration = cause.To - cause.From;
        duration = duration < MinDuration ? MinDuration : duration > MaxDuration ? MaxDuration : duration;
        var logged = diagnosis.Log.Events.Where(found => found.At >= cause.From && found.At <= cause.From + duration)
            .Select(found => found with { At = found.At - cause.From }).ToList();
        var checks = cause.Kind == FaultKind.OverloadedMember
            ? Delays.Select(delay => Try(TimeSpan.FromMilliseconds(delay), seed: 1))
            : Enumerable.Range(1, SeedCount).Select(seed => Try(TimeSpan.Zero, seed));
        return checks.OfType<ReplayCheck>().MinBy(check => check.Figures.Max(figure => figure.Difference));

        ReplayCheck? Try(TimeSpan delay, int seed)
        {
            if (LogReplay.Build(diagnosis, cause, delay) is not { } replay)
            {
                return null;
            }

            replay = replay with { Scenario = replay.Scenario with { Seed = (ulong)seed } };
            var simulated = new ProblemRecorder(replay, diagnosis.Log);
            new SimulatedCluster(replay.Scenario, simulated).RunUntil(LogReplay.FaultAt + duration);
            var figures = ReplayFigure.Compare(diagnosis, logged, simulated.Events, duration);
            return new ReplayCheck(replay, diagnosis.Log.Program, [.. figures]) { Delay = delay, Kind = cause.Kind };
        }
    }

    // Only members whose logs were read count, in the run as well.
    private sealed class ProblemRecorder(LogReplay replay, ClusterLog log) : IClusterObserver
    {
        private readonly int[] _members =
            [.. replay.Nodes.Index().Where(one => one.Item is not null).Select(one => one.Index)];

        public bool UsesEventNumbers => false;

        public List<LogEvent> Events { get; } = [];

        public void OnCommand(in TraceStamp stamp, ClusterCommand command)
        {
        }

        public void OnReported(in TraceStamp stamp, in NodeEvent what)
        {
            if (what is { Kind: NodeEventKind.Probe, Rule: Rule.ProbeIndirect or Rule.ProbeFailed }
                && log.Members[_members[stamp.Node.Index]].HasLog)
            {
                var kind = what.Rule == Rule.ProbeFailed ? LogEventKind.Suspicion : LogEventKind.FailedPing;
                Events.Add(new LogEvent(
                    stamp.At - LogReplay.FaultAt, kind, _members[stamp.Node.Index], _members[what.Subject.Index], -1));
            }
        }
    }
}
