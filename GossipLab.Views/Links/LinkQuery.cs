using System.Text.Encodings.Web;
using System.Web;

namespace GossipLab.Views.Links;

/// <summary>Reads and writes the query of an address.</summary>
internal static class LinkQuery
{
    /// <summary>Returns the values by their keys. Several values of one key are joined with commas.</summary>
    public static Dictionary<string, string> Read(Uri address)
    {
        var values = HttpUtility.ParseQueryString(address.Query);
        return values.AllKeys.OfType<string>().ToDictionary(key => key, key => values[key] ?? "");
    }

    /// <summary>Returns a path with a query. Values that are null are left out.</summary>
    public static string Add(string path, IEnumerable<KeyValuePair<string, string?>> values)
    {
        var pairs = from pair in values
                    where pair.Value is not null
                    select $"{UrlEncoder.Default.Encode(pair.Key)}={UrlEncoder.Default.Encode(pair.Value ?? "")}";
        var query = string.Join('&', pairs);
        return query.Length == 0 ? path : $"{path}?{query}";
    }
}
