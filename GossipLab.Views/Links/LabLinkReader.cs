using System.Globalization;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;

namespace GossipLab.Views.Links;

/// <summary>Reads links to the lab. Any link gives a valid run.</summary>
internal sealed class LabLinkReader
{
    private const long MaxMs = 24 * 60 * 60 * 1000;
    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    private readonly Dictionary<string, string> _values;
    private readonly List<string> _errors = [];

    private LabLinkReader(Uri address) => _values = LinkQuery.Read(address);

    /// <summary>The default scenario of a lab: a cluster without commands.</summary>
    public static Scenario Quiet { get; } = new() { Name = "quiet", Seed = 7, Node = GossipNodeOptions.Swim };

    /// <summary>Reads a link.</summary>
    public static LabLink Read(Uri address)
    {
        return new LabLinkReader(address).Read();
    }

    private LabLink Read()
    {
        var (scenario, speed) = Begin();
        scenario = Adjust(scenario);
        var standAt = Moment(LinkKeys.Time);
        return new LabLink
        {
            LabId = Text(LinkKeys.Lab),
            Scenario = scenario,
            Speed = speed,
            StandAt = standAt,
            StandAtEvent = Number(LinkKeys.Event, 0, long.MaxValue, "the last event"),
            Lens = Node(LinkKeys.Lens, scenario.Nodes),
            Selected = Node(LinkKeys.Selected, scenario.Nodes),
            Tab = Text(LinkKeys.Tab),
            IsManual = Text(LinkKeys.Clock) == "manual",
            Plays = Text(LinkKeys.Play) != "0",
            PlaysOn = Text(LinkKeys.Play) == "1",
            IsStill = Text(LinkKeys.Motion) == "off",
            Errors = _errors,
        };
    }

    private (Scenario Scenario, double? Speed) Begin()
    {
        if (Text(LinkKeys.Packed) is { } packed)
        {
            if (ScenarioPack.TryUnpack(packed, out var scenario, out var error) && scenario is not null)
            {
                return (scenario, null);
            }

            _errors.Add(ScenarioText.Unreadable(error ?? ""));
            return (Quiet, null);
        }

        if (Text(LinkKeys.Scenario) is not { } name || name == Quiet.Name)
        {
            return (Quiet, null);
        }

        if (ScenarioLibrary.Find(name) is { } entry)
        {
            return (entry.Scenario, entry.Speed);
        }

        _errors.Add(ScenarioText.NoScenario(name, ScenarioLibrary.All[0].Title));
        return (ScenarioLibrary.All[0].Scenario, ScenarioLibrary.All[0].Speed);
    }

    private Scenario Adjust(Scenario scenario)
    {
        var seeded = scenario with { Seed = Seed(scenario.Seed) };
        var adjusted = RunSettings.All.Aggregate(seeded, Take);
        if (ScenarioValidator.Validate(adjusted) is not [var error, ..])
        {
            return adjusted;
        }

        _errors.Add(ScenarioText.InvalidCombination(error.Problem));
        return seeded;
    }

    private Scenario Take(Scenario scenario, RunSetting<Scenario> setting)
    {
        if (Text(setting.LinkKey) is not { } text)
        {
            return scenario;
        }

        if (SettingText.Read(setting, scenario, text) is { } changed)
        {
            return changed;
        }

        var used = SettingText.Write(setting, scenario);
        _errors.Add(ScenarioText.InvalidValue(setting.LinkKey, text, SettingText.Allowed(setting),
            long.TryParse(used, NumberStyles.AllowLeadingSign, Invariant, out var number) ? Numbers.Of(number) : used));
        return scenario;
    }

    private ulong Seed(ulong usual)
    {
        if (Text(LinkKeys.Seed) is not { } text)
        {
            return usual;
        }

        if (ulong.TryParse(text, NumberStyles.None, Invariant, out var seed))
        {
            return seed;
        }

        _errors.Add(ScenarioText.InvalidValue(
            LinkKeys.Seed, text, $"a whole number from 0 to {ulong.MaxValue}", $"{usual}"));
        return usual;
    }

    private long? Number(string key, long least, long most, string used)
    {
        if (Text(key) is not { } text)
        {
            return null;
        }

        if (long.TryParse(text, NumberStyles.None, Invariant, out var number) && number >= least && number <= most)
        {
            return number;
        }

        _errors.Add(ScenarioText.InvalidValue(
            key, text, $"a whole number from {Numbers.Of(least)} to {Numbers.Of(most)}", used));
        return null;
    }

    // Milliseconds, exact to the microsecond.
    private Instant? Moment(string key)
    {
        if (Text(key) is not { } text)
        {
            return null;
        }

        if (decimal.TryParse(text, NumberStyles.AllowDecimalPoint, Invariant, out var ms) && ms <= MaxMs)
        {
            return new Instant((long)Math.Round(ms * 1000));
        }

        _errors.Add(ScenarioText.NotAMoment(key, text, Numbers.Of(MaxMs)));
        return null;
    }

    private NodeId? Node(string key, int nodes)
    {
        if (Text(key) is not { } text)
        {
            return null;
        }

        if (NodeNames.TryRead(text, out var node) && node.Index < nodes)
        {
            return node;
        }

        _errors.Add(ScenarioText.NotANode(key, text));
        return null;
    }

    private string? Text(string key) =>
        _values.TryGetValue(key, out var text) && text.Length > 0 ? text : null;
}

/// <summary>The query-string keys of links to the lab, except those of settings.</summary>
internal static class LinkKeys
{
    public const string Scenario = "s";
    public const string Packed = "z";
    public const string Seed = "seed";
    public const string Time = "t";
    public const string Event = "event";
    public const string Lens = "lens";
    public const string Selected = "sel";
    public const string Tab = "tab";
    public const string Clock = "clock";
    public const string Play = "play";
    public const string Motion = "motion";
    public const string Lab = "lab";
    public const string Lesson = "lesson";
    public const string Step = "step";
}
