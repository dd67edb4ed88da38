using System.CommandLine;
using System.Globalization;
using System.Numerics;

namespace GossipLab.Cli;

/// <summary>Creates options whose errors name the option and the allowed values.</summary>
public static class CommandOptions
{
    /// <summary>Creates an option for a whole number.</summary>
    /// <param name="name">Name with dashes.</param>
    /// <param name="description">Description for the help.</param>
    /// <param name="min">Minimum.</param>
    /// <param name="max">Maximum.</param>
    /// <returns>The option; its value is null if it is not given.</returns>
    public static Option<T?> WholeNumber<T>(string name, string description, T min, T max)
        where T : struct, IBinaryInteger<T>, IMinMaxValue<T> => new(name)
    {
        Description = description,
        HelpName = "N",
        CustomParser = given =>
        {
            if (T.TryParse(given.Tokens[0].Value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture,
                out var value) && value >= min && value <= max)
            {
                return value;
            }

            var range = max == T.MaxValue ? $", {min} or more" : $" from {min} to {max}";
            given.AddError($"{name}: must be a whole number{range}");
            return null;
        },
    };

    /// <summary>Creates an option for a number that may have a fraction.</summary>
    /// <param name="name">Name with dashes.</param>
    /// <param name="unit">Name of the value in the help, for example <c>SECONDS</c>.</param>
    /// <param name="description">Description for the help.</param>
    /// <param name="min">Minimum.</param>
    /// <param name="max">Maximum.</param>
    /// <returns>The option; its value is null if it is not given.</returns>
    public static Option<double?> Number(string name, string unit, string description, double min, double max) =>
        new(name)
        {
            Description = description,
            HelpName = unit,
            CustomParser = given =>
            {
                if (double.TryParse(given.Tokens[0].Value, NumberStyles.Float, CultureInfo.InvariantCulture,
                    out var value) && value >= min && value <= max)
                {
                    return value;
                }

                given.AddError(string.Create(
                    CultureInfo.InvariantCulture, $"{name}: must be a number from {min} to {max:#,0.###}"));
                return null;
            },
        };

    /// <summary>Creates an option for a time from 1 s to 24 h, such as <c>90s</c>, <c>10m</c> or <c>1h</c>.</summary>
    /// <param name="name">Name with dashes.</param>
    /// <param name="description">Description for the help.</param>
    /// <returns>The option; its value is null if it is not given.</returns>
    public static Option<TimeSpan?> Duration(string name, string description) => new(name)
    {
        Description = description,
        HelpName = "TIME",
        CustomParser = given =>
        {
            var text = given.Tokens[0].Value;
            var unitSeconds = text switch
            {
                [.., 's'] => 1,
                [.., 'm'] => 60,
                [.., 'h'] => 3_600,
                _ => 0,
            };
            if (unitSeconds > 0
                && double.TryParse(text[..^1], NumberStyles.Float, CultureInfo.InvariantCulture, out var count)
                && count * unitSeconds is >= 1 and <= 86_400)
            {
                return TimeSpan.FromSeconds(count * unitSeconds);
            }

            given.AddError($"{name}: must be a time from 1s to 24h, such as 90s or 10m");
            return null;
        },
    };

    /// <summary>
    /// Creates an option for an output file. Its folder is checked before the command starts, because the command may
    /// run for an hour before it writes the file.
    /// </summary>
    /// <param name="name">Name with dashes.</param>
    /// <param name="description">Description for the help.</param>
    public static Option<string?> OutputFile(string name, string description)
    {
        var option = new Option<string?>(name) { Description = description, HelpName = "FILE" };
        option.Validators.Add(given =>
        {
            var path = given.Tokens is [var token] ? token.Value : "";
            if (path.Length == 0 || Directory.Exists(path))
            {
                given.AddError($"{name}: must be the path of a file, not of a folder");
            }
            else if (Path.GetDirectoryName(Path.GetFullPath(path)) is var folder && !Directory.Exists(folder))
            {
                given.AddError($"{name}: the folder {folder} does not exist");
            }
        });
        return option;
    }
}
