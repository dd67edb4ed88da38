using System.Globalization;
using GossipLab.Core.Membership;
using GossipLab.Core.Settings;

namespace GossipLab.Analysis.Configuration.Formats;

/// <summary>The gossip settings of a program: their names and their defaults.</summary>
internal sealed record ProgramFormat
{
    /// <summary>The defaults of the library without Serf, whose function reconnecting is.</summary>
    public static MembershipOptions Library { get; } = MembershipOptions.Lan with { ReconnectInterval = TimeSpan.Zero };

    /// <summary>The settings that the library has.</summary>
    public static IReadOnlyList<RunSetting<MembershipOptions>> Known { get; } =
        [.. MembershipSettings.All.Where(setting => setting.Memberlist is not null)];

    /// <summary>Settings of the program if the configuration is empty.</summary>
    public MembershipOptions Defaults { get; init; } = MembershipOptions.Lan;

    /// <summary>The settings that the configuration can contain, in the order in which they are added.</summary>
    public IReadOnlyList<GossipKey> Keys { get; init; } = [];

    /// <summary>Whether upper and lower case are different in keys.</summary>
    public bool IsCaseSensitive { get; init; } = true;

    /// <summary>Returns the key with a name; null if the program does not have it.</summary>
    public GossipKey? Find(string name) => Keys.FirstOrDefault(key => key.Name.Equals(name,
        IsCaseSensitive ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the setting with the name of an option under a key.</summary>
    public static GossipKey Key(string setting, string name) =>
        new(MembershipSettings.All.First(known => known.Name == setting), name);
}

/// <summary>A gossip setting with its name in the configuration of a program.</summary>
/// <param name="Setting">The setting.</param>
/// <param name="Name">Key of the setting in the configuration.</param>
internal sealed record GossipKey(RunSetting<MembershipOptions> Setting, string Name)
{
    /// <summary>Whether the setting is a duration; otherwise it is a whole number.</summary>
    public bool IsDuration => Setting.Unit == SettingUnit.Milliseconds;

    /// <summary>Whether a duration must consist of whole hours, minutes, seconds and milliseconds.</summary>
    public bool RefusesFractions { get; init; }

    /// <summary>Returns the value of the setting as text, durations in Go's format.</summary>
    public string ValueIn(MembershipOptions options) => Setting.Get(options) switch
    {
        TimeSpan { Milliseconds: > 0 } span when RefusesFractions =>
            string.Create(CultureInfo.InvariantCulture, $"{Math.Round(span.TotalMilliseconds)}ms"),
        TimeSpan span => GoDuration.Write(span),
        var value => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
    };
}
