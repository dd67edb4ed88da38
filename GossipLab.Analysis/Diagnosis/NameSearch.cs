namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the names that a text contains as words, in upper or lower case. It uses a prefix tree, so the time does not
/// depend on the number of names.
/// </summary>
/// <param name="names">The names. The list may grow between two searches.</param>
internal sealed class NameSearch(IReadOnlyList<string> names)
{
    private const int Root = 0;

    private readonly Dictionary<(int Parent, char Letter), int> _children = [];
    private readonly Dictionary<int, string> _ends = [];
    private int _added;

    /// <summary>Returns each name that a text contains once.</summary>
    public IEnumerable<string> FindIn(string text)
    {
        for (; _added < names.Count; _added++)
        {
            _ends.TryAdd(names[_added].Aggregate(Root, AddChild), names[_added]);
        }

        return Enumerable.Range(0, text.Length)
            .Where(start => start == 0 || !char.IsAsciiLetterOrDigit(text[start - 1]))
            .SelectMany(start => FindAt(text, start)).Distinct();
    }

    private int AddChild(int parent, char letter)
    {
        var key = (parent, char.ToUpperInvariant(letter));
        _children.TryAdd(key, _children.Count + 1);
        return _children[key];
    }

    private IEnumerable<string> FindAt(string text, int at)
    {
        var node = Root;
        while (at < text.Length && _children.TryGetValue((node, char.ToUpperInvariant(text[at++])), out node))
        {
            // n1 is not the member of n10.log.
            if (_ends.TryGetValue(node, out var name) && !(at < text.Length && char.IsAsciiLetterOrDigit(text[at])))
            {
                yield return name;
            }
        }
    }
}
