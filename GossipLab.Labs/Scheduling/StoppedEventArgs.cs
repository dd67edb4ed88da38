namespace GossipLab.Labs.Scheduling;

/// <summary>Says that work of a visitor was stopped because it had used up its budget.</summary>
/// <param name="message">The reason and what to do, for the visitor.</param>
public sealed class StoppedEventArgs(string message) : EventArgs
{
    /// <summary>The reason and what to do, for the visitor.</summary>
    public string Message => message;
}
