using System.Globalization;
using GossipLab.Core.Protocol;

namespace GossipLab.Labs.Clusters;

/// <summary>Reads and writes node names such as <c>n7</c>.</summary>
internal static class NodeNames
{
    /// <summary>Reads a node name: <c>n7</c> or <c>7</c>.</summary>
    public static bool TryRead(string text, out NodeId node)
    {
        var digits = text.AsSpan().Trim();
        if (digits is ['n' or 'N', .. var rest])
        {
            digits = rest;
        }

        var isNumber = int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var index);
        node = isNumber ? new NodeId(index) : NodeId.None;
        return isNumber;
    }

    /// <summary>Returns the node with a number or name; null if there is none.</summary>
    /// <param name="text">A name that the cluster gives a member, a part of it, or a number such as <c>n7</c>.</param>
    /// <param name="names">The names of the members.</param>
    public static NodeId? Find(string text, MemberNames names) =>
        names.Find(text) ?? (TryRead(text, out var node) ? node : null);

    /// <summary>Reads a list such as <c>n0-n7, 9 12</c>. The result is sorted and has no duplicates.</summary>
    /// <param name="text">Names and ranges, separated by commas, semicolons or spaces.</param>
    /// <param name="count">The number of nodes in the cluster.</param>
    /// <param name="nodes">The nodes in the list.</param>
    /// <param name="error">The first error; null if the list is valid.</param>
    public static bool TryReadList(string text, int count, out IReadOnlyList<NodeId> nodes, out string? error)
    {
        var found = new SortedSet<int>();
        nodes = [];
        foreach (var part in text.Split([',', ' ', ';'], StringSplitOptions.RemoveEmptyEntries))
        {
            var ends = part.Split('-', 2);
            if (!TryRead(ends[0], out var first) || !TryRead(ends[^1], out var last) || first.Index > last.Index)
            {
                error = $"\"{part}\" is not a node like n3 or a range like n0-n7";
                return false;
            }

            if (last.Index >= count)
            {
                error = string.Create(
                    CultureInfo.InvariantCulture, $"there is no n{last.Index}: nodes are n0 to n{count - 1}");
                return false;
            }

            found.UnionWith(Enumerable.Range(first.Index, last.Index - first.Index + 1));
        }

        nodes = [.. found.Select(index => new NodeId(index))];
        error = null;
        return true;
    }

    /// <summary>Writes a list; three or more consecutive nodes become a range.</summary>
    public static string Write(IEnumerable<NodeId> nodes)
    {
        var sorted = nodes.Select(node => node.Index).Order().ToArray();
        var parts = new List<string>();
        for (var start = 0; start < sorted.Length;)
        {
            var end = start;
            while (end + 1 < sorted.Length && sorted[end + 1] == sorted[end] + 1)
            {
                end++;
            }

            var isRange = end - start >= 2;
            parts.Add(isRange
                ? string.Create(CultureInfo.InvariantCulture, $"n{sorted[start]}-n{sorted[end]}")
                : string.Create(CultureInfo.InvariantCulture, $"n{sorted[start]}"));
            start = isRange ? end + 1 : start + 1;
        }

        return string.Join(", ", parts);
    }
}
