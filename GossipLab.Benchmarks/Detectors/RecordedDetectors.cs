using System.Text.Json.Nodes;
using GossipLab.Analysis.Detectors;
using GossipLab.Core.Nodes;
using GossipLab.Simulation.Protocols.Redis;

namespace GossipLab.Benchmarks.Detectors;

/// <summary>Compares the simulator with the recorded measurements in <c>Assets/detectors/measured.json</c>.</summary>
/// <param name="seeds">Number of simulated runs for each figure of 6 nodes; larger clusters get a quarter.</param>
public sealed class RecordedDetectors(int seeds)
{
    private static readonly Dictionary<string, (string Name, Func<DetectorOutcome, TimeSpan?> Of)> Times = new()
    {
        ["first_fail_question_s"] = ("first fail?", run => run.FirstSuspicion),
        ["first_fail_s"] = ("first fail", run => run.FirstDeath),
        ["failover_s"] = ("writes work again", run => run.Failover),
        ["first_unreachable_s"] = ("unreachable for one", run => run.FirstDeath),
        ["last_unreachable_s"] = ("unreachable for all", run => run.LastDeath),
        ["downed_s"] = ("downed", run => run.Downed),
        ["removed_from_all_s"] = ("removed by all", run => run.Removed),
        ["first_s"] = ("dead for one", run => run.FirstDeath),
        ["last_s"] = ("dead for all", run => run.LastDeath),
        ["first_down_s"] = ("DOWN for one", run => run.FirstDeath),
        ["last_down_s"] = ("DOWN for all", run => run.LastDeath),
    };

    private static readonly Dictionary<string, (string Name, Func<DetectorOutcome, bool> Holds)> Counts = new()
    {
        ["runs_with_fail_question"] = ("fail?", run => run.FirstSuspicion is not null),
        ["runs_with_fail"] = ("fail", run => run.FirstDeath is not null),
        ["runs_with_unreachable"] = ("unreachable", run => run.FirstDeath is not null),
        ["runs_with_downed"] = ("downed", run => run.Downed is not null),
        ["runs_with_a_death"] = ("dead", run => run.FirstDeath is not null),
        ["runs_with_down"] = ("DOWN", run => run.FirstDeath is not null),
        ["runs_in_which_the_paused_one_accused"] = ("accuses others", run => run.HasAccused),
        ["runs_in_which_others_believed_it"] = ("is believed", run => run.IsAccusationBelieved),
    };

    /// <summary>The recorded measurements.</summary>
    public static JsonNode Measured { get; } =
        JsonNode.Parse(typeof(RecordedDetectors).Assembly.GetManifestResourceStream("measured.json")!)!; // Embedded.

    /// <summary>Returns the figures of a program.</summary>
    /// <param name="program">The key of the program in the recording, for example "redis_cluster".</param>
    public IEnumerable<DetectorFigure> Compare(string program)
    {
        string[] tables = ["killed", "measured", "pauses", "idle_traffic"];
        foreach (var row in tables.SelectMany(table => Measured[program]?[table]?.AsArray() ?? []).OfType<JsonObject>())
        {
            var timeout = (double?)row["timeout_ms"] / 1_000 ?? 5;
            var (name, node) = program switch
            {
                "redis_cluster" => ($"Redis, timeout {timeout} s", ComparedDetector.RedisWith(timeout)),
                "redis_replicas" => ($"Redis 3 + 3, timeout {timeout} s", WithTimeout(ComparedDetector.Redis33)),
                "valkey_replicas" => ($"Valkey 3 + 3, timeout {timeout} s", WithTimeout(ComparedDetector.Valkey33)),
                "real_cassandra" => ("Cassandra 3.11", ComparedDetector.Cassandra.Node),
                "akka_cluster" => ("Akka", ComparedDetector.Akka.Node),
                "serf" => ("Serf", GossipNodeOptions.Swim),
                _ => ("Cassandra (another simulation)", ComparedDetector.Cassandra.Node),
            };
            var pause = (double?)row["pause_s"] is { } seconds ? TimeSpan.FromSeconds(seconds) : (TimeSpan?)null;
            var trial = new DetectorTrial(node, pause) { Nodes = (int?)row["nodes"] ?? 6 };
            foreach (var figure in Compare($"{name}, {trial.Nodes} nodes", trial, row))
            {
                yield return figure;
            }

            GossipNodeOptions WithTimeout(ComparedDetector detector) =>
                RedisProtocol.NodeTimeout.With(detector.Node, TimeSpan.FromSeconds(timeout));
        }
    }

    /// <summary>Plays a trial with the seeds from 1 on.</summary>
    public DetectorOutcome[] Play(DetectorTrial trial) => [.. Enumerable.Range(1, trial.Nodes > 6 ? seeds / 4 : seeds)
        .Select(seed => (trial with { Seed = (ulong)seed }).Run())];

    private IEnumerable<DetectorFigure> Compare(string name, DetectorTrial trial, JsonObject row)
    {
        if (row["runs"] is not { } count)
        {
            // For Serf the recording has the headers of UDP and IP, and its coordinates, which the simulator lacks.
            var bytes = (double?)(row["payload_bytes_per_node_s"] ?? row["loopback_bytes_per_node_s"]) ?? 0;
            var own = Enumerable.Range(1, 5).Average(seed => (trial with { Seed = (ulong)seed }).MeasureIdleBytes());
            return trial.Node == GossipNodeOptions.Swim ? [] : [DetectorFigure.OfBytes(name, bytes, own)];
        }

        var runs = Play(trial);
        var fault = trial.Pause is null ? "killed" : "frozen";
        return trial.Pause is { } pause && row["frozen"] is null
            ? from field in row
              where Counts.ContainsKey(field.Key)
              select DetectorFigure.OfCount($"{name}, paused {pause.TotalSeconds} s: {Counts[field.Key].Name}",
                  (int?)field.Value ?? 0, (int)count, runs, Counts[field.Key].Holds)
            : from field in row
              where Times.ContainsKey(field.Key)
              select DetectorFigure.OfTime($"{name}, {fault}: {Times[field.Key].Name}",
                  [Seconds(field.Value, "p10"), Seconds(field.Value, "median"), Seconds(field.Value, "p90")],
                  (int)count, runs.Select(Times[field.Key].Of));
    }

    private static double Seconds(JsonNode? times, string name) => (double?)times?[name] ?? double.NaN;
}
