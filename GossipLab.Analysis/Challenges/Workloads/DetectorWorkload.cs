using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>Clients ask each node twice a second whom it believes dead. Only killed nodes may be listed.</summary>
internal sealed class DetectorWorkload : Workload
{
    /// <summary>From this time after a crash on, every reply must list the node.</summary>
    public static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    internal override string? FinalRead => null;

    internal override bool AsksAllTheTime => true;

    internal override IReadOnlyList<string> MustSucceed => ["status"];

    internal override UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup) =>
        setup with { DetectsFailures = true };

    internal override List<TimedCommand> DrawRequests(Challenge challenge, ref Rng rng)
    {
        var requests = new List<TimedCommand>();
        for (var number = 1; Interval * number / challenge.Nodes < challenge.Duration; number++)
        {
            requests.Add(new TimedCommand(Challenge.Begin + Interval * number / challenge.Nodes,
                Draw(new NodeId(number % challenge.Nodes), number, ref rng)));
        }

        return requests;
    }

    internal override RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario)
    {
        var crashes = CrashesOf(scenario);
        return FalseDeathsOf(operations, crashes).Select(wrong => new RunFailure(FailureKind.FalseDeath,
                $"At {wrong.Status.End}, {wrong.Status.Node} lists {wrong.Name} as dead. But {wrong.Name} has not "
                + "been killed.", wrong.Status))
            .Concat(
                from crash in crashes
                from status in operations
                where status.IsOk && status.End - crash.At >= MaxDetection && status.End < crash.Until
                    && !DeadOf(status).Contains(crash.Name)
                select new RunFailure(FailureKind.MissedCrash, $"{crash.Name} was killed at {crash.At}. At "
                    + $"{status.End}, {status.Node} does not list it as dead; it must do so within 6 s.", status))
            .FirstOrDefault();
    }

    internal override IEnumerable<RunFigure> Measure(IReadOnlyList<ClientOperation> operations, Scenario scenario)
    {
        var crashes = CrashesOf(scenario);
        foreach (var (name, at, _) in crashes.Take(1))
        {
            // The last reply without the node is followed by the first one of all that have it.
            var unaware = operations.LastOrDefault(status => status.IsOk && !DeadOf(status).Contains(name));
            if (operations.FirstOrDefault(one => one.Node == unaware?.Node && one.End > unaware.End)
                is { IsOk: true } aware)
            {
                yield return new RunFigure(RunFigure.Detection, Math.Truncate((aware.End - at).TotalMilliseconds));
            }
        }

        yield return new RunFigure(RunFigure.FalseDeaths, FalseDeathsOf(operations, crashes).Count());
    }

    private protected override Drawer CreateDrawer(Challenge challenge) => Draw;

    private static SendRequest Draw(NodeId node, int number, ref Rng rng) =>
        new(node, """{"type":"status"}""");

    private protected override string? FieldOf(string type) => "dead";

    private protected override string? FindProblem(JsonElement value) =>
        value.AsList()?.All(item => item.AsText() is not null) is true ? null : "Its dead must be a list of names.";

    private static List<(string Name, Instant At, Instant Until)> CrashesOf(Scenario scenario) =>
    [
        .. from fault in InjectedFault.Of(scenario.Commands)
           let kill = fault.Starts[0].Command as KillNode
           where kill is not null
           select (kill.Node.ToString(), fault.At, fault.End?.At ?? Instant.Max),
    ];

    private static IEnumerable<string> DeadOf(ClientOperation status) =>
        (status.Reply.Field("dead").AsList() ?? []).Select(name => NodeLine.Shorten(name.AsText() ?? ""));

    private static IEnumerable<(ClientOperation Status, string Name)> FalseDeathsOf(
        IReadOnlyList<ClientOperation> operations, List<(string Name, Instant At, Instant Until)> crashes) =>
        from status in operations
        from name in DeadOf(status)
        where !crashes.Exists(crash => crash.Name == name && crash.At <= status.End)
        select (status, name);
}
