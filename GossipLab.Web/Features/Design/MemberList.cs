using System.Text.RegularExpressions;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Features.Design;

/// <summary>
/// The members of an existing cluster, read from the output of <c>serf members</c>, <c>consul members</c> or <c>kubectl
/// get pods -o wide</c>, or from CSV with the columns name, zone and latency_ms.
/// </summary>
/// <param name="Zones">The zones with the number of their members, in order of the list.</param>
public sealed partial record MemberList(IReadOnlyList<MemberZone> Zones)
{
    private static readonly string[] ZoneColumns = ["DC", "NODE", "ZONE", "REGION", "DATACENTER", "RACK"];
    private static readonly string[] Gone = ["left", "Completed", "Succeeded"];

    /// <summary>The names of the members, zone by zone.</summary>
    public IReadOnlyList<string> Names { get; init; } = [];

    /// <summary>The number of members.</summary>
    public int Count => Zones.Sum(zone => zone.Members);

    /// <summary>Reads a list. Empty lines and members that have left are skipped.</summary>
    /// <param name="text">The list; it can come from any program.</param>
    public static MemberList Read(string text)
    {
        string[] lines = [.. text.ReplaceLineEndings("\n").Split('\n').Where(line => !string.IsNullOrWhiteSpace(line))];
        if (lines.Length == 0)
        {
            return new MemberList([]);
        }

        var rows = lines[0].IndexOfAny([',', ';', '\t']) >= 0 && !lines[0].Contains('=', StringComparison.Ordinal)
            ? ReadSeparated(lines) : ReadAligned(lines);
        return Group(rows);
    }

    /// <summary>Returns the members of a running cluster, without those that have left.</summary>
    public static MemberList Of(ClusterView view)
    {
        var unknown = view.NodeRows.Any(node => node.Zone is not null) ? DesignText.UnknownZone : "";
        return Group(view.NodeRows.Where(node => node.IsObserved || node.Others is not { Left: > 0 })
            .Select(node => new Member(view.Names.FullOf(node.Id), node.Zone ?? unknown, LatencyMs: 0)));
    }

    /// <summary>Returns a scenario with these zones, connected by their latencies.</summary>
    public Scenario ToScenario() => TopologyTemplate.Create("my-cluster", new Scenario
    {
        Nodes = Count,
        NodeNames = NodeNames(),
        Network = TopologyTemplate.WithLatencies(
            [.. Zones.Select(zone => (zone.Name, zone.Members))],
            LatencyMsBetween),
    });

    // Without a link, two zones at the same place would reach each other through a distant one.
    private int LatencyMsBetween(int from, int to) =>
        Zones.Any(zone => zone.LatencyMs > 0) ? Math.Max(1, (int)(Zones[from].LatencyMs + Zones[to].LatencyMs)) : 0;

    private static MemberList Group(IEnumerable<Member> rows)
    {
        var zones = new List<MemberZone>();
        var names = new List<string>();
        foreach (var group in rows.GroupBy(row => row.Zone))
        {
            zones.Add(new MemberZone(NameOf(group.Key), group.Count(), group.Max(row => row.LatencyMs)));
            names.AddRange(group.Select(row => row.Name));
        }

        return new MemberList(Limit(zones)) { Names = names };
    }

    // Without valid and unique names, the nodes have only numbers.
    private IReadOnlyList<string> NodeNames()
    {
        var isUsable = Names.Count <= TopologyDraft.MaxDrawnNodes && Names.All(name =>
            name.Length is > 0 and <= TopologyEdits.MaxNameLength
            && !name.Any(letter => char.IsControl(letter) || char.IsSurrogate(letter)))
            && Names.Distinct(StringComparer.OrdinalIgnoreCase).Count() == Names.Count;
        return isUsable ? Names : [];
    }

