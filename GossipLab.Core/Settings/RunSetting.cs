using System.Globalization;
using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Settings;

/// <summary>Unit in which a numeric setting is entered and shown.</summary>
public enum SettingUnit
{
    /// <summary>A number without a unit.</summary>
    None,

    /// <summary>A time in milliseconds.</summary>
    Milliseconds,

    /// <summary>A share in percent.</summary>
    Percent,
}

/// <summary>Groups of settings, in the order of the parameter panel.</summary>
public enum SettingGroup
{
    /// <summary>Protocol and kind of membership.</summary>
    Protocol,

    /// <summary>Dissemination of the value.</summary>
    Spread,

    /// <summary>Detection of failed members.</summary>
    Detector,

    /// <summary>Membership gossip and anti-entropy.</summary>
    AntiEntropy,

    /// <summary>Latency, loss and zones of the simulated network.</summary>
    Network,

    /// <summary>Settings that few runs change.</summary>
    Advanced,
}

/// <summary>A value of a setting with a fixed list of values.</summary>
/// <param name="Value">A boolean, a member of an enumeration, or a kind of membership.</param>
/// <param name="Label">The label of the value in forms.</param>
public sealed record SettingChoice(object Value, string Label);

/// <summary>
/// Describes a setting of a run: its names, unit, range and help text. Validation, scenario files, links, the parameter
/// panel, sweeps and the command line derive from this description; a test compares the documentation with it.
/// </summary>
/// <param name="Name">
/// Name of the option, for example <c>ProbeInterval</c>. Unique among the settings of a run.
/// </param>
public abstract record RunSetting(string Name)
{
    /// <summary>Label in forms, without the unit.</summary>
    public string Label { get; init; } = "";

    /// <summary>Describes the effect of the setting, in full sentences.</summary>
    public string Help { get; init; } = "";

    /// <summary>The help text with the name of the setting in memberlist.</summary>
    public string Description => Memberlist is null ? Help : $"{Help} memberlist: {Memberlist}.";

    /// <summary>Group in the parameter panel. Default <see cref="SettingGroup.Advanced"/>.</summary>
    public SettingGroup Group { get; init; } = SettingGroup.Advanced;

    /// <summary>Unit of a number. Default none.</summary>
    public SettingUnit Unit { get; init; }

    /// <summary>Minimum of a number, in its unit.</summary>
    public decimal Min { get; init; }

    /// <summary>Maximum of a number, in its unit.</summary>
    public decimal Max { get; init; }

    /// <summary>The label with its unit, for example <c>Probe interval (ms)</c>.</summary>
    public string LabelWithUnit => Unit switch
    {
        SettingUnit.Milliseconds => $"{Label} (ms)",
        SettingUnit.Percent => $"{Label} (%)",
        _ => Label,
    };

    /// <summary>Whether only whole numbers are valid. Default false.</summary>
    public bool IsWhole { get; init; }

    /// <summary>Whether scenario files contain a list, of which forms show one number. Default false.</summary>
    public bool IsList { get; init; }

    /// <summary>Whether 0 is valid below the minimum and means "never". Default false.</summary>
    public bool IsZeroNever { get; init; }

    /// <summary>Minimum that forms accept: 0 if that means "never", otherwise <see cref="Min"/>.</summary>
    public decimal MinInput => IsZeroNever ? 0 : Min;

    /// <summary>The valid values; empty for a number.</summary>
    public IReadOnlyList<SettingChoice> Choices { get; init; } = [];

    /// <summary>Common values, offered as buttons in the parameter panel.</summary>
    public IReadOnlyList<decimal> CommonValues { get; init; } = [];

    /// <summary>Section of a scenario file that contains the setting, for example <c>membership</c>.</summary>
    public string Section { get; init; } = "";

    /// <summary>Key in a scenario file, for example <c>probeIntervalMs</c>. Default: from the name and unit.</summary>
    public string Key
    {
        get => field ?? JsonNamingPolicy.CamelCase.ConvertName(Name) + (Unit == SettingUnit.Milliseconds ? "Ms" : "");
        init;
    }

    /// <summary>Section and key, for example <c>membership.probeIntervalMs</c>.</summary>
    public string Path => Section.Length == 0 ? Key : $"{Section}.{Key}";

    /// <summary>Whether scenario files contain the setting even if it is at its default. Default false.</summary>
    public bool IsAlwaysWritten { get; init; }

    /// <summary>Key in links to the lab. Default: <see cref="Path"/>.</summary>
    public string LinkKey
    {
        get => field ?? Path;
        init;
    }

    /// <summary>Field name in memberlist's Config; null if memberlist does not have the setting.</summary>
    public string? Memberlist { get; init; }

    /// <summary>Key in the configuration files of Consul and Serf, for example <c>suspicion_mult</c>.</summary>
    public string ConfigurationKey => JsonNamingPolicy.SnakeCaseLower.ConvertName(Memberlist ?? Name)
        .Replace("multiplier", "mult", StringComparison.Ordinal);

    /// <summary>Returns whether a key of a configuration, or a field in Go, names this setting.</summary>
    /// <param name="key">The key or the field.</param>
    public bool HasName(string key) => key == ConfigurationKey || key == Memberlist;

    /// <summary>Whether Consul's <c>gossip_lan</c> and <c>gossip_wan</c> have the setting. Default false.</summary>
    public bool IsInConsul { get; init; }

