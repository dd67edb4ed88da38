namespace GossipLab.Core.Settings;

/// <summary>The values of settings that have no property, by name. Immutable; equal if the values are equal.</summary>
internal sealed record SettingValues
{
    private readonly KeyValuePair<string, object>[] _values;

    private SettingValues(KeyValuePair<string, object>[] values) => _values = values;

    /// <summary>No values: every setting has its default.</summary>
    public static SettingValues None { get; } = new([]);

    /// <summary>Returns the value of a setting, or its default.</summary>
    public T Get<T>(string name, T usual)
        where T : struct => (T?)Array.Find(_values, pair => pair.Key == name).Value ?? usual;

    /// <summary>Returns these values with another one. A default is not stored.</summary>
    public SettingValues With<T>(string name, T value, T usual)
        where T : struct
    {
        var others = Array.FindAll(_values, pair => pair.Key != name);
        return new(value.Equals(usual) ? others : [.. others, new(name, value)]);
    }

    /// <inheritdoc/>
    public bool Equals(SettingValues? other) =>
        other?._values.Length == _values.Length && !_values.Except(other._values).Any();

    /// <inheritdoc/>
    public override int GetHashCode() => _values.Length;
}
