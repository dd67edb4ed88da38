namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>Controls one run of a real node. Starting the node again requires a new runner.</summary>
public interface INodeRunner : IAsyncDisposable
{
    /// <summary>The process id of the node; null if it runs inside the dashboard process.</summary>
    int? ProcessId { get; }

    /// <summary>Completes when the node has ended, with its exit code and last output.</summary>
    Task<NodeEnd> Ended { get; }

    /// <summary>Kills the node immediately; it does not leave the cluster first.</summary>
    void Kill();

    /// <summary>Pauses the node.</summary>
    /// <returns>Null, or the reason why the node cannot be paused.</returns>
    string? Pause();

    /// <summary>Resumes the paused node.</summary>
    void Resume();

    /// <summary>Asks the node to leave the cluster and exit.</summary>
    void Leave();
}

/// <summary>The exit result of a node.</summary>
/// <param name="Code">The exit code; null for a node inside the dashboard process.</param>
/// <param name="LastOutput">The last line of the node's output, or empty.</param>
public sealed record NodeEnd(int? Code, string LastOutput);
