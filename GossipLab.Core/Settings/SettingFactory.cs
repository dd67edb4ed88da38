using GossipLab.Core.Primitives;

namespace GossipLab.Core.Settings;

/// <summary>Creates the descriptions of settings by the type of their value.</summary>
/// <typeparam name="TOptions">The options that contain the settings.</typeparam>
internal static class SettingFactory<TOptions>
{
    /// <summary>Creates a setting with a whole number.</summary>
    public static RunSetting<TOptions> Count(
        string name, decimal min, decimal max, Func<TOptions, int> get, Func<TOptions, int, TOptions> with) => new(name)
        {
            Min = min,
            Max = max,
            IsWhole = true,
            Get = options => get(options),
            With = (options, value) => with(options, (int)value),
            GetNumber = options => get(options),
            WithNumber = (options, number) => with(options, (int)number),
        };

    /// <summary>Creates a setting with a 64-bit whole number.</summary>
    public static RunSetting<TOptions> Whole(
        string name, decimal min, decimal max, Func<TOptions, long> get,
        Func<TOptions, long, TOptions> with) => new(name)
        {
            Min = min,
            Max = max,
            IsWhole = true,
            Get = options => get(options),
            With = (options, value) => with(options, (long)value),
            GetNumber = options => get(options),
            WithNumber = (options, number) => with(options, (long)number),
        };

    /// <summary>Creates a setting with a duration; the minimum and maximum are in milliseconds.</summary>
    public static RunSetting<TOptions> Time(
        string name, decimal min, decimal max, Func<TOptions, TimeSpan> get,
        Func<TOptions, TimeSpan, TOptions> with) => new(name)
        {
            Unit = SettingUnit.Milliseconds,
            Min = min,
            Max = max,
            Get = options => get(options),
            With = (options, value) => with(options, (TimeSpan)value),
            GetNumber = options => SettingNumber.Milliseconds(get(options)),
            WithNumber = (options, number) => with(options, SettingNumber.Span(number)),
        };

    /// <summary>Creates a setting with a share of 0 to 100 %.</summary>
    public static RunSetting<TOptions> Share(
        string name, Func<TOptions, Ratio> get, Func<TOptions, Ratio, TOptions> with) => new(name)
        {
            Unit = SettingUnit.Percent,
            Max = 100,
            Get = options => get(options),
            With = (options, value) => with(options, (Ratio)value),
            GetNumber = options => get(options).ToDecimal() * 100,
            WithNumber = (options, number) => with(options, Ratio.FromDecimal(number / 100)),
        };

    /// <summary>Creates a setting that is on or off.</summary>
    public static RunSetting<TOptions> Switch(
        string name, Func<TOptions, bool> get, Func<TOptions, bool, TOptions> with) => new(name)
        {
            Choices = [new(true, "on"), new(false, "off")],
            Get = options => get(options),
            With = (options, value) => with(options, (bool)value),
        };

    /// <summary>Creates a setting with a member of an enumeration.</summary>
    public static RunSetting<TOptions> Choice<TEnum>(
        string name, Func<TOptions, TEnum> get, Func<TOptions, TEnum, TOptions> with,
        params (TEnum Value, string Label)[] choices)
        where TEnum : struct, Enum
    {
        // With LINQ, each start of the command line would compile ten methods for each enumeration.
        var list = new SettingChoice[choices.Length];
        for (var index = 0; index < list.Length; index++)
        {
            list[index] = new SettingChoice(choices[index].Value, choices[index].Label);
        }

        return new(name)
        {
            Choices = list,
            Get = options => get(options),
            With = (options, value) => with(options, (TEnum)value),
        };
    }
}

/// <summary>Converts durations to the numbers of settings and back.</summary>
internal static class SettingNumber
{
    /// <summary>One hour in milliseconds.</summary>
    public const decimal Hour = 3_600_000;

    /// <summary>24 hours in milliseconds.</summary>
    public const decimal Day = 24 * Hour;

    /// <summary>Returns a duration in milliseconds, exact to the tick (100 ns).</summary>
    /// <remarks>A cast of <c>TotalMilliseconds</c> is not exact: since .NET 11, it makes 0.2999… of 0.3.</remarks>
    public static decimal Milliseconds(TimeSpan span) => span.Ticks / (decimal)TimeSpan.TicksPerMillisecond;

    /// <summary>Returns a number of milliseconds as a duration.</summary>
    public static TimeSpan Span(decimal milliseconds) => new((long)(milliseconds * TimeSpan.TicksPerMillisecond));
}