    private static IEnumerable<Member> ReadSeparated(string[] lines)
    {
        var separator = lines[0][lines[0].IndexOfAny([',', ';', '\t'])];
        string[] names = [.. lines[0].Split(separator).Select(name => name.Trim().Trim('"'))];
        var hasNames = names.Any(name => name.Equals("zone", StringComparison.OrdinalIgnoreCase));
        var zone = hasNames ? FindColumn(names, "zone") : 1;
        var latency = hasNames ? FindColumn(names, "latency") : 2;
        var name = hasNames ? Math.Max(0, FindColumn(names, "name")) : 0;
        return lines.Skip(hasNames ? 1 : 0).Select(line => line.Split(separator)).Select(cells => new Member(
            cells[Math.Min(name, cells.Length - 1)].Trim().Trim('"'),
            cells.ElementAtOrDefault(zone)?.Trim().Trim('"') ?? "", ReadLatency(cells.ElementAtOrDefault(latency))));
    }

    // The columns of a header say where the cells of each line begin.
    private static IEnumerable<Member> ReadAligned(string[] lines)
    {
        var columns = Column().Matches(lines[0]).Skip(1); // The first one is the name of the member.
        var zone = columns.FirstOrDefault(column => ZoneColumns.Contains(column.Value.ToUpperInvariant()));
        var members = zone is null ? lines : lines.Skip(1);
        return members
            .Where(line => !line.Split(' ', StringSplitOptions.RemoveEmptyEntries).Any(Gone.Contains))
            .Select(line => new Member(
                WordAt(line.TrimStart(), 0), zone is null ? TagOf(line) : WordAt(line, zone.Index), LatencyMs: 0));
    }

    // serf members writes tags such as "dc=east,role=web" after each member.
    private static string TagOf(string line) => ZoneTag().Match(line).Groups[1].Value;

    private static string WordAt(string line, int start) =>
        start < line.Length ? line[start..].Split(' ', 2)[0] : "";

    private static int FindColumn(string[] names, string part) =>
        Array.FindIndex(names, name => name.Contains(part, StringComparison.OrdinalIgnoreCase));

    // Measured latencies often have three decimals, so a comma never separates thousands here.
    private static decimal ReadLatency(string? cell) =>
        cell is not null && TypedNumber.TryRead(cell.Trim('"').Replace(',', '.'), out var number)
            ? Math.Clamp(number, 0, FieldText.Milliseconds(LatencyOptions.Max) / 2) : 0;

    private static string NameOf(string zone)
    {
        string plain = new([.. zone.Where(letter => !char.IsControl(letter) && !char.IsSurrogate(letter))
            .Take(TopologyEdits.MaxNameLength)]);
        return plain.Length > 0 ? plain : DesignText.ZoneName(1);
    }

    // The zones beyond the maximum become one.
    private static List<MemberZone> Limit(List<MemberZone> zones)
    {
        if (zones.Count <= NetworkOptions.MaxZones)
        {
            return zones;
        }

        var others = zones[(NetworkOptions.MaxZones - 1)..];
        return
        [
            .. zones.Take(NetworkOptions.MaxZones - 1),
            new(DesignText.OtherZones, others.Sum(zone => zone.Members), others.Max(zone => zone.LatencyMs)),
        ];
    }

    [GeneratedRegex(@"\S+(?: \S+)*", RegexOptions.NonBacktracking)]
    private static partial Regex Column();

    [GeneratedRegex(@"\b(?:dc|datacenter|zone|region|rack)=([^,\s]+)", RegexOptions.NonBacktracking)]
    private static partial Regex ZoneTag();

    private readonly record struct Member(string Name, string Zone, decimal LatencyMs);
}

/// <summary>A zone of a member list.</summary>
/// <param name="Name">The name of the zone.</param>
/// <param name="Members">The number of its members.</param>
/// <param name="LatencyMs">The latency to the first zone, in one direction.</param>
public sealed record MemberZone(string Name, int Members, decimal LatencyMs);
