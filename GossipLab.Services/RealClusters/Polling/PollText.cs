namespace GossipLab.Services.RealClusters.Polling;

/// <summary>Checks texts that members of other clusters sent, before they reach a screen or a terminal.</summary>
internal static class PollText
{
    private const int MaxLength = 200;

    /// <summary>Returns whether a name can be shown: 1 to 200 characters without control characters.</summary>
    public static bool IsName(string text) => text.Length is > 0 and <= MaxLength && !text.Any(char.IsControl);

    /// <summary>Returns the start of a text without control characters.</summary>
    public static string Clean(string text) =>
        string.Concat(text.Take(MaxLength).Select(letter => char.IsControl(letter) ? ' ' : letter));
}
