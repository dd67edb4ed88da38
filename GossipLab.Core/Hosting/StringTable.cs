namespace GossipLab.Core.Hosting;

/// <summary>Assigns numbers from 0 to texts and looks up texts by number. The number of texts is limited.</summary>
internal sealed class StringTable(int most)
{
    private readonly List<string?> _texts = [];
    private readonly Stack<int> _free = new();
    private readonly Dictionary<string, int> _numbers = new(StringComparer.Ordinal);

    /// <summary>Number of texts in the table.</summary>
    public int Count => _numbers.Count;

    /// <summary>Returns the text of a number; null if the number is not in use.</summary>
    public string? this[int number] => (uint)number < (uint)_texts.Count ? _texts[number] : null;

    /// <summary>Returns the number of a text and assigns a new one if necessary; -1 if the table is full.</summary>
    public int GetOrAdd(ReadOnlySpan<char> text)
    {
        if (Find(text) is >= 0 and var known)
        {
            return known;
        }

        if (Count == most)
        {
            return -1;
        }

        var kept = text.ToString();
        var number = _free.Count > 0 ? _free.Pop() : _texts.Count;
        if (number == _texts.Count)
        {
            _texts.Add(null);
        }

        _texts[number] = kept;
        _numbers[kept] = number;
        return number;
    }

    /// <summary>Returns the number of a text, or -1 if the table does not contain it.</summary>
    public int Find(ReadOnlySpan<char> text) =>
        _numbers.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(text, out var number) ? number : -1;

    /// <summary>Removes all texts whose numbers are not in use. The numbers are reused.</summary>
    /// <param name="isNeeded">Returns whether a number is in use.</param>
    public void RemoveUnused(Predicate<int> isNeeded)
    {
        for (var number = 0; number < _texts.Count; number++)
        {
            if (_texts[number] is { } text && !isNeeded(number))
            {
                _texts[number] = null;
                _numbers.Remove(text);
                _free.Push(number);
            }
        }
    }
}
