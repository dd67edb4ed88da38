namespace GossipLab.Benchmarks.Visitors;

/// <summary>The server that two visitors share.</summary>
/// <param name="Port">Its port on loopback.</param>
/// <param name="ProcessId">Its process.</param>
internal sealed record Target(int Port, int ProcessId);
