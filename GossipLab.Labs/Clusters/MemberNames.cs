using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Labs.Clusters;

/// <summary>
/// The names that a cluster gives its members, by node number. Long names also have a short form for labels. Nodes
/// without a name are called n0, n1 and so on. Immutable.
/// </summary>
public sealed partial class MemberNames
{
    /// <summary>Maximum length of a short name.</summary>
    public const int MaxShort = 14;

    private const int KeptStart = 5;

    private readonly IReadOnlyList<string> _names;
    private readonly IReadOnlyList<string> _short;
    private readonly Dictionary<string, int> _numbers = new(StringComparer.Ordinal);

    /// <summary>Creates the names of the nodes from 0; an empty name stands for the number of the node.</summary>
    public MemberNames(IEnumerable<string> names)
    {
        _names = [.. names.Select((name, index) => name.Length > 0 ? name : new NodeId(index).ToString())];
        _short = Shorten(_names);
        for (var index = 0; index < _names.Count; index++)
        {
            _numbers[_names[index]] = index;
        }
    }

    /// <summary>The names of a cluster whose nodes have only numbers.</summary>
    public static MemberNames None { get; } = new([]);

    /// <summary>The complete names; empty if the nodes have only numbers.</summary>
    public IReadOnlyList<string> Full => _names;

    /// <summary>The names for labels, at most <see cref="MaxShort"/> letters long where that is unambiguous.</summary>
    public IReadOnlyList<string> Labels => _short;

    /// <summary>Returns the complete name of a node.</summary>
    public string FullOf(NodeId node) => NameIn(_names, node);

    /// <summary>Returns the name of a node for a label.</summary>
    public string Of(NodeId node) => NameIn(_short, node);

    /// <summary>Returns " from n3" if another node has set the same number, which is another value; else "".</summary>
    /// <param name="held">One of the values.</param>
    /// <param name="values">The values that are shown together.</param>
    public string WriterOf(ValueCensus.HeldValue held, IReadOnlyList<ValueCensus.HeldValue> values) =>
        values.Any(other => other.Value == held.Value && other.Writer != held.Writer) ? $" from {Of(held.Writer)}" : "";

    /// <summary>Replaces the numbers of nodes in a text, such as n3, by their names.</summary>
    /// <param name="text">A text of this program. Texts of other programs may contain other words like n3.</param>
    /// <param name="isFull">Whether to write the complete names.</param>
    public string In(string text, bool isFull = false) => _names.Count == 0 ? text
        : NodeNumber().Replace(text, match => NameIn(isFull ? _names : _short, new NodeId(
            int.Parse(match.ValueSpan[1..], CultureInfo.InvariantCulture))));

    /// <summary>Returns the node with a complete name, in the same case; null if there is none.</summary>
    public NodeId? FindExact(string name) => _numbers.TryGetValue(name, out var index) ? new NodeId(index) : null;

    /// <summary>
    /// Returns the only node whose name is or contains a text; null if there is none or more than one.
    /// </summary>
    public NodeId? Find(string text)
    {
        var wanted = text.Trim();
        var exact = IndexesOf(name => name.Equals(wanted, StringComparison.OrdinalIgnoreCase));
        var similar = exact.Count > 0 || wanted.Length == 0 ? exact
            : IndexesOf(name => name.Contains(wanted, StringComparison.OrdinalIgnoreCase));
        return similar is [var index] ? new NodeId(index) : null;
    }

    private static string NameIn(IReadOnlyList<string> names, NodeId node) =>
        node.Index >= 0 && node.Index < names.Count ? names[node.Index] : node.ToString();

    // The names of machines often differ only before the domain, or in the last letters.
    private static string[] Shorten(IReadOnlyList<string> names)
    {
        var hosts = names.Select(name => name.Length > MaxShort ? name.Split('.')[0] : name).ToArray();
        var shorter = (hosts.Distinct().Count() == names.Count ? hosts : names).Select(Cut).ToArray();
        var unique = shorter.CountBy(name => name).Where(pair => pair.Value == 1).Select(pair => pair.Key).ToHashSet();
        return [.. shorter.Select((name, index) => unique.Contains(name) ? name : names[index])];
    }

    private static string Cut(string name) => name.Length <= MaxShort ? name
        : $"{name[..KeptStart]}…{name[^(MaxShort - KeptStart - 1)..]}";

    [GeneratedRegex(@"\bn[0-9]{1,5}\b", RegexOptions.CultureInvariant | RegexOptions.NonBacktracking)]
    private static partial Regex NodeNumber();

    private List<int> IndexesOf(Func<string, bool> isWanted) =>
        [.. Enumerable.Range(0, _names.Count).Where(index => isWanted(_names[index]))];
}
