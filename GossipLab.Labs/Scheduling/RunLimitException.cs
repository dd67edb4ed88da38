namespace GossipLab.Labs.Scheduling;

/// <summary>Work was canceled because it had used up its budget. The message is shown to the visitor.</summary>
public sealed class RunLimitException(string message) : OperationCanceledException(message)
{
    /// <summary>Returns the exception for work that has used up its processor time.</summary>
    public static RunLimitException OfTime(TimeSpan limit) => new(FormattableString.Invariant(
        $"The server stopped this after {limit.TotalSeconds:N0} s of processor time. Try a smaller or shorter run."));

    /// <summary>Returns the exception for work that needs more memory than the server has left.</summary>
    public static RunLimitException OfMemory() =>
        new("The server stopped this because it is short of memory. Try fewer nodes, or try again later.");
}
