using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Programs;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Primitives;
using GossipLab.Operations.Tuning;
using GossipLab.Simulation.Network;

namespace GossipLab.Web.Features.Tune;

/// <summary>The input of the form for a settings search.</summary>
public sealed class TuneDraft
{
    /// <summary>Maximum size of the fields that a browser has kept, in bytes. JSON escapes some characters.</summary>
    public const int MaxSavedBytes = 4 * GossipConfiguration.MaxLength;

    /// <summary>The value of <see cref="Program"/> with which the program is recognized.</summary>
    public const string AnyProgram = "automatic";

    private const int MaxFields = 32;

    private static readonly TuningCluster Usual = TuningCluster.Default;

    private static readonly JsonSerializerOptions Fields = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        Converters = { new JsonStringEnumConverter(allowIntegerValues: false) },
    };

    /// <summary>The text of the configuration.</summary>
    public string Text { get; set; } = TunePreset.All[0].Text;

    /// <summary>The gossip pool of a Consul configuration.</summary>
    public GossipPool Pool { get; set; }

    /// <summary>The key of the program that the configuration is for. Default <see cref="AnyProgram"/>.</summary>
    public string Program
    {
        get;
        set => field = ProgramCatalog.Find(value)?.Key ?? AnyProgram;
    } = AnyProgram;

    /// <summary>The index of the members that are judged, if their settings differ. Default 0.</summary>
    public int Group { get; set; }

    /// <summary>The number of nodes. Default 150.</summary>
    public int Nodes { get; set; } = Usual.Nodes;

    /// <summary>The share of lost packets, in percent. Default 2.</summary>
    public double LossPercent { get; set; } = (double)(100 * Usual.Loss.ToDecimal());

    /// <summary>The minimum latency of a message, in milliseconds. Default 0.5.</summary>
    public double LatencyFromMs { get; set; } = Usual.Latency.Base.TotalMilliseconds;

    /// <summary>The maximum latency of a message, in milliseconds. Default 2.</summary>
    public double LatencyToMs { get; set; } = (Usual.Latency.Base + Usual.Latency.Spread).TotalMilliseconds;

    /// <summary>The number of zones. Default 1.</summary>
    public int Zones { get; set; } = Usual.Zones;

    /// <summary>The latency added between zones, in milliseconds. Default 30.</summary>
    public double BetweenZonesMs { get; set; } = Usual.LatencyBetweenZones.TotalMilliseconds;

    /// <summary>The number of overloaded nodes. Default 1.</summary>
    public int SlowNodes { get; set; } = Usual.SlowNodes;

    /// <summary>The delay that an overloaded node adds to each message, in milliseconds. Default 500.</summary>
    public double SlowByMs { get; set; } = Usual.TimePerMessage.TotalMilliseconds;

    /// <summary>The time for which an overloaded node stalls every 10 s, in milliseconds. Default 0.</summary>
    public double StallMs { get; set; }

    /// <summary>The limit for the time to detect a crash, in seconds; null (default) for the usual one.</summary>
    public double? DetectWithinSeconds { get; set; }

    /// <summary>The limit for false deaths of healthy nodes per day; null (default) for the usual one.</summary>
    public double? FalseDeathsPerDay { get; set; }

    /// <summary>The limit for false deaths of overloaded nodes per day. Default null: no limit.</summary>
    public double? SlowDeathsPerDay { get; set; }

    /// <summary>The limit for the bandwidth per node, in kB/s; null (default) for the usual one.</summary>
    public double? KilobytesPerSecond { get; set; }

    /// <summary>The factor for the number of runs. Default 1.</summary>
    public int Effort { get; set; } = 1;

    /// <summary>The number of nodes in the search for a timeout. Default 3, the smallest Redis cluster.</summary>
    public int PauseNodes { get; set; } = 3;

    /// <summary>The number of replicas of each primary in that search. Default 1.</summary>
    public int PauseReplicas { get; set; } = 1;

    /// <summary>The pause that the timeout must survive, in seconds. Default 8.</summary>
    public double PauseSeconds { get; set; } = 8;

    /// <summary>The parsed configuration.</summary>
    [JsonIgnore]
    public GossipConfiguration Configuration
    {
        get
        {
            var first = GossipConfiguration.Read(Text, Pool, ProgramCatalog.Find(Program));
            return first.Groups.ElementAtOrDefault(Group) ?? first;
        }
    }

    /// <summary>Reads the fields that a browser has kept; null if there are none.</summary>
    /// <param name="json">An object with the text of each field by the name of its property. It is not trusted.</param>
    public static TuneDraft? Read(string json)
    {
        TuneDraft? draft = null;
        ParserGuard.FindError(() => draft = JsonNode.Parse(json) is JsonObject { Count: <= MaxFields } fields
            ? new JsonObject(fields.Where(IsReadable).Select(Copy)).Deserialize<TuneDraft>(Fields) : null);
        return draft?.Text.Length <= GossipConfiguration.MaxLength ? draft : null;

        // A number that was half typed gets its default, and must not cost the other fields.
        static bool IsReadable(KeyValuePair<string, JsonNode?> field) =>
            ParserGuard.FindError(() => new JsonObject([Copy(field)]).Deserialize<TuneDraft>(Fields)) is null;

        static KeyValuePair<string, JsonNode?> Copy(KeyValuePair<string, JsonNode?> field) =>
            new(field.Key, field.Value?.DeepClone());
    }

    /// <summary>Returns the plan of the search; null if the input has an error.</summary>
    /// <param name="configuration">The parsed configuration.</param>
    /// <param name="error">The first error; null if there is none.</param>
    public TuningPlan? Plan(GossipConfiguration configuration, out string? error)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        error = configuration.IsValid ? ErrorOfNumbers() : TuneText.InvalidText;
        if (error is not null)
        {
            return null;
        }

        var plan = TuningPlan.For(configuration, Cluster());
        plan = plan.WithLimits(FalseDeathsPerDay, DetectWithinSeconds, KilobytesPerSecond);
        plan = plan with
        {
            Limits = plan.Limits with { SlowDeathsPerDay = SlowNodes > 0 ? SlowDeathsPerDay : null },
            Effort = Effort,
        };
        error = plan.FindError();
        return error is null ? plan : null;
    }

    /// <summary>Copies the input of an existing search.</summary>
    /// <param name="search">The search.</param>
    public void CopyFrom(TuningSearch search)
    {
        ArgumentNullException.ThrowIfNull(search);
        var plan = search.Plan;
        var cluster = search.Plan.Cluster;
        var limits = search.Plan.Limits;
        Text = search.Configuration.Text;
        Pool = search.Configuration.Pool;
        Effort = plan.Effort;
        Program = search.Configuration.Chosen?.Key ?? AnyProgram;
        Group = search.Configuration.Groups.ToList().IndexOf(search.Configuration);
        Nodes = cluster.Nodes;
        LossPercent = (double)(100 * cluster.Loss.ToDecimal());
        Zones = cluster.Zones;
        LatencyFromMs = cluster.Latency.Base.TotalMilliseconds;
        LatencyToMs = (cluster.Latency.Base + cluster.Latency.Spread).TotalMilliseconds;
        BetweenZonesMs = cluster.LatencyBetweenZones.TotalMilliseconds;
        SlowNodes = cluster.SlowNodes;
        SlowByMs = cluster.TimePerMessage.TotalMilliseconds;
        StallMs = cluster.PauseDuration.TotalMilliseconds;
        if (cluster.SlowNodes > 0)
        {
            SlowDeathsPerDay = limits.SlowDeathsPerDay;
        }

        // Default limits stay empty, so that they follow the size and the settings.
        var usual = TuningLimits.Default(plan.Options, cluster.Nodes);
        DetectWithinSeconds = limits.DetectWithin == usual.DetectWithin ? null : limits.DetectWithin?.TotalSeconds;
        FalseDeathsPerDay = limits.FalseDeathsPerDay == usual.FalseDeathsPerDay ? null : limits.FalseDeathsPerDay;
        var isUsual = limits.BytesPerNodeSecond == usual.BytesPerNodeSecond && !plan.LimitsOtherTraffic;
        KilobytesPerSecond = isUsual ? null : limits.BytesPerNodeSecond / 1_000;
    }

    private TuningCluster Cluster() => new()
    {
        Nodes = Nodes,
        Loss = Ratio.FromDecimal((decimal)LossPercent / 100),
        Latency = new LatencyOptions { Base = Ms(LatencyFromMs), Spread = Ms(LatencyToMs - LatencyFromMs) },
        Zones = Zones,
        LatencyBetweenZones = Ms(BetweenZonesMs),
        SlowNodes = SlowNodes,
        TimePerMessage = Ms(SlowByMs),
        PauseDuration = Ms(StallMs),
    };

    // Rejects numbers that a duration or a share cannot represent; the plan checks all narrower bounds.
    private string? ErrorOfNumbers()
    {
        if (Nodes is < TuningCluster.MinNodes or > TuningCluster.MaxNodes)
        {
            return TuneText.OutOfRange(TuneText.Nodes, TuningCluster.MinNodes, TuningCluster.MaxNodes);
        }

        if (!(LossPercent is >= 0 and <= 100))
        {
            return TuneText.OutOfRange(TuneText.Loss, 0, 100);
        }

        var spans = new[]
        {
            (LatencyFromMs, TuneText.LatencyFrom), (LatencyToMs, TuneText.LatencyTo),
            (BetweenZonesMs, TuneText.BetweenZones), (SlowByMs, TuneText.SlowBy), (StallMs, TuneText.Stall),
        };
        foreach (var (value, name) in spans)
        {
            if (!(value is >= 0 and <= 60_000))
            {
                return TuneText.OutOfRange(name, 0, 60_000);
            }
        }

        if (DetectWithinSeconds is { } within && !(within is >= 0.1 and <= 600))
        {
            return TuneText.OutOfRange(TuneText.DetectWithin, 0.1, 600);
        }

        return LatencyTo() ?? (KilobytesPerSecond is { } kilobytes && !(kilobytes is >= 0.001 and <= 1e6)
            ? TuneText.OutOfRange(TuneText.Kilobytes, 0.001, 1e6) : null);
    }

    private string? LatencyTo() => LatencyToMs < LatencyFromMs
        ? TuneText.OutOfRange(TuneText.LatencyTo, LatencyFromMs, 60_000) : null;

    private static TimeSpan Ms(double milliseconds) => TimeSpan.FromMicroseconds(Math.Round(milliseconds * 1_000));
}
