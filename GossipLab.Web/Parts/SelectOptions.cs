using GossipLab.Core.Settings;

namespace GossipLab.Web.Parts;

/// <summary>Creates the options of a <see cref="SelectField{TValue}"/>.</summary>
internal static class SelectOptions
{
    /// <summary>Returns all values of an enumeration.</summary>
    public static IEnumerable<SelectOption<TValue>> Of<TValue>(Func<TValue, string> textOf)
        where TValue : struct, Enum => Of(Enum.GetValues<TValue>(), textOf);

    /// <summary>Returns some values with their labels.</summary>
    public static IEnumerable<SelectOption<TValue>> Of<TValue>(
        IEnumerable<TValue> values, Func<TValue, string> textOf) =>
        values.Select(value => new SelectOption<TValue>(value, textOf(value)));

    /// <summary>Returns settings by their names, in the groups of the lab's settings panel.</summary>
    public static IEnumerable<SelectOption<string>> Of(IEnumerable<RunSetting> settings) => settings
        .OrderBy(setting => setting.Group)
        .Select(setting => new SelectOption<string>($"{setting}", setting.LabelWithUnit, NameOf(setting.Group)));

    /// <summary>Returns the heading of a group of settings.</summary>
    public static string NameOf(SettingGroup group) => group switch
    {
        SettingGroup.Protocol => "Protocol",
        SettingGroup.Spread => "Dissemination",
        SettingGroup.Detector => "Failure detector",
        SettingGroup.AntiEntropy => "Gossip and anti-entropy",
        SettingGroup.Network => "Network",
        _ => "Advanced",
    };
}
