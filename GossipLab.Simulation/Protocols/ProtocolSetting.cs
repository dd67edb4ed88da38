using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using Factory = GossipLab.Core.Settings.SettingFactory<GossipLab.Core.Nodes.GossipNodeOptions>;

namespace GossipLab.Simulation.Protocols;

/// <summary>
/// Creates the settings of a protocol. Add a label and a help text with <c>with</c>; a node reads the value with
/// <c>Get</c>. Names must be unique among all settings of a run, so begin them with the name of the protocol.
/// </summary>
public static class ProtocolSetting
{
    // No field: the catalog calls this class while it is initialized.
    internal static IEnumerable<RunSetting<GossipNodeOptions>> OfCatalog =>
        ProtocolCatalog.All.SelectMany(protocol => protocol.Settings);

    /// <summary>Creates a setting with a duration.</summary>
    /// <param name="name">The name, for example <c>ElectionTimeout</c>.</param>
    /// <param name="usualMs">The default, in milliseconds.</param>
    /// <param name="minMs">The minimum, in milliseconds.</param>
    /// <param name="maxMs">The maximum, in milliseconds.</param>
    public static RunSetting<GossipNodeOptions> Time(string name, decimal usualMs, decimal minMs, decimal maxMs)
    {
        var usual = SettingNumber.Span(usualMs);
        return Time(name, minMs, maxMs, Getter(name, usual), Setter(name, usual));
    }

    /// <summary>Creates a setting with a duration that is a property of the options.</summary>
    /// <param name="name">The name of the setting.</param>
    /// <param name="minMs">The minimum, in milliseconds.</param>
    /// <param name="maxMs">The maximum, in milliseconds.</param>
    /// <param name="get">Reads the property.</param>
    /// <param name="with">Replaces the property.</param>
    public static RunSetting<GossipNodeOptions> Time(
        string name, decimal minMs, decimal maxMs, Func<GossipNodeOptions, TimeSpan> get,
        Func<GossipNodeOptions, TimeSpan, GossipNodeOptions> with) =>
        Place(Factory.Time(name, minMs, maxMs, get, with));

    /// <summary>Creates a setting with a whole number.</summary>
    /// <param name="name">The name of the setting.</param>
    /// <param name="usual">The default.</param>
    /// <param name="min">The minimum.</param>
    /// <param name="max">The maximum.</param>
    public static RunSetting<GossipNodeOptions> Count(string name, int usual, int min, int max) =>
        Place(Factory.Count(name, min, max, Getter(name, usual), Setter(name, usual)));

    /// <summary>Creates a setting that is on or off.</summary>
    /// <param name="name">The name of the setting.</param>
    /// <param name="usual">The default.</param>
    public static RunSetting<GossipNodeOptions> Switch(string name, bool usual) =>
        Place(Factory.Switch(name, Getter(name, usual), Setter(name, usual)));

    /// <summary>Creates a setting with a member of an enumeration.</summary>
    /// <param name="name">The name of the setting.</param>
    /// <param name="choices">The members with their labels in forms. The first is the default.</param>
    public static RunSetting<GossipNodeOptions> Choice<TEnum>(string name, params (TEnum Value, string Label)[] choices)
        where TEnum : struct, Enum
    {
        var usual = choices[0].Value;
        return Place(Factory.Choice(name, Getter(name, usual), Setter(name, usual), choices));
    }

    private static RunSetting<GossipNodeOptions> Place(RunSetting<GossipNodeOptions> setting) => setting with
    {
        Section = GossipNodeSettings.Membership.Section,
        Group = SettingGroup.Detector,
        Applies = node => node.MembershipKind is ProtocolDefinition protocol
            && protocol.Settings.Any(own => own.Name == setting.Name),
    };

    private static Func<GossipNodeOptions, T> Getter<T>(string name, T usual)
        where T : struct => node => node.ProtocolValues.Get(name, usual);

    private static Func<GossipNodeOptions, T, GossipNodeOptions> Setter<T>(string name, T usual)
        where T : struct =>
        (node, value) => node with { ProtocolValues = node.ProtocolValues.With(name, value, usual) };
}
