using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>A row in the list of members that a program prints on request.</summary>
/// <param name="Name">The name or the short id, as in the logs.</param>
/// <param name="Address">The address with its port; empty if the list has none.</param>
/// <param name="Trouble">The word of the program for a member that is not well; null if it is well or has left.</param>
public sealed record MemberListRow(string Name, string Address, string? Trouble)
{
    /// <summary>The name of its machine; empty if the list has none.</summary>
    public string HostName { get; init; } = "";
}

/// <summary>Reads lists of members among the logs. They have no time, so they are no events.</summary>
internal static class MemberLists
{
    private const int MaxOtherLines = 3;

    /// <summary>Returns the rows of a text; none if it is no list. It may have a header and a prompt.</summary>
    public static List<MemberListRow> Read(IEnumerable<string> lines)
    {
        var rows = new List<MemberListRow>();
        var others = 0;
        foreach (var line in lines.Where(line => line.Length > 0))
        {
            var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            var row = ProgramCatalog.Logs.Select(log => log.ReadMember?.Invoke(words))
                .FirstOrDefault(read => read is not null);
            if (row is not null && row.Name.Length + row.Address.Length <= 2 * LogName.MaxLength)
            {
                rows.Add(row);
            }
            else if (++others > MaxOtherLines || LogTime.TryFind(line, out _, out _))
            {
                return [];
            }
        }

        return rows;
    }

    /// <summary>Says which failed members no list has, although one has all others; null if there are none.</summary>
    public static string? DescribeUnlisted(LogFacts facts, EndState state)
    {
        var listed = facts.Log.Listed.Select(row => row.Name).ToHashSet();
        var byListing = facts.Log.Members.Index().Where(one => one.Item.OwnNames.Count > 0)
            .ToLookup(one => listed.Overlaps(one.Item.OwnNames), one => one.Index);
        var failed = state.Absent.Where(one => one.Kind <= Absence.ListedAsFailed).Select(one => one.Member);
        int[] unlisted = [.. byListing[false].Intersect(failed)];
        var isComplete = byListing[true].Any()
            && !byListing[false].Except(state.Absent.Select(one => one.Member)).Any();
        return !isComplete || unlisted.Length == 0 ? null
            : $"The list of members lacks {facts.NamesOf(unlisted)}, which suggests a removal.";
    }

    /// <summary>Returns a sentence for a headline that names no failure, if a list does; otherwise null.</summary>
    public static string? DescribeContradiction(ClusterLog log, EndState state)
    {
        string[] troubled = [.. log.Listed.Where(row => row.Trouble is not null).Select(row => row.Name).Distinct()];
        var isTold = state.Absent.Any(one => one.Kind is not (Absence.Left or Absence.Retired)
            || troubled.Contains(log.Members[one.Member].Name));
        return isTold || troubled.Length == 0 ? null
            : $"But the given list of members, which can be later, shows trouble with {LogFacts.List(troubled)}.";
    }

    /// <summary>Returns what the lists say about the members; null if there are none.</summary>
    public static string? Describe(ClusterLog log)
    {
        if (log.Listed.Count == 0)
        {
            return null;
        }

        string[] troubled =
        [
            .. from row in log.Listed
               where row.Trouble is not null
               let place = row.Address.Length > 0 ? $" at {row.Address}" : ""
               select $"{row.Name}{place} ({row.Trouble})",
        ];
        var state = troubled.Length == 0 ? "no failed member" : LogFacts.List(troubled);
        return $"The list of members among the files has {state}. It does not tell its time.";
    }
}
