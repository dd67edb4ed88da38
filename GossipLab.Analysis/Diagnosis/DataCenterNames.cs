using System.Runtime.InteropServices;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Reads the names of the pool between data centers, such as "s2.dc1". That is the server s2, unless the name also
/// occurs with another data center: in a federation, or after a start with a wrong one.
/// </summary>
internal sealed class DataCenterNames
{
    private const string Of = " of ";

    private readonly NameTable _dataCenters = new(byte.MaxValue);

    /// <summary>Returns a name of that pool without its data center.</summary>
    public static ReadOnlySpan<char> ServerOf(ReadOnlySpan<char> name) =>
        name.LastIndexOf('.') is > 0 and var dot ? name[..dot] : name;

    /// <summary>Returns the parts of a name such as "s2 of dc2"; null for other names.</summary>
    public static (string Server, string DataCenter)? Split(string name) =>
        name.Split(Of) is [var server, var dataCenter] ? (server, dataCenter) : null;

    /// <summary>Returns the number of the data center in a name, from 1 on; 0 for none, or if too many.</summary>
    public byte NumberOf(ReadOnlySpan<char> name) =>
        name.LastIndexOf('.') is > 0 and var dot ? (byte)(_dataCenters.Add(name[(dot + 1)..]) + 1) : (byte)0;

    /// <summary>Gives namesakes outside the most frequent data center names such as "s2 of dc2".</summary>
    /// <param name="events">The events, whose subjects are numbers of names.</param>
    /// <param name="names">The names.</param>
    public void SeparateNamesakes(List<LogEvent> events, NameTable names)
    {
        if (_dataCenters.Names.Count < 2)
        {
            return;
        }

        var named = events.Where(found => found.DataCenter > 0).ToList();
        var home = named.DistinctBy(found => (found.Subject, found.DataCenter)).CountBy(found => found.DataCenter)
            .OrderByDescending(count => count.Value).ThenBy(count => count.Key).FirstOrDefault().Key;
        var local = named.Where(found => found.DataCenter == home).Select(found => found.Subject).ToHashSet();
        foreach (ref var found in CollectionsMarshal.AsSpan(events))
        {
            if (found.DataCenter == 0 || found.DataCenter == home || !local.Contains(found.Subject))
            {
                continue;
            }

            var own = names.Add($"{names.Names[found.Subject]}{Of}{_dataCenters.Names[found.DataCenter - 1]}");
            if (own >= 0)
            {
                found = found with { Subject = own };
            }
        }
    }
}
