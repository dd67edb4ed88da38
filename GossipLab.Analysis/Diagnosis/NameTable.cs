namespace GossipLab.Analysis.Diagnosis;

/// <summary>Gives each name a number, and finds it without creating a string.</summary>
internal sealed class NameTable(int limit)
{
    private readonly Dictionary<string, int> _indexes = new(StringComparer.Ordinal);
    private readonly List<string> _names = [];

    /// <summary>The names, by number.</summary>
    public IReadOnlyList<string> Names => _names;

    /// <summary>Returns whether a name has a number.</summary>
    public bool Contains(ReadOnlySpan<char> name) =>
        _indexes.GetAlternateLookup<ReadOnlySpan<char>>().ContainsKey(name);

    /// <summary>Returns the number of a name, and adds the name if it is new; -1 if the table is full.</summary>
    public int Add(ReadOnlySpan<char> name)
    {
        var indexes = _indexes.GetAlternateLookup<ReadOnlySpan<char>>();
        if (indexes.TryGetValue(name, out var index))
        {
            return index;
        }

        if (_names.Count >= limit)
        {
            return -1;
        }

        _names.Add(name.ToString());
        indexes[name] = _names.Count - 1;
        return _names.Count - 1;
    }
}
