using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Core.Primitives;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Sweep;

/// <summary>The input of the sweep form. Default: fan-out 1 to 6 with 64 nodes.</summary>
public sealed class SweepDraft
{
    /// <summary>The name of the scenario to sweep. Default <see cref="Plain"/>.</summary>
    public string Scenario { get; set; } = Plain;

    /// <summary>The scenario of an opened sweep that is not in the library; null if there is none.</summary>
    public Scenario? Own { get; private set; }

    /// <summary>The name of the first parameter.</summary>
    public string First { get; set; } = "FanOut";

    /// <summary>The values of the first parameter.</summary>
    public RangeDraft FirstRange { get; } = new();

    /// <summary>The name of the second parameter; null or empty for none.</summary>
    public string? Second { get; set; }

    /// <summary>The values of the second parameter.</summary>
    public RangeDraft SecondRange { get; } = new() { From = 0, To = 40, Step = 10 };

    /// <summary>The number of runs per point. Default 100.</summary>
    public int Seeds { get; set; } = 100;

    /// <summary>The metric.</summary>
    public RunMetric Metric { get; set; } = RunMetric.RoundsToAll;

    /// <summary>The minimum duration of a run, in seconds of virtual time. Default 0.</summary>
    public double AtLeastSeconds { get; set; }

    /// <summary>The band width at which a point needs no more runs; null to use all runs.</summary>
    public double? NarrowEnough { get; set; }

    /// <summary>
    /// The name of the default scenario, which is not in the library: 64 nodes in lock-step, one write.
    /// </summary>
    public const string Plain = "push-64";

    /// <summary>The name that selects <see cref="Own"/>.</summary>
    public const string OwnName = "own";

    private TimeSpan _limit = TimeSpan.FromMinutes(10);

    /// <summary>Copies the settings of a sweep, so that starting it again repeats it.</summary>
    /// <param name="plan">The plan of the sweep.</param>
    public void CopyFrom(SweepPlan plan)
    {
        ArgumentNullException.ThrowIfNull(plan);
        var text = ScenarioJson.Write(plan.Scenario);
        Scenario = ScenarioLibrary.All.FirstOrDefault(entry => ScenarioJson.Write(entry.Scenario) == text)?.Name
            ?? (ScenarioJson.Write(PlainScenario()) == text ? Plain : OwnName);
        if (Scenario == OwnName)
        {
            Own = plan.Scenario;
        }

        First = $"{plan.X.Parameter}";
        Second = plan.Y?.Parameter.ToString();
        Copy(plan.X, FirstRange);
        if (plan.Y is { } second)
        {
            Copy(second, SecondRange);
        }

        Seeds = plan.Seeds;
        Metric = plan.Metric;
        NarrowEnough = plan.MaxBandWidth;
        AtLeastSeconds = plan.MinDuration.TotalSeconds;
        _limit = plan.Limit;
    }

    /// <summary>
    /// Returns the choices of a parameter that are valid in the selected scenario; none if its values are numbers.
    /// </summary>
    /// <param name="name">The name of the parameter.</param>
    public IReadOnlyList<int> ChoicesOf(string name) => SweepAxis.ChoicesFor(Find(name), Base);

    /// <summary>Returns the parameter with a name.</summary>
    /// <param name="name">The name of the parameter.</param>
    public static RunSetting<Scenario> Find(string name) =>
        SweepAxis.Parameters.First(parameter => $"{parameter}" == name);

    /// <summary>Returns the plan; null and an error if the input is invalid.</summary>
    public SweepPlan? Plan(out string? error)
    {
        error = null;
        if (ValuesOf(First, FirstRange) is not { } first)
        {
            error = SweepText.Range(Find(First).LabelWithUnit);
            return null;
        }

        var second = string.IsNullOrEmpty(Second) ? [] : ValuesOf(Second, SecondRange);
        if (second is null)
        {
            error = SweepText.Range(SweepText.Second);
            return null;
        }

        var plan = new SweepPlan
        {
            Scenario = Base,
            X = new SweepAxis(First, first),
            Y = Second is { Length: > 0 } parameter ? new SweepAxis(parameter, second) : null,
            Seeds = Seeds,
            Metric = Metric,
            Limit = _limit,
            MinDuration = TimeSpan.FromSeconds(Math.Clamp(AtLeastSeconds, -1, 100_000)),
            MaxBandWidth = NarrowEnough,
        };
        error = plan.FindError();
        return error is null ? plan : null;
    }

    private Scenario Base =>
        (Scenario == OwnName ? Own : ScenarioLibrary.Find(Scenario)?.Scenario) ?? PlainScenario();

    private IReadOnlyList<int>? ValuesOf(string name, RangeDraft range) =>
        Find(name).Choices.Count == 0 ? range.Values() : [.. ChoicesOf(name).Except(range.Omitted)];

    private static void Copy(SweepAxis axis, RangeDraft range)
    {
        if (axis.HasWords)
        {
            range.Omitted.Clear();
            range.Omitted.UnionWith(Enumerable.Range(0, axis.Parameter.Choices.Count).Except(axis.Values));
        }
        else
        {
            range.CopyFrom(axis.Values);
        }
    }

    // Push in lock-step with a latency of 1 ms, close to what the tables in the papers assume.
    private static Scenario PlainScenario()
    {
        var options = new Core.Nodes.GossipNodeOptions();
        return new Scenario
        {
            Name = Plain,
            Nodes = 64,
            Node = options with
            {
                Dissemination = options.Dissemination with { Phase = Core.Dissemination.TickPhase.LockStep },
            },
            Network = new NetworkOptions
            {
                Latency = new LatencyOptions { Kind = LatencyKind.Fixed, Base = TimeSpan.FromMilliseconds(1) },
            },
            Commands = [new TimedCommand(new Instant(1), new SetValue(new Core.Protocol.NodeId(0), 7))],
        };
    }
}
