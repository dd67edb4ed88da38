namespace GossipLab.Simulation.UserNodes;

/// <summary>
/// Reads what a user node tells the simulator through its log. A mark may stand anywhere in a line, because loggers
/// add prefixes.
/// </summary>
public static class LogMarks
{
    /// <summary>Returns the text after <c>@state</c>; null if the line has no such mark.</summary>
    /// <param name="line">A line of standard error.</param>
    public static string? FindState(string line) => FindText(line, "@state");

    /// <summary>Returns the text after <c>@broken</c>; null if the line has no such mark.</summary>
    /// <param name="line">A line of standard error.</param>
    public static string? FindBroken(string line) => FindText(line, "@broken");

    private static string? FindText(string line, string mark)
    {
        var start = line.IndexOf(mark, StringComparison.Ordinal);
        if (start < 0)
        {
            return null;
        }

        var rest = line[(start + mark.Length)..];
        return rest is "" or [' ', ..] ? NodeLine.Shorten(rest.Trim()) : null;
    }
}
