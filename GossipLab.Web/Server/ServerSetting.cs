using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;

namespace GossipLab.Web.Server;

/// <summary>
/// One setting of <see cref="ServerOptions"/> with its three names. For example, Labs.MaxCount is the flag
/// --labs-max-count, the environment variable GOSSIPLAB_LABS_MAX_COUNT and the key Server:Labs:MaxCount.
/// </summary>
/// <param name="Path">The path of properties from <see cref="ServerOptions"/> to the setting.</param>
internal sealed partial record ServerSetting(IReadOnlyList<PropertyInfo> Path)
{
    /// <summary>The section of appsettings.json that contains all settings.</summary>
    public const string Section = "Server";

    /// <summary>All settings, in the order of their declaration.</summary>
    public static IReadOnlyList<ServerSetting> All { get; } = [.. Below(typeof(ServerOptions), [])];

    /// <summary>The name of the command-line flag.</summary>
    public string Flag => "--" + Name('-').ToLowerInvariant();

    /// <summary>The name of the environment variable.</summary>
    public string Variable => "GOSSIPLAB_" + Name('_').ToUpperInvariant();

    /// <summary>The key in the configuration.</summary>
    public string Key => $"{Section}:{string.Join(':', Path.Select(step => step.Name))}";

    /// <summary>Whether the setting is either true or false.</summary>
    public bool IsSwitch => Property.PropertyType == typeof(bool);

    /// <summary>The description of the allowed values.</summary>
    public string Range => Property.GetCustomAttribute<ValidationAttribute>() switch
    {
        RangeAttribute range => string.Create(
            CultureInfo.InvariantCulture, $"{range.Minimum:N0} to {range.Maximum:N0}"),
        { ErrorMessage: { } words } => words,
        _ when IsSwitch => "true or false",
        _ => "a text",
    };

    private PropertyInfo Property => Path[^1];

    /// <summary>Returns the value of the setting in some options, as text.</summary>
    /// <param name="options">The options.</param>
    public string ValueIn(ServerOptions options) =>
        Path.Aggregate((object?)options, (holder, step) => step.GetValue(holder)) switch
        {
            true => "true",
            false => "false",
            var value => Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
        };

    /// <summary>Returns null, or an error message that names the setting and its allowed values.</summary>
    /// <param name="text">The value as text.</param>
    public string? FindError(string text)
    {
        var converter = TypeDescriptor.GetConverter(Property.PropertyType);
        var isValid = converter.IsValid(text) && Property.GetCustomAttributes<ValidationAttribute>()
            .All(rule => rule.IsValid(converter.ConvertFromInvariantString(text)));
        return isValid ? null : $"{Flag} ({Variable}, {Key}) must be {Range}. It is \"{text}\".";
    }

    private string Name(char divider) =>
        string.Join(divider, Path.SelectMany(step => Words().Matches(step.Name)).Select(word => word.Value));

    private static IEnumerable<ServerSetting> Below(Type type, IReadOnlyList<PropertyInfo> path) =>
        from property in type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
        where property.CanWrite
        let steps = (IReadOnlyList<PropertyInfo>)[.. path, property]
        from setting in TypeDescriptor.GetConverter(property.PropertyType).CanConvertFrom(typeof(string))
            ? [new ServerSetting(steps)]
            : Below(property.PropertyType, steps)
        select setting;

    [GeneratedRegex("[A-Z][a-z0-9]*", RegexOptions.NonBacktracking)]
    private static partial Regex Words();
}
