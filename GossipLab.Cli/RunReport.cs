using System.Text;
using System.Text.Json;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Cli;

/// <summary>
/// Writes the results of a run for <c>simulate</c> as JSON: traffic, value, member lists, when each zone knew of the
/// first crash, and the metrics of sweeps under their names.
/// </summary>
internal static class RunReport
{
    /// <summary>Returns the report of a run at its current time.</summary>
    /// <param name="run">The measured run.</param>
    /// <param name="members">Member lists of the nodes; null if the nodes have a static list.</param>
    /// <param name="hash">Trace hash of the run.</param>
    public static string Write(MeasuredRun run, MembersReport? members, TraceHash hash)
    {
        // JsonSerializer would compile about 200 methods at each start, also in the precompiled tool.
        using var bytes = new MemoryStream();
        using var json = new Utf8JsonWriter(bytes, new JsonWriterOptions { Indented = true });
        var cluster = run.Cluster;
        var result = run.Read(cluster.Now);
        json.WriteStartObject();
        json.WriteString("scenario", cluster.Scenario.Name);
        json.WriteString("engine", Scenario.EngineVersion);
        json.WriteNumber("seed", cluster.Scenario.Seed);
        json.WriteNumber("nodes", result.Nodes);
        json.WriteNumber("untilMs", cluster.Now.Milliseconds);
        json.WriteNumber("events", cluster.EventCount);
        json.WriteNumber("informed", result.Informed);
        json.WriteNumber("running", result.Running);
        json.WriteNumber("messages", result.Messages);
        json.WriteNumber("bytes", result.Bytes);
        json.WriteNumber("lost", cluster.Counters.Lost);
        WriteMembers(json, members, result);
        WriteFirstCrash(json, run);
        json.WriteStartObject("metrics");
        foreach (var metric in Enum.GetValues<RunMetric>())
        {
            WriteNumberOrNull(json, SweepJson.NameOf(metric), Figure(result, metric));
        }

        json.WriteEndObject();
        json.WriteString("hash", hash.ToString());
        json.WriteEndObject();
        json.Flush();
        return Encoding.UTF8.GetString(bytes.ToArray()) + "\n";
    }

    private static void WriteMembers(Utf8JsonWriter json, MembersReport? members, RunResult result)
    {
        if (members is null)
        {
            json.WriteNull("members");
            return;
        }

        json.WriteStartObject("members");
        json.WriteBoolean("isWhole", members.IsComplete);
        json.WriteStartArray("groups");
        foreach (var group in members.Groups)
        {
            json.WriteStringValue(NodeNames.Write(group));
        }

        json.WriteEndArray();
        WriteObjects(json, "missing", members.Missing, missing =>
        {
            json.WriteString("node", missing.Node.ToString());
            json.WriteString("at", NodeNames.Write(missing.Observers));
            json.WriteString("belief", WordOf(missing.Belief));
            WriteNumberOrNull(json, "sinceMs", missing.Since?.Milliseconds);
        });
        WriteObjects(json, "goneButBelievedAlive", members.Gone, gone =>
        {
            json.WriteString("node", gone.Node.ToString());
            json.WriteString("at", NodeNames.Write(gone.Observers));
        });
        json.WriteNumber("falseSuspicions", result.FalseSuspicions);
        json.WriteNumber("falseDeaths", result.FalseDeaths);
        json.WriteNumber("refutations", result.Refutations);
        json.WriteEndObject();
    }

    private static void WriteFirstCrash(Utf8JsonWriter json, MeasuredRun run)
    {
        if (CrashMeasurement.Read(run) is not { } crash)
        {
            json.WriteNull("firstCrash");
            return;
        }

        json.WriteStartObject("firstCrash");
        json.WriteString("node", crash.Node.ToString());
        json.WriteNumber("atMs", crash.At.Milliseconds);
        WriteObjects(json, "zones", crash.Zones, zone =>
        {
            json.WriteString("name", zone.Zone);
            WriteNumberOrNull(json, "knownAfterMs", zone.After?.TotalMilliseconds);
        });
        json.WriteEndObject();
    }

    private static void WriteObjects<T>(Utf8JsonWriter json, string name, IEnumerable<T> items, Action<T> write)
    {
        json.WriteStartArray(name);
        foreach (var item in items)
        {
            json.WriteStartObject();
            write(item);
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static void WriteNumberOrNull(Utf8JsonWriter json, string name, double? number)
    {
        if (number is { } known)
        {
            json.WriteNumber(name, known);
        }
        else
        {
            json.WriteNull(name);
        }
    }

    // Goals that were not reached are null, as in sweep files.
    private static double? Figure(RunResult result, RunMetric metric) =>
        result.Read(metric) is var figure && double.IsFinite(figure) ? Math.Round(figure, 6) : null;

    private static string WordOf(MemberState? belief) => belief switch
    {
        null => "unknown",
        MemberState.Left => "left",
        _ => "dead",
    };
}
