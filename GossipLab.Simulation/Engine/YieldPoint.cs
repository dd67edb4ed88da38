namespace GossipLab.Simulation.Engine;

/// <summary>
/// A place in long work at which the owner of the thread may suspend or end that work. Every simulation passes one each
/// 256 events, so no caller has to ask for it. It never changes what happens in a run.
/// </summary>
public static class YieldPoint
{
    /// <summary>Number of events of a simulation between two yield points.</summary>
    public const int Events = 256;

    [ThreadStatic]
    private static Action? _handler;

    /// <summary>Sets what happens at the yield points of the calling thread.</summary>
    /// <param name="handler">
    /// Returns when the work may continue, or throws <see cref="OperationCanceledException"/>; null to do nothing.
    /// </param>
    public static void SetHandler(Action? handler) => _handler = handler;

    /// <summary>Lets the owner of the thread suspend or end the work.</summary>
    /// <exception cref="OperationCanceledException">The work is not needed, or has used up its budget.</exception>
    public static void Pass() => _handler?.Invoke();
}
