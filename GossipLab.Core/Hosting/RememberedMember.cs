namespace GossipLab.Core.Hosting;

/// <summary>A member that a node has seen alive.</summary>
/// <param name="Name">The name of the member.</param>
/// <param name="Address">The host and port at which it listened.</param>
public sealed record RememberedMember(string Name, string Address);