    /// <summary>Returns the name with the unit, for example <c>ProbeIntervalMilliseconds</c>.</summary>
    public sealed override string ToString() => Unit == SettingUnit.None ? Name : $"{Name}{Unit}";
}

/// <summary>A setting together with the functions that read and change it.</summary>
/// <typeparam name="TOptions">The options that contain the setting, or the whole scenario.</typeparam>
public sealed record RunSetting<TOptions> : RunSetting
{
    internal RunSetting(string name)
        : base(name)
    {
    }

    private RunSetting(RunSetting description)
        : base(description)
    {
    }

    /// <summary>Reads the value with its own type, for example a duration.</summary>
    public required Func<TOptions, object> Get { get; init; }

    /// <summary>Returns the options with another value of the same type.</summary>
    public required Func<TOptions, object, TOptions> With { get; init; }

    /// <summary>Reads the value as a number in its unit; null for a setting with a list of values.</summary>
    public Func<TOptions, decimal>? GetNumber { get; init; }

    /// <summary>Returns the options with another number; null for a setting with a list of values.</summary>
    public Func<TOptions, decimal, TOptions>? WithNumber { get; init; }

    /// <summary>Returns a maximum that depends on other settings; null (default) for a fixed one.</summary>
    public Func<TOptions, decimal>? MaxIn { get; init; }

    /// <summary>Returns whether the setting has an effect. Default: always.</summary>
    public Func<TOptions, bool> Applies { get; init; } = _ => true;

    /// <summary>Another value that is worth trying after an unwanted event; null (default) for none.</summary>
    public SettingTrial<TOptions>? Trial { get; init; }

    /// <summary>Returns whether two sets of options have different values.</summary>
    /// <param name="left">The first options.</param>
    /// <param name="right">The second options.</param>
    public bool Differs(TOptions left, TOptions right) => !((Get(left), Get(right)) switch
    {
        (IReadOnlyList<TimeSpan> one, IReadOnlyList<TimeSpan> other) => one.SequenceEqual(other),
        (IReadOnlyList<Ratio> one, IReadOnlyList<Ratio> other) => one.SequenceEqual(other),
        var (one, other) => one.Equals(other),
    });

    /// <summary>Returns the error of the setting; null if it is valid.</summary>
    /// <param name="options">The options to check.</param>
    public SettingError? FindError(TOptions options)
    {
        if (GetNumber is null)
        {
            return null;
        }

        var number = GetNumber(options);
        var max = MaxIn?.Invoke(options) ?? Max;
        return (number >= Min || (IsZeroNever && number == 0)) && number <= max
            ? null : new SettingError(this, number, max);
    }

    /// <summary>Returns the same setting of options that contain these options.</summary>
    /// <param name="section">Section of a scenario file that contains the setting.</param>
    /// <param name="get">Returns the inner options.</param>
    /// <param name="with">Replaces the inner options.</param>
    internal RunSetting<TOuter> Within<TOuter>(
        string section, Func<TOuter, TOptions> get, Func<TOuter, TOptions, TOuter> with) => new(this)
        {
            Section = section,
            Get = outer => Get(get(outer)),
            With = (outer, value) => with(outer, With(get(outer), value)),
            GetNumber = GetNumber is { } read ? outer => read(get(outer)) : null,
            WithNumber = WithNumber is { } write ? (outer, number) => with(outer, write(get(outer), number)) : null,
            MaxIn = MaxIn is { } max ? outer => max(get(outer)) : null,
            Applies = outer => Applies(get(outer)),
        };
}

/// <summary>
/// Another value that is worth trying when a rule caused an unwanted event. The answers to "Why?" propose it.
/// </summary>
/// <param name="Rule">The rule that the setting influences.</param>
/// <param name="Later">Returns a value with which the rule applies later or less often; null for a switch.</param>
/// <param name="Sooner">Returns a value with which the rule applies sooner; null if none is proposed.</param>
public sealed record SettingTrial<TOptions>(
    Rule Rule, Func<TOptions, decimal>? Later = null, Func<TOptions, decimal>? Sooner = null);

/// <summary>A setting that is out of range.</summary>
/// <param name="Setting">The setting.</param>
/// <param name="Number">The invalid number, in the unit of the setting.</param>
/// <param name="Max">The maximum, which can depend on other settings.</param>
public sealed record SettingError(RunSetting Setting, decimal Number, decimal Max)
{
    /// <summary>The name of the option, for example <c>ProbeTimeout</c>.</summary>
    public string Name => Setting.Name;

    /// <summary>The invalid value, as text with its unit.</summary>
    public string Value => Text(Number) + Unit;

    /// <summary>The allowed range, as text with the unit after each number.</summary>
    public string Allowed =>
        $"{Text(Setting.Min)}{Unit} to {Text(Max)}{Unit}{(Setting.IsZeroNever ? ", or 0 for never" : "")}";

    /// <summary>The allowed range, as text with the unit at its end.</summary>
    public string Range => $"{Text(Setting.Min)} to {Text(Max)}{Unit}";

    private string Unit => Setting.Unit == SettingUnit.Milliseconds ? " ms" : "";

    private static string Text(decimal number) => number.ToString("0.####", CultureInfo.InvariantCulture);
}
