using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Core.Settings;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Views.Links;

/// <summary>
/// Writes links to the lab. A library scenario with changed settings is written with their keys; any other scenario is
/// packed into the link.
/// </summary>
internal static class LabLinkWriter
{
    /// <summary>Returns a path that opens a run; null if the run is too long for a link.</summary>
    /// <param name="scenario">The scenario with all commands so far.</param>
    /// <param name="standAt">The moment to display; null for the start.</param>
    public static string? Share(Scenario scenario, Instant? standAt) =>
        Share(new LabLink { Scenario = scenario, StandAt = standAt });

    /// <summary>Returns a path that continues a run where it stands; the empty lab if the run is too long.</summary>
    /// <param name="view">The run.</param>
    /// <param name="tab">The open panel, by its name in links; null for the default.</param>
    public static string Share(LabView view, string? tab) => Share(new LabLink
    {
        Scenario = view.Scenario,
        StandAt = view.Now,
        StandAtEvent = view.Event,
        Lens = view.Lens,
        Selected = view.Selected?.Id,
        Tab = tab,
    }) ?? PageRoutes.Lab;

    /// <summary>Returns a path that also contains the event, the view, the selected node and the open panels.</summary>
    /// <param name="link">The content of the link.</param>
    public static string? Share(LabLink link)
    {
        if (Values(link.Scenario) is not { } values)
        {
            return null;
        }

        var invariant = CultureInfo.InvariantCulture;
        if (link.StandAt is { } moment && (moment > Instant.Zero || link.StandAtEvent > 0))
        {
            // Exact to the microsecond, because the next round can begin one microsecond later.
            values[LinkKeys.Time] = moment.Milliseconds.ToString("0.###", invariant);
            Add(values, LinkKeys.Event, link.StandAtEvent?.ToString(invariant));
            Add(values, LinkKeys.Play, link.PlaysOn ? "1" : null);
        }

        Add(values, LinkKeys.Lens, link.Lens?.ToString());
        Add(values, LinkKeys.Selected, link.Selected?.ToString());
        Add(values, LinkKeys.Tab, link.Tab);
        return LinkQuery.Add(PageRoutes.Lab, values);
    }

    /// <summary>
    /// Returns the path of an open lab. It contains the id of the lab, and the scenario to restart it if the lab is
    /// closed.
    /// </summary>
    /// <param name="link">The link that opened the lab.</param>
    /// <param name="labId">The id of the lab.</param>
    public static string Open(LabLink link, string labId) => Open(link, labId, PageRoutes.Lab);

    /// <summary>Returns the path of an open lab on another page.</summary>
    public static string Open(LabLink link, string labId, string route)
    {
        var values = Values(link.Scenario) ?? [];
        Add(values, LinkKeys.Clock, link.IsManual ? "manual" : null);
        Add(values, LinkKeys.Play, link.Plays ? null : "0");
        Add(values, LinkKeys.Motion, link.IsStill ? "off" : null);
        Add(values, LinkKeys.Tab, link.Tab);
        values[LinkKeys.Lab] = labId;
        return LinkQuery.Add(route, values);
    }

    private static Dictionary<string, string?>? Values(Scenario scenario)
    {
        if (ShortValues(scenario) is { } values)
        {
            return values;
        }

        return ScenarioPack.Pack(scenario) is { } packed ? new() { [LinkKeys.Packed] = packed } : null;
    }

    private static Dictionary<string, string?>? ShortValues(Scenario scenario)
    {
        var usual = scenario.Name == LabLinkReader.Quiet.Name
            ? LabLinkReader.Quiet : ScenarioLibrary.Find(scenario.Name)?.Scenario;
        if (usual is null)
        {
            return null;
        }

        var values = new Dictionary<string, string?>
        {
            [LinkKeys.Scenario] = scenario.Name,
            [LinkKeys.Seed] = scenario.Seed.ToString(CultureInfo.InvariantCulture),
        };
        var read = usual with { Seed = scenario.Seed };
        foreach (var setting in RunSettings.All.Where(setting => setting.Differs(usual, scenario)))
        {
            var text = SettingText.Write(setting, scenario);
            values[setting.LinkKey] = text;
            read = SettingText.Read(setting, read, text) ?? read;
        }

        return IsSame(read, scenario) ? values : null;
    }

    // Records compare lists by reference, so the written files are compared.
    private static bool IsSame(Scenario left, Scenario right) => ScenarioJson.Write(left) == ScenarioJson.Write(right);

    private static void Add(Dictionary<string, string?> values, string key, string? value)
    {
        if (value is not null)
        {
            values[key] = value;
        }
    }
}
